/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "wording/mail-text.h"

#include <string.h>

#include "base/limits.h"
#include "base/text.h"
#include "wording/time-text.h"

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
char *mail_time_text(const NoticeItem *item, const GPtrArray *zones) {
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
        default:
                return time_after("at", transition->when, zones);
        }
}

/* The reader may paste the command into a shell. */
static char *why_command(const char *raw_name) {
        g_autofree char *name = text_clean(raw_name, NAME_MAX_BYTES), *quoted = g_shell_quote(name);
        bool is_plain = strspn(name, G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "._-") == strlen(name);

        if (!*name)
                return NULL;
        return g_strdup_printf("for details, run: quctl why %s%s", *name == '-' ? "-- " : "",
                        is_plain ? name : quoted);
}

char *mail_command_text(const NoticeItem *item) {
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
                return why_command(item->transition->check->name ?: "");
        }
}
