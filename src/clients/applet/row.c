/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "applet/row.h"

#include <string.h>

#include "applet/text.h"
#include "base/list.h"
#include "display/cells.h"
#include "display/incident.h"
#include "display/words.h"
#include "model/node-check.h"
#include "model/path.h"

#define FINDINGS_SHOWN 4

G_DEFINE_FINAL_TYPE(Row, row, G_TYPE_OBJECT)

/* ---- states ---- */

const char *row_state_to_string(RowState state) {
        static const char *const names[] = {
                [ROW_DOWN] = "down", [ROW_UNKNOWN] = "unknown", [ROW_UP] = "up", [ROW_DISABLED] = "disabled"
        };

        return names[state];
}

RowState row_state_of(CheckState state) {
        if (state == CHECK_DOWN)
                return ROW_DOWN;
        return state == CHECK_UP ? ROW_UP : ROW_UNKNOWN;
}

bool row_has_hold(const Row *row, HoldKind kind) {
        return row->hold_kinds & 1U << kind;
}

bool row_can_acknowledge(const Row *row) {
        return row->state == ROW_DOWN && !row_has_hold(row, HOLD_ACKNOWLEDGED);
}

char *row_state_text(const Row *row, bool is_current, usec_t now_realtime) {
        const usec_t since = row->stale ? row->stale_since_usec : row->word_since_usec;
        char *text;

        if (row->state == ROW_DISABLED)
                return g_strdup("Disabled");
        if (!is_current && (row->last_state == CHECK_UP || row->last_state == CHECK_DOWN))
                return g_strdup_printf("Was %s", check_state_to_string(row->last_state));

        if (row->unstable_since_usec > 0)
                text = unstable_phrase(row->unstable_since_usec, row->unstable_until_usec, now_realtime);
        else
                text = state_phrase(row->last_state, row->word, row->stale, usec_sub(now_realtime, since));
        *text = g_ascii_toupper(*text);
        return text;
}

char *row_menu_text(const Row *row) {
        const char *more = row->due == ROW_NOT_DUE && *row->holds ? row->holds : row->detail;

        return g_strconcat(row->name, row->stale ? " (stale)" : "", *more ? ": " : "", more, NULL);
}

/* ---- several outages ---- */

const CardCheck *row_as_server(const Row *row) {
        const CardCheck *check = card_find_check(row->card, row->id);

        return check && (check->is_silent || list_length(check->findings) > 0) ? check : NULL;
}

OutageTally rows_tally(const GPtrArray *rows) {
        OutageTally tally = {};

        FOREACH (const Row, row, rows)
                outage_tally_add(&tally, row->outage);
        return tally;
}

char *rows_findings_text(const GPtrArray *rows) {
        g_autoptr(GPtrArray) servers = g_ptr_array_new();
        g_auto(GStrv) lines = NULL;

        FOREACH (const Row, row, rows) {
                const CardCheck *server = row_as_server(row);

                if (server)
                        g_ptr_array_add(servers, (void *) server);
        }
        lines = card_findings_lines(servers, FINDINGS_SHOWN);
        return g_strjoinv(". ", lines);
}

/* ---- updating ---- */

static bool update_text(char **member, const char *value) {
        g_autofree char *old = NULL;

        if (g_strcmp0(*member, value ?: "") == 0) /* the usual case needs no copy */
                return false;
        old = *member;
        *member = shown_text(value);
        return g_strcmp0(*member, old) != 0;
}

static bool update_holds(Row *row, const CheckInfo *check, usec_t now_realtime) {
        g_autofree char *phrase = check_holds_phrase(check, now_realtime);

        row->hold_kinds = 0;
        row->recovery_usec = 0;
        FOREACH (const HoldInfo, hold, check->holds) {
                if ((unsigned) hold->kind < _HOLD_KIND_MAX)
                        row->hold_kinds |= 1U << hold->kind;
                if (hold->kind == HOLD_RECOVERING)
                        row->recovery_usec = hold->until;
        }
        return update_text(&row->holds, phrase);
}

static void update_search_text(Row *row) {
        g_autofree char *all = g_strjoin(" ", row->name, row->type, row->target, row->detail, row->holds,
                        row_state_to_string(row->state), row->stale ? "stale" : "", row->word, NULL);

        g_free(row->search_text);
        row->search_text = g_utf8_casefold(all, -1);
}

RowChange row_update(Row *row, const CheckInfo *check, usec_t now_realtime) {
        g_autofree char *detail = check_reason(check, now_realtime);
        const RowState state = check->check.disabled ? ROW_DISABLED : row_state_of(check_info_state(check));
        const char *stale = check->stale_since > 0 && state != ROW_DISABLED ? check_info_stale_words(check)
                                                                            : NULL;
        const bool is_hidden = node_check_is_hidden(check);
        const usec_t unstable_since = check_is_unstable(check) ? check->unstable_since : 0;
        const usec_t late_since = check_is_late(check) ? check->late_since : 0;
        bool moved = row->state != state || row->is_hidden != is_hidden, changed = row->stale != stale;

        moved |= row->unstable_since_usec != unstable_since || row->late_since_usec != late_since;
        changed |= row->unstable_until_usec != check->unstable_until;
        changed |= row->word != check_marked_word(check);
        changed |= update_text(&row->name, check->check.name);
        changed |= update_text(&row->type, check_type_name(&check->check));
        changed |= update_text(&row->target, check->check.target);
        changed |= update_text(&row->detail, detail);
        changed |= update_holds(row, check, now_realtime);
        if (state == ROW_DOWN && row->state != ROW_DOWN)
                g_clear_pointer(&row->incident, g_free);
        if (state == ROW_DOWN)
                row->outage = outage_kind(check);
        row->state = state;
        row->word = check_marked_word(check);
        row->last_state = check->state;
        row->stale = stale;
        row->since_usec = check->since;
        row->stale_since_usec = check->stale_since;
        row->late_since_usec = late_since;
        row->word_since_usec = check_word_since(check);
        row->unstable_since_usec = unstable_since;
        row->unstable_until_usec = check->unstable_until;
        row->worse_usec = check->worse_at;
        row->has_dependencies = check_has_dependencies(&check->check);
        row->is_hidden = is_hidden;

        if (!changed && !moved)
                return ROW_SAME;
        update_search_text(row);
        return moved ? ROW_NEW_PLACE : ROW_NEW_TEXT;
}

/* ---- search and order ---- */

char **row_fold(const char *search) {
        g_autofree char *text = shown_text(search), *folded = g_utf8_casefold(text, -1);

        return g_strsplit(folded, " ", /* max_tokens= */ -1);
}

bool row_matches(const Row *row, char *const *words) {
        for (; words && *words; words++)
                if (!strstr(row->search_text, *words))
                        return false;
        return true;
}

int row_compare(const Row *a, const Row *b) {
        return (a->place > b->place) - (a->place < b->place);
}

int row_compare_items(const void *a, const void *b) {
        return row_compare(*(Row *const *) a, *(Row *const *) b);
}

/* ---- lifecycle ---- */

static void row_finalize(GObject *object) {
        Row *row = APPLET_ROW(object);

        g_free(row->id);
        g_free(row->name);
        g_free(row->type);
        g_free(row->target);
        g_free(row->detail);
        g_free(row->holds);
        g_free(row->episode);
        g_free(row->incident);
        g_free(row->search_text);
        G_OBJECT_CLASS(row_parent_class)->finalize(object);
}

static void row_class_init(RowClass *class) {
        G_OBJECT_CLASS(class)->finalize = row_finalize;
}

static void row_init(Row *row) {
}

/* The first row_update() fills the texts. */
Row *row_new(const char *id) {
        Row *row = g_object_new(APPLET_TYPE_ROW, NULL);

        row->id = g_strdup(id);
        return row;
}
