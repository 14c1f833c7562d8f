/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "page_keys.h"

#include <ctype.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/decode.h"
#include "base/read_file.h"
#include "base/text.h"
#include "plan/health/health.h"
#include "secrets_store.h"
#include "sys/os/run.h"

#define FILE_LIMIT (64U << 10) /* it has to fit on the medium */
#define CHAIN_MAX 16
#define DER_SEQUENCE 0x30 /* the first byte of every binary certificate or key */

struct certificate {
	char *pem, *said; /* said: what openssl prints about it */
	char subject[9], issuer[9];
	time_t from, until;
	bool taken;
};

struct reading {
	const struct profile *profile;
	struct report *report;
	int line; /* that names the file */
	char *path, *key_path;
	char *key, *public_key;
	struct certificate all[CHAIN_MAX];
	int count;
};

#define say(r, severity, ...) profile_say((r)->profile, (r)->report, severity, (r)->line, __VA_ARGS__)
#define refuse(r, ...) (say(r, SEVERITY_ERROR, __VA_ARGS__), 1)

/* --- PEM as people save it --------------------------------------------------------------- */

char *page_certificate_file(const struct profile *profile, int line, const char *path, struct report *report)
{
	size_t length;
	struct text_error wrong;
	char *bytes = read_file(path, &length, FILE_LIMIT);
	if (!bytes) {
		profile_say(profile, report, SEVERITY_ERROR, line, "%s cannot be read: %s", path, strerror(errno));
		return NULL;
	}
	/* Only PEM's blocks count. Before them, openssl itself writes the name of a .pfx in ISO 8859-1. */
	char *text = text_decode(bytes, length, AS_STORED, &wrong);
	if (!text && *bytes == DER_SEQUENCE)
		text = xstrdup("");
	else if (!text)
		profile_say(profile, report, SEVERITY_ERROR, line, "%s, line %d: %s", path, wrong.line, wrong.why);
	explicit_bzero(bytes, length);
	free(bytes);
	return text;
}

/* The next block whose label ends so, with its lines broken anew: mail and web pages indent and join them. */
static char *next_block(const char **rest, const char *kind)
{
	for (const char *begin, *body, *end; (begin = strstr(*rest, "-----BEGIN ")) &&
					     (body = strstr(begin + 11, "-----")) &&
					     (end = strstr(body + 5, "-----END "));) {
		char *label = xstrndup(begin + 11, (size_t)(body - begin - 11));
		struct text pem = TEXT_NULL;
		*rest = end + 5;
		if (ends_with(label, kind)) {
			size_t column = 0;
			text_add(&pem, "-----BEGIN %s-----", label);
			for (const char *c = body + 5; c < end; c++)
				if (isalnum((unsigned char)*c) || strchr("+/=", *c))
					text_add(&pem, column++ % 64 ? "%c" : "\n%c", *c);
			text_add(&pem, "\n-----END %s-----\n", label);
		}
		free(label);
		if (pem.s)
			return pem.s;
	}
	return NULL;
}

/* --- openssl ----------------------------------------------------------------------------- */

/* What it prints, for secret_forget(); NULL: it cannot read the input. */
static char *openssl(const char *const *argv, const char *input)
{
	return run_output_with(&(struct run){.argv = argv, .input = input, .input_length = strlen(input)}, NULL, NULL);
}

static int read_key(struct reading *r)
{
	char *text = page_certificate_file(r->profile, r->line, r->key_path, r->report);
	const char *rest = text;
	if (!text)
		return 1;
	char *block = next_block(&rest, "PRIVATE KEY");
	int result = 0;
	if (!block && r->profile->certificate_key)
		result = refuse(r,
				"%s has no private key as PEM text; if it is binary, convert it by: openssl pkey "
				"-inform der -in %s -out %s.pem",
				r->key_path, r->key_path, r->key_path);
	else if (!block)
		result = refuse(r, "%s has no private key as PEM text; name its file with 'certificate-key = FILE'",
				r->key_path);
	else if (strstr(text, "BEGIN ENCRYPTED") || strstr(text, "4,ENCRYPTED"))
		result = refuse(r,
				"the key has a passphrase, which no node could enter; run 'openssl pkey -in %s -out "
				"%s.plain', and "
				"name that file with 'certificate-key = FILE'",
				r->key_path, r->key_path);
	else if (!(r->key = openssl(RUN_ARGV("openssl", "pkey", "-passin", "pass:"), block)) ||
		 !(r->public_key = openssl(RUN_ARGV("openssl", "pkey", "-pubout"), r->key)))
		result = refuse(r, "openssl cannot read the key in %s; copy it again", r->key_path);
	secret_forget(block);
	secret_forget(text);
	return result;
}

static bool date_after(const char *said, const char *name, time_t *date)
{
	struct tm tm = {0};
	const char *at = strstr(said, name);
	bool found = at && strptime(at + strlen(name), "%b %d %T %Y", &tm);
	*date = timegm(&tm);
	return found;
}

int64_t page_certificate_made(const char *pem)
{
	time_t from;
	char *said = openssl(RUN_ARGV("openssl", "x509", "-noout", "-startdate"), pem);
	const bool known = said && date_after(said, "notBefore=", &from);
	free(said);
	return known ? from : 0;
}

static bool examine(struct certificate *c)
{
	c->said = openssl(RUN_ARGV("openssl", "x509", "-noout", "-subject_hash", "-issuer_hash", "-dates", "-pubkey",
				   "-ext", "subjectAltName,extendedKeyUsage"),
			  c->pem);
	return c->said && sscanf(c->said, "%8s %8s", c->subject, c->issuer) == 2 &&
	       date_after(c->said, "notBefore=", &c->from) && date_after(c->said, "notAfter=", &c->until);
}

static int read_certificates(struct reading *r)
{
	if (!run_finds("openssl"))
		return refuse(r, "openssl is not installed: apt install openssl");
	char *text = page_certificate_file(r->profile, r->line, r->path, r->report), *pem;
	const char *rest = text;
	int result = !text, begun = 0;
	while (result == 0 && r->count < CHAIN_MAX && (pem = next_block(&rest, "CERTIFICATE"))) {
		r->all[r->count].pem = pem;
		if (!examine(&r->all[r->count++]))
			result =
				refuse(r,
				       "openssl cannot read certificate %d in %s; copy it again, or convert a .p7b by: "
				       "openssl pkcs7 -print_certs",
				       r->count, r->path);
	}
	for (rest = text; rest && (rest = strstr(rest, "-----BEGIN CERTIFICATE-----")); rest++)
		begun++;
	if (result == 0 && begun > r->count)
		result = refuse(r, "%s is cut off, or has more than %d certificates", r->path, CHAIN_MAX);
	else if (result == 0 && r->count == 0 && strstr(text, "CERTIFICATE REQUEST-----"))
		result =
			refuse(r, "%s is only the request; name the certificate that the authority sent back", r->path);
	else if (result == 0 && r->count == 0)
		result = refuse(
			r,
			"%s has no certificate as PEM text; convert a .pfx by 'openssl pkcs12 -nodes', a .p7b by "
			"'openssl pkcs7 -print_certs', a binary .cer by 'openssl x509 -inform der', each with: -in "
			"%s -out %s.pem",
			r->path, r->path, r->path);
	secret_forget(text);
	return result;
}

/* --- does it fit? ------------------------------------------------------------------------ */

/*
 * The issuer of this one; of NULL, the key's own certificate. Among several the one that lasts longest. Bundles keep
 * issuers that have expired, and browsers find their way without them.
 */
static struct certificate *take_next(struct reading *r, const struct certificate *below)
{
	struct certificate *best = NULL;
	for (struct certificate *c = r->all; c < r->all + r->count; c++) {
		bool fits = below ? strcmp(c->subject, below->issuer) == 0 && c->until > time(NULL)
				  : strstr(c->said, r->public_key) != NULL;
		if (fits && !c->taken && (!best || c->until > best->until))
			best = c;
	}
	if (best)
		best->taken = true;
	return best;
}

/* names: " DNS:a.example.com, IP Address:10.0.0.1," */
static bool has_name(const char *names, const char *kind, const char *name, const char *domain)
{
	char *word = xasprintf(" %s:%s%s%s,", kind, name, domain ? "." : "", domain ? domain : "");
	bool has = strcasestr(names, word);
	free(word);
	return has;
}

static bool covers(const char *names, const struct profile_node *node, const char *domain)
{
	return has_name(names, "IP Address", ipv4_text(node->address).s, NULL) ||
	       has_name(names, "DNS", node->name, NULL) || has_name(names, "DNS", node->name, domain) ||
	       (domain && has_name(names, "DNS", "*", domain));
}

/* With a floating address it may be for a name of that alone, which only the firm's DNS knows. */
static int check_names(struct reading *r, const struct certificate *own)
{
	static const char heading[] = "Subject Alternative Name:";
	const struct profile *p = r->profile;
	const char *line = strstr(own->said, heading);
	if (!line || !(line = strchr(line, '\n')))
		return refuse(r, "%s has no subjectAltName, and browsers go by nothing else", r->path);
	line += strspn(line, "\n ");
	char *names = xasprintf(" %.*s,", (int)strcspn(line, "\n"), line);
	struct text lacking = TEXT_NULL;
	int covered = 0;
	for (int i = 0; i < p->node_count; i++)
		if (covers(names, &p->nodes[i], p->domain))
			covered++;
		else
			text_add(&lacking, "%s%s%s%s", lacking.s ? ", " : "", p->nodes[i].name, p->domain ? "." : "",
				 p->domain ? p->domain : "");
	bool useless = !covered && !p->address;
	if (lacking.s)
		say(r, useless ? SEVERITY_ERROR : SEVERITY_WARNING, "%s is for%s so browsers will warn at %s%s",
		    r->path, names, lacking.s, p->domain || covered ? "" : "; is 'domain = ...' missing?");
	text_free(&lacking);
	free(names);
	return useless;
}

/* No refusal: the nodes may have this very one, and an urgent change or a new node must not wait for the next. */
static void check_dates(struct reading *r, time_t from, time_t until)
{
	char day[16];
	struct tm tm;
	time_t now = time(NULL);
	strftime(day, sizeof day, "%F", gmtime_r(until > now && from > now ? &from : &until, &tm));
	if (until <= now)
		say(r, SEVERITY_WARNING,
		    "%s expired on %s; renew it, or remove this line: then the nodes make their own", r->path, day);
	else if (from > now)
		say(r, SEVERITY_WARNING, "%s is not valid before %s", r->path, day);
	else if (until - now < CERTIFICATE_NOTICE)
		say(r, SEVERITY_WARNING, "%s expires on %s", r->path, day);
}

static bool has_common_key(const char *text)
{
	static const char length[] = "Public-Key: (";
	const char *bits = strstr(text, length);
	if (strstr(text, "Public Key Algorithm: rsaEncryption"))
		return bits && strtol(bits + strlen(length), NULL, 10) >= 2048;
	return strstr(text, "ASN1 OID: prime256v1") || strstr(text, "ASN1 OID: secp384r1");
}

/* RSA-PSS names its hash on a line of its own. */
static bool has_common_signature(const char *text)
{
	static const char *const names[] = {"Algorithm: sha256", "Algorithm: sha384", "Algorithm: sha512",
					    "ecdsa-with-SHA256", "ecdsa-with-SHA384", "ecdsa-with-SHA512"};
	for (size_t i = 0; i < sizeof names / sizeof *names; i++)
		if (strstr(text, names[i]))
			return true;
	return false;
}

/* openssl and the web server take more than browsers do. No refusal, for the reason given at check_dates(). */
static void check_kind(struct reading *r, const struct certificate *c, bool own)
{
	char *text = openssl(
		RUN_ARGV("openssl", "x509", "-noout", "-text", "-certopt", "no_subject,no_issuer,no_sigdump"), c->pem);
	if (!text)
		return;
	if (own && !has_common_key(text))
		say(r, SEVERITY_WARNING,
		    "%s has a key that common browsers refuse; get a certificate for RSA with 2048 bits or more, or "
		    "for the named curve P-256 or P-384",
		    r->path);
	if (own && strstr(text, "X509v3 Key Usage") && !strstr(text, "Digital Signature"))
		say(r, SEVERITY_WARNING, "common browsers refuse %s, because its keyUsage lacks digitalSignature",
		    r->path);
	if (own && strstr(text, "CA:TRUE"))
		say(r, SEVERITY_WARNING, "Firefox refuses %s, because it is an authority's certificate (CA:TRUE)",
		    r->path);
	if (own && (!strstr(text, "TLS Web Server Authentication") || c->until - c->from > 825 * 86400))
		say(r, SEVERITY_WARNING,
		    "Safari refuses %s; it takes only certificates with extendedKeyUsage serverAuth that last at most "
		    "825 days",
		    r->path);
	if (strcmp(c->subject, c->issuer) != 0 && !has_common_signature(text)) /* a root's own is not checked */
		say(r, SEVERITY_WARNING,
		    "%s%s has a signature that common browsers refuse; have it signed by RSA or ECDSA, with SHA-256, "
		    "SHA-384 or SHA-512",
		    own ? "" : "an issuer in ", r->path);
	free(text);
}

/* Servers have to send it from their own certificate upwards, in whatever order the file has it. */
static int make_chain(struct reading *r, struct secrets *secrets)
{
	struct text chain = TEXT_NULL;
	const struct certificate *own = take_next(r, NULL);
	if (!own)
		return refuse(r, "the key in %s belongs to no certificate in %s", r->key_path, r->path);
	if (strstr(own->said, "Extended Key Usage") && !strstr(own->said, "TLS Web Server Authentication"))
		return refuse(r, "%s is not for a web server: its extendedKeyUsage lacks serverAuth", r->path);
	time_t until = own->until;
	int length = 0;
	for (const struct certificate *c = own; c; c = strcmp(c->subject, c->issuer) ? take_next(r, c) : NULL) {
		text_add(&chain, "%s", c->pem);
		until = c->until < until ? c->until : until;
		check_kind(r, c, c == own);
		length++;
	}
	if (length == 1 && strcmp(own->subject, own->issuer) != 0)
		say(r, SEVERITY_WARNING,
		    "%s lacks the certificate of its issuer, so browsers that do not have it will warn; append the "
		    "chain",
		    r->path);
	secrets->own_chain = text_take(&chain);
	secrets->own_key = xstrdup(r->key);
	secrets->own_until = until;
	check_dates(r, own->from, until);
	return check_names(r, own);
}

static void reading_free(struct reading *r)
{
	for (int i = 0; i < r->count; i++) {
		free(r->all[i].pem);
		free(r->all[i].said);
	}
	secret_forget(r->key);
	free(r->public_key);
	free(r->key_path);
	free(r->path);
}

int page_certificate_read(struct secrets *secrets, const struct profile *profile, struct report *report)
{
	if (!profile->certificate)
		return 0;
	struct reading r = {.profile = profile, .report = report, .line = profile->certificate_line};
	r.path = secrets_store_named_path(profile, profile->certificate);
	r.key_path = secrets_store_named_path(profile, profile->certificate_key ? profile->certificate_key
										: profile->certificate);
	int result = read_certificates(&r) || read_key(&r) || make_chain(&r, secrets);
	reading_free(&r);
	return result;
}

int page_certificate_authorities(struct secrets *secrets, const struct profile *profile, struct report *report)
{
	if (!profile->cacert)
		return 0;
	struct reading r = {.profile = profile, .report = report, .line = profile->cacert_line};
	struct text all = TEXT_NULL;
	bool root = false;
	r.path = secrets_store_named_path(profile, profile->cacert);
	int result = read_certificates(&r);
	for (const struct certificate *c = r.all; result == 0 && c < r.all + r.count; c++) {
		root = root || (strcmp(c->subject, c->issuer) == 0 && c->until > time(NULL));
		if (!all.s || !strstr(all.s, c->pem))
			text_add(&all, "%s", c->pem);
	}
	if (result == 0 && !root)
		say(&r, SEVERITY_WARNING,
		    "%s has no root certificate that is still valid; append the one at the top of the firm's chain",
		    r.path);
	secrets->cacert = all.s;
	reading_free(&r);
	return result;
}
