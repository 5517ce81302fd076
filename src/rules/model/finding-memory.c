/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/finding-memory.h"

#include <assert.h>
#include <string.h>

#include <glib.h>

#define KEY_LENGTH ((size_t) 2 * FINDING_HASH_LENGTH)
#define DISTINCT_PER_FAMILY 3
#define DIGITS "0123456789"
#define HEX_WORD_MIN 4 /* a group of a UUID */
#define HEX_RUN_MIN 6  /* within a word, as in "run-r3fa9c1.service" */

/* ---- entries ---- */

/* The text has the oldest entry first. Each is its hashes, a hexadecimal number and a space. */
typedef struct Entry {
        FindingKey key;
        uint32_t number;
} Entry;

static Entry *entry_at(const GArray *entries, unsigned i) {
        return &g_array_index(entries, Entry, i);
}

static GArray *parse(const char *memory) {
        g_auto(GStrv) words = g_strsplit(memory ?: "", " ", /* max_tokens= */ -1);
        GArray *entries = g_array_new(FALSE, FALSE, sizeof(Entry));

        for (char **word = words; *word; word++) {
                Entry entry = {};

                if (strlen(*word) <= KEY_LENGTH || !g_str_is_ascii(*word))
                        continue;
                memcpy(entry.key.hashes, *word, KEY_LENGTH);
                entry.number = (uint32_t) g_ascii_strtoull(*word + KEY_LENGTH, NULL, 16);
                g_array_append_val(entries, entry);
        }
        return entries;
}

static char *format(const GArray *entries) {
        GString *text = g_string_new(NULL);

        for (unsigned i = 0; i < entries->len; i++)
                g_string_append_printf(text, "%s%x ", entry_at(entries, i)->key.hashes,
                                entry_at(entries, i)->number);
        return g_string_free(text, /* free_segment= */ FALSE);
}

static unsigned find_dispensable(const GArray *entries, uint32_t precious) {
        for (unsigned i = 0; i + 1 < entries->len; i++)
                if (!(entry_at(entries, i)->number & precious))
                        return i;
        return 0;
}

/* precious: entries with one of these bits are forgotten last */
static void store(char **memory, GArray *entries, size_t max_bytes, uint32_t precious) {
        assert(max_bytes >= KEY_LENGTH + strlen("ffffffff ")); /* the newest entry must fit */

        for (;;) {
                g_free(*memory);
                *memory = format(entries);
                if (strlen(*memory) <= max_bytes)
                        return;
                g_array_remove_index(entries, find_dispensable(entries, precious));
        }
}

static bool is_same(const Entry *entry, FindingKey key) {
        return g_str_equal(entry->key.hashes, key.hashes);
}

static bool is_related(const Entry *entry, FindingKey key) {
        return strncmp(entry->key.hashes, key.hashes, FINDING_HASH_LENGTH) == 0;
}

static bool matches(const Entry *entry, FindingKey key) {
        return key.stands_for_family ? is_related(entry, key) : is_same(entry, key);
}

/* The length of the list if there is none. */
static unsigned find_same(const GArray *entries, FindingKey key) {
        unsigned i = 0;

        while (i < entries->len && !is_same(entry_at(entries, i), key))
                i++;
        return i;
}

/* ---- keys ---- */

/* 0: no number begins here. Letters count only in a long run, so that "db1" and "ca1" stay unrelated. */
static size_t number_length(const char *text, bool begins_word) {
        const size_t hex = strspn(text, DIGITS "abcdefABCDEF");
        const bool is_word = begins_word && !g_ascii_isalnum(text[hex]);

        return hex >= (is_word ? HEX_WORD_MIN : HEX_RUN_MIN) ? hex : strspn(text, DIGITS);
}

static char *without_numbers(const char *text) {
        GString *rest = g_string_new(NULL);

        for (const char *p = text; *p;) {
                const size_t length = number_length(p, p == text || !g_ascii_isalnum(p[-1]));

                g_string_append_c(rest, length > 0 ? '0' : *p);
                p += MAX(length, 1);
        }
        return g_string_free(rest, /* free_segment= */ FALSE);
}

static void write_hash(char *to, const char *text) {
        g_autoptr(GChecksum) checksum = g_checksum_new(G_CHECKSUM_SHA256);
        g_autofree char *encoded = NULL;
        uint8_t digest[32];
        gsize size = sizeof digest;

        g_checksum_update(checksum, (const uint8_t *) text, /* length= */ -1);
        g_checksum_get_digest(checksum, digest, &size);
        encoded = g_base64_encode(digest, size);
        memcpy(to, encoded, FINDING_HASH_LENGTH);
}

FindingKey finding_key(const char *marks, const char *text) {
        g_autofree char *family = without_numbers(text);
        g_autoptr(GArray) entries = parse(marks);
        unsigned n_earlier = 0;
        FindingKey key = {};

        write_hash(key.hashes, family);
        write_hash(key.hashes + FINDING_HASH_LENGTH, text);
        for (unsigned i = find_same(entries, key); i-- > 0;)
                n_earlier += is_related(entry_at(entries, i), key);
        key.stands_for_family = n_earlier >= DISTINCT_PER_FAMILY;
        return key;
}

/* ---- marks ---- */

bool finding_has_mark(const char *marks, FindingKey key, FindingMark mark) {
        g_autoptr(GArray) entries = parse(marks);

        if (mark == FINDING_COVERED) /* the user has seen only this member of the family */
                key.stands_for_family = false;
        for (unsigned i = 0; i < entries->len; i++)
                if (matches(entry_at(entries, i), key) && (entry_at(entries, i)->number & mark))
                        return true;
        return false;
}

void finding_marks_add(char **marks, const char *text, FindingMark mark) {
        const FindingKey key = finding_key(*marks, text);
        g_autoptr(GArray) entries = parse(*marks);
        const unsigned i = find_same(entries, key);

        if (finding_has_mark(*marks, key, mark)) /* so a large family needs few entries */
                return;
        if (i == entries->len)
                g_array_append_val(entries, ((Entry){ .key = key }));
        entry_at(entries, i)->number |= mark;
        store(marks, entries, FINDING_MARKS_MAX_BYTES, FINDING_COVERED);
}

void finding_marks_clear(char **marks, FindingMark mark) {
        g_autoptr(GArray) entries = parse(*marks);

        for (unsigned i = 0; i < entries->len; i++)
                entry_at(entries, i)->number &= ~(uint32_t) mark;
        store(marks, entries, FINDING_MARKS_MAX_BYTES, FINDING_COVERED);
}

/* ---- times ---- */

usec_t finding_time(const char *times, FindingKey key) {
        g_autoptr(GArray) entries = parse(times);

        for (unsigned i = entries->len; i-- > 0;)
                if (matches(entry_at(entries, i), key))
                        return entry_at(entries, i)->number * USEC_PER_SEC;
        return 0;
}

void finding_times_set(char **times, size_t max_bytes, FindingKey key, usec_t time) {
        const Entry entry = { key, (uint32_t) (usec_add(time, USEC_PER_SEC - 1) / USEC_PER_SEC) };
        g_autoptr(GArray) entries = parse(*times);
        const unsigned old = find_same(entries, key);

        if (old < entries->len)
                g_array_remove_index(entries, old);
        g_array_append_val(entries, entry);
        store(times, entries, max_bytes, /* precious= */ 0);
}
