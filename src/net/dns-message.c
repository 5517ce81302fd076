/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "net/dns-message.h"

#include <assert.h>
#include <errno.h>
#include <glib.h>
#include <string.h>

#define HEADER_BYTES 12
#define LABEL_MAX_BYTES 63
#define NAME_MAX_BYTES 253
#define RECORD_HEAD_BYTES 10 /* after the owner */
#define CLASS_IN 1

/* in the third byte of the header */
#define FLAG_TRUNCATED 0x02
#define FLAG_RECURSE 0x01
/* in the fourth; RFC 6840 section 5.7 */
#define FLAG_VALIDATED 0x20

static unsigned read_16(const uint8_t *p) {
        return (unsigned) p[0] << 8 | p[1];
}

static int parse_name(const uint8_t *p, size_t n, char name[static 256]) {
        size_t at = 0, length = 0;

        for (;;) {
                size_t label;

                if (at >= n)
                        return -EBADMSG;
                label = p[at++];
                if (label == 0)
                        break;
                /* a compressed name (RFC 1035 section 4.1.4) has nothing before it to point to */
                if (label > LABEL_MAX_BYTES || at + label > n || length + label + 1 >= 256)
                        return -EBADMSG;
                if (length > 0)
                        name[length++] = '.';
                for (size_t i = 0; i < label; i++)
                        name[length++] = g_ascii_tolower((char) p[at + i]);
                at += label;
        }
        name[length] = 0;
        return 0;
}

/* Returns the offset after the name, which is beyond n if the name is cut off. */
static size_t skip_name(const uint8_t *packet, size_t n, size_t at) {
        while (at < n && packet[at] > 0 && packet[at] <= LABEL_MAX_BYTES)
                at += packet[at] + 1u;
        return at < n && packet[at] > 0 ? at + 2 : at + 1;
}

/* Reads the rest of the question, and the answer section. */
static bool parse_answers(const uint8_t *packet, size_t n, DnsMessage *message) {
        size_t at = skip_name(packet, n, HEADER_BYTES) + 4;

        if (at > n)
                return false;
        message->type = read_16(packet + at - 4);
        if (packet[2] & FLAG_TRUNCATED) {
                message->has_answer = true;
                return true;
        }
        for (unsigned left = read_16(packet + 6); left > 0; left--) {
                unsigned type, length;

                at = skip_name(packet, n, at) + RECORD_HEAD_BYTES;
                if (at > n)
                        return false;
                type = read_16(packet + at - RECORD_HEAD_BYTES);
                length = read_16(packet + at - 2);
                at += length;
                if (at > n || (type == DNS_TYPE_A && length != 4))
                        return false;
                message->has_answer = message->has_answer || type == message->type;
        }
        return true;
}

int dns_message_parse(const uint8_t *packet, size_t n, DnsMessage *ret) {
        DnsMessage message = {};
        int r;

        assert(packet || n == 0);
        assert(ret);

        if (n < HEADER_BYTES || !(packet[2] & 0x80) || (packet[4] == 0 && packet[5] == 0))
                return -EBADMSG;

        r = parse_name(packet + HEADER_BYTES, n - HEADER_BYTES, message.name);
        if (r < 0)
                return r;
        message.rcode = packet[3] & 0x0f;
        message.is_validated = packet[3] & FLAG_VALIDATED;
        message.is_malformed = !parse_answers(packet, n, &message);
        message.has_answer = message.has_answer && !message.is_malformed;
        *ret = message;
        return 0;
}

bool dns_message_is_for(const DnsMessage *message, const char *host) {
        size_t n = strlen(host);

        if (n > 0 && host[n - 1] == '.')
                n--;
        return g_ascii_strncasecmp(message->name, host, n) == 0 &&
               (message->name[n] == 0 || message->name[n] == '.');
}

int dns_query_build(
                const char *name, unsigned type, uint16_t id, uint8_t packet[static DNS_QUERY_MAX_BYTES]) {
        const uint8_t header[HEADER_BYTES] = { id >> 8, id & 0xff, FLAG_RECURSE, FLAG_VALIDATED, 0, 1 };
        const uint8_t end[] = { 0, type >> 8 & 0xff, type & 0xff, 0, CLASS_IN };
        size_t at = HEADER_BYTES;

        assert(name);

        if (strlen(name) > NAME_MAX_BYTES)
                return -EINVAL;
        memcpy(packet, header, sizeof(header));
        while (*name) {
                size_t label = strcspn(name, ".");

                if (label == 0 || label > LABEL_MAX_BYTES)
                        return -EINVAL;
                packet[at++] = (uint8_t) label;
                memcpy(packet + at, name, label);
                at += label;
                name += label + (name[label] == '.');
        }
        memcpy(packet + at, end, sizeof(end));
        return (int) (at + sizeof(end));
}
