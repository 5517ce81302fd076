/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Decodes the packets of quptime-probe. A server may have taken over that program, so they are outside
 * input. */

#include <gnutls/gnutls.h>
#include <stdbool.h>
#include <stdint.h>

#include "base/limits.h"
#include "probes/login-protocol.h"

typedef struct LoginReport {
        LoginResult result;
        char code[LOGIN_CODE_BYTES + 1];       /* digits and capital letters; may be empty */
        char words[LOGIN_WORDS_MAX_BYTES + 1]; /* not cleaned */
} LoginReport;

typedef struct LoginPacket {
        LoginPacketKind kind;
        gnutls_datum_t certificates[CHAIN_CERTIFICATES_MAX]; /* of LOGIN_TLS; borrowed from the bytes */
        unsigned n_certificates;
        LoginReport report; /* of LOGIN_RESULT */
} LoginPacket;

/* Returns 0 or -EBADMSG. */
int login_packet_decode(const uint8_t *bytes, size_t size, LoginPacket *ret);
