/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The packets between the daemon and quptime-probe. Both include this file, so it needs no GLib.
 *
 *   daemon:   the request: the parts of LoginPart, each with a NUL after it
 *   program:  LOGIN_READY, once it is confined
 *   program:  LOGIN_PLAIN or LOGIN_TLS, before it uses the password
 *   daemon:   LOGIN_GRANTED or LOGIN_WITHHELD
 *   program:  LOGIN_ACCEPTED, if the server has accepted the login
 *   program:  LOGIN_RESULT, which may come at any time after LOGIN_READY
 *
 * The program then takes its leave of the server, and exits. */

#define LOGIN_CHANNEL_FD 0 /* SOCK_SEQPACKET, to the daemon */
#define LOGIN_SERVER_FD 3  /* connected by the daemon */

#define LOGIN_PACKET_MAX_BYTES 32768
#define LOGIN_CODE_BYTES 5 /* an SQLSTATE, or an error number of MySQL */
#define LOGIN_WORDS_MAX_BYTES 200

/* During an upgrade, a running daemon may start a newer program. That one exits if this part differs. */
#define LOGIN_VERSION "1"

typedef enum LoginPart {
        LOGIN_PART_VERSION,
        LOGIN_PART_TYPE, /* "postgres" or "mysql" */
        LOGIN_PART_HOST,
        LOGIN_PART_USER,
        LOGIN_PART_PASSWORD, /* may be empty, like the database */
        LOGIN_PART_DATABASE,
        _LOGIN_PART_MAX
} LoginPart;

/* The first byte of a packet of the program. */
typedef enum LoginPacketKind {
        LOGIN_READY,
        LOGIN_PLAIN, /* the connection has no TLS */
        LOGIN_TLS, /* the server's certificates follow as DER, each after its size: two bytes, big-endian */
        LOGIN_ACCEPTED,
        /* followed by a byte with a LoginResult, the error code, a NUL, and the server's words */
        LOGIN_RESULT,
        _LOGIN_PACKET_KIND_MAX
} LoginPacketKind;

#define LOGIN_GRANTED 'y'
#define LOGIN_WITHHELD 'n'

/* login-vote.c has the vote and the sentence of each. */
typedef enum LoginResult {
        LOGIN_SERVES,

        /* The server refuses this login, but may serve all others. */
        LOGIN_REFUSED,
        LOGIN_WRONG_PASSWORD, /* or an unknown user */
        LOGIN_UNKNOWN_DATABASE,
        LOGIN_DATABASE_DENIED,
        LOGIN_HOST_DENIED,
        LOGIN_ACCOUNT_UNUSABLE, /* it is locked, or its password has expired */
        LOGIN_ACCOUNT_LIMIT,
        LOGIN_UNKNOWN_METHOD,
        LOGIN_HOST_BLOCKED,

        /* The server fails. */
        LOGIN_FULL,
        LOGIN_STARTING,
        LOGIN_SHUTTING_DOWN,
        LOGIN_DISK_FULL,
        LOGIN_NO_RESOURCES,
        LOGIN_OFFLINE,
        LOGIN_POOLER_CUT_OFF,
        LOGIN_NOT_READY,
        LOGIN_SERVER_ERROR,
        LOGIN_TLS_FAILED,
        LOGIN_CLOSED,
        LOGIN_OTHER_PROTOCOL,

        LOGIN_UNABLE, /* the program has failed, and the words are its own */

        /* A pooler refuses this login. New results come last: during an upgrade, the running daemon
         * starts the new program. */
        LOGIN_UNKNOWN_USER,
        LOGIN_PROJECT_MISSING,
        LOGIN_UNKNOWN_PROJECT,
        LOGIN_INVALID_NAME,
        LOGIN_UNUSABLE_SECRET,
        LOGIN_PAUSED, /* after refusals, or after failures of its server; the answer does not say which */
        _LOGIN_RESULT_MAX
} LoginResult;
