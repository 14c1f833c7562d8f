/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Decides what a frame may change in the book. The cheap checks come first: has its sender sent too much lately, does
 * it have the key, may it be a recording? Only then counts what it says.
 */
#include <stdio.h>
#include <string.h>

#include "plan/ring/hearing_parts.h"

/*
 * How many frames a second are accepted from one known sender, and from all unknown senders on a port. Only frames that
 * take an HMAC count. A node sends two a second, and a few more at first, so that even six neighbours that start at
 * once stay far below the limit.
 */
static const struct {
	double rate, burst;
} known_limit = {20, 40}, stranger_limit = {40, 100};

/* --- floods ------------------------------------------------------------------------------- */

bool hearing_bucket_take(struct bucket *bucket, double rate, double burst, double now)
{
	double filled = bucket->tokens + (now - bucket->at) * rate;
	bucket->tokens = filled < burst ? filled : burst;
	bucket->at = now;
	if (bucket->tokens < 1)
		return false;
	bucket->tokens -= 1;
	return true;
}

/* Each known sender has a share of its own, so that a stranger's flood cannot silence it. */
static bool within_limits(const struct hearing *hearing, struct ear *ear, const uint8_t *frame, size_t length,
			  double now)
{
	if (!hello_costs(frame, length, hearing->cluster->id))
		return true;
	for (size_t i = 0; i < ear->count; i++)
		if (of_the_key(ear->sender[i].heard.kind) && memcmp(ear->sender[i].mac, frame + 6, 6) == 0)
			return hearing_bucket_take(&ear->sender[i].bucket, known_limit.rate, known_limit.burst, now);
	return hearing_bucket_take(&ear->strangers, stranger_limit.rate, stranger_limit.burst, now);
}

/* --- who it is ---------------------------------------------------------------------------- */

static enum heard_kind kind_of(const struct hearing *hearing, const struct hello *hello, enum hello_verdict verdict)
{
	if (verdict == HELLO_FORGED)
		return HEARD_FORGED;
	if (verdict == HELLO_OTHER_CLUSTER || hello->node > hearing->cluster->n)
		return HEARD_FOREIGN; /* perhaps of a newer profile with more nodes; no neighbour of ours either */
	if (hello->session == hearing->session)
		return HEARD_SELF;
	return hello->node == hearing->node ? HEARD_DUPLICATE : HEARD_MEMBER;
}

/*
 * Finds us in the list of those whom the sender heard; NULL: it did not hear us lately. A new session of a node must
 * have heard a later frame of ours than the one at which the present session began. So no recording can replace it.
 */
static const struct hello_seen *hears_us(const struct hearing *hearing, const struct hello *hello)
{
	const struct peer *peer = &hearing->peer[hello->node - 1];
	for (size_t i = 0; i < hello->seen_count; i++) {
		const struct hello_seen *seen = &hello->seen[i];
		if (seen->node == hearing->node && seen->session == hearing->session &&
		    hearing_recent(hearing, seen->sequence) &&
		    (peer->session == hello->session || seen->sequence > peer->adopted))
			return seen;
	}
	return NULL;
}

/* Senders with the key are told apart by node, too. The others could claim any node. */
static struct sender *sender_find(struct ear *ear, enum heard_kind kind, const struct hello *hello)
{
	for (size_t i = 0; i < ear->count; i++) {
		struct sender *sender = &ear->sender[i];
		if (sender->heard.kind == kind && memcmp(sender->mac, hello->mac, 6) == 0 &&
		    (!of_the_key(kind) || sender->heard.node == hello->node))
			return sender;
	}
	return NULL;
}

/* --- recordings --------------------------------------------------------------------------- */

static bool is_old_self(const struct hearing *hearing, const struct sender *sender, const struct hello *hello)
{
	return !hearing_recent(hearing, hello->sequence) || (sender && hello->sequence <= sender->sequence);
}

/*
 * fresh: the sender has proven that it hears us now. While one session of a node has proven that lately, another
 * session is believed only if it proves it, too. Frames that come too late are never believed, on whatever port.
 */
static bool is_recording(const struct hearing *hearing, const struct sender *sender, const struct hello *hello,
			 bool fresh, double now)
{
	const struct peer *peer = &hearing->peer[hello->node - 1];
	bool same = peer->session == hello->session;
	if (!fresh && !same && now - peer->last < HEARING_FORGET)
		return true;
	if (same && peer->highest > HEARING_LAG && hello->sequence < peer->highest - HEARING_LAG)
		return true;
	if (!sender)
		return false;
	return sender->session == hello->session ? hello->sequence <= sender->sequence : !fresh;
}

static void peer_note(struct hearing *hearing, const struct hello *hello, bool fresh, double now)
{
	struct peer *peer = &hearing->peer[hello->node - 1];
	if (!fresh)
		return;
	if (peer->session != hello->session)
		*peer = (struct peer){.session = hello->session, .adopted = hearing->sequence};
	if (hello->sequence > peer->highest)
		peer->highest = hello->sequence;
	peer->last = now;
}

/* --- writing it down ---------------------------------------------------------------------- */

/* When there are too many senders, the one with the highest rank gives way. */
static int rank(enum heard_kind kind, bool two_way)
{
	if (!of_the_key(kind))
		return 2;
	return kind == HEARD_SELF || two_way ? 0 : 1;
}

/* A place for a new sender; NULL: there is none. */
static struct sender *sender_place(struct ear *ear, int wanted)
{
	if (ear->count < HEARD_MAX)
		return &ear->sender[ear->count++];
	struct sender *worst = &ear->sender[0];
	for (size_t i = 1; i < ear->count; i++)
		if (rank(ear->sender[i].heard.kind, ear->sender[i].heard.two_way) >
		    rank(worst->heard.kind, worst->heard.two_way))
			worst = &ear->sender[i];
	return rank(worst->heard.kind, worst->heard.two_way) > wanted ? worst : NULL;
}

static struct sender *sender_new(struct ear *ear, enum heard_kind kind, const struct hello *hello, bool fresh,
				 double now)
{
	struct sender *sender = sender_place(ear, rank(kind, fresh));
	if (!sender)
		return NULL;
	memset(sender, 0, sizeof *sender);
	const uint8_t *m = hello->mac;
	snprintf(sender->heard.mac, sizeof sender->heard.mac, "%02x:%02x:%02x:%02x:%02x:%02x", m[0], m[1], m[2], m[3],
		 m[4], m[5]);
	memcpy(sender->mac, hello->mac, 6);
	sender->heard.kind = kind;
	sender->heard.since = now;
	sender->by[HELLO_DIRECT] = sender->by[HELLO_GROUP] = sender->bucket.at = HEARING_NEVER;
	sender->longest.since = now;
	return sender;
}

/* Notes what holds for every sender. */
static void note(struct sender *sender, const struct hello *hello, double now)
{
	struct port_heard *heard = &sender->heard;
	heard->node = hello->node;
	heard->last = now;
	sender->by[hello->way] = now;
	heard->direct = now - sender->by[HELLO_DIRECT] < HEARING_FORGET;
	heard->group = now - sender->by[HELLO_GROUP] < HEARING_FORGET;
	if (heard->kind == HEARD_FOREIGN)
		memcpy(heard->cluster, hello->cluster_name, sizeof heard->cluster);
}

/* Notes what a sender with the key says. */
static void note_session(struct sender *sender, const struct hello *hello, const struct hello_seen *seen,
			 const struct port_facts *facts)
{
	struct port_heard *heard = &sender->heard;
	if (sender->session != hello->session)
		sender->longest.now = sender->longest.before = 0;
	if (hello->length > sender->longest.now)
		sender->longest.now = hello->length;
	sender->session = hello->session;
	sender->sequence = hello->sequence;
	sender->back = seen ? seen->frame : 0;
	memcpy(heard->port, hello->port, sizeof heard->port);
	heard->cable = hello->cable;
	heard->speed = hello->speed;
	heard->needs = hello->needs;
	heard->port_mtu = hello->mtu;
	heard->two_way = seen != NULL;
	heard->mtu = hearing_sender_mtu(sender, facts);
}

/* For a loop, the present name of the port at the other end. */
static void note_self(const struct hearing *hearing, struct sender *sender)
{
	for (size_t i = 0; i < hearing->count; i++)
		if (memcmp(hearing->ear[i].mac, sender->mac, 6) == 0)
			memcpy(sender->heard.port, hearing->facts[i].nic.ifname, sizeof sender->heard.port);
}

/* --- the frame ---------------------------------------------------------------------------- */

/* A sender of another cluster, or without the key. It is only shown to people. */
static bool hear_stranger(struct ear *ear, enum heard_kind kind, const struct hello *hello, double now)
{
	struct sender *sender = sender_find(ear, kind, hello);
	bool new = !sender;
	if (new)
		sender = sender_new(ear, kind, hello, false, now);
	if (!sender)
		return false;
	struct port_heard before = sender->heard;
	note(sender, hello, now);
	return new || !port_heard_same(&before, &sender->heard);
}

/* True if the sender does not know us yet, or does not know yet that a longer frame has arrived. */
static bool wants_answer(const struct sender *sender, bool news, unsigned longest)
{
	if (sender->heard.kind == HEARD_SELF)
		return false;
	return news || !sender->heard.two_way || hearing_longest_get(&sender->longest) > longest;
}

/* A session that is not believed yet gets an answer, too. By listing this answer it can prove that it hears us. */
static void refuse(struct hearing *hearing, struct ear *ear, const struct sender *sender, const struct hello *hello,
		   double now)
{
	hearing->counts.replayed++;
	if (hello->session != hearing->session && !(sender && sender->session == hello->session))
		hearing_saying_soon(&ear->saying, now);
}

/* Notes what the sender says. True if it should get an answer soon. */
static bool hear_session(struct hearing *hearing, size_t port, struct sender *sender, const struct hello *hello,
			 const struct hello_seen *seen, double now)
{
	unsigned longest = hearing_longest_get(&sender->longest);
	bool news = sender->session != hello->session;
	note(sender, hello, now);
	hearing_vlans_note(hearing, sender, hello, now);
	note_session(sender, hello, seen, &hearing->facts[port]);
	if (sender->heard.kind == HEARD_SELF)
		note_self(hearing, sender);
	return wants_answer(sender, news, longest);
}

static bool hear_ours(struct hearing *hearing, size_t port, enum heard_kind kind, const struct hello *hello, double now)
{
	struct ear *ear = &hearing->ear[port];
	struct sender *sender = sender_find(ear, kind, hello);
	const struct hello_seen *seen = kind == HEARD_SELF ? NULL : hears_us(hearing, hello);
	if (kind == HEARD_SELF ? is_old_self(hearing, sender, hello)
			       : is_recording(hearing, sender, hello, seen, now)) {
		refuse(hearing, ear, sender, hello, now);
		return false;
	}
	if (kind != HEARD_SELF)
		peer_note(hearing, hello, seen, now);
	bool new = !sender;
	if (new)
		sender = sender_new(ear, kind, hello, seen, now);
	if (!sender)
		return false;
	struct port_heard before = sender->heard;
	if (hear_session(hearing, port, sender, hello, seen, now))
		hearing_saying_soon(&ear->saying, now);
	return new || !port_heard_same(&before, &sender->heard);
}

bool hearing_hello(struct hearing *hearing, size_t port, const uint8_t *frame, size_t length, double now)
{
	struct hello hello;
	if (port >= hearing->count || !has_carrier(&hearing->facts[port]))
		return false;
	if (!within_limits(hearing, &hearing->ear[port], frame, length, now)) {
		hearing->counts.flooded++;
		return false;
	}
	hearing_age_port(hearing, port, now);
	enum hello_verdict verdict = hello_decode(&hello, frame, length, hearing->cluster->id, hearing->key);
	hearing->counts.by[verdict]++;
	if (verdict != HELLO_FINE && verdict != HELLO_OTHER_CLUSTER && verdict != HELLO_FORGED)
		return false;
	enum heard_kind kind = kind_of(hearing, &hello, verdict);
	if (!of_the_key(kind))
		return hear_stranger(&hearing->ear[port], kind, &hello, now);
	return hear_ours(hearing, port, kind, &hello, now);
}
