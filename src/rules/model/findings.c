/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/findings.h"

#include <string.h>

#include "base/list.h"
#include "base/output-text.h"
#include "base/text.h"

#define SEPARATOR "; "
#define MORE "and more"       /* also from quptime-beat */
#define FINDING_MAX_BYTES 390 /* so the first one is whole in the message of a beat */

#define SUBJECT_MAX_BYTES 100 /* quptime-beat cuts a name there */

#define HOW_TO_ASK "to get the line that ignores a finding, run on the server: quptime-beat host --test"
#define HOW_TO_RESET "to clear a harmless failure, run on the server: systemctl reset-failed UNIT"

static const Field listed_finding_fields[] = {
        FIELD(ListedFinding, text, FIELD_STRING, .max = FINDING_MAX_BYTES, .flags = FIELD_REQUIRED),
        FIELD(ListedFinding, since, FIELD_TIME),
};
const ObjectType listed_finding_type = OBJECT_TYPE(ListedFinding, "finding", listed_finding_fields);

static const Field shown_finding_fields[] = {
        FIELD(ListedFinding, text, FIELD_STRING, .max = FINDING_MAX_BYTES, .flags = FIELD_REQUIRED),
        FIELD(ListedFinding, since, FIELD_TIME),
        FIELD_AS("acknowledged", ListedFinding, is_acknowledged, FIELD_BOOL),
};
const ObjectType shown_finding_type = OBJECT_TYPE(ListedFinding, "finding", shown_finding_fields);

static const Field beat_finding_fields[] = {
        FIELD(BeatFinding, since, FIELD_USEC),
        FIELD(BeatFinding, omitted, FIELD_LIST, .object = &listed_finding_type, .max = FINDINGS_LISTED_MAX),
};
const ObjectType beat_finding_type = OBJECT_TYPE(BeatFinding, "finding", beat_finding_fields);

/* ---- lists ---- */

GPtrArray *findings_new(void) {
        return g_ptr_array_new_with_free_func(listed_finding_free_item);
}

static ListedFinding *finding_at(const GPtrArray *list, unsigned i) {
        return list->pdata[i];
}

bool finding_stands_for_rest(const ListedFinding *finding) {
        return g_strcmp0(finding->text, MORE) == 0;
}

bool findings_are_cut(const GPtrArray *list) {
        return list_length(list) > 0 && finding_stands_for_rest(finding_at(list, list->len - 1));
}

static unsigned count(const GPtrArray *list) {
        return list_length(list) - (findings_are_cut(list) ? 1 : 0);
}

/* Nothing can follow "and more". */
static void append(GPtrArray *list, const char *text, size_t max, usec_t since) {
        g_autofree char *clean = g_strstrip(text_clean(text, max));

        if (*clean && !findings_are_cut(list))
                g_ptr_array_add(list, listed_finding_copy(&(ListedFinding){ clean, since }));
}

void findings_keep_first(GPtrArray *list, unsigned n) {
        if (count(list) <= n)
                return;
        g_ptr_array_set_size(list, (int) n);
        append(list, MORE, SIZE_MAX, /* since= */ 0);
}

char *findings_join(const GPtrArray *list) {
        GString *text = g_string_new(NULL);

        FOREACH (const ListedFinding, finding, list)
                g_string_append_printf(text, "%s%s", text->len > 0 ? SEPARATOR : "", finding->text);
        return g_string_free(text, /* free_segment= */ FALSE);
}

/* A copy that keeps both limits. The first finding is always in it, if necessary without its end. */
static GPtrArray *shorten(const GPtrArray *list, unsigned max_count, size_t max_bytes) {
        g_autofree char *whole = findings_join(list);
        const bool fits = strlen(whole) <= max_bytes && count(list) <= max_count;
        const size_t room = fits ? max_bytes : max_bytes - strlen(SEPARATOR MORE);
        GPtrArray *first = findings_new();
        size_t size = 0;

        for (unsigned i = 0; i < MIN(count(list), max_count); i++) {
                const ListedFinding *finding = finding_at(list, i);

                if (i > 0 && size + strlen(finding->text) > room)
                        break;
                append(first, finding->text, room, finding->since);
                size += strlen(finding->text) + strlen(SEPARATOR);
        }
        if (!fits || findings_are_cut(list))
                append(first, MORE, SIZE_MAX, /* since= */ 0);
        return first;
}

GPtrArray *findings_parse(const char *text) {
        g_autofree char *decoded = output_text_decode(text ?: "", text ? strlen(text) : 0);
        g_autofree char *clean = text_clean(decoded, SIZE_MAX);
        g_auto(GStrv) texts = g_strsplit(clean, SEPARATOR, /* max_tokens= */ -1);
        g_autoptr(GPtrArray) all = findings_new();

        for (char **p = texts; *p; p++)
                append(all, *p, FINDING_MAX_BYTES, /* since= */ 0);
        return shorten(all, FINDINGS_LISTED_MAX, FINDINGS_LISTED_MAX_BYTES);
}

char *findings_cut(const char *text, size_t max) {
        g_autoptr(GPtrArray) list = findings_parse(text);
        g_autoptr(GPtrArray) first = shorten(list, FINDINGS_MAX, max);

        return findings_join(first);
}

const ListedFinding *findings_find(const GPtrArray *list, const char *text) {
        FOREACH (const ListedFinding, finding, list)
                if (g_str_equal(finding->text, text))
                        return finding;
        return NULL;
}

static int compare_newest_first(const void *p, const void *q) {
        const ListedFinding *a = *(ListedFinding *const *) p, *b = *(ListedFinding *const *) q;

        return (a->since < b->since) - (a->since > b->since);
}

void findings_date(GPtrArray *list, usec_t at, const GPtrArray *known) {
        usec_t since = at;

        /* A new finding is the newest one, even if the clock was set back. */
        FOREACH (const ListedFinding, old, known)
                since = MAX(since, usec_add(old->since, 1));

        for (unsigned i = 0; i < count(list); i++) {
                ListedFinding *finding = finding_at(list, i);
                const ListedFinding *old = findings_find(known, finding->text);

                finding->since = MIN(old ? old->since : since, RFC3339_LAST_USEC);
                /* If "b" of "a; b; and more" goes away, the next list is "a; c". That "c" only had no
                 * room. */
                if (old && findings_are_cut(known))
                        since = 0;
        }
        /* After a reboot, the server no longer knows the order. The sort is stable, so "and more" stays
         * last. */
        g_ptr_array_sort(list, compare_newest_first);
}

/* With these findings, quptime-beat says that it is blind to many others. */
static bool is_failure_to_look(const char *text) {
        static const char *const texts[] = { "systemd does not answer", "units cannot be checked",
                "file systems cannot be checked", "finders cannot be checked", "zfs does not answer",
                "zfs cannot list the pools", NULL };

        return g_strv_contains(texts, text);
}

/* Such as "zpool tank is over 90 % full", from src/beat/zfs.sh. */
static bool is_full_zpool(const char *text) {
        return g_pattern_match_simple("zpool * is full", text) ||
               g_pattern_match_simple("zpool * is over * % full", text);
}

/* NULL: the finding is that of a custom finder, or about quptime-beat itself. */
static const char *how_to_investigate(const char *text, bool is_unit, bool is_mount) {
        if (is_unit)
                return "to read a unit's log, run on the server: journalctl -eu UNIT";
        if (g_str_has_prefix(text, "container "))
                return "to read a container's log, run on the server: docker logs NAME (or podman)";
        if (is_full_zpool(text))
                return "to see what fills a ZFS pool, run on the server: zfs list -ro space NAME";
        if (!is_mount)
                return NULL;
        if (g_str_has_suffix(text, " full"))
                return "to see what fills a disk, run on the server: du -xhd2 PATH | sort -h";
        if (g_str_has_suffix(text, " inodes"))
                return "to see what uses the inodes, run on the server: du -xd2 --inodes PATH | sort -n";
        return "to look for errors of a disk, run on the server: journalctl -eb -p warning";
}

/* NULL: the finding ends with the repair. keep_damage() in src/beat/disks.sh has the same three kinds. */
static const char *how_to_clear_disk(const char *text) {
        const bool is_damaged = g_str_has_suffix(text, " has become read-only") ||
                                g_str_has_suffix(text, " gives errors") ||
                                g_str_has_suffix(text, " needs fsck");

        if (is_damaged)
                return "after the repair, mount the disk again, even if it is an automount";
        if (g_str_has_suffix(text, " is not mounted"))
                return "if a disk is no longer used, remove its line from the server's /etc/fstab";
        return NULL;
}

static const char *how_to_skip(const char *text, bool is_unit_or_mount) {
        if (is_unit_or_mount)
                return "to stop watching a unit or disk, list it in the server's " FINDINGS_IGNORE_FILE;
        if (g_str_has_prefix(text, "container "))
                return "to stop watching a container, add \"container NAME\" to the "
                       "server's " FINDINGS_IGNORE_FILE;
        if (is_full_zpool(text))
                return "to stop watching a pool, add \"zpool NAME\" to the server's " FINDINGS_IGNORE_FILE;
        if (g_str_has_prefix(text, "finder "))
                return "to stop running a finder, remove it from the server's /etc/quptime-beat/finders";
        if (is_failure_to_look(text))
                return "a failure to check the server cannot be skipped; run there: quptime-beat host "
                       "--test";
        return "to skip a finder's finding, add its first word to the server's " FINDINGS_IGNORE_FILE;
}

void findings_keep_after(GPtrArray *list, usec_t date) {
        for (unsigned i = list->len; i-- > 0;)
                if (finding_at(list, i)->since <= date)
                        g_ptr_array_remove_index(list, i);
}

static void add_once(GPtrArray *lines, const char *line) {
        if (line && !g_ptr_array_find_with_equal_func(lines, line, g_str_equal, /* index_= */ NULL))
                g_ptr_array_add(lines, g_strdup(line));
}

/* The first word is the subject: "/var" or "a.service". A colon after a unit marks the state "failed". */
static char **list_remedies(const GPtrArray *list, bool with_skips) {
        GPtrArray *remedies = g_ptr_array_new(), *skips = g_ptr_array_new();
        bool can_reset = false;

        FOREACH (const ListedFinding, finding, list) {
                const char *text = finding->text;
                g_autofree char *subject = g_strndup(text, strcspn(text, " "));
                const bool is_mount = *subject == '/';
                const bool is_unit = !is_mount && strchr(subject, '.');

                if (g_str_equal(text, MORE))
                        continue;
                can_reset |= is_unit && g_str_has_suffix(subject, ":");
                add_once(remedies, how_to_investigate(text, is_unit, is_mount));
                if (is_mount)
                        add_once(remedies, how_to_clear_disk(text));
                if (with_skips)
                        add_once(skips, how_to_skip(text, is_unit || is_mount));
        }
        if (can_reset)
                add_once(remedies, HOW_TO_RESET);
        g_ptr_array_extend_and_steal(remedies, skips);
        g_ptr_array_add(remedies, NULL);
        return (char **) g_ptr_array_free(remedies, FALSE);
}

char **findings_remedies(const GPtrArray *list) {
        return list_remedies(list, /* with_skips= */ true);
}

char **findings_investigations(const GPtrArray *list) {
        return list_remedies(list, /* with_skips= */ false);
}

/* ---- the line that ignores a finding ---- */

static bool matches_any(const char *text, const char *const *patterns) {
        for (; *patterns; patterns++)
                if (g_pattern_match_simple(*patterns, text))
                        return true;
        return false;
}

/* A mount point may have spaces, so only the words of quptime-beat show where it ends. NULL: none do. */
static char *mount_point_of(const char *text) {
        static const char *const endings[] = { " is full", " is over * % full", " has run out of inodes",
                " has used over * % of its inodes", " has become read-only", " gives errors",
                " has recorded errors and needs fsck", " is not mounted", " does not answer",
                " cannot be measured", NULL };

        for (size_t size = strlen(text); size > 0; size--)
                if (text[size] == ' ' && matches_any(text + size, endings))
                        return g_strndup(text, size);
        return NULL;
}

/* The text up to the end of the word that begins at this offset, without a colon. */
static char *words_through(const char *text, size_t offset) {
        const size_t size = offset + strcspn(text + offset, " ");

        return g_strndup(text, size > 0 && text[size - 1] == ':' ? size - 1 : size);
}

/* In the file, other signs are patterns, comments or quotes. "," and "?" may also stand for a character that
 * quptime-beat has replaced. */
static bool is_certain_line(const char *line) {
        if (!text_is_set(line) || strlen(line) >= SUBJECT_MAX_BYTES || g_str_has_suffix(line, " "))
                return false;
        for (const char *p = line; *p; p = g_utf8_next_char(p)) {
                const bool is_unit_escape = g_str_has_prefix(p, "\\x");

                if (!g_unichar_isalnum(g_utf8_get_char(p)) && !strchr(" /._-@:+=", *p) && !is_unit_escape)
                        return false;
        }
        return true;
}

static FindingSkip guess_skip(const char *text) {
        static const char *const units[] = { "*.service", "*.socket", "*.timer", "*.mount", "*.automount",
                "*.swap", "*.path", "*.scope", "*.slice", "*.target", "*.device", NULL };
        char *word;

        if (*text == '/')
                return (FindingSkip){ mount_point_of(text),
                        "hides the whole disk, even if it is full or fails" };
        if (g_str_has_prefix(text, "container "))
                return (FindingSkip){ words_through(text, strlen("container ")),
                        "hides every failure of this container" };
        if (is_full_zpool(text))
                return (FindingSkip){ mount_point_of(text), "hides the pool, but not its datasets" };
        word = words_through(text, /* offset= */ 0);
        if (matches_any(word, units))
                return (FindingSkip){ word, "hides every failure of this unit" };
        if (g_str_equal(word, "containers"))
                return (FindingSkip){ word, "hides that no container is watched" };
        return (FindingSkip){ word, "hides all findings with this first word, and a service of this name" };
}

FindingSkip finding_skip(const char *text) {
        FindingSkip skip;

        if (g_str_equal(text, MORE))
                return (FindingSkip){};
        if (g_str_has_prefix(text, "finder ") || is_failure_to_look(text))
                return (FindingSkip){ .remark = how_to_skip(text, /* is_unit_or_mount= */ false) };
        skip = guess_skip(text);
        if (is_certain_line(skip.line))
                return skip;
        finding_skip_done(&skip);
        return (FindingSkip){ .remark = HOW_TO_ASK };
}

void finding_skip_done(FindingSkip *skip) {
        g_clear_pointer(&skip->line, g_free);
}

/* ---- in a Beat ---- */

GPtrArray *findings_pack(const GPtrArray *list, size_t max, char **ret_message) {
        g_autoptr(GPtrArray) first = shorten(list, FINDINGS_MAX, max);
        GPtrArray *findings = object_list_new(&beat_finding_type);
        BeatFinding *last = NULL;

        for (unsigned i = 0; i < count(first); i++) {
                last = beat_finding_copy(&(BeatFinding){ .since = finding_at(first, i)->since });
                g_ptr_array_add(findings, last);
        }
        if (last && count(first) < count(list)) {
                last->omitted = findings_new();
                for (unsigned i = count(first); i < list->len; i++)
                        g_ptr_array_add(last->omitted, listed_finding_copy(finding_at(list, i)));
        }
        *ret_message = findings_join(first);
        return findings;
}

GPtrArray *findings_unpack(const char *message, const GPtrArray *findings) {
        g_autoptr(GPtrArray) list = findings_parse(message);
        const GPtrArray *omitted = NULL;

        for (unsigned i = 0; i < MIN(count(list), list_length(findings)); i++) {
                const BeatFinding *finding = findings->pdata[i];

                finding_at(list, i)->since = finding->since;
                omitted = finding->omitted;
        }
        if (list_length(omitted) > 0)
                g_ptr_array_set_size(list, (int) count(list));
        FOREACH (const ListedFinding, finding, omitted)
                append(list, finding->text, FINDING_MAX_BYTES, finding->since);
        return shorten(list, FINDINGS_LISTED_MAX, FINDINGS_LISTED_MAX_BYTES);
}

usec_t findings_newest(const GPtrArray *findings) {
        usec_t newest = 0;

        FOREACH (const BeatFinding, finding, findings)
                newest = MAX(newest, finding->since);
        return newest;
}
