/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* One check in the list. It is a GObject because GTK's lists require that. Its texts are safe to display
 * (applet/text.h). */

#include <stdbool.h>

#include <gio/gio.h>

#include "problems/outage-words.h"

/* See check_info_state() for a stale check. */
typedef enum RowState { ROW_DOWN, ROW_UNKNOWN, ROW_UP, ROW_DISABLED, _ROW_STATE_MAX } RowState;

RowState row_state_of(CheckState state);
const char *row_state_to_string(RowState state);

/* Whether the outage of a check is worth a notification. */
typedef enum RowDue {
        ROW_NOT_DUE,
        ROW_DUE,
        ROW_NOT_LISTED /* the list of problems is older than the outage */
} RowDue;

#define APPLET_TYPE_ROW (row_get_type())
G_DECLARE_FINAL_TYPE(Row, row, APPLET, ROW, GObject)

struct _Row {
        GObject parent;

        char *id;   /* not sanitized, never shown */
        char *name; /* no text is NULL */
        char *type;
        char *target;
        char *detail;
        char *holds; /* "acknowledged by ann, behind gateway" */
        RowState state;
        const char *word;           /* check_marked_word(); static */
        CheckState last_state;      /* differs from state if the check is stale */
        const char *stale;          /* why; static; NULL: it is not stale */
        usec_t since_usec;          /* the cluster's time, 0: never */
        usec_t stale_since_usec;    /* likewise */
        usec_t unstable_since_usec; /* likewise; 0 unless check_is_unstable() */
        usec_t unstable_until_usec; /* as in CheckInfo */
        usec_t worse_usec;          /* likewise */
        usec_t late_since_usec;     /* likewise; 0 unless check_is_late() */
        usec_t recovery_usec;       /* likewise: when HOLD_RECOVERING ends */
        usec_t word_since_usec;     /* check_word_since() */
        unsigned hold_kinds;        /* a bit for each HoldKind */
        bool has_dependencies;
        OutageKind outage; /* of the last time that it was down */
        bool is_hidden;    /* node_check_is_hidden() */

        /* The board sets these. */
        RowDue due;
        usec_t due_usec;         /* Problem.due_at, if the daemon lists the outage; or 0 */
        char *incident;          /* the ID of the card of its last outage; NULL: not known */
        char *episode;           /* tells two outages of the check apart; NULL: the daemon does not say it */
        unsigned place;          /* in checks_by_urgency() */
        const struct Card *card; /* its incident, borrowed from the board; may be NULL */

        char *search_text;
        unsigned pass; /* the last update of the board that contained this check */
};

typedef enum RowChange { ROW_SAME = 0, ROW_NEW_TEXT = 1, ROW_NEW_PLACE = 2 } RowChange; /* bits */

Row *row_new(const char *id);
RowChange row_update(Row *row, const CheckInfo *check, usec_t now_realtime);

bool row_has_hold(const Row *row, HoldKind kind);
bool row_can_acknowledge(const Row *row);

/* Whether the row contains all search terms from row_fold(). NULL matches every row. */
bool row_matches(const Row *row, char *const *words);
char **row_fold(const char *search); /* caller frees with g_strfreev() */

int row_compare(const Row *a, const Row *b);         /* by place */
int row_compare_items(const void *a, const void *b); /* for g_ptr_array_sort() */

char *row_menu_text(const Row *row); /* "web (stale): refused"; caller frees */
/* "Down for 4m", "Was up, stale for 2m: no master"; caller frees. is_current: the daemon is reachable. */
char *row_state_text(const Row *row, bool is_current, usec_t now_realtime);

/* Its entry in its card, if that has findings or is silent. Otherwise NULL. */
const struct CardCheck *row_as_server(const Row *row);
/* For lists of Row that are down. */
OutageTally rows_tally(const GPtrArray *rows);
char *rows_findings_text(const GPtrArray *rows); /* for a notification; may be empty; caller frees */
