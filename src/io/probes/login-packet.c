/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "probes/login-packet.h"

#include <errno.h>
#include <glib.h>
#include <string.h>

static bool decode_certificates(const uint8_t *next, const uint8_t *end, LoginPacket *packet) {
        while (next < end) {
                unsigned size;

                if (end - next < 2 || packet->n_certificates == CHAIN_CERTIFICATES_MAX)
                        return false;
                size = (unsigned) next[0] << 8 | next[1];
                next += 2;
                if (size == 0 || size > (size_t) (end - next))
                        return false;
                packet->certificates[packet->n_certificates++] = (gnutls_datum_t){ (uint8_t *) next, size };
                next += size;
        }
        return true;
}

static bool decode_report(const uint8_t *next, const uint8_t *end, LoginReport *report) {
        if (next == end || *next >= _LOGIN_RESULT_MAX)
                return false;
        report->result = *next++;

        for (size_t i = 0; next < end && *next != '\0'; i++, next++) {
                if (i == LOGIN_CODE_BYTES || !(g_ascii_isdigit(*next) || g_ascii_isupper(*next)))
                        return false;
                report->code[i] = (char) *next;
        }
        if (next == end)
                return false;
        next++;

        if (end - next > LOGIN_WORDS_MAX_BYTES)
                return false;
        memcpy(report->words, next, (size_t) (end - next));
        return true;
}

int login_packet_decode(const uint8_t *bytes, size_t size, LoginPacket *ret) {
        LoginPacket packet = {};
        bool is_valid;

        if (size == 0 || size > LOGIN_PACKET_MAX_BYTES || bytes[0] >= _LOGIN_PACKET_KIND_MAX)
                return -EBADMSG;

        packet.kind = bytes[0];
        if (packet.kind == LOGIN_TLS)
                is_valid = decode_certificates(bytes + 1, bytes + size, &packet);
        else if (packet.kind == LOGIN_RESULT)
                is_valid = decode_report(bytes + 1, bytes + size, &packet.report);
        else
                is_valid = size == 1;
        if (!is_valid)
                return -EBADMSG;

        *ret = packet;
        return 0;
}
