/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "tui/columns.h"

#include <assert.h>
#include <string.h>

#include "client/hold-text.h"
#include "display/cells.h"
#include "display/history-text.h"
#include "display/text.h"
#include "display/words.h"
#include "model/node-check.h"
#include "problems/groups.h"

static int compare_text(const char *a, const char *b) {
        return g_strcmp0(a ?: "", b ?: "");
}

static int compare_names(const char *a, const char *b) {
        int order = g_ascii_strcasecmp(a ?: "", b ?: "");

        return order ?: compare_text(a, b);
}

static int compare_numbers(uint64_t a, uint64_t b) {
        return a < b ? -1 : a > b;
}

static char *age_text(usec_t then, usec_t now_realtime) {
        g_autofree char *age = NULL;

        if (then == 0)
                return g_strdup("never");
        age = text_age(usec_sub(now_realtime, then));
        return g_strdup_printf("%s ago", age);
}

/* ---- peers ---- */

enum { PEER_NAME, PEER_ADVERTISE, PEER_LIVE, PEER_SEEN, N_PEER_COLUMNS };

static const ListColumn peer_columns[N_PEER_COLUMNS] = {
        [PEER_NAME] = { "NAME", 9, 1 },
        [PEER_ADVERTISE] = { "ADVERTISE", 12, 2 },
        [PEER_LIVE] = { "LIVE", 6, 3 },
        [PEER_SEEN] = { "LAST SEEN", 0, 0 },
};

static const char *peer_id(const void *row) {
        return ((const PeerInfo *) row)->peer.node_id;
}

static char *peer_cell(const void *row, size_t column, usec_t now_realtime, Style *ret_style) {
        const PeerInfo *peer = row;

        switch (column) {
        case PEER_NAME:
                return g_strdup(peer_name(&peer->peer));
        case PEER_ADVERTISE:
                return g_strdup(peer_address_cell(&peer->peer));
        case PEER_LIVE:
                if (peer->problem && *peer->problem) {
                        *ret_style = STYLE_BAD;
                        return g_strdup("● not counted");
                }
                *ret_style = peer->live ? STYLE_GOOD : STYLE_BAD;
                return g_strdup_printf("%s%s", peer->live ? "● live" : "○ offline",
                                peer->peer.joining ? " (joining)" : "");
        default:
                if (peer->self)
                        return g_strdup("this node");
                *ret_style = peer->live ? STYLE_PLAIN : STYLE_BAD;
                return age_text(peer->last_seen, now_realtime);
        }
}

static int peer_compare(const void *a, const void *b, size_t column) {
        const PeerInfo *x = a, *y = b;

        switch (column) {
        case PEER_NAME:
                return compare_names(peer_name(&x->peer), peer_name(&y->peer));
        case PEER_ADVERTISE:
                return compare_text(x->peer.advertise, y->peer.advertise);
        case PEER_LIVE:
                return compare_numbers(x->live, y->live);
        default:
                return compare_numbers(
                                x->self ? UINT64_MAX : x->last_seen, y->self ? UINT64_MAX : y->last_seen);
        }
}

static size_t peer_texts(const void *row, const char **ret, size_t max) {
        const PeerInfo *peer = row;

        assert(max >= 4);

        ret[0] = peer_address_cell(&peer->peer);
        ret[1] = peer->live ? "live" : "offline";
        ret[2] = peer->peer.joining ? "joining" : "";
        ret[3] = peer->peer.name;
        return 4;
}

static const ListModel peer_model = {
        .columns = peer_columns,
        .n_columns = N_PEER_COLUMNS,
        .id = peer_id,
        .cell = peer_cell,
        .compare = peer_compare,
        .texts = peer_texts,
};

/* ---- checks ---- */

enum {
        CHECK_NAME,
        CHECK_STATE,
        CHECK_SINCE,
        CHECK_RESPONSE,
        CHECK_BAR,
        CHECK_VOTES,
        CHECK_ALERTS,
        CHECK_TYPE,
        CHECK_TARGET,
        CHECK_DETAIL,
        N_CHECK_COLUMNS
};

static const ListColumn check_columns[N_CHECK_COLUMNS] = {
        [CHECK_NAME] = { "NAME", 16, 2 },
        [CHECK_STATE] = { "STATE", 10, 4 },
        [CHECK_SINCE] = { "SINCE", 0, 0 },
        [CHECK_RESPONSE] = { "RESP", 0, 0 },
        [CHECK_BAR] = { "HOURS", BAR_HOURS / 3, 1, .most = BAR_HOURS, .is_chart = true },
        [CHECK_VOTES] = { "OK/TOTAL", 0, 0, .optional = true },
        [CHECK_ALERTS] = { "ALERTS", 8, 3, .most = 24, .optional = true },
        [CHECK_TYPE] = { "TYPE", 0, 0, .optional = true },
        [CHECK_TARGET] = { "TARGET", 12, 3, .most = 40, .optional = true },
        [CHECK_DETAIL] = { "DETAIL", 0, 0 },
};

static Style state_style(const CheckInfo *check) {
        if (check->stale_since > 0)
                return STYLE_DIM;
        if (check_is_marked(check))
                return STYLE_NOTICE;
        return check_is(check, CHECK_UP) ? STYLE_GOOD : check_is(check, CHECK_DOWN) ? STYLE_BAD : STYLE_DIM;
}

static const char *check_id(const void *row) {
        return ((const Check *) row)->id;
}

/* The one remark that is short enough to stay beside the state. The detail has all of them in full. */
static const char *state_remark(const CheckInfo *check) {
        if (check->stale_since > 0)
                return " (stale)";
        FOREACH (const HoldInfo, hold, check->holds) {
                if (hold->kind == HOLD_MAINTENANCE)
                        return " (maint)";
                if (hold->kind == HOLD_ACKNOWLEDGED)
                        return " (ack)";
        }
        return "";
}

static char *state_cell(const CheckInfo *check) {
        if (check->check.disabled)
                return g_strdup("○ disabled");
        return g_strdup_printf("%s %s%s",
                        check_is(check, CHECK_UP) || check_is(check, CHECK_DOWN) ? "●" : "○",
                        check_marked_word(check), state_remark(check));
}

static void append_part(GString *text, char *part_consumed) {
        g_autofree char *part = part_consumed;

        if (*part)
                g_string_append_printf(text, "%s%s", text->len > 0 ? "; " : "", part);
}

static char *detail_cell(const CheckInfo *check, usec_t now_realtime) {
        GString *text = g_string_new(NULL);

        append_part(text, check_reason(check, now_realtime));
        if (check->stale_since > 0)
                append_part(text, check_phrase(check, now_realtime));
        append_part(text, check_holds_phrase(check, now_realtime));
        return g_string_free(text, /* free_segment= */ FALSE);
}

static char *check_cell(const void *row, size_t column, usec_t now_realtime, Style *ret_style) {
        const CheckInfo *check = row;

        switch (column) {
        case CHECK_NAME:
                return g_strdup(check->check.name);
        case CHECK_STATE:
                *ret_style = state_style(check);
                return state_cell(check);
        case CHECK_SINCE:
                return check_word_since(check) > 0
                                       ? text_age(usec_sub(now_realtime, check_word_since(check)))
                                       : g_strdup("-");
        case CHECK_RESPONSE:
                return check->response_time > 0 ? text_response_time(check->response_time) : g_strdup("-");
        case CHECK_VOTES:
                return check->check.type == CHECK_BEAT ? g_strdup("-") : check_votes_text(check, now_realtime);
        case CHECK_ALERTS:
                return check_alerts_text(check->alerts);
        case CHECK_TYPE:
                return g_strdup(check_info_noun(check));
        case CHECK_TARGET:
                return g_strdup(check->check.target);
        default:
                return detail_cell(check, now_realtime);
        }
}

static const char *first_alert(const CheckInfo *check) {
        return check->alerts && check->alerts->len > 0
                               ? ((const NotifiedAlert *) g_ptr_array_index(check->alerts, 0))->name
                               : "";
}

static int check_compare(const void *a, const void *b, size_t column) {
        const CheckInfo *x = a, *y = b;
        int order;

        switch (column) {
        case CHECK_NAME:
                return compare_names(x->check.name, y->check.name);
        case CHECK_STATE:
                order = check_compare_urgency(x, y);
                /* most recent change first */
                return order ?: compare_numbers(y->since, x->since);
        case CHECK_SINCE:
                return compare_numbers(check_word_since(y), check_word_since(x));
        case CHECK_RESPONSE:
                return compare_numbers(x->response_time, y->response_time);
        case CHECK_VOTES:
                /* compares ok/total without dividing */
                order = compare_numbers(x->ok * MAX(y->total, 1), y->ok * MAX(x->total, 1));
                return order ?: compare_numbers(x->total, y->total);
        case CHECK_ALERTS:
                return compare_names(first_alert(x), first_alert(y));
        case CHECK_TYPE:
                return compare_text(check_info_noun(x), check_info_noun(y));
        case CHECK_TARGET:
                return compare_text(x->check.target, y->check.target);
        default:
                return compare_text(x->detail, y->detail)
                                       ?: compare_numbers(x->certificate_expires, y->certificate_expires);
        }
}

static size_t check_texts(const void *row, const char **ret, size_t max) {
        const CheckInfo *check = row;
        size_t n = 0;

        assert(max >= 6);

        ret[n++] = check->check.name;
        ret[n++] = check_marked_word(check);
        ret[n++] = check->check.target;
        ret[n++] = check_type_name(&check->check);
        ret[n++] = check_is_unstable(check) ? check->unstable_detail : check_dissent(check) ?: check->detail;
        ret[n++] = check->stale_since > 0 ? "stale" : "";
        if (check->beat_source && n < max)
                ret[n++] = check->beat_source;
        FOREACH (const HoldInfo, hold, check->holds)
                if (n < max)
                        ret[n++] = hold_kind_to_string(hold->kind);
        for (char **tag = check->check.tags; tag && *tag && n < max; tag++)
                ret[n++] = *tag;
        for (unsigned i = 0; check->alerts && i < check->alerts->len && n < max; i++)
                ret[n++] = ((const NotifiedAlert *) g_ptr_array_index(check->alerts, i))->name;
        return n;
}

static bool check_is_hidden(const void *row) {
        return node_check_is_hidden(row);
}

static const ListModel check_model = {
        .columns = check_columns,
        .n_columns = N_CHECK_COLUMNS,
        .id = check_id,
        .cell = check_cell,
        .compare = check_compare,
        .texts = check_texts,
        .is_hidden = check_is_hidden,
        .urgency = check_compare_urgency,
};

/* ---- alerts ---- */

enum {
        ALERT_ID,
        ALERT_NAME,
        ALERT_TYPE,
        ALERT_DEFAULT,
        ALERT_ON,
        ALERT_CUSTOM,
        ALERT_PENDING,
        ALERT_ENDPOINT,
        N_ALERT_COLUMNS
};

static const ListColumn alert_columns[N_ALERT_COLUMNS] = {
        [ALERT_ID] = { "ID", 9, 1, .optional = true },
        [ALERT_NAME] = { "NAME", 12, 2 },
        [ALERT_TYPE] = { "TYPE", 7, 3 },
        [ALERT_DEFAULT] = { "DEFAULT", 7, 3 },
        [ALERT_ON] = { "ON", 3, 3 },
        [ALERT_CUSTOM] = { "CUSTOM", 7, 3 },
        [ALERT_PENDING] = { "PENDING", 7, 3 },
        [ALERT_ENDPOINT] = { "ENDPOINT", 0, 0 },
};

static bool has_text(const char *text) {
        return text && *text;
}

static const char *custom_text(const Alert *alert) {
        if (has_text(alert->subject_template) && has_text(alert->body_template))
                return "both";
        return has_text(alert->subject_template) ? "subject" : has_text(alert->body_template) ? "body" : "-";
}

static const char *alert_id(const void *row) {
        return ((const Alert *) row)->id;
}

static char *endpoint_cell(const AlertInfo *alert, usec_t now_realtime, Style *ret_style) {
        const unsigned lacking = alert->lacking ? g_strv_length(alert->lacking) : 0;
        g_autofree char *age = text_age(usec_sub(now_realtime, alert->failing_since));

        if (lacking == 0 && alert->failing_since == 0)
                return g_strdup(alert->endpoint);
        *ret_style = STYLE_BAD;
        if (lacking == 0)
                return g_strdup_printf("failing for %s: %s", age, alert->endpoint);
        return g_strdup_printf("credential missing on %u node%s: %s", lacking, lacking == 1 ? "" : "s",
                        alert->endpoint);
}

static const AlertPeriod *next_period(const AlertInfo *alert) {
        return list_length(alert->periods) > 0 ? alert->periods->pdata[0] : NULL;
}

/* "on", "off", or for an alert with hours "until 18:00" and "from 2027-01-11 08:00" */
static char *on_cell(const AlertInfo *alert, usec_t now_realtime, Style *ret_style) {
        const AlertPeriod *period = next_period(alert);
        g_autofree char *time = NULL;

        *ret_style = alert->alert.disabled || (period && !period->active) ? STYLE_DIM : STYLE_GOOD;
        if (!period)
                return g_strdup(alert->alert.disabled ? "off" : "on");
        time = local_time_text(period->active ? period->until : period->from, now_realtime);
        return g_strconcat(period->active ? "until " : "from ", time, NULL);
}

/* From when the alert sends. 0: it does now. */
static usec_t sends_from(const AlertInfo *alert) {
        const AlertPeriod *period = next_period(alert);

        if (alert->alert.disabled)
                return USEC_INFINITY;
        return period && !period->active ? period->from : 0;
}

static char *alert_cell(const void *row, size_t column, usec_t now_realtime, Style *ret_style) {
        const AlertInfo *alert = row;

        switch (column) {
        case ALERT_ID:
                return g_strdup(alert->alert.id);
        case ALERT_NAME:
                return g_strdup(alert->alert.name);
        case ALERT_TYPE:
                return g_strconcat(alert->alert.type_name, alert->alert.customer ? " (customer)" : "", NULL);
        case ALERT_DEFAULT:
                return g_strdup(alert->alert.is_default ? "yes" : "-");
        case ALERT_ON:
                return on_cell(alert, now_realtime, ret_style);
        case ALERT_CUSTOM:
                return g_strdup(custom_text(&alert->alert));
        case ALERT_PENDING:
                *ret_style = alert->pending > 0 ? STYLE_NOTICE : STYLE_PLAIN;
                return g_strdup_printf("%" G_GUINT64_FORMAT, alert->pending);
        default:
                return endpoint_cell(alert, now_realtime, ret_style);
        }
}

static int alert_compare(const void *a, const void *b, size_t column) {
        const AlertInfo *x = a, *y = b;

        switch (column) {
        case ALERT_ID:
                return compare_text(x->alert.id, y->alert.id);
        case ALERT_NAME:
                return compare_names(x->alert.name, y->alert.name);
        case ALERT_TYPE:
                return g_strcmp0(x->alert.type_name, y->alert.type_name);
        case ALERT_DEFAULT:
                return compare_numbers(!x->alert.is_default, !y->alert.is_default);
        case ALERT_ON:
                return compare_numbers(sends_from(x), sends_from(y));
        case ALERT_CUSTOM:
                return compare_text(custom_text(&x->alert), custom_text(&y->alert));
        case ALERT_PENDING:
                return compare_numbers(y->pending, x->pending);
        default:
                return compare_text(x->endpoint, y->endpoint);
        }
}

static size_t alert_texts(const void *row, const char **ret, size_t max) {
        const AlertInfo *alert = row;

        assert(max >= 6);

        ret[0] = alert->alert.name;
        ret[1] = alert->alert.type_name;
        ret[2] = alert->endpoint;
        ret[3] = alert->alert.is_default ? "default" : "";
        ret[4] = alert->alert.disabled ? "off" : "on";
        ret[5] = alert->alert.customer ? "customer" : "";
        return 6;
}

static const ListModel alert_model = {
        .columns = alert_columns,
        .n_columns = N_ALERT_COLUMNS,
        .id = alert_id,
        .cell = alert_cell,
        .compare = alert_compare,
        .texts = alert_texts,
};

const ListModel *const tab_models[_TAB_MAX] = {
        [TAB_PEERS] = &peer_model,
        [TAB_CHECKS] = &check_model,
        [TAB_ALERTS] = &alert_model,
};
