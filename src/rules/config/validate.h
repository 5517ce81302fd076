/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Validates checks, alerts, peers and the whole cluster configuration. Every change passes these rules.
 * Diagnostics contain a path such as "checks[2].interval"; yaml_locate() adds the line. */

#include "config/diagnostic.h"
#include "model/document.h"

/* Return -EINVAL and the first diagnostic; reterr may be NULL. An empty ID is valid, for new objects. */
int check_validate(const Check *check, Diagnostic **reterr);
int alert_validate(const Alert *alert, Diagnostic **reterr);
int peer_validate(const Peer *peer, Diagnostic **reterr);
/* The part of check_validate() about what a probe sends and expects. */
int probe_settings_validate(const Check *check, Diagnostic **reterr);
Diagnostic *resolvers_problem(char *const *resolvers);                /* NULL: valid; the caller frees */
Diagnostic *certificates_problem(const char *field, const char *pem); /* likewise */
int proxy_validate(const char *url, Diagnostic **reterr);
int probes_validate(const char *probes, Diagnostic **reterr);
int page_validate(const Page *page, Diagnostic **reterr);
/* Checks the references that base, which may be NULL, does not have. Older ones may name no check, and then
 * must not block another change. checks: all of them, with IDs. */
int page_validate_references(
                const Page *page, const Page *base, const GPtrArray *checks, Diagnostic **reterr);
/* The rules that all objects share: for every text, and for a list of tags. */
int validate_texts(const ObjectType *type, const void *object, Diagnostic **reterr);
int validate_tags(char *const *tags, Diagnostic **reterr);
/* any of the five */
int object_validate(const ObjectType *type, const void *object, Diagnostic **reterr);
/* Checks the references to nodes that base, which may be NULL, does not have. Older references may name a
 * removed node. */
int object_validate_nodes(const ObjectType *type, const void *object, const void *base,
                const GPtrArray *peers, Diagnostic **reterr);
/* Also checks counts, references to alerts, and that IDs and names are unique. */
int document_validate(const Document *document, Diagnostic **reterr);

/* Rejects the schedule of a beat check that matches no time after `now` (CLOCK_REALTIME), unless base
 * already has it. base may be NULL. Time makes a stored schedule invalid, so check_validate() omits this. */
int beat_schedule_validate(const Check *check, const Check *base, usec_t now, Diagnostic **reterr);
int beat_schedules_validate(const Document *document, const Document *base, usec_t now, Diagnostic **reterr);

/* Rejects settings with which a check can never be up, unless base, which may be NULL, has the same problem.
 * The check is valid, and has passed json_entries_sort(). */
int check_validate_possible(const Check *check, const Check *base, Diagnostic **reterr);
int checks_validate_possible(const Document *document, const Document *base, Diagnostic **reterr);
/* Likewise for commands that need a shell, and for mail to hosts that cannot exist. */
int object_validate_usable(
                const ObjectType *type, const void *object, const void *base, Diagnostic **reterr);
int document_validate_usable(const Document *document, const Document *base, Diagnostic **reterr);

typedef struct WrongDependency {
        unsigned index; /* of the check */
        const char *field;
} WrongDependency;
/* Follows depends_on and via from the first n_first checks. -EINVAL: an unknown check, a cycle, or a check
 * that cannot be a path. */
int dependencies_validate(
                const GPtrArray *checks, unsigned n_first, WrongDependency *reterr, char **reterr_text);
#define LINE_BREAK_TEXT "contains a control character, a line break; the value must be a single line"
#define NO_SUCH_CHECK_FORMAT "there is no check \"%s\"; add it first, or remove it from the list"

/* single values; these return -EINVAL and a message */

/* A name of a check or alert: 1..NAME_MAX_BYTES of UTF-8, no control characters, no space at either end. */
int name_validate(const char *name, char **reterr_text);
int target_validate(CheckKind type, const char *target, char **reterr_text);
int window_schedule_validate(const char *schedule, usec_t duration, char **reterr_text);
/* r and the text are those of calendar_new() or window_schedule_validate(). */
Diagnostic *schedule_refusal(const char *field, int r, char *text_consumed);
Diagnostic *time_zone_refusal(void); /* of an unknown name in the field time_zone */
/* Returns -EINVAL. reterr may be NULL. */
int validate_refuse(Diagnostic **reterr, Diagnostic *diagnostic_consumed);
int mail_address_validate(const char *address, char **reterr_text);
int webhook_validate(const char *url, char **reterr_text);
