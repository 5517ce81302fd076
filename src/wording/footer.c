/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "wording/footer.h"

#include <string.h>

#include "model/phrases.h"
#include "wording/time-text.h"
#include "wording/wording.h"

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
        case NOTICE_NO_QUORUM:
        case NOTICE_ALERT_FAILING:
        case NOTICE_UNSTABLE:
        case NOTICE_CANNOT_PROBE:
                return time_after("since", item->since, zones);
        case NOTICE_EXPIRING:
        case NOTICE_RENEWED: /* a second time would be taken for the end */
                return notice_item_has_older_texts(item) ? time_after("at", transition->when, zones) : NULL;
        default:
                return time_after("at", transition->when, zones);
        }
}

/* The reader may paste the command into a shell. */
static char *command_text(const char *words, const char *name) {
        g_autofree char *quoted = g_shell_quote(name);
        bool is_plain = strspn(name, G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "._-") == strlen(name);

        if (!*name)
                return NULL;
        return g_strdup_printf("%s %s%s", words, *name == '-' ? "-- " : "", is_plain ? name : quoted);
}

static const char *advice_for_outage(CheckKind kind) {
        if (kind == CHECK_NODE)
                return "this is one of the hosts that run quptime; check that host and its network";
        return kind == CHECK_BEAT ? "check the job and its log" : NULL;
}

static const char *advice_for_monitoring(const NoticeItem *item) {
        return item->transition->total == 1 ? "check the host that runs quptime, and its network"
                                            : "check the hosts that run quptime, and their network";
}

char *footer_advice_text(const NoticeItem *item, const char *name) {
        if (item->is_test || notice_item_has_older_texts(item))
                return NULL;

        switch (item->event) {
        case NOTICE_DOWN:
                return g_strdup(advice_for_outage(item->transition->check->type));
        case NOTICE_REMINDER:
                return command_text("to pause these reminders, run: quctl ack", name);
        case NOTICE_EXPIRING:
                return g_strdup(wording_has_ended(item) ? "renew it now" : "renew it before then");
        case NOTICE_NO_QUORUM:
                return g_strdup(advice_for_monitoring(item));
        case NOTICE_ALERT_FAILING:
                return command_text("check the alert's settings and its service, then run: quctl alert test",
                                name);
        case NOTICE_CANNOT_PROBE:
                if (strstr(item->transition->detail ?: "", PHRASE_RUN_UNKNOWN))
                        return command_text(
                                        "check the job's log; if the run was successful, run: quctl beat",
                                        name);
                return g_strdup(advice_for_monitoring(item));
        default:
                return NULL;
        }
}

char *footer_command_text(const NoticeItem *item, const char *name) {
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
                return command_text("for details, run: quctl why", name);
        }
}
