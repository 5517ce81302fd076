/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The URL of a beat: /beat/CHECK/TOKEN, optionally followed by start, fail, log or an exit status. */

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define BEAT_PATH_PREFIX "/beat/"

typedef struct BeatPath {
        char *check; /* ID or name; like token, decoded and valid on D-Bus */
        char *token;
        bool start;
        bool fail;
        bool log;             /* only a message, which changes nothing */
        bool findings;        /* the message of a failure lists them: model/findings.h */
        bool is_stated;       /* the URL says what happened, so the body does not */
        int64_t exit_status;  /* 0: none, or success */
        uint64_t known_nodes; /* Beat.known_nodes */
        uint64_t start_delay; /* Beat.start_delay, in seconds */
        bool states_start_delay;
        const char *message; /* of the query; borrowed, and may be NULL */
        const char *run;     /* likewise */
} BeatPath;
void beat_path_done(BeatPath *path);

/* text: what follows the prefix, percent-encoded.
 * -EINVAL: it has another form. -ENOENT: no check can have this name and token. */
int beat_path_parse(const char *text, BeatPath *ret);

/* The parameters that jobs send to other monitors. Each text is borrowed. */
typedef struct BeatQuery {
        const char *text;        /* the whole query, percent-encoded */
        const char *message;     /* may be NULL */
        const char *run;         /* rid of Healthchecks; may be NULL */
        const char *status_code; /* the exit status, as Cronitor names it; may be NULL */
        const char *findings;    /* our own; may be NULL */
} BeatQuery;
void beat_path_take_query(BeatPath *path, const BeatQuery *query);
/* After the query: takes a failure that a form or a JSON object reports. body: any bytes. */
void beat_path_take_body(BeatPath *path, const char *body, size_t body_size);

/* The arguments of BeatWithToken() as JSON. body: any bytes. Free the result with secret_free(). */
char *beat_path_arguments(const BeatPath *path, const char *body, size_t body_size);
