/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a database or a broker has answered, in any protocol. probes/database.h turns it into a vote. */
typedef enum DatabaseAnswer {
        DATABASE_SERVES,
        DATABASE_REFUSES_LOGIN, /* or asks for a password that the check does not have */
        DATABASE_FULL,          /* it has too many connections */
        DATABASE_NOT_READY,     /* it starts, recovers, shuts down, or cannot work for another cause */
        DATABASE_CLOSED,        /* without an answer */
        DATABASE_OTHER_PROTOCOL,
        DATABASE_BLOCKS_HOST,
        DATABASE_PAUSES_LOGINS, /* see probes/last-logins.h */
        _DATABASE_ANSWER_MAX
} DatabaseAnswer;
