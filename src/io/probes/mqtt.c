/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* MQTT 3.1.1: CONNECT without a login (section 3.1), CONNACK (3.2) and DISCONNECT (3.14). */

#include <inttypes.h>

#include "probes/dialogue.h"

#define CONNACK 0x20
#define CONNACK_BYTES 4
#define SESSION_PRESENT 0x01
#define ACCEPTED 0
#define SERVER_UNAVAILABLE 3

/* A second connection with the same client ID would end the first, so each probe has its own. Each broker
 * must take 23 letters and digits, but may refuse an empty ID (section 3.1.3.1). */
static void mqtt_write(const DialogueRequest *request, GString *out) {
        static const char start[] = "\x10\x23"   /* CONNECT, and 35 more bytes */
                                    "\0\4MQTT\4" /* the protocol and its level */
                                    "\2"         /* a clean session, of which the broker keeps nothing */
                                    "\0\x3c"     /* keep alive for 60 s */
                                    "\0\x17";    /* the size of the ID */

        g_string_append_len(out, start, sizeof(start) - 1);
        g_string_append_printf(out, "quptime%016" PRIx64, request->nonce);
}

/* Its bytes are the type, the size of the rest, flags, and the return code. A broker that has only MQTT 5
 * may refuse in its own format, which continues after the code. */
static bool may_be_connack(const uint8_t *bytes, size_t size) {
        return (size < 1 || bytes[0] == CONNACK) && (size < 2 || (bytes[1] >= 2 && bytes[1] < 0x80)) &&
               (size < 3 || bytes[2] <= SESSION_PRESENT);
}

static bool mqtt_read(
                const DialogueRequest *request, const uint8_t *bytes, size_t size, DialogueReply *ret) {
        if (!may_be_connack(bytes, size))
                *ret = (DialogueReply){ .answer = DATABASE_OTHER_PROTOCOL };
        else if (size < CONNACK_BYTES)
                return false;
        else if (bytes[3] == ACCEPTED)
                *ret = (DialogueReply){ .answer = DATABASE_SERVES };
        else if (bytes[3] == SERVER_UNAVAILABLE)
                *ret = (DialogueReply){ .answer = DATABASE_NOT_READY };
        else /* it refuses our version, our ID, or a client without a login */
                *ret = (DialogueReply){ .answer = DATABASE_REFUSES_LOGIN };
        return true;
}

const Dialogue mqtt_dialogue = {
        .write = mqtt_write, .read = mqtt_read, .goodbye = "\xe0\0", .goodbye_size = 2
};
