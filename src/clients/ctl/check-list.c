/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "ctl/check-list.h"
#include "base/list.h"
#include "ctl/call.h"
#include "ctl/id-prefix.h"
#include "ctl/output.h"
#include "ctl/pager.h"
#include "display/cells.h"
#include "display/words.h"
#include "model/node-check.h"
#include "model/tags.h"
#include "problems/of-checks.h"

#define NAMES_ASKED_MAX 500 /* for more, one list of all checks is faster than a call for each */

typedef struct JsonList {
        CheckList *list;
        Context *context;
        JsonOutput *output;
        const char *const *keys;
        bool started;
} JsonList;

static void keep_named(CheckList *list, const CheckInfo *check) {
        if (g_hash_table_add(list->named_ids, g_strdup(check->check.id)))
                g_ptr_array_add(list->named, check_info_copy(check));
}

static ExitStatus add_named(CheckList *list, Context *context, const char *argument) {
        g_autoptr(GPtrArray) found = NULL;
        g_autofree char *id = NULL;
        const CheckInfo *check;
        ExitStatus status;

        status = daemon_find_checks(context, argument, &found);
        if (status == STATUS_DONE)
                status = id_complete_in(found, &check_info_type, argument, &id);
        if (status != STATUS_DONE)
                return status;

        check = row_find(found, &check_info_type, id);
        if (!check)
                return fail(STATUS_FAILED,
                                "No check named \"%s\". Run \"quctl check list\" to list the "
                                "checks.",
                                id);

        keep_named(list, check);
        return STATUS_DONE;
}

static ExitStatus add_all_named(CheckList *list, Context *context, const Arguments *arguments) {
        g_autoptr(GHashTable) known = g_hash_table_new(g_str_hash, g_str_equal);
        g_autoptr(GPtrArray) all = NULL;
        ExitStatus status = STATUS_DONE;

        if (arguments_n_words(arguments) > NAMES_ASKED_MAX)
                status = daemon_list(context, "ListChecks", &all);
        FOREACH (CheckInfo, check, all) {
                (void) g_hash_table_insert(known, check->check.name ?: check->check.id, check);
                (void) g_hash_table_insert(known, check->check.id, check);
        }
        for (size_t i = 0; i < arguments_n_words(arguments) && status == STATUS_DONE; i++) {
                const CheckInfo *check = g_hash_table_lookup(known, arguments_word(arguments, i));

                if (check)
                        keep_named(list, check);
                else
                        status = add_named(list, context, arguments_word(arguments, i));
        }
        return status;
}

ExitStatus check_list_init(CheckList *list, Context *context, const Arguments *arguments) {
        *list = (CheckList){ .states = arguments_list(arguments, "state"),
                .tags = arguments_list(arguments, "tags"),
                .shows_tags = arguments_given(arguments, "show-tags") &&
                              arguments_bool(arguments, "show-tags"),
                .is_for_people = is_for_people(context),
                .stale = g_array_new(FALSE, FALSE, sizeof(StaleCheck)),
                .unseen = g_hash_table_new(g_str_hash, g_str_equal) };
        if (list->tags && !*list->tags)
                return fail(STATUS_USAGE, "--tags needs at least one tag.");
        for (char *const *tag = list->tags; tag && *tag; tag++)
                (void) g_hash_table_add(list->unseen, *tag);
        if (arguments_n_words(arguments) == 0)
                return STATUS_DONE;

        list->named = g_ptr_array_new_with_free_func(check_info_free_item);
        list->named_ids = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
        return add_all_named(list, context, arguments);
}

void check_list_done(CheckList *list) {
        g_clear_pointer(&list->named, g_ptr_array_unref);
        g_clear_pointer(&list->named_ids, g_hash_table_unref);
        g_clear_pointer(&list->stale, g_array_unref);
        g_clear_pointer(&list->unseen, g_hash_table_unref);
}

ExitStatus check_list_require_tags(const CheckList *list) {
        for (char *const *tag = list->tags; tag && *tag; tag++)
                if (g_hash_table_contains(list->unseen, *tag))
                        return fail(STATUS_FAILED,
                                        "No check has the tag \"%s\". Run \"quctl check list --show-tags\" "
                                        "to list the tags.",
                                        *tag);
        return STATUS_DONE;
}

/* Scripts select by the last confirmed state, even if that is stale. */
static bool is_in_wanted_state(const CheckList *list, const CheckInfo *check) {
        if (list->is_for_people || !list->states || check->check.disabled)
                return check_has_state(check, list->states);
        return strv_has(list->states, check_state_to_string(check->state));
}

static bool is_selected(CheckList *list, const CheckInfo *check) {
        if (!list->tags)
                return true;
        for (char *const *entry = list->tags; *entry; entry++)
                if (tag_selects(*entry, check->check.tags))
                        (void) g_hash_table_remove(list->unseen, *entry);
        return tags_select(list->tags, check->check.tags) ||
               (list->named && g_hash_table_contains(list->named_ids, check->check.id));
}

static void count_and_filter(CheckList *list, GPtrArray *checks) {
        for (unsigned i = checks->len; i > 0; i--) {
                const CheckInfo *check = g_ptr_array_index(checks, i - 1);

                if (!is_selected(list, check)) {
                        g_ptr_array_remove_index(checks, i - 1);
                        continue;
                }
                list->n_down += check_is(check, CHECK_DOWN);
                if (check_awaits_cannot_probe(check))
                        g_array_append_val(list->stale,
                                        ((StaleCheck){ check->stale_since, check_interval(&check->check) }));
                if (!check->check.disabled && check->check.type != CHECK_NODE) {
                        list->n_enabled++;
                        list->n_with_alert += list_length(check->alerts) > 0;
                }
                if (!is_in_wanted_state(list, check) ||
                                (!list->all && !list->named && node_check_is_hidden(check)))
                        g_ptr_array_remove_index(checks, i - 1);
        }
}

static ExitStatus read_pages(CheckList *list, Context *context, client_page_t take, void *userdata) {
        if (!list->named)
                return daemon_list_checks(context, list->tags, take, userdata);
        if (list->tags) /* a named check need not have them, and keeps its place among the others */
                return daemon_list_checks(context, /* tags= */ NULL, take, userdata);
        take(g_ptr_array_ref(list->named), userdata);
        return STATUS_DONE;
}

static void collect(GPtrArray *page, void *userdata) {
        GPtrArray **checks = userdata;

        if (*checks)
                g_ptr_array_extend_and_steal(*checks, page);
        else
                *checks = page;
}

ExitStatus check_list_read(CheckList *list, Context *context, GPtrArray **ret) {
        g_autoptr(GPtrArray) checks = NULL;
        const ExitStatus status = read_pages(list, context, collect, &checks);

        if (status != STATUS_DONE)
                return status;
        count_and_filter(list, checks);
        *ret = g_steal_pointer(&checks);
        return STATUS_DONE;
}

/* The array starts with its first check, so that a failed call prints only its error. */
static void write_page(GPtrArray *checks, void *userdata) {
        g_autoptr(GString) text = g_string_new(NULL);
        JsonList *json = userdata;

        count_and_filter(json->list, checks);
        for (unsigned i = 0; i < checks->len; i++) {
                g_string_append_c(text, json->started ? ',' : '[');
                json_append_object(text, &check_info_type, g_ptr_array_index(checks, i), json->keys);
                json->started = true;
        }
        pager_open(json->context);
        json_write(json->output, text->str);
        g_ptr_array_unref(checks);
}

ExitStatus check_list_write_json(
                CheckList *list, Context *context, JsonOutput *output, const char *const *keys) {
        JsonList json = { .list = list, .context = context, .output = output, .keys = keys };
        const ExitStatus status = read_pages(list, context, write_page, &json);

        if (status == STATUS_DONE)
                json_write(output, json.started ? "]" : "[]");
        return status;
}
