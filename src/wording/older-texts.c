/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "wording/older-texts.h"

/* These texts never change, because a node that repeats a message must send the same bytes. */

#include "base/text.h"

#define TARGET "{{.Check.Target}}{{with .Host}} on {{.}}{{end}}"
#define ENDING "{{if eq .Check.Type \"domain\"}}registration{{else}}certificate{{end}}"

static const char *const texts[_NOTICE_EVENT_MAX] = {
        [NOTICE_DOWN] = "{{.Snapshot.Detail}}\n" TARGET "\n{{.Snapshot.NotOK}} of {{.Voters}} nodes agree",
        [NOTICE_REMINDER] =
                        "for {{.Downtime}}{{with .Snapshot.Detail}}, {{.}}{{end}}\n" TARGET "\n{{.Note}}",
        [NOTICE_ACKNOWLEDGED] = "by {{.By}}{{with .Reason}}, {{.}}{{end}}\n"
                                "down for {{.Downtime}}, reminders pause",
        [NOTICE_RECOVERED] = "was down for {{.Downtime}}\n" TARGET "\n{{.Note}}",
        [NOTICE_CLOSED] = "{{if and .Note (eq .From \"unknown\")}}{{.Note}}"
                          "{{else}}no longer watched, was down for {{.Downtime}}{{end}}\n" TARGET,
        [NOTICE_UP] = "for the first time\n" TARGET,
        [NOTICE_EXPIRING] = "{{with .Note}}{{.}}{{else}}" ENDING "{{end}} ends in {{.For}}\n" TARGET,
        [NOTICE_RENEWED] = ENDING " renewed until {{.Until}}\n" TARGET,
        [NOTICE_TEST] = "only a test, nothing is down\nalert {{.Alert}}, sent by {{.Node}}",
        [NOTICE_NO_QUORUM] = "{{.Snapshot.Detail}}\n"
                             "{{with .Note}}{{.}}\noutages are not reported as DOWN until this ends"
                             "{{else}}no word about checks until this ends{{end}}",
        [NOTICE_QUORUM] = "back after {{.For}}",
        [NOTICE_ALERT_FAILING] = "{{.Snapshot.Detail}}\nnotifications have not arrived for {{.For}}",
        [NOTICE_ALERT_WORKING] = "notifications arrive again after {{.For}}",
        [NOTICE_CANNOT_PROBE] = "{{.Snapshot.Detail}}\n" TARGET "\n"
                                "{{with .Note}}{{.}}, and a recovery{{else}}an outage{{end}} would not be "
                                "noticed",
        [NOTICE_PROBED_AGAIN] = "could not be probed for {{.For}}{{with .Note}}, {{.}}{{end}}\n" TARGET,
};

const char *older_text(const NoticeItem *item) {
        if (item->event == NOTICE_NO_QUORUM && item->wording > 2 && text_is_set(item->note) &&
                        item->transition->total > 2)
                return "{{.Snapshot.Detail}}\n{{.Note}}\n"
                       "if the other nodes have no quorum either, outages are not reported as DOWN until "
                       "this ends";
        return texts[item->event];
}
