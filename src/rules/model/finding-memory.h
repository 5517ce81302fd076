/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What an incident remembers of a server's findings, also after they have gone.
 *
 * A memory maps findings to numbers. It is a short text of hashes, because each commit of the incident
 * carries it, and NULL is an empty one. A full memory forgets an old finding, which is then new again. So
 * the limit can cause a message, but never hides one.
 *
 * Findings that differ only in numbers are a family. "/data2 is full" is another failure than "/data1 is
 * full", but "session-124.scope" is no news after a hundred others. So the first three of a family in an
 * incident stand for themselves, and each later one is a repeat of all the others. A family shares only the
 * limit on repeats. An acknowledgement covers each finding by its own text. */

#include "base/usec.h"

#define FINDING_MARKS_MAX_BYTES 500 /* 50 findings */
#define FINDING_TIMES_MAX_BYTES 510 /* 30 findings */
#define FINDINGS_GONE_MAX_BYTES 340 /* 20 findings; a Beat has two such memories */
#define FINDING_HASH_LENGTH 4

typedef struct FindingKey {
        char hashes[2 * FINDING_HASH_LENGTH + 1]; /* of its family, and of its text */
        bool stands_for_family;
} FindingKey;

/* marks: those of the incident, which say who the first three are. */
FindingKey finding_key(const char *marks, const char *text);

/* ---- the marks of an incident ---- */

typedef enum FindingMark {
        FINDING_LOGGED = 1 << 0, /* in the journal */
        FINDING_SHOWN = 1 << 1,  /* on desktops */
        FINDING_COVERED = 1 << 2 /* by the acknowledgement */
} FindingMark;

bool finding_has_mark(const char *marks, FindingKey key, FindingMark mark);
void finding_marks_add(char **marks, const char *text, FindingMark mark);
void finding_marks_clear(char **marks, FindingMark mark);

/* ---- a time for each finding, such as when an alert was last told of it ---- */

usec_t finding_time(const char *times, FindingKey key); /* in whole seconds; 0: never */
void finding_times_set(char **times, size_t max_bytes, FindingKey key, usec_t time);
