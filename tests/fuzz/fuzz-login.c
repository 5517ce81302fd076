/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A packet of quptime-probe. What was decoded must give the same bytes again. */
#include "probes/login-packet.h"
#include "promise.h"

static GString *encode(const LoginPacket *packet) {
        GString *bytes = g_string_append_c(g_string_new(NULL), (char) packet->kind);

        for (unsigned i = 0; i < packet->n_certificates; i++) {
                const gnutls_datum_t *certificate = &packet->certificates[i];

                g_string_append_c(bytes, (char) (certificate->size >> 8));
                g_string_append_c(bytes, (char) certificate->size);
                g_string_append_len(bytes, (const char *) certificate->data, (ssize_t) certificate->size);
        }
        if (packet->kind == LOGIN_RESULT) {
                g_string_append_c(bytes, (char) packet->report.result);
                g_string_append_len(bytes, packet->report.code, (ssize_t) strlen(packet->report.code) + 1);
                g_string_append(bytes, packet->report.words);
        }
        return bytes;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
        g_autoptr(GString) again = NULL;
        LoginPacket packet;

        if (login_packet_decode(data, size, &packet) < 0)
                return 0;
        PROMISE(packet.kind < _LOGIN_PACKET_KIND_MAX && packet.report.result < _LOGIN_RESULT_MAX);
        PROMISE(packet.n_certificates <= CHAIN_CERTIFICATES_MAX);
        PROMISE(strlen(packet.report.code) <= LOGIN_CODE_BYTES);
        PROMISE(strlen(packet.report.words) <= LOGIN_WORDS_MAX_BYTES);

        again = encode(&packet);
        PROMISE(again->len <= size && memcmp(again->str, data, again->len) == 0);
        PROMISE(again->len == size || data[again->len] == '\0'); /* the words end at a NUL */
        return 0;
}
