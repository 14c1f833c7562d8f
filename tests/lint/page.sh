#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Checks the page: the direction of its imports, its format by prettier, mistakes by eslint, and the types in its
# comments by TypeScript. npm fetches these once. With --write, prettier formats the files.
set -eu
tools='eslint@9 prettier@3.6.2 typescript@5.9'
cache=${XDG_CACHE_HOME:-$HOME/.cache}/ringlet/lint-$(echo "$tools" | tr ' ' -)
PATH=$cache/node_modules/.bin:$PATH
# shellcheck disable=SC2086 # several packages
[ -e "$cache/package-lock.json" ] || npm install --silent --no-audit --no-fund --prefix "$cache" $tools >/dev/null 2>&1 ||
	{ echo "npm cannot install $tools"; exit 77; }

node tests/page/imports.mjs node/page
prettier --config tests/page/prettier.json --log-level warn "${1:---check}" '{node,tests}/page/**/*.{js,mjs,ts}' \
	'tests/scale/*.mjs'
# eslint checks the width of the scripts.
awk '{ gsub(/\t/, "    ") } length > 120 { print FILENAME ":" FNR ": more than 120 characters"; bad = 1 } END { exit bad }' \
	node/page/*.html node/page/*.css node/page/*/*.css node/page/*/*.ts
eslint --config tests/page/eslint.config.mjs node/page tests/page tests/scale
tsc --noEmit --allowJs --checkJs --strict --target es2022 --lib es2024,dom,dom.iterable --module es2022 \
	--moduleResolution bundler node/page/*.js node/page/*/*.[jt]s
