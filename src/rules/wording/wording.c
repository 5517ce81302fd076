/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "wording/wording.h"

#include <errno.h>
#include <string.h>

#include "base/text.h"
#include "model/item-note.h"
#include "wording/note.h"
#include "wording/reason.h"

DEFINE_STRTAB(event_class, EventClass, "down", "reminder", "expiring", "acknowledged", "recovered", "up",
                "test", "report");

#define TARGET "{{.Check.Target}}{{with .Host}} on {{.}}{{end}}"
#define ENDING "{{if eq .Check.Type \"domain\"}}registration{{else}}certificate{{end}}"
#define EXPIRING(when)                                                                                      \
        "{{if eq .Check.Type \"domain\"}}registration of {{.Check.Target}} " when                           \
        "{{else}}{{or .Note \"certificate\"}} " when "\n" TARGET "{{end}}"
#define CLOSED(state, cause)                                                                                \
        state "was down for {{.Downtime}} before the check was " cause "\n" TARGET                          \
              "\nno recovery message will follow"
#define MAY_BE_DOWN "may still be down; "
#define NO_QUORUM "monitoring is impaired, so outages may be missed\n{{.Snapshot.Detail}}\n{{.Note}}"
#define CANNOT_PROBE(effect) "{{.Snapshot.Detail}}\n" TARGET "\n" effect " would not be noticed"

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
        [NOTICE_CLOSED] = { CLASS_RECOVERED, "UNWATCHED", "⚪ ", CLOSED("", NOTE_ANY_CLOSING),
                        .is_of_qu = true },
        [NOTICE_UP] = { CLASS_UP, "UP", "🟢 ", "it is up; monitoring of this check has begun\n" TARGET,
                        .is_of_qu = true },
        [NOTICE_EXPIRING] = { CLASS_EXPIRING, "EXPIRING", "🟡 ",
                        EXPIRING("ends in {{.For}}, on {{.Until}}") },
        [NOTICE_RENEWED] = { CLASS_RECOVERED, "RENEWED", "🟢 ",
                        ENDING " renewed until {{.Until}}\n" TARGET },
        [NOTICE_TEST] = { CLASS_TEST, "DOWN", "⚪ ",
                        "only a test, nothing is down\n"
                        "notifications through the alert {{.Alert}} reach you{{with .Node}}; sent by "
                        "{{.}}{{end}}",
                        .is_of_qu = true },
        [NOTICE_NO_QUORUM] = { CLASS_DOWN, "NO QUORUM", "🔴 ", NO_QUORUM },
        [NOTICE_QUORUM] = { CLASS_RECOVERED, "QUORUM", "🟢 ",
                        "monitoring works again; it was impaired for {{.For}}" },
        [NOTICE_ALERT_FAILING] = { CLASS_DOWN, "ALERT FAILING", "🔴 ",
                        "notifications to {{.Check.Name}} have not arrived for {{.For}}, so its recipients "
                        "may miss outages\n"
                        "{{with .Snapshot.Detail}}sending failed: {{.}}{{end}}" },
        [NOTICE_ALERT_WORKING] = { CLASS_RECOVERED, "ALERT WORKING", "🟢 ",
                        "notifications to {{.Check.Name}} arrive again, after {{.For}}" },
        [NOTICE_CANNOT_PROBE] = { CLASS_DOWN, "CANNOT PROBE", "🟡 ",
                        CANNOT_PROBE("it may be up or down; an outage") },
        [NOTICE_PROBED_AGAIN] = { CLASS_RECOVERED, "PROBED AGAIN", "🟢 ",
                        "it {{or .Note \"is up\"}}; monitoring works again after {{.For}} without a "
                        "result\n" TARGET },
        [NOTICE_UNSTABLE] = { CLASS_EXPIRING, "UNSTABLE", "🟡 ",
                        "{{.Snapshot.Detail}}\n" TARGET "\n"
                        "{{.Note}}" },
        [NOTICE_STABLE] = { CLASS_RECOVERED, "STABLE", "🟢 ",
                        "probes have stopped failing; it was unstable for {{.For}}\n" TARGET },
        [NOTICE_REPORT] = { CLASS_REPORT, "REPORT", "🔵 ", "" }, /* it brings its text */
        [NOTICE_MOVED] = { CLASS_RECOVERED, "MOVED", "⚪ ", "a newer incident has replaced this one" },
};

bool wording_has_ended(const NoticeItem *item) {
        return item->until <= item->transition->when;
}

bool wording_is_about_unknown_run(const NoticeItem *item) {
        return item->event == NOTICE_CANNOT_PROBE && item_has_reason(item, REASON_RUN_UNKNOWN);
}

static bool says_down(const NoticeItem *item) {
        return item_note_has(item, NOTED_NOW_DOWN) || item_note_has(item, NOTED_STILL_DOWN);
}

bool wording_is_worse_than_its_verb(const NoticeItem *item) {
        if (item->is_test)
                return false;
        return item->event == NOTICE_EXPIRING ? wording_has_ended(item)
                                              : item->event == NOTICE_PROBED_AGAIN && says_down(item);
}

const char *wording_sign(const NoticeItem *item) {
        if (wording_is_worse_than_its_verb(item))
                return wordings[NOTICE_DOWN].sign;
        return wordings[item->is_test ? NOTICE_TEST : item->event].sign;
}

static const char *closed_text(const NoticeItem *item) {
        const Transition *transition = item->transition;
        const bool may_be_down =
                        transition->not_ok > transition->ok && !item_note_has(item, NOTED_UP_SINCE_CLOSED);

        if (text_is_set(item->note) && transition->from == CHECK_UNKNOWN && item->down == 0) /* no outage */
                return "{{.Note}}\n" TARGET;
        if (item_note_has(item, NOTED_CHECK_REMOVED))
                return may_be_down ? CLOSED(MAY_BE_DOWN, "removed") : CLOSED("", "removed");
        if (item_note_has(item, NOTED_CHECK_DISABLED))
                return may_be_down ? CLOSED(MAY_BE_DOWN, "disabled") : CLOSED("", "disabled");
        return may_be_down ? CLOSED(MAY_BE_DOWN, NOTE_ANY_CLOSING) : NULL;
}

/* NULL: the usual text of the event fits. */
static const char *variant_text(const NoticeItem *item) {
        switch (item->event) {
        case NOTICE_CLOSED:
                return closed_text(item);
        case NOTICE_EXPIRING:
                return wording_has_ended(item)
                                       ? EXPIRING("has already expired{{with .Until}}, on {{.}}{{end}}")
                                       : NULL;
        case NOTICE_NO_QUORUM: /* the node cannot know whether the others have a majority without it */
                return item->transition->total > 2 ? NO_QUORUM
                                       "\nif most other nodes still work together, they keep monitoring"
                                                   : NULL;
        case NOTICE_CANNOT_PROBE:
                if (wording_is_about_unknown_run(item)) /* a failure of the next run would be noticed */
                        return "{{.Snapshot.Detail}}\nthe job may have worked or failed";
                return says_down(item) ? CANNOT_PROBE("it was down at the last result; a recovery") : NULL;
        case NOTICE_PROBED_AGAIN:
                return says_down(item) ? "it is down, and needs attention; for {{.For}} it could not be "
                                         "probed\n" TARGET
                                       : NULL;
        default:
                return NULL;
        }
}

const char *wording_text(const NoticeItem *item) {
        return variant_text(item) ?: wordings[item->event].text;
}

int notice_event_from_verb(const char *verb) {
        for (int event = 0; verb && event < _NOTICE_EVENT_MAX; event++)
                if (g_ascii_strcasecmp(verb, notice_event_to_string(event)) == 0 ||
                                g_ascii_strcasecmp(verb, wordings[event].verb) == 0)
                        return event == NOTICE_REPORT || event == NOTICE_MOVED
                                               ? -EINVAL
                                               : event; /* no template words these */
        return -EINVAL;
}
