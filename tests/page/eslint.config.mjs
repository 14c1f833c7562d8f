// SPDX-License-Identifier: GPL-3.0-or-later
// Refuses mistakes that the type checker lets pass, statements that are disguised as expressions, and code that
// matches another program's sentences.
const browser = [
	'window',
	'document',
	'location',
	'cockpit',
	'WebSocket',
	'URL',
	'Node',
	'Element',
	'setTimeout',
	'clearTimeout',
	'matchMedia',
	'atob',
	'crypto',
	'TextDecoder',
	'TextEncoder',
	'Blob',
	'queueMicrotask',
	'btoa',
	'HTMLDialogElement',
	'HTMLOptionElement',
	'console',
	'fetch',
	'AbortController',
	'TextDecoderStream',
	'AbortSignal',
	'Event',
	'EventTarget',
	'CustomEvent',
];
const node = ['process', 'console', 'setInterval', 'setTimeout', 'URL'];
const globals = names => Object.fromEntries(names.map(name => [name, 'readonly']));
/** Functions that are called only for their effect. */
const EFFECT = '/^(redraw|draw|close|focus|preventDefault|push)$/';
const CALL = `CallExpression:matches([callee.name=${EFFECT}], [callee.property.name=${EFFECT}])`;
const DISGUISED_STATEMENTS = [
	`:matches(ArrayExpression, LogicalExpression, ConditionalExpression) > ${CALL}`,
	':not(ExpressionStatement, ForStatement, ArrowFunctionExpression) > AssignmentExpression',
	':matches(ArrayExpression, LogicalExpression) > :matches(UpdateExpression, [operator="delete"])',
	'AssignmentExpression[left.type="ArrayPattern"][right.type="ArrayExpression"]',
	'ConditionalExpression > ConditionalExpression > ConditionalExpression',
	'CallExpression > ConditionalExpression.callee',
	'CallExpression > MemberExpression.callee > ConditionalExpression.property',
].map(selector => ({ selector, message: 'Write plain statements.' }));
/** Two words in a row, unless they name a command of ringctl. */
const PHRASE = '/[a-z]{2}(?<!ringctl),? (--)?[a-z]{2}/i';
const SEARCH = 'CallExpression[callee.property.name=/^(includes|startsWith|endsWith|indexOf)$/]';
const MATCHED_SENTENCES = [
	`${SEARCH} > Literal[value=${PHRASE}]`,
	`${SEARCH} > TemplateLiteral > TemplateElement[value.raw=${PHRASE}]`,
	`Literal[regex.pattern=${PHRASE}]`,
].map(selector => ({ selector, message: 'Decide by JSON or exit status.' }));
const rules = {
	'array-callback-return': 'error',
	complexity: ['error', 24],
	'consistent-return': 'off',
	eqeqeq: 'error',
	'max-len': ['error', { code: 120, tabWidth: 4 }],
	'max-lines': ['error', { max: 450, skipComments: true, skipBlankLines: true }],
	'no-constant-binary-expression': 'error',
	'no-dupe-keys': 'error',
	'no-eval': 'error',
	'no-implied-eval': 'error',
	'no-new-func': 'error',
	'no-restricted-properties': [
		'error',
		...['innerHTML', 'outerHTML', 'insertAdjacentHTML'].map(property => ({
			property,
			message: 'Text stays text: use h() of dom.js.',
		})),
	],
	'no-restricted-syntax': ['error', ...DISGUISED_STATEMENTS],
	'no-script-url': 'error',
	'no-self-compare': 'error',
	'no-sequences': ['error', { allowInParentheses: false }],
	'no-shadow': 'error',
	'no-undef': 'error',
	'no-unreachable': 'error',
	'no-unused-expressions': 'error',
	'no-unused-vars': ['error', { argsIgnorePattern: '^_' }],
	'no-use-before-define': ['error', { functions: false, variables: false }],
	'no-var': 'error',
	'no-void': 'error',
	'one-var': ['error', { initialized: 'never' }],
	'prefer-const': 'error',
	'require-atomic-updates': 'off',
};

export default [
	{ files: ['node/page/**/*.js', 'tests/page/*.js'], languageOptions: { globals: globals(browser) }, rules },
	{ files: ['tests/{page,scale}/**/*.mjs'], languageOptions: { globals: globals(node) }, rules },
	{
		files: ['node/page/**/*.js'],
		rules: { 'no-restricted-syntax': ['error', ...DISGUISED_STATEMENTS, ...MATCHED_SENTENCES] },
	},
];
