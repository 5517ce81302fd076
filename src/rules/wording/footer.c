/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "wording/footer.h"

#include <string.h>

#include "base/limits.h"
#include "base/text.h"
#include "model/alert.h"
#include "model/findings.h"
#include "model/form-words.h"
#include "model/item-note.h"
#include "wording/reason.h"
#include "wording/time-text.h"
#include "wording/wording.h"

#define UNMONITORED_LINES_MAX 3 /* one for each node */

static char *time_after(const char *words, usec_t when, const GPtrArray *zones) {
        g_autofree char *moment = moment_text(when, zones);

        return when > 0 ? g_strdup_printf("%s %s", words, moment) : NULL;
}

static char *down_since(const NoticeItem *item, const GPtrArray *zones) {
        g_autofree char *text = time_after("down since", item->changed ?: item->since, zones);

        if (text && item->changed == 0 && outage_was_found_late(item))
                return g_strconcat(text, " or earlier", NULL);
        return TAKE_PTR(text);
}

/* A message can arrive days late, so this is the time of the cause and not that of the message. */
char *footer_time_text(const NoticeItem *item, const GPtrArray *zones) {
        const Transition *transition = item->transition;

        switch (item->is_test ? NOTICE_TEST : item->event) {
        case NOTICE_DOWN:
        case NOTICE_REMINDER:
        case NOTICE_ACKNOWLEDGED:
                return transition->to == CHECK_UP
                                       ? time_after("up since", item->changed ?: item->since, zones)
                                       : down_since(item, zones);
        case NOTICE_RECOVERED:
        case NOTICE_UP:
                return time_after("up since", transition->when, zones);
        case NOTICE_STABLE:
                return time_after("unstable until", transition->when, zones);
        case NOTICE_NO_QUORUM:
        case NOTICE_ALERT_FAILING:
        case NOTICE_UNSTABLE:
                return time_after("since", item->since, zones);
        case NOTICE_CANNOT_PROBE:
                if (wording_is_about_unknown_run(item))
                        return NULL; /* its reason has the times */
                return time_after("since", item->since, zones);
        case NOTICE_EXPIRING:
        case NOTICE_RENEWED: /* a second time would be taken for the end */
                return NULL;
        default:
                return time_after("at", transition->when, zones);
        }
}

/* A server can die a moment after its report, so that is all that a message can say. */
char *footer_beat_text(const NoticeItem *item, const GPtrArray *zones) {
        const usec_t last = item_last_beat(item);

        if (last == 0)
                return NULL;
        if (item_has_reason(item, REASON_SERVER_LATE))
                return time_after("the server may be off; its last report was at", last, zones);
        if (item_has_reason(item, REASON_SERVER_FINDINGS))
                return time_after("the server was still running at", last, zones);
        return time_after("its last beat was at", last, zones);
}

/* The reader may paste the command into a shell. */
static char *command_text(const char *words, const char *name) {
        g_autofree char *quoted = g_shell_quote(name);
        bool is_plain = strspn(name, G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "._-") == strlen(name);

        if (!*name)
                return NULL;
        return g_strdup_printf("%s %s%s", words, *name == '-' ? "-- " : "", is_plain ? name : quoted);
}

static const char *remedy_for_node(const NoticeItem *item) {
        if (item_has_reason(item, REASON_DISK_FAILING))
                return "check this node's disk";
        if (item_has_reason(item, REASON_NODE_UNCOUNTED))
                return "for the remedy, run: quctl doctor";
        if (item_has_reason(item, REASON_NODE_REBOOTS))
                return "check this node's system log";
        return "check this node's host and its network";
}

/* The outage of a node is reported only while the others have a quorum. Without a list, the node may still
 * have checks of its own: this alert may not apply to them. */
static char *advice_for_node(const NoticeItem *item) {
        return g_strconcat(item->unmonitored ? "" : "the other nodes continue with their own checks; ",
                        remedy_for_node(item), NULL);
}

/* "not monitored without alpha: nas, router and 3 more" */
static void append_unmonitored(GString *text, const NoticeItem *item) {
        g_autofree char *node = text_clean(item->transition->check->name, NAME_MAX_BYTES);
        uint64_t n = 0;

        g_string_append_printf(text, "not monitored without %s: ", node);
        for (char **name = item->unmonitored->names; name && *name; name++) {
                g_autofree char *clean = text_clean(*name, NAME_MAX_BYTES);

                g_string_append_printf(text, "%s%s", n++ > 0 ? ", " : "", clean);
        }
        if (item->unmonitored->total > n)
                g_string_append_printf(
                                text, " and %" G_GUINT64_FORMAT " more", item->unmonitored->total - n);
}

char *footer_unmonitored_text(const Notice *notice) {
        GString *text = g_string_new(NULL);
        unsigned n_lines = 0;

        FOREACH (const NoticeItem, item, notice->items) {
                if (!item->unmonitored || n_lines == UNMONITORED_LINES_MAX)
                        continue;
                if (n_lines++ > 0)
                        g_string_append_c(text, '\n');
                append_unmonitored(text, item);
        }
        return g_string_free(text, /* free_segment= */ n_lines == 0);
}

static const char *advice_for_job(const GPtrArray *reasons) {
        FOREACH (const Reason, reason, reasons) {
                if (reason->down > 0) /* the node that took its last beat */
                        return "the job may have run; check its log, and let it report to each node\n"
                               "for its URLs, run: quctl check urls NAME";
                if (reason->lacks_first_beat)
                        return "no beat has arrived yet; check the job and its log\n"
                               "if this is a server, run there: quptime-beat host --test";
        }
        return "check the job and its log";
}

static void collect_findings(const NoticeItem *item, GPtrArray *findings) {
        g_autoptr(GPtrArray) reasons = transition_reasons(item->transition);
        const Reason *reason = reasons_find(reasons, REASON_SERVER_FINDINGS);

        if (reason)
                g_ptr_array_extend_and_steal(findings, findings_parse(reason->quote));
}

/* Findings have footer_findings_advice() instead. */
static char *advice_for_server(const NoticeItem *item) {
        return item_has_reason(item, REASON_SERVER_LATE) ? g_strdup("check the server and its network")
                                                         : NULL;
}

/* A STILL DOWN that is no reminder, so an acknowledgement does not stop it. */
static bool is_news_of_server(const NoticeItem *item) {
        return item_note_has(item, NOTED_FURTHER_FAILURE) || item_note_has(item, NOTED_REPORTS_AGAIN);
}

char *footer_findings_advice(const Notice *notice) {
        g_autoptr(GPtrArray) findings = findings_new();
        g_auto(GStrv) remedies = NULL;

        FOREACH (const NoticeItem, item, notice->items)
                if (item->event == NOTICE_DOWN || is_news_of_server(item))
                        collect_findings(item, findings);
        remedies = findings_remedies(findings);
        return *remedies ? g_strjoinv("\n", remedies) : NULL;
}

static char *advice_for_outage(const NoticeItem *item) {
        const CheckKind kind = item->transition->check->type;
        g_autoptr(GPtrArray) reasons = NULL;

        if (kind == CHECK_NODE)
                return advice_for_node(item);
        if (kind != CHECK_BEAT)
                return NULL;
        reasons = transition_reasons(item->transition);
        if (reasons_find(reasons, REASON_SERVER_FINDINGS) || reasons_find(reasons, REASON_SERVER_LATE))
                return advice_for_server(item);
        return g_strdup(advice_for_job(reasons));
}

/* The unit of a timer has the log, and not the timer. NULL: no unit has failed. */
static char *advice_for_unit(const NoticeItem *item) {
        g_autoptr(GPtrArray) reasons = transition_reasons(item->transition);
        const Reason *failure = reasons_find(reasons, REASON_UNIT_CRASHED)
                                                ?: reasons_find(reasons, REASON_UNIT_FAILED);
        const char *unit = failure                          ? failure->subject
                           : item->event == NOTICE_UNSTABLE ? item->transition->check->target
                                                            : NULL;
        g_autofree char *name = text_clean(unit, NAME_MAX_BYTES * 2);

        return *name == '-' ? NULL : command_text("for its log, run there: journalctl -u", name);
}

static const char *advice_for_expiry(const NoticeItem *item) {
        if (item_note_has(item, NOTED_CA_CERTIFICATE))
                return "switch to a newer certificate chain, or renew the CA if it is yours";
        return wording_has_ended(item) ? "renew it now" : "renew it before then";
}

static const char *advice_for_monitoring(const NoticeItem *item) {
        if (item->event == NOTICE_NO_QUORUM && item_has_reason(item, REASON_DISK_FAILING))
                return "check the disk of each node that is out of service";
        return item->transition->total == 1 || item->voter ? "check the monitoring node and its network"
                                                           : "check the monitoring nodes and their network";
}

/* The first reason with this fault, or NULL. */
static const Reason *find_fault(const GPtrArray *reasons, Fault fault) {
        FOREACH (const Reason, reason, reasons)
                if (reason_fault(reason) == fault)
                        return reason;
        return NULL;
}

static char *advice_for_settings(const ObjectType *type, const Reason *reason) {
        g_autofree char *name = text_clean(reason->field, NAME_MAX_BYTES);
        g_autofree char *label = form_label(type, g_strcanon(name, G_CSET_a_2_z G_CSET_DIGITS, '_'));

        if (!*label)
                return g_strdup_printf("review the settings of the %s", type->name);
        return g_strdup_printf("review the setting \"%s\" of the %s", label, type->name);
}

/* A service that is away, such as a token server, needs no advice: each probe asks it again. */
static char *advice_for_blind_check(const NoticeItem *item) {
        g_autoptr(GPtrArray) reasons = transition_reasons(item->transition);
        const Reason *setting = find_fault(reasons, FAULT_SETTINGS);
        const char *own_trouble = find_fault(reasons, FAULT_NODE) ? advice_for_monitoring(item) : NULL;

        if (reasons_find(reasons, REASON_PASSWORD_WITHHELD))
                return g_strdup("use TLS, or on a trusted network let the check send its password unsafely");
        if (setting && setting->kind == REASON_BAD_CERTIFICATE)
                return g_strdup("give the check the server's CA, or on a trusted network let it skip the "
                                "verification");
        if (reasons_find(reasons, REASON_HOST_BLOCKED))
                return g_strdup("on the database's server, run: mysqladmin flush-hosts");
        if (setting)
                return advice_for_settings(&check_type, setting);
        if (reasons_find(reasons, REASON_PATH_FAILS) || reasons_find(reasons, REASON_PATH_POOR))
                return g_strdup("check the line to the target, from each monitoring node");
        if (reasons_find(reasons, REASON_NODES_DISAGREE))
                return g_strjoin(", then ", "try the target yourself", own_trouble, NULL);
        return g_strdup(own_trouble);
}

static char *advice_for_failing_alert(const NoticeItem *item, const char *name) {
        g_autoptr(GPtrArray) reasons = transition_reasons(item->transition);
        const Reason *setting = find_fault(reasons, FAULT_SETTINGS);
        const Reason *away = find_fault(reasons, FAULT_SERVICE);
        g_autofree char *review = setting ? advice_for_settings(&alert_type, setting) : NULL;
        g_autofree char *words = review ? g_strconcat(review, ", then run: quctl alert test", NULL) : NULL;

        if (words)
                return command_text(words, name);
        if (find_fault(reasons, FAULT_NODE))
                return command_text(
                                "check the nodes that send and their network, then run: quctl alert test",
                                name);
        if (away && g_strcmp0(away->field, "proxy") == 0)
                return command_text("check its proxy, then run: quctl alert test", name);
        if (away)
                return command_text("its service is away, and quptime retries; to try now, run: quctl alert "
                                    "test",
                                name);
        return NULL;
}

char *footer_advice_text(const NoticeItem *item, const char *name) {
        if (item->is_test)
                return NULL;

        if (item->transition->check->type == CHECK_UNIT &&
                        (item->event == NOTICE_DOWN || item->event == NOTICE_UNSTABLE))
                return advice_for_unit(item);

        switch (item->event) {
        case NOTICE_DOWN:
                return advice_for_outage(item);
        case NOTICE_REMINDER:
                if (is_news_of_server(item))
                        return advice_for_server(item);
                return command_text("to pause these reminders, run: quctl ack", name);
        case NOTICE_EXPIRING:
                return g_strdup(advice_for_expiry(item));
        case NOTICE_NO_QUORUM:
                return g_strdup(advice_for_monitoring(item));
        case NOTICE_ALERT_FAILING:
                return advice_for_failing_alert(item, name);
        case NOTICE_CANNOT_PROBE:
                if (wording_is_about_unknown_run(item))
                        return command_text("check the job's log; if the run worked, record that with: "
                                            "quctl beat",
                                        name);
                return advice_for_blind_check(item);
        default:
                return NULL;
        }
}

/* NULL if the checks need different advice, or none. */
static char *advice_for_blind_checks(const Notice *notice, const NoticeItem *first) {
        g_autofree char *common = advice_for_blind_check(first);

        FOREACH (const NoticeItem, item, notice->items) {
                g_autofree char *own =
                                item->event == NOTICE_CANNOT_PROBE ? advice_for_blind_check(item) : NULL;

                if (item->event == NOTICE_CANNOT_PROBE && g_strcmp0(own, common) != 0)
                        return NULL;
        }
        return TAKE_PTR(common);
}

char *footer_common_advice(const Notice *notice, const NoticeItem *item) {
        g_autofree char *advice = NULL;

        if (item->is_test)
                return NULL;
        if (item->event == NOTICE_EXPIRING)
                return g_strdup("renew or replace each one that is listed as EXPIRING");
        if (item->event != NOTICE_CANNOT_PROBE || wording_is_about_unknown_run(item))
                return NULL;
        advice = advice_for_blind_checks(notice, item);
        return g_strjoin("; ", "outages of these would not be noticed", advice, NULL);
}

char *footer_command_text(const NoticeItem *item, const char *name, bool has_link) {
        switch (item->is_test ? NOTICE_TEST : item->event) {
        case NOTICE_TEST:
        case NOTICE_CLOSED: /* the check may be gone */
                return NULL;
        case NOTICE_NO_QUORUM:
        case NOTICE_QUORUM:
        case NOTICE_ALERT_FAILING:
        case NOTICE_ALERT_WORKING:
                return g_strdup("for details, run: quctl doctor");
        default:
                return has_link ? NULL : command_text("for details, run: quctl why", name);
        }
}
