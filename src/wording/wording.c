/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "wording/wording.h"

#include <errno.h>
#include <string.h>

#include "model/phrases.h"
#include "wording/older-texts.h"

DEFINE_STRTAB(event_class, EventClass, "down", "reminder", "expiring", "acknowledged", "recovered", "up",
                "test");

#define TARGET "{{.Check.Target}}{{with .Host}} on {{.}}{{end}}"
#define ENDING "{{if eq .Check.Type \"domain\"}}registration{{else}}certificate{{end}}"
#define EXPIRING "{{with .Note}}{{.}}{{else}}" ENDING "{{end}}"
#define NO_QUORUM(effect) "{{.Snapshot.Detail}}\n{{.Note}}\n" effect

/* Users filter on the verbs, so no text contains the verb of an outage or of its end. */
const Wording wordings[_NOTICE_EVENT_MAX] = {
        [NOTICE_DOWN] = { CLASS_DOWN, "DOWN", "🔴 ", "{{.Snapshot.Detail}}\n" TARGET, .is_of_qu = true },
        [NOTICE_REMINDER] = { CLASS_REMINDER, "STILL DOWN", "🔴 ",
                        "down for {{.Downtime}}{{with .Snapshot.Detail}}: {{.}}{{end}}\n" TARGET "\n"
                        "{{.Note}}" },
        [NOTICE_ACKNOWLEDGED] = { CLASS_ACKNOWLEDGED, "ACKNOWLEDGED", "🔵 ",
                        "{{.By}} is taking care of it{{with .Reason}}: {{.}}{{end}}\n"
                        "{{if eq .To \"up\"}}is up again, was down for {{.Downtime}}"
                        "{{else}}down for {{.Downtime}}; no reminders{{with .Until}} until "
                        "{{.}}{{end}}{{end}}" },
        [NOTICE_RECOVERED] = { CLASS_RECOVERED, "RECOVERED", "🟢 ",
                        "was down for {{.Downtime}}\n" TARGET "\n"
                        "{{.Note}}",
                        .is_of_qu = true },
        [NOTICE_CLOSED] = { CLASS_RECOVERED, "UNWATCHED", "⚪ ",
                        "{{if and .Note (eq .From \"unknown\")}}{{.Note}}\n" TARGET /* not an outage */
                        "{{else}}no longer watched, was down for {{.Downtime}}\n" TARGET "\n"
                        "the check was disabled, removed or changed, so no all-clear follows{{end}}",
                        .is_of_qu = true },
        [NOTICE_UP] = { CLASS_UP, "UP", "🟢 ", "this new check is up for the first time\n" TARGET,
                        .is_of_qu = true },
        [NOTICE_EXPIRING] = { CLASS_EXPIRING, "EXPIRING", "🟡 ",
                        EXPIRING " ends in {{.For}}, on {{.Until}}\n" TARGET },
        [NOTICE_RENEWED] = { CLASS_RECOVERED, "RENEWED", "🟢 ",
                        ENDING " renewed until {{.Until}}\n" TARGET },
        [NOTICE_TEST] = { CLASS_TEST, "DOWN", "⚪ ",
                        "only a test, nothing is down\n"
                        "alert {{.Alert}} reaches you; sent by {{.Node}}",
                        .is_of_qu = true },
        [NOTICE_NO_QUORUM] = { CLASS_DOWN, "NO QUORUM", "🔴 ",
                        NO_QUORUM("too few monitoring nodes work together, so outages are not reported as "
                                  "usual until this ends") },
        [NOTICE_QUORUM] = { CLASS_RECOVERED, "QUORUM", "🟢 ",
                        "enough monitoring nodes work together again, after {{.For}}\n"
                        "outages are reported as usual" },
        [NOTICE_ALERT_FAILING] = { CLASS_DOWN, "ALERT FAILING", "🔴 ",
                        "cannot send{{with .Snapshot.Detail}}: {{.}}{{end}}\n"
                        "notifications through this alert have not arrived for {{.For}}" },
        [NOTICE_ALERT_WORKING] = { CLASS_RECOVERED, "ALERT WORKING", "🟢 ",
                        "notifications through this alert arrive again, after {{.For}}" },
        [NOTICE_CANNOT_PROBE] = { CLASS_DOWN, "CANNOT PROBE", "🟡 ",
                        "{{.Snapshot.Detail}}\n" TARGET "\n"
                        "{{with .Note}}it {{.}}, and a recovery"
                        "{{else}}it may be up or down; an outage{{end}} would not be noticed" },
        [NOTICE_PROBED_AGAIN] = { CLASS_RECOVERED, "PROBED AGAIN", "🟢 ",
                        "is monitored again; its state was unknown for {{.For}}{{with .Note}}, and it "
                        "{{.}}{{end}}\n" TARGET },
        [NOTICE_UNSTABLE] = { CLASS_EXPIRING, "UNSTABLE", "🟡 ",
                        "{{.Snapshot.Detail}}\n" TARGET "\n"
                        "{{.Note}}\n"
                        "it is up, but some requests fail; STABLE follows when that has ended" },
        [NOTICE_STABLE] = { CLASS_RECOVERED, "STABLE", "🟢 ",
                        "probes have stopped failing; it counted as unstable for {{.For}}\n" TARGET },
};

bool wording_has_ended(const NoticeItem *item) {
        return item->until <= item->transition->when;
}

const char *wording_text(const NoticeItem *item) {
        const Transition *transition = item->transition;

        if (notice_item_has_older_texts(item))
                return older_text(item) ?: wordings[item->event].text;
        if (item->event == NOTICE_EXPIRING && wording_has_ended(item))
                return EXPIRING " ended{{with .Until}} on {{.}}{{end}}\n" TARGET;
        if (item->event == NOTICE_NO_QUORUM && transition->total == 1)
                return NO_QUORUM("the only monitoring node cannot work, so outages are not reported as "
                                 "usual until this ends");
        /* The node cannot know whether the others have a majority without it. */
        if (item->event == NOTICE_NO_QUORUM && transition->total > 2)
                return NO_QUORUM("this monitoring node has lost the majority of the nodes; if the others "
                                 "have too, outages are not reported as usual until this ends");
        /* A failure of the job's next run would be noticed. */
        if (item->event == NOTICE_CANNOT_PROBE && strstr(transition->detail ?: "", PHRASE_RUN_UNKNOWN))
                return "{{.Snapshot.Detail}}\nthe job may have worked or failed";
        return wordings[item->event].text;
}

int notice_event_from_verb(const char *verb) {
        for (int event = 0; verb && event < _NOTICE_EVENT_MAX; event++)
                if (g_ascii_strcasecmp(verb, notice_event_to_string(event)) == 0 ||
                                g_ascii_strcasecmp(verb, wordings[event].verb) == 0)
                        return event;
        return -EINVAL;
}
