/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A protocol in which one request shows whether a server works, as functions from bytes to bytes.
 * probes/dialogue.c makes the connection. */

#include <glib.h>
#include <stdbool.h>
#include <stdint.h>

#include "probes/database-answer.h"

/* MongoDB's is the longest: it names up to 50 members of a replica set. */
#define DIALOGUE_REPLY_MAX_BYTES 32768

typedef struct DialogueRequest {
        const char *user;     /* NULL or empty: none */
        const char *password; /* NULL: no login */
        uint64_t nonce;       /* random */
} DialogueRequest;

typedef struct DialogueReply {
        DatabaseAnswer answer;
        const char *cause; /* static; as for database_finish() */
        const char *words; /* of the server, within its bytes and not terminated; or NULL */
        size_t words_size;
} DialogueReply;

typedef struct Dialogue {
        void (*write)(const DialogueRequest *request, GString *out);
        /* bytes: all that the server has sent. false: it needs more. Further bytes change no result. */
        bool (*read)(const DialogueRequest *request, const uint8_t *bytes, size_t size, DialogueReply *ret);
        const char *goodbye; /* for a server that serves */
        size_t goodbye_size;
} Dialogue;

/* Each kind whose line in CHECK_KINDS names dialogue_probe. */
#define DIALOGUES(X)                                                                                        \
        X(CHECK_REDIS, redis_dialogue)                                                                      \
        X(CHECK_MQTT, mqtt_dialogue)                                                                        \
        X(CHECK_MONGODB, mongodb_dialogue)                                                                  \
        /* end */

#define DECLARE_DIALOGUE(kind, dialogue) extern const Dialogue dialogue;
DIALOGUES(DECLARE_DIALOGUE)
