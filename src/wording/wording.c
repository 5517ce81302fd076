/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "wording/wording.h"

#include <errno.h>

#include "base/text.h"

DEFINE_STRTAB(event_class, EventClass, "down", "reminder", "expiring", "acknowledged", "recovered", "up",
                "test");

#define TARGET "{{.Check.Target}}{{with .Host}} on {{.}}{{end}}"
#define ENDING "{{if eq .Check.Type \"domain\"}}registration{{else}}certificate{{end}}"

const Wording wordings[_NOTICE_EVENT_MAX] = {
        [NOTICE_DOWN] = { CLASS_DOWN, "DOWN", "🔴 ",
                        "{{.Snapshot.Detail}}\n" TARGET "\n"
                        "{{.Snapshot.NotOK}} of {{.Voters}} nodes agree",
                        .is_of_qu = true },
        [NOTICE_REMINDER] = { CLASS_REMINDER, "STILL DOWN", "🔴 ",
                        "for {{.Downtime}}{{with .Snapshot.Detail}}, {{.}}{{end}}\n" TARGET "\n"
                        "{{.Note}}" },
        [NOTICE_ACKNOWLEDGED] = { CLASS_ACKNOWLEDGED, "ACKNOWLEDGED", "🔵 ",
                        "by {{.By}}{{with .Reason}}, {{.}}{{end}}\n"
                        "down for {{.Downtime}}, reminders pause" },
        [NOTICE_RECOVERED] = { CLASS_RECOVERED, "RECOVERED", "🟢 ",
                        "was down for {{.Downtime}}\n" TARGET "\n"
                        "{{.Note}}",
                        .is_of_qu = true },
        [NOTICE_CLOSED] = { CLASS_RECOVERED, "UNWATCHED", "⚪ ",
                        "{{if and .Note (eq .From \"unknown\")}}{{.Note}}" /* not an outage */
                        "{{else}}no longer watched, was down for {{.Downtime}}{{end}}\n" TARGET,
                        .is_of_qu = true },
        [NOTICE_UP] = { CLASS_UP, "UP", "🟢 ", "for the first time\n" TARGET, .is_of_qu = true },
        [NOTICE_EXPIRING] = { CLASS_EXPIRING, "EXPIRING", "🟡 ",
                        "{{with .Note}}{{.}}{{else}}" ENDING "{{end}} ends in {{.For}}\n" TARGET },
        [NOTICE_RENEWED] = { CLASS_RECOVERED, "RENEWED", "🟢 ",
                        ENDING " renewed until {{.Until}}\n" TARGET },
        [NOTICE_TEST] = { CLASS_TEST, "DOWN", "⚪ ",
                        "only a test, nothing is down\n"
                        "alert {{.Alert}}, sent by {{.Node}}",
                        .is_of_qu = true },
        [NOTICE_NO_QUORUM] = { CLASS_DOWN, "NO QUORUM", "🔴 ",
                        "{{.Snapshot.Detail}}\n"
                        "{{with .Note}}{{.}}\noutages are not reported as DOWN until this ends"
                        /* made by an older release */
                        "{{else}}no word about checks until this ends{{end}}" },
        [NOTICE_QUORUM] = { CLASS_RECOVERED, "QUORUM", "🟢 ", "back after {{.For}}" },
        [NOTICE_ALERT_FAILING] = { CLASS_DOWN, "ALERT FAILING", "🔴 ",
                        "{{.Snapshot.Detail}}\n"
                        "notifications have not arrived for {{.For}}" },
        [NOTICE_ALERT_WORKING] = { CLASS_RECOVERED, "ALERT WORKING", "🟢 ",
                        "notifications arrive again after {{.For}}" },
        [NOTICE_CANNOT_PROBE] = { CLASS_DOWN, "CANNOT PROBE", "🟡 ",
                        "{{.Snapshot.Detail}}\n" TARGET "\n"
                        "{{with .Note}}{{.}}, and a recovery{{else}}an outage{{end}} would not be noticed" },
        [NOTICE_PROBED_AGAIN] = { CLASS_RECOVERED, "PROBED AGAIN", "🟢 ",
                        "could not be probed for {{.For}}{{with .Note}}, {{.}}{{end}}\n" TARGET },
        [NOTICE_UNSTABLE] = { CLASS_EXPIRING, "UNSTABLE", "🟡 ",
                        "{{.Snapshot.Detail}}\n" TARGET "\n"
                        "{{.Note}}\n"
                        "it is up, but some requests fail; STABLE follows when that has ended" },
        [NOTICE_STABLE] = { CLASS_RECOVERED, "STABLE", "🟢 ",
                        "probes have stopped failing; it counted as unstable for {{.For}}\n" TARGET },
};

const char *wording_text(const NoticeItem *item) {
        const bool is_of_older_release = item->wording <= 2 || !text_is_set(item->note);

        /* The node cannot know whether the others have a majority without it. */
        if (item->event == NOTICE_NO_QUORUM && !is_of_older_release && item->transition->total > 2)
                return "{{.Snapshot.Detail}}\n{{.Note}}\n"
                       "if the other nodes have no quorum either, outages are not reported as DOWN until "
                       "this ends";
        return wordings[item->event].text;
}

int notice_event_from_verb(const char *verb) {
        for (int event = 0; verb && event < _NOTICE_EVENT_MAX; event++)
                if (g_ascii_strcasecmp(verb, notice_event_to_string(event)) == 0 ||
                                g_ascii_strcasecmp(verb, wordings[event].verb) == 0)
                        return event;
        return -EINVAL;
}
