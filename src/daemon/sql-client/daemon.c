/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "sql-client/daemon.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/limits.h"

static void send_packet(const void *packet, size_t size) {
        if (send(LOGIN_CHANNEL_FD, packet, size, MSG_NOSIGNAL) < 0)
                _exit(EXIT_FAILURE);
}

bool daemon_read_request(Request *ret) {
        static char packet[LOGIN_PACKET_MAX_BYTES];
        const ssize_t size = recv(LOGIN_CHANNEL_FD, packet, sizeof packet, 0);
        const char *parts[_LOGIN_PART_MAX], *next = packet;

        if (size <= 0 || packet[size - 1] != '\0')
                return false;
        for (size_t i = 0; i < _LOGIN_PART_MAX; i++) {
                if (next == packet + size)
                        return false;
                parts[i] = next;
                next += strlen(next) + 1;
        }
        if (strcmp(parts[LOGIN_PART_VERSION], LOGIN_VERSION) != 0)
                return false;

        *ret = (Request){ .type = parts[LOGIN_PART_TYPE],
                .host = parts[LOGIN_PART_HOST],
                .user = parts[LOGIN_PART_USER],
                .password = parts[LOGIN_PART_PASSWORD],
                .database = parts[LOGIN_PART_DATABASE] };
        return true;
}

void daemon_tell(LoginPacketKind kind) {
        send_packet(&(uint8_t){ kind }, 1);
}

static bool is_granted(void) {
        char reply;

        if (recv(LOGIN_CHANNEL_FD, &reply, 1, 0) != 1)
                _exit(EXIT_FAILURE);
        return reply == LOGIN_GRANTED;
}

bool daemon_trusts_tls(const SSL *tls) {
        static uint8_t packet[LOGIN_PACKET_MAX_BYTES] = { LOGIN_TLS };
        const STACK_OF(X509) *chain = tls ? SSL_get_peer_cert_chain(tls) : NULL;
        uint8_t *end = packet + 1;

        for (int i = 0; i < MIN(sk_X509_num(chain), CHAIN_CERTIFICATES_MAX); i++) {
                const X509 *certificate = sk_X509_value(chain, i);
                const int size = i2d_X509(certificate, NULL);

                if (size <= 0 || size + 2 > packet + sizeof packet - end)
                        break;
                *end++ = (uint8_t) (size >> 8);
                *end++ = (uint8_t) size;
                (void) i2d_X509(certificate, &end);
        }
        send_packet(packet, (size_t) (end - packet));
        return is_granted();
}

bool daemon_trusts_plain(void) {
        daemon_tell(LOGIN_PLAIN);
        return is_granted();
}

void daemon_tell_result(LoginResult result, const char *code, const char *words) {
        char packet[2 + LOGIN_CODE_BYTES + 1 + LOGIN_WORDS_MAX_BYTES] = { LOGIN_RESULT, (char) result };
        char *end = mempcpy(packet + 2, code, strnlen(code, LOGIN_CODE_BYTES));

        *end++ = '\0';
        end = mempcpy(end, words, MIN(strcspn(words, "\n"), LOGIN_WORDS_MAX_BYTES));
        send_packet(packet, (size_t) (end - packet));
}
