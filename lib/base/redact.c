/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "base/redact.h"

#include <ctype.h>
#include <fnmatch.h>
#include <regex.h>
#include <stdlib.h>
#include <string.h>

#include "base/hardware_id.h"
#include "base/text.h"

#define UNMISTAKABLE 8 /* bytes; such a value is also replaced inside a word */

struct redact_value {
	char *text;    /* in small letters */
	size_t length; /* of text */
	size_t lead;   /* so many of its bytes stay readable: the "password=" of a secret that is known only by that */
	enum redact_kind kind;
	unsigned number;
};

static const char *const kind_words[REDACT_KINDS] = {"secret",	"url",	"serial", "id",	    "mac",  "address", "mail",
						     "cluster", "node", "guest",  "person", "host", "label",   "name"};

static const char common[] =
	"admin alarm alarms alert alerts all and api app auto azure backup backups bios boot cache cdrom check clone "
	"cluster config console copy data database debian default dev dhcp disk dns e1000 e1000e efi error esp etc "
	"failed file files firewall for gateway guest guests health heartbeat home hook hooks host http https ide "
	"image iso kernel lan last latest linux local localhost log login mail main memory message mnt monitor "
	"network new nfs node none not ntp off old password ping port power print private proxy public raid raw "
	"recovery rest restic restore ring ringctl ringlet root router rtl8139 sata scsi secure serial server service "
	"services sftp smb snapshot snapshots srv ssh start status stop storage swap sync system test the time tmp "
	"token uefi update ups usb user uuid virtio vlan vmxnet3 volume vpn watchdog web webhook windows yes";
#define PLAIN_NAME "@(|?|??|+([0-9.:/ -])?([kmgtdh]|?ib)|node[1-9]|[sv]d?|nvme+([0-9n]))"

#define READABLE REDACT_KINDS /* later patterns do not see it */
#define VALUE "(\"[^\"\n]*\"|'[^'\n]*'|[^ \t\n]*[^ \t\n.,:;)])"
#define NO_DOMAIN                                                                                                      \
	"conf|cfg|ini|res|json|xml|yaml|txt|log|raw|img|iso|bin|efi|deb|tar|zst|pid|sock|lock|rules|link|netdev|path|" \
	"automount|swap|crt|key|pem|secrets|new|old|tmp|part|cold|isra|constprop|nfs|cifs|xfs|journal"
#define HEX "[0-9a-f]"
#define HOST "([a-z0-9][a-z0-9._-]*[a-z0-9])"
#define OCTET "(0|[1-9][0-9]?[0-9]?)"

/* They are applied in this order, to the text in small letters. */
static const struct pattern {
	enum redact_kind kind;
	size_t group; /* which has the value */
	const char *regex;
} patterns[] = {
	{REDACT_SECRET, 0, "\\$(g?y|2[aby]|[1567])\\$[^ \t\n:'\"]+|([0-9]{6}-){7}[0-9]{6}"}, /* hash, disk key */
	{REDACT_SECRET, 3, "(pass(word|wd|phrase)|secret|_key|api-?key|authorization)[\"']? ?[=:] *([^\n]+)"},
	{REDACT_SECRET, 2, "(token=|bearer )" VALUE},
	{REDACT_SECRET, 0, "[a-z0-9+/]{60,}|[a-z0-9+]{40,}"}, /* a line of a key */
	{REDACT_URL, 1, "://([^ \t\n/][^ \t\n]*[^ \t\n.,:;'\")])"},
	{REDACT_HOST, 2, "://([^ \n/]*@)?([a-z0-9.-]+)"},
	{READABLE, 0, "\\<ttys[0-9][0-9,n]*|\\\\_[a-z0-9_.]+"}, /* a serial line, a path of ACPI */
	{REDACT_SERIAL, 1, "verdict on server ([^\n,:]{30})"},	/* which the installer has cut */
	{REDACT_SERIAL, 3, "(serial ?(number)?|s/n|wwn)[=:] *" VALUE},
	{REDACT_SERIAL, 2, "serial (number )?([a-z]*[0-9_-][a-z0-9_-]*)"},
	{REDACT_ID, 0, HEX "{8}(-" HEX "{4}){3}-" HEX "{12}|" HEX "{8}(:" HEX "{8}){3}|" HEX "{32}"},
	{REDACT_ID, 2, "(uuid=|installed=|eui\\.|naa\\.|sha256:)" VALUE},
	{REDACT_SERIAL, 0, "\\<(0x)?[25]" HEX "{15}\\>"}, /* WWN */
	{REDACT_MAC, 0, HEX "{2}(:" HEX "{2}){5,}|" HEX "{2}(-" HEX "{2}){5}|enx" HEX "{12}"},
	{REDACT_MAC, 2, "(lan = mac|ll header:) ([^\n]+)"}, /* in any spelling */
	{REDACT_LABEL, 1, " label=" VALUE},
	/* The installer's log still names the labels that it has erased. */
	{REDACT_LABEL, 3, "(disk|[a-z][0-9]+) [a-z0-9_]+( \\([^)\n]*\\))? (\"[^\"\n]*\")"},
	{REDACT_LABEL, 2, "will be erased: [^\n]*\\): (whole disk|[a-z0-9]*[0-9]) [^ \n]+ ([^\n]+)"},
	{REDACT_NAME, 2, "( cluster=| chassis=| system=| description=|user=|rhost=|invalid user |illegal user )" VALUE},
	{REDACT_NAME, 2, "[ '\"]/(home|users)/" VALUE},
	{REDACT_NAME, 1, "ringlet [a-z]+ ([^ \n]+\\.conf)"},
	{REDACT_NAME, 0, "[^][ \t\n/'\"=(*]+\\.(iso|ov[af]|vmdk|vmx|vhdx?|vdi|qcow2)\\>"},
	{REDACT_GUEST, 1, "\\<qemu-[0-9]+-([a-z0-9-]+)"}, /* libvirt drops each '_' from the name of a machine */
	{REDACT_NAME, 1, "with the key ([^\n]+)"},
	{READABLE, 0, "firmware-version: [^\n]*|\\.(service|socket|timer|slice|target|mount|scope|device)\\>"},
	{READABLE, 0, "((version|firmware|revision|package|\\<(ver|rev|bios|fw|pkg))[ :=(\"]*|\\<v)[0-9][0-9.:]*"},
	{READABLE, 0, "\\<(127|255)\\.[0-9]+\\.[0-9]+\\.[0-9]+|\\<0\\.0\\.0\\.0|[0-9.]+\\.fw\\>"},
	{REDACT_MAIL, 0, "[a-z0-9._%+-]+@[a-z0-9.-]+\\.[a-z]{2,}"},
	{READABLE, 0, "\\.(so|ko|sh|py|go|rs|js|md|gz|xz|db|fd|fw|pm)\\>"},
	{REDACT_HOST, 0,
	 "[a-z0-9][a-z0-9.-]*\\.(com|org|net|edu|gov|info|biz|cloud|gmbh|box|lan|lo[ck]al(domain)?|intern(al)?|"
	 "intra(net)?|corp|home|arpa|[a-z]{2})\\>"},
	{REDACT_ADDRESS, 0, "(" HEX "{1,4}:){7}" HEX "{1,4}|(" HEX "{1,4}:){1,7}((:" HEX "{1,4})+\\>|:\\B)"},
	{REDACT_ADDRESS, 0, OCTET "(\\." OCTET "){3}"},
	/* Other machines. What has a dot counts as a full name, unless it is known as a file, a setting or a symbol. */
	{READABLE, 0, OCTET "(\\." OCTET "){3}|[a-z0-9-]+-ring[ :]"}, /* the caller adds the nodes */
	{REDACT_HOST, 2, "(\\\\\\\\|[ '\"=]//)" HOST},
	{REDACT_NAME, 2, "(\\\\\\\\|[ '\"=]//)[^ \n\\/]*[\\/]([^ \n]*[^ \n.,:;'\")])"}, /* a share */
	{REDACT_HOST, 2, "(nfs[^\n:]*: server|lockd: server|lockd: cannot monitor|connect to host|name server) " HOST},
	{REDACT_HOST, 3, "(not|n't|to) resolve (host:? |hostname |server |address for )?['\"]?" HOST},
	{REDACT_HOST, 1, "failed to connect to " HOST " port "},
	{REDACT_HOST, 2, "(target host ?name '|dial tcp: lookup )" HOST},
	{REDACT_HOST, 2, "(sshd|pam)[^\n]* from " HOST "( port |\n|$)"},
	{REDACT_HOST, 2, "(nfs|mount)[^\n]*[ '\"=]" HOST ":/"},
	{REDACT_NAME, 2, "(nfs|mount)[^\n]*[a-z0-9]:(/[^ \n/][^ \n]*[^ \n.,:;'\")])"}, /* an export */
	{REDACT_HOST, 0, "\\<iqn\\.[0-9]{4}-[^ \n]*[a-z0-9]"},
	{REDACT_HOST, 0, "\\<([a-z][a-z0-9-]*[a-z-])?" OCTET "(-" OCTET "){3}\\>[a-z0-9-]*"},
	{READABLE, 0, "/[a-z0-9._+@-]+|[a-z0-9._-]+\\.(" NO_DOMAIN ")\\>|[a-z0-9._-]+[=(+]"},
	{READABLE, 0,
	 "\\<(org\\.(freedesktop|qemu|libvirt)|net\\.(ipv[46]|core|bridge)|kernel|vm|fs|totem|quorum|ups|"
	 "battery)\\.[a-z0-9._-]+"},
	{REDACT_HOST, 0, "\\<[a-z0-9][a-z0-9.-]*\\.[a-z]{2,}\\>"},
};

static char *lowered(const char *s, size_t length)
{
	char *copy = xstrndup(s, length);
	for (char *c = copy; *c; c++)
		*c = (char)tolower((unsigned char)*c);
	return copy;
}

static void add(struct redactor *r, enum redact_kind kind, const char *value, size_t length, size_t lead)
{
	for (; length && strchr(" \t\"'", *value); length--)
		value++;
	while (length && strchr(" \t\r\"'", value[length - 1]))
		length--;
	char *text = lowered(value, length);
	bool ignored = (kind >= REDACT_CLUSTER ? fnmatch(PLAIN_NAME, text, FNM_EXTMATCH) == 0 : length < 4) ||
		       list_has(common, ' ', text) || (kind == REDACT_SERIAL && serial_is_placeholder(text));
	for (size_t i = 0; !ignored && i < r->count; i++)
		ignored = strcmp(r->values[i].text, text) == 0;
	r->numbered[kind] += !ignored || kind == REDACT_NODE; /* a node keeps its number in the ring */
	if (ignored) {
		free(text);
		return;
	}
	r->values = xrealloc(r->values, (r->count + 1) * sizeof *r->values);
	r->values[r->count++] = (struct redact_value){text, length, lead, kind, r->numbered[kind]};
}

void redact_add(struct redactor *redactor, enum redact_kind kind, const char *value, size_t length)
{
	add(redactor, kind, value, length, 0);
}

void redact_add_end(struct redactor *redactor, enum redact_kind kind, const char *text, size_t lead)
{
	add(redactor, kind, text, strlen(text), lead);
}

static void add_matches(struct redactor *r, const struct pattern *pattern, char *text, size_t length)
{
	regex_t regex;
	regmatch_t match[4] = {{0, (regoff_t)length}};
	if (regcomp(&regex, pattern->regex, REG_EXTENDED) != 0)
		abort(); /* rather no text than one with secrets */
	while (regexec(&regex, text, pattern->group + 1, match, REG_STARTEND) == 0) {
		const regmatch_t value = match[pattern->group];
		const regoff_t from = pattern->kind == REDACT_SECRET ? match->rm_so : value.rm_so;
		if (pattern->kind == READABLE)
			memset(text + from, ' ', (size_t)(value.rm_eo - from));
		else
			add(r, pattern->kind, text + from, (size_t)(value.rm_eo - from), (size_t)(value.rm_so - from));
		*match = (regmatch_t){match->rm_eo, (regoff_t)length};
	}
	regfree(&regex);
}

/* True if the two bytes at s belong to one word or number. */
static bool joined(const char *s)
{
	const unsigned char a = (unsigned char)s[0], b = (unsigned char)s[1];
	return (isalpha(a) && isalpha(b)) || (isdigit(a) && isdigit(b));
}

/* Each byte goes to the longest value that covers it, so nothing remains of values that overlap. */
static void mark(const struct redact_value **owner, const char *text, const struct redact_value *value)
{
	const bool anywhere = value->length >= UNMISTAKABLE && value->kind != REDACT_ADDRESS;
	for (const char *at = text; (at = strstr(at, value->text)); at++) {
		if (!anywhere && ((at > text && joined(at - 1)) || joined(at + value->length - 1)))
			continue;
		for (size_t start = (size_t)(at - text), i = start + value->lead; i < start + value->length; i++)
			if (!owner[i] || owner[i]->length < value->length)
				owner[i] = value;
	}
}

static char *rewrite(const char *text, size_t length, const struct redact_value **owner)
{
	struct text out = TEXT_NULL;
	for (size_t i = 0, step; i < length; i += step ?: 1) {
		const unsigned char *c = (const unsigned char *)text + i;
		const bool control = (*c < ' ' && !strchr("\t\n", *c)) || *c == 0x7f || (*c == 0xc2 && c[1] < 0xa0);
		const struct redact_value *value = owner[i];
		step = value ? 1 : utf8_length(text + i, length - i);
		if (!value)
			text_add_bytes(&out, step && !control ? text + i : "?", step && !control ? step : 1);
		else if (i == 0 || value != owner[i - 1])
			text_add(&out, "<%s%.0u>", kind_words[value->kind],
				 value->kind == REDACT_SECRET ? 0 : value->number);
	}
	return text_take(&out);
}

char *redact(struct redactor *r, const char *text)
{
	char *plain = xstrdup(text);
	size_t length = 0;
	while (*text) {
		const bool is_dash =
			*text == '\\' && starts_with(text, "\\x2d"); /* as systemd writes it in a guest's name */
		plain[length++] = (char)(is_dash ? '-' : *text);
		text += is_dash ? strlen("\\x2d") : 1;
	}
	plain[length] = '\0';
	char *lower = lowered(plain, length), *scratch = xstrdup(lower);
	for (size_t i = 0; i < sizeof patterns / sizeof *patterns; i++)
		add_matches(r, &patterns[i], scratch, length);
	const struct redact_value **owner = xcalloc(length + 1, sizeof(void *));
	for (size_t i = 0; i < r->count; i++)
		mark(owner, lower, &r->values[i]);
	char *result = rewrite(plain, length, owner);
	free(owner);
	free(scratch);
	free(lower);
	free(plain);
	return result;
}

void redact_free(struct redactor *redactor)
{
	while (redactor->count)
		free(redactor->values[--redactor->count].text);
	free(redactor->values);
}
