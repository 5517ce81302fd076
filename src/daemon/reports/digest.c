/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "reports/digest.h"

#include "base/list.h"
#include "base/text.h"
#include "history/grouping.h"

typedef struct DigestOutage {
        DigestCheck *check;
        Interval time; /* for grouping_add() */
} DigestOutage;

static void digest_check_free(void *p) {
        DigestCheck *check = p;

        (void) report_row_free(check->row);
        (void) incident_row_free(check->longest);
        if (check->incidents)
                (void) g_string_free(check->incidents, /* free_segment= */ TRUE);
        g_free(check->attention);
        g_free(check);
}

static void digest_entry_free(void *p) {
        DigestEntry *entry = p;

        g_ptr_array_unref(entry->checks);
        g_free(entry->sentence);
        g_free(entry);
}

static DigestEntry *add_entry(GPtrArray *list, const DigestCheck *worst, const char *sentence) {
        DigestEntry *entry = g_new(DigestEntry, 1);

        *entry = (DigestEntry){ worst, g_ptr_array_new(), g_strdup(sentence) };
        g_ptr_array_add(list, entry);
        return entry;
}

Digest *digest_new(void) {
        Digest *digest = g_new0(Digest, 1);

        digest->range.complete = true;
        digest->checks = g_hash_table_new_full(g_str_hash, g_str_equal, NULL, digest_check_free);
        digest->outages =
                        g_array_new(/* zero_terminated= */ FALSE, /* clear_= */ FALSE, sizeof(DigestOutage));
        for (DigestList list = 0; list < _DIGEST_LIST_MAX; list++)
                digest->lists[list] = g_ptr_array_new_with_free_func(digest_entry_free);
        return digest;
}

Digest *digest_free(Digest *digest) {
        if (!digest)
                return NULL;

        for (DigestList list = 0; list < _DIGEST_LIST_MAX; list++)
                g_ptr_array_unref(digest->lists[list]);
        g_array_unref(digest->outages);
        g_hash_table_unref(digest->checks);
        g_free(digest);
        return NULL;
}

/* ---- the past ---- */

void digest_add_row(Digest *digest, const ReportRow *row, DigestClass counts_as, bool is_selected) {
        DigestCheck *check = g_new(DigestCheck, 1);

        *check = (DigestCheck){
                .row = report_row_copy(row),
                .counts_as = counts_as,
                .is_selected = is_selected,
                .was_listed = is_selected,
        };
        (void) g_hash_table_replace(digest->checks, check->row->id, check);
}

void digest_add_incident(Digest *digest, const IncidentRow *row, const char *alert_name) {
        DigestCheck *check = g_hash_table_lookup(digest->checks, row->check_id ?: "");
        const DigestOutage outage = { check, row->first_outage };

        if (row->kind != INCIDENT_ROW_OUTAGE || row->down == 0)
                return;
        if (!check || check->counts_as == DIGEST_NODE || check->row->incidents == 0)
                return;

        if (strv_has(row->notified, alert_name))
                check->is_selected = check->was_notified = true;
        check->is_down |= row->end == 0;
        check->n_outages += row->outages;
        if (!check->longest || row->down > check->longest->down) {
                (void) incident_row_free(check->longest);
                check->longest = incident_row_copy(row);
        }
        g_array_append_val(digest->outages, outage);
}

/* ---- the present ---- */

static bool is_about_a_check(ProblemKind kind) {
        switch (kind) {
        case PROBLEM_CHECK_DOWN:
        case PROBLEM_CHECK_STALE:
        case PROBLEM_CHECK_UNSTABLE:
        case PROBLEM_CHECK_EXPIRING:
        case PROBLEM_CHECK_DISPUTED:
                return true;
        default:
                return false;
        }
}

/* subject_id may be NULL, or name something that has no row. */
static void add_attention(Digest *digest, const char *subject_id, const char *sentence, bool is_outage) {
        DigestCheck *check = g_hash_table_lookup(digest->checks, subject_id ?: "");
        g_autofree char *earlier = NULL;

        if (!check) {
                (void) add_entry(digest->lists[DIGEST_LIST_ATTENTION], /* worst= */ NULL, sentence);
                return;
        }
        earlier = check->attention;
        check->attention = earlier ? g_strjoin("; ", earlier, sentence, NULL) : g_strdup(sentence);
        check->is_down |= is_outage;
        check->has_own_problem |= !is_outage;
}

static void add_problem(Digest *digest, const Problem *problem) {
        g_autofree char *sentence = g_strdup(problem->fact);

        /* That reason can have a time, which is not in the zone of the report. */
        if (problem->kind == PROBLEM_CHECK_UNSTABLE && problem_reason(problem))
                sentence[problem->claim_size] = '\0';
        add_attention(digest, problem->subject_id, sentence, problem->kind == PROBLEM_CHECK_DOWN);
}

void digest_add_problems(Digest *digest, const Overview *overview, bool with_cluster) {
        FOREACH (const ProblemCount, count, overview->counts)
                if (with_cluster || is_about_a_check(count->kind))
                        digest->n_unlisted += count->count;
        FOREACH (const Problem, problem, overview->problems)
                if (with_cluster || is_about_a_check(problem->kind)) {
                        add_problem(digest, problem);
                        digest->n_unlisted--;
                }
}

void digest_add_disabled(Digest *digest, const Check *check) {
        g_autofree char *sentence = g_strconcat(check->name, " is disabled", NULL);

        add_attention(digest, check->id, sentence, /* is_outage= */ false);
}

/* ---- incidents ---- */

static int compare_outages(const void *p, const void *q) {
        const DigestOutage *a = p, *b = q;

        return (a->time.start > b->time.start) - (a->time.start < b->time.start);
}

static void count_incidents(Digest *digest) {
        unsigned last_counted[_DIGEST_CLASS_MAX] = {};
        Grouping grouping = {};

        g_array_sort(digest->outages, compare_outages);
        for (unsigned i = 0; i < digest->outages->len; i++) {
                const DigestOutage *outage = &g_array_index(digest->outages, DigestOutage, i);
                DigestCheck *check = outage->check;

                if (!check->is_selected)
                        continue;
                (void) grouping_add(&grouping, outage->time);
                check->incidents = check->incidents ?: g_string_new(NULL);
                g_string_append_printf(check->incidents, " %u", grouping.n_incidents);
                if (last_counted[check->counts_as] != grouping.n_incidents)
                        digest->totals[check->counts_as].n_incidents++;
                last_counted[check->counts_as] = grouping.n_incidents;
        }
        digest->n_incidents = grouping.n_incidents;
}

/* ---- entries ---- */

static int greater_first(uint64_t a, uint64_t b) {
        return (a < b) - (a > b);
}

static int compare_checks(const void *p, const void *q) {
        const ReportRow *a = ((const DigestCheck *) p)->row, *b = ((const DigestCheck *) q)->row;

        return greater_first(a->seconds.of[TIME_DOWN], b->seconds.of[TIME_DOWN])
                               ?: greater_first(a->unstable, b->unstable)
                               ?: greater_first(a->seconds.of[TIME_BLIND], b->seconds.of[TIME_BLIND])
                               ?: g_strcmp0(a->name, b->name);
}

bool seconds_lack_a_percent(const Seconds *seconds) {
        return seconds->of[TIME_BLIND] * 99 > seconds->of[TIME_UP] + seconds->of[TIME_DOWN];
}

static bool is_imperfect(const ReportRow *row) {
        return row->seconds.of[TIME_DOWN] > 0 || row->unstable > 0 || seconds_lack_a_percent(&row->seconds);
}

static DigestList list_of(const DigestCheck *check) {
        if (check->attention || check->is_down)
                return DIGEST_LIST_ATTENTION;
        if (check->counts_as == DIGEST_NODE)
                return DIGEST_LIST_NODES;
        return check->counts_as == DIGEST_PROBED ? DIGEST_LIST_PROBED : DIGEST_LIST_BEATS;
}

/* An entry gives the causes of only one check. That suits sites which failed together, but each server and
 * job has reported a cause of its own. The caller frees the text. */
static char *own_causes(const DigestCheck *check) {
        GString *text = g_string_new(NULL);

        if (check->counts_as != DIGEST_PROBED && check->longest) {
                g_string_append(text, check->longest->cause ?: "");
                for (char **later = check->longest->later_causes; later && *later; later++)
                        g_string_append_printf(text, "\n%s", *later);
        }
        return g_string_free(text, /* free_segment= */ FALSE);
}

/* Checks with the same key share an entry. The caller frees it. */
static char *entry_key(const DigestCheck *check) {
        const ReportRow *row = check->row;
        const bool is_special = check->has_own_problem || row->unstable > 0;
        const bool was_only_unobserved = !check->attention && row->seconds.of[TIME_DOWN] == 0;
        g_autofree char *causes = own_causes(check);

        if (!is_special && check->incidents)
                return g_strdup_printf("incidents %u %u%s: %s", list_of(check), check->counts_as,
                                check->incidents->str, causes);
        if (!is_special && was_only_unobserved)
                return g_strdup_printf("unobserved %u", list_of(check));
        return g_strconcat("check ", row->id, NULL);
}

/* entries: entry_key() -> DigestEntry. Add the worst check first. */
static void list_check(Digest *digest, GHashTable *entries, DigestCheck *check) {
        g_autofree char *key = entry_key(check);
        DigestEntry *entry = g_hash_table_lookup(entries, key);

        if (entry)
                g_clear_pointer(&entry->sentence, g_free); /* it names only one of them */
        else {
                entry = add_entry(digest->lists[list_of(check)], is_imperfect(check->row) ? check : NULL,
                                check->attention);
                (void) g_hash_table_insert(entries, TAKE_PTR(key), entry);
        }
        g_ptr_array_add(entry->checks, check);
        if (check->is_down && !check->attention && digest->n_unlisted > 0)
                digest->n_unlisted--;
}

static bool is_about_an_outage(const DigestEntry *entry) {
        return entry->checks->len > 0 && ((const DigestCheck *) entry->checks->pdata[0])->is_down;
}

static int compare_urgency(const void *p, const void *q) {
        return greater_first(is_about_an_outage(*(DigestEntry *const *) p),
                        is_about_an_outage(*(DigestEntry *const *) q));
}

void digest_finish(Digest *digest) {
        g_autoptr(GHashTable) entries = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
        g_autoptr(GList) checks = g_list_sort(g_hash_table_get_values(digest->checks), compare_checks);

        count_incidents(digest);
        for (const GList *link = checks; link; link = link->next) {
                DigestCheck *check = link->data;

                if (!check->is_selected)
                        continue;
                digest->totals[check->counts_as].n_checks++;
                digest->totals[check->counts_as].n_failed += check->incidents != NULL;
                seconds_add(&digest->totals[check->counts_as].seconds, &check->row->seconds);
                if (check->attention || is_imperfect(check->row))
                        list_check(digest, entries, check);
        }
        g_ptr_array_sort(digest->lists[DIGEST_LIST_ATTENTION], compare_urgency); /* stable */
}

bool digest_is_empty(const Digest *digest) {
        for (DigestClass counted = 0; counted < DIGEST_NODE; counted++)
                if (digest->totals[counted].n_checks > 0)
                        return false;
        return true;
}
