/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "net/tunnel.h"

#include <string.h>

#include "base/secret.h"
#include "model/peer.h"
#include "net/address.h"
#include "net/dns-name.h"
#include "net/http-head.h"

#define SOCKS_VERSION 5
#define SOCKS_LOGIN_VERSION 1
#define SOCKS_CONNECT 1
#define WRONG_LOGIN "the user or password is wrong or missing"
#define NOT_SOCKS "the reply is not SOCKS5"

enum { METHOD_NONE = 0, METHOD_PASSWORD = 2 };
enum { ADDRESS_IPV4 = 1, ADDRESS_NAME = 3, ADDRESS_IPV6 = 4 };

struct Tunnel {
        const Proxy *proxy;
        char *host; /* in ASCII */
        uint16_t port;
        TunnelState (*read)(Tunnel *tunnel); /* the reply that is awaited */
        GString *output;
        GString *input; /* of this reply; for HTTP, of this line */
        HttpHead head;
        char *problem;
};

static TunnelState fail(Tunnel *tunnel, TunnelState state, const char *problem) {
        tunnel->problem = g_strdup(problem);
        return state;
}

static TunnelState await(Tunnel *tunnel, TunnelState (*read)(Tunnel *tunnel)) {
        tunnel->read = read;
        g_string_truncate(tunnel->input, 0);
        return TUNNEL_WAITING;
}

/* ---- HTTP ---- */

/* For a server that they cannot reach, Tinyproxy sends 500 and Squid 503. */
static bool blames_server(unsigned status) {
        return status == 500 || status == 502 || status == 503 || status == 504;
}

static TunnelState read_line(Tunnel *tunnel) {
        const GString *line = tunnel->input;
        HttpHead *head = &tunnel->head;
        g_autofree char *status = NULL;

        if (head->n_bytes == 0 && strncmp(line->str, "HTTP/", MIN(line->len, strlen("HTTP/"))) != 0)
                return fail(tunnel, TUNNEL_REFUSED, "the reply is not HTTP");
        if (head->n_bytes + line->len > TUNNEL_REPLY_MAX_BYTES)
                return fail(tunnel, TUNNEL_REFUSED, "the reply is too long");
        if (line->str[line->len - 1] != '\n')
                return TUNNEL_WAITING;
        (void) http_head_line(head, line->str, line->len);
        if (!head->is_complete)
                return await(tunnel, read_line);
        if (head->status / 100 == 2)
                return TUNNEL_OPEN;
        status = http_head_status_text(head);
        return fail(tunnel, blames_server(head->status) ? TUNNEL_UNREACHED : TUNNEL_REFUSED, status);
}

static void ask_http(Tunnel *tunnel) {
        g_autofree char *server = address_join(tunnel->host, tunnel->port);

        g_string_printf(tunnel->output,
                        "CONNECT %s HTTP/1.1\r\nHost: %s\r\nUser-Agent: quptime/" QUPTIME_VERSION "\r\n",
                        server, server);
        if (tunnel->proxy->user) {
                _cleanup_(secret_freep) char *pair =
                                g_strconcat(tunnel->proxy->user, ":", tunnel->proxy->password, NULL);
                _cleanup_(secret_freep) char *encoded = g_base64_encode((const guchar *) pair, strlen(pair));

                g_string_append(tunnel->output, "Proxy-Authorization: Basic ");
                g_string_append(tunnel->output, encoded);
                g_string_append(tunnel->output, "\r\n");
        }
        g_string_append(tunnel->output, "\r\n");
        (void) await(tunnel, read_line);
}

/* ---- SOCKS5 ---- */

static void put_byte(Tunnel *tunnel, size_t byte) {
        g_string_append_c(tunnel->output, (char) byte);
}

static void put_text(Tunnel *tunnel, const char *text) {
        const size_t n = MIN(strlen(text), UINT8_MAX);

        put_byte(tunnel, n);
        g_string_append_len(tunnel->output, text, (gssize) n);
}

static TunnelState fail_connection(Tunnel *tunnel, unsigned code) {
        static const struct {
                TunnelState state;
                const char *problem;
        } replies[] = {
                [1] = { TUNNEL_UNREACHED, "cannot reach the server" },
                [2] = { TUNNEL_REFUSED, "its rules forbid the connection" },
                [3] = { TUNNEL_REFUSED, "no route to the server" },
                [4] = { TUNNEL_UNREACHED, "cannot reach the server" },
                [5] = { TUNNEL_UNREACHED, "the server refused the connection" },
                [6] = { TUNNEL_UNREACHED, "the server does not answer" },
        };

        if (code >= G_N_ELEMENTS(replies))
                return fail(tunnel, TUNNEL_REFUSED, "it does not support the request");
        return fail(tunnel, replies[code].state, replies[code].problem);
}

/* The version, a code, a reserved byte, the type of an address, the address, and a port. */
static TunnelState read_connection(Tunnel *tunnel) {
        const unsigned char *reply = (const unsigned char *) tunnel->input->str;
        size_t address_size;

        if (reply[0] != SOCKS_VERSION)
                return fail(tunnel, TUNNEL_REFUSED, NOT_SOCKS);
        if (tunnel->input->len == 2 && reply[1] != 0)
                return fail_connection(tunnel, reply[1]);
        if (tunnel->input->len < 5)
                return TUNNEL_WAITING;
        address_size = reply[3] == ADDRESS_NAME ? 1U + reply[4] : reply[3] == ADDRESS_IPV6 ? 16 : 4;
        return tunnel->input->len == 4 + address_size + 2 ? TUNNEL_OPEN : TUNNEL_WAITING;
}

static TunnelState ask_connection(Tunnel *tunnel) {
        Address address;

        put_byte(tunnel, SOCKS_VERSION);
        put_byte(tunnel, SOCKS_CONNECT);
        put_byte(tunnel, 0);
        if (address_from_string(tunnel->host, &address) < 0) {
                put_byte(tunnel, ADDRESS_NAME);
                put_text(tunnel, tunnel->host);
        } else if (address.sa.sa_family == AF_INET) {
                put_byte(tunnel, ADDRESS_IPV4);
                g_string_append_len(tunnel->output, (const char *) &address.in.sin_addr, 4);
        } else {
                put_byte(tunnel, ADDRESS_IPV6);
                g_string_append_len(tunnel->output, (const char *) &address.in6.sin6_addr, 16);
        }
        put_byte(tunnel, tunnel->port / 256U);
        put_byte(tunnel, tunnel->port % 256U);
        return await(tunnel, read_connection);
}

static TunnelState read_login(Tunnel *tunnel) {
        if (tunnel->input->len < 2)
                return TUNNEL_WAITING;
        return tunnel->input->str[1] == 0 ? ask_connection(tunnel)
                                          : fail(tunnel, TUNNEL_REFUSED, WRONG_LOGIN);
}

static TunnelState read_method(Tunnel *tunnel) {
        const char *reply = tunnel->input->str;

        if (reply[0] != SOCKS_VERSION)
                return fail(tunnel, TUNNEL_REFUSED, NOT_SOCKS);
        if (tunnel->input->len < 2)
                return TUNNEL_WAITING;
        if (reply[1] == METHOD_NONE)
                return ask_connection(tunnel);
        if (reply[1] != METHOD_PASSWORD || !tunnel->proxy->user)
                return fail(tunnel, TUNNEL_REFUSED, WRONG_LOGIN);
        put_byte(tunnel, SOCKS_LOGIN_VERSION);
        put_text(tunnel, tunnel->proxy->user);
        put_text(tunnel, tunnel->proxy->password);
        return await(tunnel, read_login);
}

static void ask_method(Tunnel *tunnel) {
        put_byte(tunnel, SOCKS_VERSION);
        put_byte(tunnel, tunnel->proxy->user ? 2 : 1);
        put_byte(tunnel, METHOD_NONE);
        if (tunnel->proxy->user)
                put_byte(tunnel, METHOD_PASSWORD);
        (void) await(tunnel, read_method);
}

/* ---- the tunnel ---- */

Tunnel *tunnel_new(const Proxy *proxy, const char *host, uint16_t port) {
        Tunnel *tunnel = g_new(Tunnel, 1);

        *tunnel = (Tunnel){
                .proxy = proxy,
                .host = dns_name_to_ascii(host),
                .port = port,
                .output = g_string_new(NULL),
                .input = g_string_new(NULL),
        };
        (proxy->is_socks ? ask_method : ask_http)(tunnel);
        return tunnel;
}

Tunnel *tunnel_free(Tunnel *tunnel) {
        if (!tunnel)
                return NULL;
        explicit_bzero(tunnel->output->str, tunnel->output->allocated_len);
        (void) g_string_free(tunnel->output, /* free_segment= */ TRUE);
        (void) g_string_free(tunnel->input, /* free_segment= */ TRUE);
        http_head_clear(&tunnel->head);
        g_free(tunnel->problem);
        g_free(tunnel->host);
        g_free(tunnel);
        return NULL;
}

GString *tunnel_output(Tunnel *tunnel) {
        return tunnel->output;
}

TunnelState tunnel_feed(Tunnel *tunnel, char byte) {
        g_string_append_c(tunnel->input, byte);
        return tunnel->read(tunnel);
}

/* "ssh -D" sends no reply code for a server that it cannot reach. */
TunnelState tunnel_close(Tunnel *tunnel) {
        if (tunnel->read == read_connection && tunnel->input->len == 0)
                return fail(tunnel, TUNNEL_UNREACHED, "cannot reach the server, and closed the connection");
        return fail(tunnel, TUNNEL_REFUSED, "connection closed without a response");
}

const char *tunnel_problem(const Tunnel *tunnel) {
        return tunnel->problem;
}
