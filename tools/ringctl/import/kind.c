/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "kind.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/decode.h"
#include "base/text.h"
#include "base/num.h"

#define HAS(bytes, at, magic) (memcmp((bytes) + (at), magic, sizeof(magic) - 1) == 0)
#define WHITE " \t\n\v\f\r"
#define DESCRIPTOR_LINES 8192
#define DESCRIPTOR_BLANKS 16384 /* in a row */
#define CUT_OFF "is cut off or damaged; copy or download it again"
/* qemu-img would read any file of the node that such an image names. */
#define CONVERT "convert it to plain qcow2 on the machine that it came from, never on a node"

const char kind_web_page[] = "is a web page, not an image; the download probably failed or needs a login";

/* ---- texts ---- */

#define ENCODING_SIZE 24

/*
 * Finds iconv's name for the encoding that XML declares at its start, or a .vmx or descriptor in a line. VMware means
 * the code pages of Windows: plain Shift_JIS would make a yen sign of each backslash.
 */
static void declared_encoding(char name[ENCODING_SIZE], const char *bytes, size_t length)
{
	char *raw = xstrndup(bytes, length);
	*name = '\0';
	if (starts_with(raw, "<?xml")) {
		raw[strcspn(raw, ">")] = '\0';
		const char *attribute = strstr(raw, "encoding");
		if (attribute)
			sscanf(attribute, "encoding = %*[\"']%23[A-Za-z0-9_-]", name);
	} else {
		for (const char *line = raw; *line && !*name; line = strchrnul(line + 1, '\n'))
			sscanf(line + strspn(line, "\n."), "encoding = \"%23[A-Za-z0-9_-]", name);
	}
	free(raw);
	const unsigned long page = strncasecmp(name, "windows-", 8) == 0 ? strtoul(name + 8, NULL, 10) : 0;
	if (!*name || strncasecmp(name, "UTF", 3) == 0) /* a declaration that is legible as ASCII is not in UTF-16 */
		strcpy(name, "UTF-8");
	else if (strcasecmp(name, "Shift_JIS") == 0 || strcasecmp(name, "windows-31j") == 0)
		strcpy(name, "CP932");
	else if (page)
		snprintf(name, ENCODING_SIZE, "CP%lu", page);
}

/* The length without the NULs that fill up a last sector. */
static size_t unpadded_length(const char *bytes, size_t length)
{
	/* When QEMU shortens a descriptor, the end of the old one stays behind the NUL. */
	if (length > 32 && HAS(bytes, 0, "# Disk DescriptorFile"))
		return strnlen(bytes, length);
	if (!text_marked_encoding(bytes, length))
		while (length && !bytes[length - 1])
			length--;
	return length;
}

/* Leaves no controls but \n and \t. Returns text, which may be NULL. */
static char *tidy(char *text)
{
	if (!text)
		return NULL;
	char *to = text;
	for (const char *c = text; *c; c++)
		if (HAS(c, 0, "\xc2") && c[1] == '\xa0') /* a blank from a web page */
			*to++ = ' ', c++;
		else if (*c == '\r')
			*to++ = '\n', c += c[1] == '\n';
		else if (((unsigned char)*c >= ' ' && *c != 0x7f) || *c == '\n' || *c == '\t')
			*to++ = *c;
	*to = '\0';
	return text;
}

char *kind_text(const void *bytes, size_t length, const char *where, struct report *report)
{
	char encoding[ENCODING_SIZE];
	struct text_error wrong;
	length = unpadded_length(bytes, length);
	if (!length)
		return report_error(report, where, "is empty"), NULL;
	declared_encoding(encoding, bytes, length);
	char *text = text_decode(bytes, length, encoding, &wrong);
	if (!text)
		text_error_report(&wrong, where, report);
	return tidy(text);
}

/*
 * A file's head as text, to free; NULL: it is none. The keys that tell its kind are ASCII, so its encoding is not
 * judged here: the head may end within a character, and kind_text() names what is wrong.
 */
static char *head_text(const struct file_sample *sample)
{
	const char *head = (const char *)sample->head;
	const size_t start = mark_length(head), end = sample->size < KIND_HEAD ? sample->size : KIND_HEAD;
	const size_t length = end > start ? unpadded_length(head + start, end - start) : 0;
	return length ? tidy(text_decode(head + start, length, AS_STORED, &(struct text_error){0})) : NULL;
}

/* A line begins with one of these keys, and the sign follows. */
static bool has_key(const char *text, const char *const *keys, char sign)
{
	for (const char *line = text; *line; line += strcspn(line, "\n")) {
		line += strspn(line, " \t\n");
		for (const char *const *key = keys; *key; key++) {
			size_t n = strlen(*key);
			if (strncasecmp(line, *key, n) == 0 && line[n + strspn(line + n, " \t")] == sign)
				return true;
		}
	}
	return false;
}
#define HAS_KEY(text, sign, ...) has_key(text, (const char *const[]){__VA_ARGS__, NULL}, sign)

static enum kind kind_of_markup(const char *text, const char **problem)
{
	if (strstr(text, "<Envelope") || strstr(text, ":Envelope"))
		return KIND_OVF;
	if (strstr(text, "<domain"))
		return KIND_LIBVIRT;
	if (strstr(text, "<VirtualBox"))
		*problem = "holds the settings of VirtualBox; choose File, Export Appliance there, and import the .ova";
	else if (strstr(text, "<value><struct>"))
		*problem = KIND_XVA;
	else if (strcasestr(text, "<html") || strcasestr(text, "<!doctype html"))
		*problem = kind_web_page;
	else
		*problem = "is XML, but neither OVF nor a libvirt domain definition, and no disk image";
	return KIND_FOREIGN;
}

static enum kind kind_of_text(const char *text, const char **problem)
{
	if (text[strspn(text, " \t\n")] == '<')
		return kind_of_markup(text, problem);
	if (HAS_KEY(text, '=', "createType"))
		return KIND_VMDK_TEXT;
	if (HAS_KEY(text, '=', "encryption.keySafe") && !HAS_KEY(text, '=', "memSize"))
		*problem = "belongs to an encrypted machine; remove the encryption in VMware first";
	else if (HAS_KEY(text, '=', "config.version", "virtualHW.version", "memSize", "guestOS"))
		return KIND_VMX;
	else if (HAS_KEY(text, ':', "rootfs"))
		*problem = "describes a container of Proxmox VE; only virtual machines can be imported";
	else if (HAS_KEY(text, ':', "ostype", "smbios1", "scsihw", "bootdisk", "net0", "scsi0", "virtio0", "sata0",
			 "ide0"))
		return KIND_PROXMOX;
	else
		*problem =
			"is text, not a disk image, and no description of a machine (OVF, .vmx, Proxmox VE, libvirt)";
	return KIND_FOREIGN;
}

bool kind_is_bloated(const char *text)
{
	size_t lines = 0, blanks = 0;
	for (; *text && lines < DESCRIPTOR_LINES && blanks < DESCRIPTOR_BLANKS; text++) {
		lines += *text == '\n';
		blanks = strchr(WHITE, *text) ? blanks + 1 : 0;
	}
	return *text;
}

/* QEMU reads a line in the same way, so that both find the same files. */
int kind_extent(struct vmdk_extent *extent, const char **text)
{
	while (*(*text += strspn(*text, WHITE))) {
		char access[11], *type = extent->type;
		int64_t sectors = 0, offset = 0;
		int got = sscanf(*text, "%10s %" SCNd64 " %10s \"%511[^\n\r\"]\" %" SCNd64, access, &sectors, type,
				 extent->file, &offset);
		*text += strcspn(*text, "\n");
		if (got < 3 ||
		    (strcmp(access, "RW") != 0 && strcmp(access, "RDONLY") != 0 && strcmp(access, "NOACCESS") != 0))
			continue;
		extent->flat = strcmp(type, "FLAT") == 0 || strcmp(type, "VMFS") == 0;
		bool sparse =
			strcmp(type, "SPARSE") == 0 || strcmp(type, "VMFSSPARSE") == 0 || strcmp(type, "SESPARSE") == 0;
		if (got < 4 || strcmp(access, "RW") != 0 || (!extent->flat && !sparse) || sectors <= 0 || offset < 0 ||
		    (sectors | offset) >> 48)
			return -1;
		extent->start = (uint64_t)offset * SECTOR;
		extent->end = (uint64_t)(sectors + offset) * SECTOR;
		return 1;
	}
	return 0;
}

/* ---- images ---- */

/* The header has the way of encryption at 32, and from version 3 on its features at 72, both big-endian. */
static enum kind kind_of_qcow2(const uint8_t *head, const char **problem)
{
	if (head[7] < 2)
		*problem = "has the old format qcow; " CONVERT;
	else if (num_little_endian(head + 32, 4))
		*problem = "is encrypted; " CONVERT;
	else if (head[7] > 2 && head[79] & 4)
		*problem = "keeps its data in another file; " CONVERT;
	return KIND_QCOW2;
}

/* With a capacity (at 12) of 0, QEMU would follow a descriptor inside it to any other file. */
static enum kind kind_of_vmdk(const uint8_t *head, const char **problem)
{
	if (!num_little_endian(head + 12, 8))
		*problem = "is a VMDK without a capacity, which no hypervisor writes";
	bool compressed = head[77];
	return compressed || strstr((const char *)head + SECTOR, "createType") ? KIND_VMDK : KIND_VMDK_PART;
}

/* The footer has the type at 63. QEMU would read a differencing disk without its parent. */
static enum kind kind_of_vhd(const struct file_sample *sample, const char **problem)
{
	const uint8_t *footer = HAS(sample->head, 0, "conectix") ? sample->head : sample->tail;
	uint64_t size = __builtin_bswap64(num_little_endian(footer + 48, 8));
	if (footer[63] == 4)
		*problem = "is a differencing VHD; merge it with its parent in Hyper-V first (Merge-VHD)";
	else if (footer[63] == 2 && size != sample->size - SECTOR)
		*problem = CUT_OFF;
	return footer[63] == 2 ? KIND_VHD_FIXED : KIND_VHD;
}

/* The header has the type at 76, where the data begins at 344, a block's size at 376, and their number at 388. */
static enum kind kind_of_vdi(const struct file_sample *sample, const char **problem)
{
	const uint8_t *head = sample->head;
	if (head[76] > 2)
		*problem = "is a snapshot of VirtualBox; choose File, Export Appliance there, and import the .ova";
	else if (num_little_endian(head + 344, 4) +
			 num_little_endian(head + 376, 4) * num_little_endian(head + 388, 4) >
		 sample->size)
		*problem = CUT_OFF;
	return KIND_VDI;
}

#define MAGIC(at, bytes) at, sizeof(bytes) - 1, bytes
static const struct {
	size_t at, length;
	const char *bytes;
	enum kind kind;
	const char *problem;
} magics[] = {
	{MAGIC(0, "\x1f\x8b\x08"), KIND_GZIP, NULL},
	{MAGIC(0, "\xfd"
		  "7zXZ\0"),
	 KIND_PACKED, NULL},
	{MAGIC(0, "\x28\xb5\x2f\xfd"), KIND_PACKED, NULL},
	{MAGIC(0, "\x50\x2a\x4d\x18"), KIND_PACKED, NULL}, /* as pzstd begins */
	{MAGIC(4, "1AY&SY"), KIND_PACKED, NULL},
	{MAGIC(0, "PK\3\4"), KIND_ZIP, NULL},
	{MAGIC(257, "ustar"), KIND_TAR, NULL},
	{MAGIC(0, "ova.xml\0"), KIND_TAR, NULL}, /* an XVA may have the oldest format */
	{MAGIC(0, "vhdxfile"), KIND_VHDX, NULL},
	{MAGIC(0, "COWD"), KIND_VMDK_PART, NULL},
	{MAGIC(0, "\xbe\xba\xfe\xca\0\0\0\0"), KIND_VMDK_PART, NULL},
	{MAGIC(0, "VMA\0"), KIND_FOREIGN,
	 "is a backup of Proxmox VE; unpack it on such a host by 'vma extract FILE.vma FOLDER' (after zstd -d, if it "
	 "is "
	 "packed), and import FOLDER/qemu-server.conf"},
	{MAGIC(0, "\x89LZO"), KIND_FOREIGN, "is packed by lzop; unpack it first: lzop -d FILE"},
	{MAGIC(0, "\x04\x22\x4d\x18"), KIND_FOREIGN, "is packed by lz4; unpack it first: lz4 -d FILE"},
	{MAGIC(0, "7z\xbc\xaf"), KIND_FOREIGN, "is a 7z archive; unpack it on your PC, and bring its files"},
	{MAGIC(0, "Rar!\x1a"), KIND_FOREIGN, "is a RAR archive; unpack it on your PC, and bring its files"},
	{MAGIC(0, "07070"), KIND_FOREIGN, "is a cpio archive, such as an initrd, not a disk image"},
	{MAGIC(0, "MSWIM\0"), KIND_FOREIGN, "is a WIM archive of Windows, not a disk image"},
	{MAGIC(0, "QED\0"), KIND_FOREIGN, "has the format QED; " CONVERT},
	{MAGIC(0, "Withou"), KIND_FOREIGN, "is a disk of Parallels; " CONVERT},
	{MAGIC(0, "LUKS\xba\xbe"), KIND_LUKS, "is encrypted by LUKS; if the guest unlocks it, add --format raw"},
	{MAGIC(32769, "CD001"), KIND_CD,
	 "is a CD image, not a disk; to install from it: ringctl guest create NAME --iso FILE"},
};

enum kind kind_of(const struct file_sample *sample, const char **problem)
{
	const uint8_t *head = sample->head;
	*problem = NULL;
	if (HAS(head, 0, "QFI\xfb"))
		return kind_of_qcow2(head, problem);
	if (HAS(head, 0, "KDMV"))
		return kind_of_vmdk(head, problem);
	if (HAS(head, 64, "\x7f\x10\xda\xbe"))
		return kind_of_vdi(sample, problem);
	if (HAS(head, 0, "conectix"))
		return kind_of_vhd(sample, problem);
	for (size_t i = 0; i < sizeof magics / sizeof *magics; i++)
		if (memcmp(head + magics[i].at, magics[i].bytes, magics[i].length) == 0) {
			*problem = magics[i].problem;
			return magics[i].kind;
		}
	if (HAS(sample->tail, 0, "conectix"))
		return kind_of_vhd(sample, problem);
	if (HAS(head, 510, "\x55\xaa"))
		return KIND_RAW;
	char *text = head_text(sample);
	bool padded = sample->size > KIND_HEAD && !head[KIND_HEAD - 1] && !head[KIND_HEAD - 2];
	enum kind kind = text && !padded ? kind_of_text(text, problem) : KIND_UNKNOWN;
	free(text);
	if (kind == KIND_UNKNOWN)
		*problem = sample->size
				   ? "is no known disk image, and has no partition table, boot code or file system; "
				     "if it is a raw disk all the same, add --format raw"
				   : "is empty";
	return kind;
}

/* ---- CDs ---- */

/* An image that was read from a real CD may lack the padding at its end: 150 sectors, and two of the recorder's. */
struct cd_image kind_cd(const struct file_sample *sample)
{
	struct cd_image cd = {0};
	const uint8_t *at = sample->head + 16L * CD_SECTOR;
	const uint64_t size =
		HAS(at, 0, "\1CD001") ? num_little_endian(at + 80, 4) * num_little_endian(at + 128, 2) : 0;
	const uint64_t missing = size > sample->size ? size - sample->size : 0;
	cd.found = HAS(at, 1, "CD001") || HAS(at, 1, "BEA01");
	cd.cut_off = missing > 152L * CD_SECTOR || missing > size / 100 || missing % CD_SECTOR;
	for (; at < sample->head + KIND_HEAD && HAS(at, 1, "CD001"); at += CD_SECTOR)
		if (HAS(at, 0, "\0CD001\1EL TORITO"))
			cd.catalog = num_little_endian(at + 71, 4) * CD_SECTOR;
	return cd;
}

/* Entries have 32 bytes. The first (1) and those that head a section (0x90, 0x91) name the platform; 0x88 can boot. */
bool kind_is_uefi_only(const uint8_t catalog[CD_SECTOR])
{
	bool boots[256] = {0};
	uint8_t platform = catalog[1];
	for (const uint8_t *entry = catalog; *catalog == 1 && entry < catalog + CD_SECTOR; entry += 32) {
		platform = (*entry | 1) == 0x91 ? entry[1] : platform;
		boots[platform] |= *entry == 0x88;
	}
	return boots[0xef] && !boots[0];
}

/* ---- partitions ---- */

/* The first four bytes of a GUID tell these types of partitions apart. */
#define GPT_EFI 0xc12a7328
#define GPT_GRUB 0x21686148
#define GPT_FREEBSD_BOOT 0x83bd6b9d
#define GPT_MICROSOFT_RESERVED 0xe3c9e316

/* The types of Linux's root partition, and of PowerPC's boot loader. "": x86. NULL: another type. */
static const char *processor_of(uint64_t type)
{
	static const struct {
		uint32_t type;
		const char *processor;
	} roots[] = {{0x4f68bce3, ""},	     {0x44479540, ""},	      {0xb921b045, "ARM"},     {0x69dad710, "ARM"},
		     {0x72ec70a6, "RISC-V"}, {0xc31c45e6, "PowerPC"}, {0x9e1a2d38, "PowerPC"}, {0x5eead9a9, "s390x"}};
	for (size_t i = 0; i < sizeof roots / sizeof *roots; i++)
		if (roots[i].type == type)
			return roots[i].processor;
	return NULL;
}

/* Windows writes boot code onto disks that only UEFI can start. So the code counts only if it has something to load. */
static struct partitions read_gpt(const uint8_t *head, unsigned sector, bool code)
{
	struct partitions table = {.sector = sector};
	uint64_t first = num_little_endian(head + sector + 72, 8), count = num_little_endian(head + sector + 80, 4);
	bool efi = false, x86 = false, bios = memmem(head, 440, "GRUB", 4);
	if (first >= KIND_HEAD / sector || num_little_endian(head + sector + 84, 4) != 128)
		return table;
	for (const uint8_t *entry = head + first * sector; count-- && entry < head + KIND_HEAD; entry += 128) {
		uint64_t type = num_little_endian(entry, 4), end = (num_little_endian(entry + 40, 6) + 1) * sector;
		const char *processor = processor_of(type);
		efi |= type == GPT_EFI;
		bios |= type == GPT_GRUB || type == GPT_FREEBSD_BOOT || (type && entry[48] & 4); /* "legacy bootable" */
		x86 |= processor && !*processor;
		if (x86)
			table.processor = NULL;
		else if (processor)
			table.processor = processor;
		table.windows |= type == GPT_MICROSOFT_RESERVED;
		table.end = type && end > table.end ? end : table.end;
	}
	table.uefi = efi && !(code && bios);
	return table;
}

struct partitions kind_partitions(const uint8_t head[KIND_HEAD])
{
	struct partitions table = {0};
	bool code = num_little_endian(head, 8) != 0;
	if (HAS(head, SECTOR, "EFI PART"))
		return read_gpt(head, SECTOR, code);
	if (HAS(head, LARGE_SECTOR, "EFI PART") && head[450] == 0xee) /* else a newer MBR has left it there */
		return read_gpt(head, LARGE_SECTOR, code);
	for (const uint8_t *entry = head + 446; HAS(head, 510, "\x55\xaa") && entry < head + 510; entry += 16) {
		uint64_t end = (num_little_endian(entry + 8, 4) + num_little_endian(entry + 12, 4)) * SECTOR;
		if (entry[0] & 0x7f || entry[4] == 0xee) /* code in place of a table; a GPT that was not found */
			return (struct partitions){0};
		table.uefi |= entry[4] == 0xef && !code;
		table.windows |= entry[4] == 0x07 && entry[0];
		table.end = entry[4] && end > table.end ? end : table.end;
	}
	return table;
}
