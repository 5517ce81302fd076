/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A server reports a list of findings, the newest first. Each begins with its unit or mount point:
 *
 *   backup.service: exit status 2; /var is over 90 % full
 *
 * Unlike the output of a job, such a list changes only if something has happened. So a finding that the
 * previous beat lacked is a further failure: alerts/further.h.
 *
 * A list that was cut ends with the element "and more". The caller frees all results. */

#include "model/field.h"

#define FINDINGS_LISTED_MAX 30
#define FINDINGS_LISTED_MAX_BYTES 4096 /* of them all, as one text */
#define FINDINGS_MAX 12                /* in the message of a beat */
#define FINDINGS_IGNORE_FILE "/etc/quptime-beat/ignore"

typedef struct ListedFinding {
        char *text;
        usec_t since;         /* of the first beat that had it, by the cluster's clock; 0: not known */
        bool is_acknowledged; /* only in shown_finding_type, so it is never stored */
} ListedFinding;
DECLARE_OBJECT(ListedFinding, listed_finding);
extern const ObjectType shown_finding_type; /* a ListedFinding for clients */

/* ---- lists of ListedFinding ---- */

GPtrArray *findings_new(void);               /* frees its elements */
GPtrArray *findings_parse(const char *text); /* any bytes, or NULL */
char *findings_join(const GPtrArray *list);
const ListedFinding *findings_find(const GPtrArray *list, const char *text); /* borrowed, or NULL */
bool findings_are_cut(const GPtrArray *list);
bool finding_stands_for_rest(const ListedFinding *finding); /* it is "and more" */
void findings_keep_first(GPtrArray *list, unsigned n);
/* Dates the list of a beat at `at`, and moves the newest to the front. known: that of the previous beat. */
void findings_date(GPtrArray *list, usec_t at, const GPtrArray *known);
void findings_keep_after(GPtrArray *list, usec_t date); /* those with a later date */
/* What the reader can do on the server apart from a repair, one line for each remedy. May be empty. */
char **findings_remedies(const GPtrArray *list);
/* The same for a reader who also gets finding_skip(). */
char **findings_investigations(const GPtrArray *list);

/* How to stop watching the subject of a finding. */
typedef struct FindingSkip {
        /* For FINDINGS_IGNORE_FILE. It comes from another host, so never put it into a command. NULL: there
         * is no such line, or the finding does not give it for certain. */
        char *line;
        const char *remark; /* what the line hides, or else what to do instead; NULL for "and more" */
} FindingSkip;
FindingSkip finding_skip(const char *text);
void finding_skip_done(FindingSkip *skip);

/* The first findings that fit into a message of `max` bytes. text: any bytes, or NULL. */
char *findings_cut(const char *text, size_t max);

/* ---- in a Beat ---- */

/* A beat has the first findings in its message, and a BeatFinding for each of these. The last one carries
 * the rest of the list:
 *
 *   "message": "a; b; and more", "findings": [{"since":9}, {"since":7,"omitted":[{"text":"c","since":5}]}]
 *
 * So the rest is replaced together with the findings. */
typedef struct BeatFinding {
        usec_t since;
        GPtrArray *omitted; /* of ListedFinding */
} BeatFinding;
DECLARE_OBJECT(BeatFinding, beat_finding);

/* Returns the list of BeatFinding, and a message of at most `max` bytes. */
GPtrArray *findings_pack(const GPtrArray *list, size_t max, char **ret_message);
GPtrArray *findings_unpack(const char *message, const GPtrArray *findings); /* both may be NULL */
usec_t findings_newest(const GPtrArray *findings);                          /* 0: there is none */
