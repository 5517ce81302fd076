/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Warns of a valid setting that can never take effect, or that keeps an outage from being reported. A change
 * gets the warnings that it causes, and "quctl doctor" lists all. A warning never prevents a change.
 * config/warnings-survey.h says how to add one. */

#include "config/diagnostic.h"
#include "model/document.h"

#define PAIRS_ADVISED_MAX 50000 /* of a check and an alert that applies to it */

typedef enum WarningKind {
        WARNING_NO_ALERT,
        WARNING_NO_ALERT_AT_ALL,
        WARNING_UNUSED_ALERT,
        WARNING_SUPPRESSED_ALERT,
        WARNING_UNCOVERED_HOURS,
        WARNING_PAST_HOURS,
        WARNING_ENDING_HOURS,
        WARNING_UNREADABLE_HOURS,
        WARNING_UNPLANNED_WINDOW,
        WARNING_UNREADABLE_SCHEDULE,
        WARNING_UNKNOWN_ZONE,
        WARNING_HOURS_AS_DATE,
        WARNING_WINDOW_AS_DATE,
        WARNING_NEEDLESS_TAGS,
        WARNING_NEEDLESS_CA,
        WARNING_TOPIC_IN_SERVER,
        WARNING_LOOPBACK_LINK,
        WARNING_TEMPLATE_LACKS_UNSTABLE,
        WARNING_PRESET_LACKS_UNSTABLE,
        WARNING_REPORT_BESIDE_TEMPLATE,
        WARNING_TOO_MANY_PAIRS,
        WARNING_NO_PROBER,
        WARNING_FEW_PROBES,
        WARNING_NO_SENDER,
        WARNING_ENDED_SERVICE,
        WARNING_UNKNOWN_NODE,
        WARNING_DISABLED_DEPENDENCY,
        WARNING_DELAYED_DEPENDENCY,
        WARNING_STAR_KEY,
        WARNING_SEVERAL_HOSTS,
        WARNING_NEAR_TAG,
        WARNING_NEAR_JSON,
        WARNING_PASTED,
        WARNING_DATABASE_PORT,
        WARNING_NO_LOGIN,
        WARNING_ADMINISTRATOR,
        WARNING_SERVERLESS,
        WARNING_WITHHELD_PASSWORD,
        WARNING_UNCLEAR_LOGIN,
        WARNING_HOST_IN_LOGIN,
        WARNING_BEAT_NEVER_DUE,
        WARNING_BEAT_INTERVAL,
        WARNING_UNUSED_TAG,
        WARNING_UNUSED_PAGE_TAG,
        WARNING_IDLE_WINDOW,
        WARNING_PAST_WINDOW,
        WARNING_ENDLESS_WINDOWS,
        _WARNING_KIND_MAX
} WarningKind;

typedef struct ConfigWarning {
        WarningKind kind;
        char *topic;           /* the name of the finding: "check web" */
        char *fact;            /* names no command and no option, so any client can show it */
        char *form_fact;       /* the same with the label of a field; NULL: the fact names none */
        char *advice;          /* what to do, in the words of a terminal */
        struct Remedy *remedy; /* the same as data; NULL if no single action helps */
        const char *field;     /* of the object, or NULL; valid as long as the document */
        bool is_failure;       /* a check or alert cannot work at all */
        bool is_transient;     /* only a change warns of it, since it may need no edit */
} ConfigWarning;

/* Of ConfigWarning: those that `before` does not have. before may be NULL. A list that is NULL counts as
 * unknown, as in a file that is only a part of a configuration. now is CLOCK_REALTIME. The array frees its
 * elements. */
GPtrArray *warnings_find(const Document *document, const Document *before, usec_t now);
Diagnostic *warning_to_diagnostic(const ConfigWarning *warning, const char *field);
/* Adds the same warnings as Diagnostics. They have no field, which in a document would be a path. */
void warnings_append(const Document *document, const Document *before, usec_t now, GPtrArray *diagnostics);
/* The pairs of an enabled check and an alert that applies to it, without the checks of nodes. */
size_t warnings_count_pairs(const Document *document);
