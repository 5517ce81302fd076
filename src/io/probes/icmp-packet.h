/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Builds and parses ICMP echo packets, and describes ICMP errors. */

#include <time.h> /* linux/errqueue.h uses struct timespec and does not include it */

#include <linux/errqueue.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* Both families have the same layout, RFC 792 and RFC 4443 section 4. */
typedef struct IcmpPacket {
        uint8_t type;
        uint8_t code;
        uint16_t checksum;
        uint16_t id;
        uint16_t sequence;
        uint64_t token;      /* random, of one Echo: other targets do not learn it */
        uint8_t padding[40]; /* same size as ping(8), for filters that check it */
} IcmpPacket;

/* An echo request of that family. id: of a raw socket; the kernel puts that of a datagram socket in. */
IcmpPacket icmp_packet_make(int family, uint16_t id, uint16_t sequence, uint64_t token);
/* Whether it is an echo reply of that family, as long as ours. raw: such a socket of IPv4 gives the IP
 * header, too, raw(7). Padding is not read. */
bool icmp_packet_read(const uint8_t *data, size_t n, int family, bool raw, IcmpPacket *ret);
/* What a router quotes of a request of ours. false: the token is missing. Some routers quote only eight
 * bytes (RFC 792), but so could any host that forges an error. */
bool icmp_packet_read_quoted(const uint8_t *data, size_t n, IcmpPacket *ret);

/* NULL if the error does not mean that the target is unreachable. The offender's address must follow the
 * struct, as from recvmsg(2). The caller frees. */
char *icmp_error_text(const struct sock_extended_err *error);
