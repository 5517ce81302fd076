/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "problems/query.h"

#include <assert.h>
#include <string.h>

#include "base/limits.h"
#include "base/text.h"
#include "model/tags.h"
#include "problems/of-checks.h"

#define GROUP_NAME_ATTENTION "attention"
#define GROUP_NAME_ATTENTION_OR_LATE "attention-or-late"
#define GROUP_NAME_MAINTENANCE "maintenance"
#define TAG_PREFIX "tag:"
#define SECTION_UNTAGGED "untagged"

DEFINE_STRTAB(check_order, CheckOrder, "urgency", "severity", "name", "response", "tag");

static const Field check_query_fields[] = {
        FIELD(CheckQuery, tags, FIELD_STRV),
        FIELD(CheckQuery, states, FIELD_STRV),
        FIELD(CheckQuery, group, FIELD_STRING),
        FIELD(CheckQuery, search, FIELD_STRING, .max = QUERY_SEARCH_MAX_BYTES),
        FIELD(CheckQuery, sort, FIELD_ENUM, .names = &check_order_table),
        FIELD(CheckQuery, offset, FIELD_UINT),
        FIELD(CheckQuery, limit, FIELD_UINT),
        FIELD(CheckQuery, also, FIELD_STRV, .max = QUERY_ALSO_MAX),
        FIELD(CheckQuery, folded, FIELD_STRV, .max = QUERY_FOLDED_MAX),
        FIELD(CheckQuery, target, FIELD_STRING, .max = TARGET_MAX_BYTES),
};
const ObjectType check_query_type = OBJECT_TYPE(CheckQuery, "query", check_query_fields);

static const Field query_section_fields[] = {
        FIELD(QuerySection, id, FIELD_STRING),
        FIELD(QuerySection, tag, FIELD_STRING),
        FIELD_AS("folded", QuerySection, is_folded, FIELD_BOOL),
        FIELD(QuerySection, offset, FIELD_UINT),
        FIELD_AS("checks_down", QuerySection, groups[GROUP_DOWN], FIELD_UINT),
        FIELD_AS("checks_stale", QuerySection, groups[GROUP_STALE], FIELD_UINT),
        FIELD_AS("checks_unstable", QuerySection, groups[GROUP_UNSTABLE], FIELD_UINT),
        FIELD_AS("checks_up", QuerySection, groups[GROUP_UP], FIELD_UINT),
        FIELD_AS("checks_waiting", QuerySection, groups[GROUP_WAITING], FIELD_UINT),
        FIELD_AS("checks_disabled", QuerySection, groups[GROUP_DISABLED], FIELD_UINT),
        FIELD(QuerySection, attention_or_late, FIELD_UINT),
        FIELD(QuerySection, severity, FIELD_ENUM, .names = &severity_table),
};
const ObjectType query_section_type = OBJECT_TYPE(QuerySection, "section", query_section_fields);

static const Field query_counts_fields[] = {
        FIELD(QueryCounts, total, FIELD_UINT),
        FIELD(QueryCounts, attention, FIELD_UINT),
        FIELD(QueryCounts, attention_or_late, FIELD_UINT),
        FIELD(QueryCounts, maintenance, FIELD_UINT),
        FIELD(QueryCounts, tags, FIELD_STRV, .max = (size_t) (CHECKS_MAX + PEERS_MAX) * REFERENCES_MAX),
        FIELD(QueryCounts, places, FIELD_UINT),
        FIELD(QueryCounts, sections, FIELD_LIST, .object = &query_section_type,
                        .max = CHECKS_MAX + PEERS_MAX),
};
const ObjectType query_counts_type = OBJECT_TYPE(QueryCounts, "counts", query_counts_fields);

/* What the orders need to know of a matching check. */
typedef struct Match {
        const void *item;
        char *name;            /* case-folded */
        QuerySection *section; /* borrowed; only with ORDER_TAG */
        CheckUrgency urgency;
        Severity severity;
        bool is_disabled;
        usec_t response_time;
} Match;

struct QueryRun {
        const CheckQuery *query;
        GPtrArray *words;       /* of the search, case-folded */
        GPtrArray *needed_tags; /* of the search */
        GPtrArray *matches;     /* of Match: those that may still be on the page or before it */
        GPtrArray *also;        /* the items of CheckQuery.also */
        GHashTable *tags;
        GHashTable *sections; /* of QuerySection, by its ID */
        GHashTable *placed;   /* the folded sections that have their place among the matches */
        QueryCounts counts;   /* without the tags and the sections */
};

/* ---- the filter ---- */

bool check_query_knows_group(const CheckQuery *query) {
        for (CheckGroup group = 0; group < GROUP_COUNT; group++)
                if (g_strcmp0(query->group, check_group_name(group)) == 0)
                        return true;
        return !text_is_set(query->group) || g_str_equal(query->group, GROUP_NAME_ATTENTION) ||
               g_str_equal(query->group, GROUP_NAME_ATTENTION_OR_LATE) ||
               g_str_equal(query->group, GROUP_NAME_MAINTENANCE);
}

static const char *skip_http(const char *target) {
        return g_str_has_prefix(target, "http://") ? target + strlen("http://") : target;
}

/* No one may test a guess at a login. */
static bool has_target(const Check *check, const char *target) {
        g_autofree char *own = check_target_without_login(check);
        g_autofree char *wanted = check_target_without_login(
                        &(Check){ .type = check->type, .target = (char *) target });

        return g_str_equal(skip_http(own), skip_http(wanted));
}

bool check_query_covers(const CheckQuery *query, const Check *check) {
        if (text_is_set(query->target) && !has_target(check, query->target))
                return false;
        return !query->tags || !*query->tags || tags_select(query->tags, check->tags);
}

/* A late server is no problem yet, and notifies no one. But it must not hide among the healthy. */
static Severity with_lateness(const CheckInfo *check, Severity severity) {
        if (check_is_late(check) && !check_find_hold(check, HOLD_MAINTENANCE))
                return MAX(severity, SEVERITY_WARNING);
        return severity;
}

static bool is_in_group(const char *group, const CheckInfo *check, Severity severity) {
        if (!text_is_set(group))
                return true;
        if (g_str_equal(group, GROUP_NAME_ATTENTION))
                return severity >= SEVERITY_WARNING;
        if (g_str_equal(group, GROUP_NAME_ATTENTION_OR_LATE))
                return with_lateness(check, severity) >= SEVERITY_WARNING;
        if (g_str_equal(group, GROUP_NAME_MAINTENANCE))
                return check_find_hold(check, HOLD_MAINTENANCE);
        return g_str_equal(group, check_group_name(check_group(check)));
}

/* g_utf8_casefold() looks up each character in a table, and most texts are ASCII. */
static char *fold(const char *text) {
        return g_str_is_ascii(text) ? g_ascii_strdown(text, -1) : g_utf8_casefold(text, -1);
}

static char *searched_text(const CheckInfo *check, const GPtrArray *problems) {
        g_autoptr(GString) text = g_string_new(NULL);

        g_string_printf(text, "%s %s %s %s", check->check.name ?: "", check_type_name(&check->check),
                        check->check.target ?: "", check->detail ?: "");
        if (check->beat_source)
                g_string_append_printf(text, " %s", check->beat_source);
        if (text_is_set(check->check.owner)) /* the comma ends the name, so "owner:ci," does not find ci2 */
                g_string_append_printf(text, " owner:%s,", check->check.owner);
        if (check->late_since > 0)
                g_string_append(text, " late");
        for (char **tag = check->check.tags; tag && *tag; tag++)
                g_string_append_printf(text, " %s", *tag);
        FOREACH (const Problem, problem, problems)
                g_string_append_printf(text, " %s", problem->fact);
        return fold(text->str);
}

static bool is_found(const QueryRun *run, const CheckInfo *check, const GPtrArray *problems) {
        g_autofree char *text = NULL;

        FOREACH (const char, tag, run->needed_tags)
                if (!tag_selects(tag, check->check.tags))
                        return false;
        if (run->words->len > 0)
                text = searched_text(check, problems);
        FOREACH (const char, word, run->words)
                if (!strstr(text, word))
                        return false;
        return true;
}

/* ---- the order ---- */

/* "web-9" comes before "web-10". */
static int compare_names(const Match *a, const Match *b) {
        return strverscmp(a->name, b->name);
}

static int compare_severities(const Match *a, const Match *b) {
        if (a->severity != b->severity)
                return (int) b->severity - (int) a->severity;
        if (a->severity > SEVERITY_OK)
                return urgency_compare(a->urgency, b->urgency);
        return a->is_disabled - b->is_disabled ?: compare_names(a, b);
}

static int compare_sections(const QuerySection *a, const QuerySection *b) {
        return a->tag && b->tag ? strverscmp(a->tag, b->tag) : !a->tag - !b->tag;
}

static int compare_matches(const void *item_a, const void *item_b, void *userdata) {
        const Match *a = *(Match *const *) item_a, *b = *(Match *const *) item_b;
        const CheckOrder sort = ((const QueryRun *) userdata)->query->sort;

        if (sort == ORDER_SEVERITY)
                return compare_severities(a, b);
        if (sort == ORDER_TAG)
                return compare_sections(a->section, b->section) ?: compare_severities(a, b);
        if (sort == ORDER_NAME)
                return compare_names(a, b);
        if (sort == ORDER_RESPONSE && a->response_time != b->response_time)
                return a->response_time > b->response_time ? -1 : 1;
        return urgency_compare(a->urgency, b->urgency);
}

/* The position after the page. */
static uint64_t page_end(const CheckQuery *query) {
        return query->limit > 0 ? query->offset + query->limit : UINT64_MAX;
}

/* The sort is stable, so equal checks stay in the order of the configuration. */
static void sort_and_cut(QueryRun *run) {
        g_ptr_array_sort_with_data(run->matches, compare_matches, run);
        g_ptr_array_set_size(run->matches, (int) MIN(run->matches->len, page_end(run->query)));
}

/* ---- lifecycle ---- */

static void match_free(void *data) {
        Match *match = data;

        g_free(match->name);
        g_free(match);
}

QueryRun *query_run_new(const CheckQuery *query) {
        g_auto(GStrv) words = text_words(query->search ?: "");
        QueryRun *run = g_new(QueryRun, 1);

        assert(check_query_knows_group(query));

        *run = (QueryRun){
                .query = query,
                .words = g_ptr_array_new_with_free_func(g_free),
                .needed_tags = g_ptr_array_new_with_free_func(g_free),
                .matches = g_ptr_array_new_with_free_func(match_free),
                .also = g_ptr_array_new(),
                .tags = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL),
                .sections = g_hash_table_new_full(g_str_hash, g_str_equal, NULL, query_section_free_item),
                .placed = g_hash_table_new(g_direct_hash, g_direct_equal),
        };
        for (char **word = words; *word; word++)
                if (g_str_has_prefix(*word, TAG_PREFIX))
                        g_ptr_array_add(run->needed_tags, g_strdup(*word + strlen(TAG_PREFIX)));
                else
                        g_ptr_array_add(run->words, fold(*word));
        return run;
}

QueryRun *query_run_free(QueryRun *run) {
        if (!run)
                return NULL;

        g_ptr_array_unref(run->words);
        g_ptr_array_unref(run->needed_tags);
        g_ptr_array_unref(run->matches);
        g_ptr_array_unref(run->also);
        g_hash_table_unref(run->tags);
        g_hash_table_unref(run->sections);
        g_hash_table_unref(run->placed);
        g_free(run);
        return NULL;
}

/* ---- steps ---- */

static void note_tag(QueryRun *run, const char *tag) {
        if (!g_hash_table_contains(run->tags, tag))
                (void) g_hash_table_add(run->tags, g_strdup(tag));
}

static void count(QueryRun *run, const CheckInfo *check, Severity severity) {
        run->counts.attention += is_in_group(GROUP_NAME_ATTENTION, check, severity);
        run->counts.attention_or_late += is_in_group(GROUP_NAME_ATTENTION_OR_LATE, check, severity);
        run->counts.maintenance += is_in_group(GROUP_NAME_MAINTENANCE, check, severity);
        for (char **tag = check->check.tags; tag && *tag; tag++)
                note_tag(run, *tag);
        /* A client must tell "shop+prod" without a check from a healthy selection. */
        for (char **entry = run->query->tags; entry && *entry; entry++)
                if (tag_is_combined(*entry) && tag_selects(*entry, check->check.tags))
                        note_tag(run, *entry);
}

static QuerySection *provide_section(QueryRun *run, const Check *check) {
        const char *tag = check->tags ? *check->tags : NULL;
        g_autofree char *id = tag ? g_strconcat(TAG_PREFIX, tag, NULL) : g_strdup(SECTION_UNTAGGED);
        QuerySection *section = g_hash_table_lookup(run->sections, id);

        if (section)
                return section;

        section = query_section_new();
        section->id = TAKE_PTR(id);
        section->tag = g_strdup(tag);
        section->is_folded = strv_has(run->query->folded, section->id);
        (void) g_hash_table_insert(run->sections, section->id, section);
        return section;
}

static void count_in_section(QuerySection *section, const CheckInfo *check, Severity severity) {
        section->groups[check_group(check)]++;
        section->attention_or_late += is_in_group(GROUP_NAME_ATTENTION_OR_LATE, check, severity);
        section->severity = MAX(section->severity, with_lateness(check, severity));
}

/* The first match of a folded section holds the place for all of them. */
static bool takes_a_place(QueryRun *run, QuerySection *section) {
        return !section || !section->is_folded || g_hash_table_add(run->placed, section);
}

static void keep(QueryRun *run, const CheckInfo *check, Severity severity, QuerySection *section,
                const void *item) {
        const Match match = {
                .item = item,
                .name = fold(check->check.name ?: ""),
                .section = section,
                .urgency = check_urgency(check),
                .severity = with_lateness(check, severity),
                .is_disabled = check->check.disabled,
                .response_time = check->response_time,
        };

        run->counts.places++;
        g_ptr_array_add(run->matches, g_memdup2(&match, sizeof match));
        if (run->matches->len / 2 > page_end(run->query))
                sort_and_cut(run);
}

void query_run_add(QueryRun *run, const ClusterReading *reading, const CheckInfo *check, const void *item) {
        g_autoptr(GPtrArray) problems = problem_list_new();
        Severity severity = SEVERITY_OK;
        QuerySection *section = NULL;

        if (check->check.id && strv_has(run->query->also, check->check.id))
                g_ptr_array_add(run->also, (void *) item);
        if (!check_is_listed(check, reading))
                return;

        problems_of_check(check, reading, /* causes= */ NULL, problems);
        FOREACH (const Problem, problem, problems)
                severity = MAX(severity, problem->severity);
        count(run, check, severity);
        if (run->query->sort == ORDER_TAG) {
                section = provide_section(run, &check->check);
                count_in_section(section, check, severity);
        }
        if (!check_has_state(check, run->query->states) ||
                        !is_in_group(run->query->group, check, severity) || !is_found(run, check, problems))
                return;

        run->counts.total++;
        if (takes_a_place(run, section))
                keep(run, check, severity, section, item);
}

/* The matches must be sorted. They include those of the earlier pages, on which a section may begin. */
static GPtrArray *sections_on_page(const QueryRun *run) {
        GPtrArray *sections = object_list_new(&query_section_type);
        const QuerySection *previous = NULL;

        for (unsigned i = 0; i < run->matches->len; i++) {
                QuerySection *section = ((const Match *) run->matches->pdata[i])->section;
                const bool begins = section != previous;

                if (!section)
                        break;
                if (begins)
                        section->offset = i;
                if (i == run->query->offset || (begins && i > run->query->offset))
                        g_ptr_array_add(sections, query_section_copy(section));
                previous = section;
        }
        return sections;
}

static int compare_tags(const void *a, const void *b) {
        return strverscmp(*(char *const *) a, *(char *const *) b);
}

GPtrArray *query_run_finish(QueryRun *run, QueryCounts **ret_counts) {
        unsigned n_tags;
        g_autofree char **tags = (char **) g_hash_table_get_keys_as_array(run->tags, &n_tags);
        GPtrArray *page = g_ptr_array_new();

        sort_and_cut(run);
        for (uint64_t i = run->query->offset; i < run->matches->len; i++) {
                const Match *match = run->matches->pdata[i];

                if (!match->section || !match->section->is_folded)
                        g_ptr_array_add(page, (void *) match->item);
        }
        FOREACH (void, item, run->also)
                if (!g_ptr_array_find(page, item, /* index_= */ NULL))
                        g_ptr_array_add(page, item);

        qsort((void *) tags, n_tags, sizeof *tags, compare_tags);
        *ret_counts = query_counts_copy(&run->counts);
        (*ret_counts)->tags = g_strdupv(tags);
        (*ret_counts)->sections = sections_on_page(run);
        return page;
}

GPtrArray *check_query_run(
                const CheckQuery *query, const ClusterReading *reading, QueryCounts **ret_counts) {
        _cleanup_(query_run_freep) QueryRun *run = query_run_new(query);

        FOREACH (const CheckInfo, check, reading->checks)
                if (check_query_covers(query, &check->check))
                        query_run_add(run, reading, check, check);
        return query_run_finish(run, ret_counts);
}
