/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "net/dns-message.h"

#include <assert.h>
#include <errno.h>
#include <glib.h>
#include <resolv.h>
#include <string.h>

#include "model/dns.h"

#define HEADER_BYTES 12
#define LABEL_MAX_BYTES 63
#define EDNS_PACKET_BYTES 1232 /* fits into the smallest packet of IPv6 */
#define RECORD_HEAD_BYTES 10   /* after the owner */
#define CLASS_IN 1

/* in the third byte of the header */
#define FLAG_RESPONSE 0x80
#define FLAG_AUTHORITY 0x04
#define FLAG_TRUNCATED 0x02
#define FLAG_RECURSE 0x01
/* in the fourth */
#define FLAG_CAN_RECURSE 0x80
#define FLAG_VALIDATED 0x20 /* RFC 6840 section 5.7 */

static unsigned read_16(const uint8_t *p) {
        return (unsigned) p[0] << 8 | p[1];
}

/* Returns the offset after the name, which is beyond n if the name is cut off. */
static size_t skip_name(const uint8_t *packet, size_t n, size_t at) {
        while (at < n && packet[at] > 0 && packet[at] <= LABEL_MAX_BYTES)
                at += packet[at] + 1u;
        return at < n && packet[at] > 0 ? at + 2 : at + 1;
}

/* Returns false if the data of the record is no address of its type. */
static bool add_address(DnsMessage *message, const uint8_t *data, size_t length) {
        Address address = {};

        if (message->type == DNS_TYPE_A && length == sizeof(address.in.sin_addr)) {
                address.in.sin_family = AF_INET;
                address.length = sizeof(address.in);
                memcpy(&address.in.sin_addr, data, length);
        } else if (message->type == DNS_TYPE_AAAA && length == sizeof(address.in6.sin6_addr)) {
                address.in6.sin6_family = AF_INET6;
                address.length = sizeof(address.in6);
                memcpy(&address.in6.sin6_addr, data, length);
        } else
                return false;
        if (message->n_addresses < ADDRESSES_MAX)
                message->addresses[message->n_addresses++] = address;
        else
                message->has_more_addresses = true;
        return true;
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
                if (at > n)
                        return false;
                if (type != message->type)
                        continue;
                if ((type == DNS_TYPE_A || type == DNS_TYPE_AAAA) &&
                                !add_address(message, packet + at - length, length))
                        return false;
                message->has_answer = true;
        }
        return true;
}

int dns_message_parse(const uint8_t *packet, size_t n, DnsMessage *ret) {
        DnsMessage message = {};

        assert(packet || n == 0);
        assert(ret);

        if (n < HEADER_BYTES || !(packet[2] & FLAG_RESPONSE) || (packet[4] == 0 && packet[5] == 0))
                return -EBADMSG;

        if (dn_expand(packet, packet + n, packet + HEADER_BYTES, message.name, sizeof(message.name)) < 0)
                return -EBADMSG;
        for (char *p = message.name; *p; p++)
                *p = g_ascii_tolower(*p);
        message.rcode = dns_reply_rcode(packet);
        message.is_validated = packet[3] & FLAG_VALIDATED;
        message.is_malformed = !parse_answers(packet, n, &message);
        if (message.is_malformed) {
                message.has_answer = false;
                message.n_addresses = 0;
        }
        *ret = message;
        return 0;
}

bool dns_reply_is_for(const uint8_t *packet, size_t n, const uint8_t *query, size_t query_size) {
        const size_t name_end = query_size - NS_QFIXEDSZ;

        if (n < HEADER_BYTES || read_16(packet) != read_16(query) || !(packet[2] & FLAG_RESPONSE))
                return false;
        if (read_16(packet + 4) == 0)
                return dns_reply_rcode(packet) != DNS_NOERROR && dns_reply_rcode(packet) != DNS_NXDOMAIN;
        if (n < query_size || read_16(packet + 4) != 1)
                return false;
        for (size_t at = HEADER_BYTES; at < name_end; at++)
                if (g_ascii_tolower((char) packet[at]) != g_ascii_tolower((char) query[at]))
                        return false;
        return memcmp(packet + name_end, query + name_end, NS_QFIXEDSZ) == 0;
}

unsigned dns_reply_rcode(const uint8_t *packet) {
        return packet[3] & 0x0f;
}

bool dns_reply_is_truncated(const uint8_t *packet) {
        return packet[2] & FLAG_TRUNCATED;
}

bool dns_reply_is_lame(const uint8_t *packet) {
        return dns_reply_rcode(packet) == DNS_NOERROR && read_16(packet + 6) == 0 &&
               !(packet[2] & FLAG_AUTHORITY) && !(packet[3] & FLAG_CAN_RECURSE);
}

int dns_query_build(
                const char *name, unsigned type, uint16_t id, uint8_t packet[static DNS_QUERY_MAX_BYTES]) {
        const uint8_t header[HEADER_BYTES] = { id >> 8, id & 0xff, FLAG_RECURSE, FLAG_VALIDATED, 0, 1 };
        const uint8_t end[] = { 0, type >> 8 & 0xff, type & 0xff, 0, CLASS_IN };
        size_t at = HEADER_BYTES;

        assert(name);

        memcpy(packet, header, sizeof(header));
        if (strcmp(name, ".") == 0)
                name = "";
        while (*name) {
                uint8_t *length = &packet[at++];

                for (*length = 0; *name && *name != '.'; ++*length) {
                        const char c = *name++;

                        if (*length == LABEL_MAX_BYTES || at + sizeof(end) >= DNS_QUERY_MAX_BYTES)
                                return -EINVAL;
                        packet[at++] = (uint8_t) (c == '\\' && *name ? dns_unescape(&name) : c);
                }
                if (*length == 0)
                        return -EINVAL;
                name += *name == '.';
        }
        memcpy(packet + at, end, sizeof(end));
        return (int) (at + sizeof(end));
}

/* RFC 6891 section 6.1.2 */
size_t dns_query_add_edns(uint8_t *packet, size_t size) {
        const uint8_t record[DNS_EDNS_BYTES] = { 0, 0, ns_t_opt, EDNS_PACKET_BYTES >> 8,
                EDNS_PACKET_BYTES & 0xff };

        packet[HEADER_BYTES - 1] = 1; /* the number of additional records */
        memcpy(packet + size, record, sizeof(record));
        return size + sizeof(record);
}
