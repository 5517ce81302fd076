/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "applet/row.h"

#include <assert.h>
#include <string.h>

#include "applet/text.h"
#include "base/cleanup.h"
#include "base/list.h"
#include "client/hold-text.h"

G_DEFINE_FINAL_TYPE(Row, row, G_TYPE_OBJECT)

static guint changed_signal;

/* ---- states ---- */

static const char *const state_names[] = { [ROW_DOWN] = "down", [ROW_UNKNOWN] = "unknown", [ROW_UP] = "up" };

const char *row_state_to_string(RowState state) {
        return state_names[state];
}

RowState row_state_from_string(const char *text) {
        for (unsigned i = 0; i < G_N_ELEMENTS(state_names); i++)
                if (g_strcmp0(text, state_names[i]) == 0)
                        return (RowState) i;
        return ROW_UNKNOWN;
}

/* ---- updating ---- */

static bool update_text(char **member, const char *value) {
        g_autofree char *old = NULL;

        if (strcmp(*member, value ?: "") == 0) /* the usual case needs no copy */
                return false;
        old = *member;
        *member = shown_text(value);
        return strcmp(*member, old) != 0;
}

bool row_update(Row *row, const CheckInfo *check) {
        const RowState state = row_state_from_string(check_state_to_string(check->state));
        const bool changed = row->since_usec != check->since ||
                             row->stale_since_usec != check->stale_since || row->ok != check->ok ||
                             row->total != check->total;
        g_autofree char *holds = holds_text(check->holds, (usec_t) g_get_real_time());
        bool reordered = row->state != state;

        reordered |= update_text(&row->name, check->check.name);
        reordered |= update_text(&row->type, check_type_name(&check->check));
        reordered |= update_text(&row->target, check->check.target);
        reordered |= update_text(&row->detail, check->detail);
        reordered |= update_text(&row->holds, holds);
        row->in_maintenance = false;
        FOREACH (const HoldInfo, hold, check->holds)
                row->in_maintenance |=
                                hold->kind == HOLD_MAINTENANCE || hold->kind == HOLD_AFTER_MAINTENANCE;
        row->state = state;
        row->since_usec = check->since;
        row->stale_since_usec = check->stale_since;
        row->ok = (uint32_t) check->ok;
        row->total = (uint32_t) check->total;

        if (changed || reordered)
                g_signal_emit(row, changed_signal, 0);
        return reordered;
}

/* ---- search and order ---- */

char **row_fold(const char *search) {
        g_autofree char *text = shown_text(search), *folded = g_utf8_casefold(text, -1);
        char **words = g_strsplit(folded, " ", /* max_tokens= */ -1);

        return words;
}

static bool has_word(const Row *row, const char *word) {
        const char *const texts[] = { row->name, row->type, row->target, row->detail, row->holds,
                row_state_to_string(row->state) };

        for (unsigned i = 0; i < G_N_ELEMENTS(texts); i++) {
                g_autofree char *folded = g_utf8_casefold(texts[i], -1);

                if (strstr(folded, word))
                        return true;
        }
        return false;
}

bool row_matches(const Row *row, char *const *words) {
        for (; words && *words; words++)
                if (!has_word(row, *words))
                        return false;
        return true;
}

int row_compare_name(const Row *a, const Row *b) {
        int r = g_utf8_collate(a->name, b->name);

        return r != 0 ? r : strcmp(a->id, b->id);
}

int row_compare_state(const Row *a, const Row *b) {
        if (a->state != b->state)
                return a->state < b->state ? -1 : 1;
        return row_compare_name(a, b);
}

char *row_state_text(const Row *row) {
        return g_strconcat(row_state_to_string(row->state), row->stale_since_usec != 0 ? " (stale)" : "",
                        row->holds, NULL);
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
        G_OBJECT_CLASS(row_parent_class)->finalize(object);
}

static void row_class_init(RowClass *class) {
        G_OBJECT_CLASS(class)->finalize = row_finalize;
        changed_signal = g_signal_new(
                        "changed", APPLET_TYPE_ROW, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
}

static void row_init(Row *row) {
        row->name = g_strdup("");
        row->type = g_strdup("");
        row->target = g_strdup("");
        row->detail = g_strdup("");
        row->holds = g_strdup("");
        row->state = ROW_UNKNOWN;
}

Row *row_new(const char *id) {
        Row *row = g_object_new(APPLET_TYPE_ROW, NULL);

        row->id = g_strdup(id);
        return row;
}
