/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* quptime-http serves metrics, status pages and the private view, and accepts beats. Or it serves the HTTP
 * API. It is an unprivileged client, like quctl. */

#include <getopt.h>
#include <glib-unix.h>
#include <glib.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/resource.h>
#include <systemd/sd-daemon.h>

#include "api/container.h"
#include "api/hang-watch.h"
#include "base/names.h"
#include "http/listener.h"
#include "http/server.h"

/* FileDescriptorName= of the sockets */
#define PUBLIC_NAME "public"
#define PRIVATE_NAME "private"
#define API_NAME "api"
#define EXIT_USAGE 2

typedef struct Listener {
        SocketType type;
        const char *text; /* of the option; NULL: systemd passed the socket */
        int fd;
} Listener;

static void usage(FILE *to) {
        (void) fputs("quptime-http [OPTION…]\n\n"
                     "Serve the status pages, beats, metrics, private view or API of a quptime node.\n\n"
                     "  --public ADDRESS   Serve status pages and beats, such as on 0.0.0.0:9902\n"
                     "  --private ADDRESS  Serve the private view, such as on 127.0.0.1:9903\n"
                     "  --metrics ADDRESS  Serve the metrics, such as on 127.0.0.1:9900\n"
                     "  --api ADDRESS      Serve the API and nothing else, such as on 0.0.0.0:9905\n"
                     "  --version          Show the version\n"
                     "  -h, --help         Show this help\n",
                        to);
        if (is_in_container())
                return;
        (void) fputs("\nWith systemd, enable a socket instead.\n"
                     "For metrics:                systemctl enable --now quptime-http.socket\n"
                     "For status pages and beats: systemctl enable --now quptime-http-public.socket\n"
                     "For the private view:       systemctl enable --now quptime-http-private.socket\n"
                     "For the API:                systemctl enable --now quptime-http-api.socket\n",
                        to);
}

/* Returns false to exit with *ret_code. */
static bool parse(int argc, char **argv, GArray *listeners, int *ret_code) {
        static const struct option options[] = {
                { "public", required_argument, NULL, SOCKET_PUBLIC },
                { "private", required_argument, NULL, SOCKET_PRIVATE },
                { "metrics", required_argument, NULL, SOCKET_METRICS },
                { "api", required_argument, NULL, SOCKET_API },
                { "version", no_argument, NULL, 'v' },
                { "help", no_argument, NULL, 'h' },
                { NULL, 0, NULL, 0 },
        };
        int c;

        *ret_code = EXIT_SUCCESS;
        while ((c = getopt_long(argc, argv, "h", options, NULL)) >= 0)
                switch (c) {
                case SOCKET_PUBLIC:
                case SOCKET_PRIVATE:
                case SOCKET_METRICS:
                case SOCKET_API:
                        g_array_append_vals(listeners, &(Listener){ (SocketType) c, optarg, -1 }, 1);
                        break;
                case 'v':
                        *ret_code = puts("quptime-http version " QUPTIME_VERSION) < 0;
                        return false;
                case 'h':
                        usage(stdout);
                        return false;
                default:
                        usage(stderr);
                        *ret_code = EXIT_USAGE;
                        return false;
                }
        if (optind < argc) {
                (void) fputs("error: Unexpected argument.\n", stderr);
                usage(stderr);
                *ret_code = EXIT_USAGE;
                return false;
        }
        return true;
}

static gboolean on_end(gpointer loop) {
        g_main_loop_quit(loop);
        return G_SOURCE_CONTINUE;
}

static SocketType type_of(const char *name) {
        if (g_str_equal(name, API_NAME))
                return SOCKET_API;
        if (g_str_equal(name, PRIVATE_NAME))
                return SOCKET_PRIVATE;
        return g_str_equal(name, PUBLIC_NAME) ? SOCKET_PUBLIC : SOCKET_METRICS;
}

static bool is_for_host_only(const Listener *listener) {
        static const char *const variables[_SOCKET_TYPE_MAX] = {
                [SOCKET_METRICS] = ENV_METRICS_PUBLISHED_ON,
                [SOCKET_PRIVATE] = ENV_PRIVATE_PUBLISHED_ON,
        };
        const char *variable = variables[listener->type];

        return listener->text && variable && listener_is_for_host_only(getenv(variable));
}

/* The following functions return an exit status. */

static int take_sockets(GArray *listeners) {
        g_auto(GStrv) names = NULL;
        const int n = sd_listen_fds_with_names(/* unset_environment= */ 1, &names);

        for (int i = 0; i < n; i++)
                g_array_append_vals(listeners,
                                &(Listener){ type_of(names[i]), NULL, SD_LISTEN_FDS_START + i }, 1);
        if (n >= 0 && listeners->len > 0)
                return EXIT_SUCCESS;
        (void) fprintf(stderr, "error: Cannot listen: %s.\n",
                        n < 0 ? g_strerror(-n) : "no socket was passed, and no address was given");
        usage(stderr);
        return EXIT_FAILURE;
}

static int add_listener(Server *server, const Listener *listener) {
        g_autoptr(GSocketAddress) address = listener->text ? listener_parse(listener->text) : NULL;
        const bool for_host_only = is_for_host_only(listener);
        int r;

        if (listener->text && !address) {
                (void) fprintf(stderr,
                                "error: Invalid address \"%s\". Use IP:PORT, such as 127.0.0.1:9902 or "
                                "[::]:9902.\n",
                                listener->text);
                return EXIT_USAGE;
        }
        r = address ? listener_open(address, for_host_only) : listener->fd;
        if (r >= 0)
                r = server_listen(server, listener->type, r);
        if (r < 0) {
                (void) fprintf(stderr, "error: Cannot listen on %s: %s.\n",
                                listener->text ?: "a passed socket", g_strerror(-r));
                return EXIT_FAILURE;
        }
        /* Prometheus on another host would only report a timeout. */
        if (for_host_only && listener->type == SOCKET_METRICS)
                (void) fputs("The metrics are closed to other hosts. To scrape them from another host, add "
                             "the line " ENV_METRICS_ADDRESS "=IP to .env, with an address of this host.\n",
                                stderr);
        return EXIT_SUCCESS;
}

static int start_server(const GArray *listeners, Server **ret) {
        _cleanup_(server_freep) Server *server = NULL;
        bool serves[_SOCKET_TYPE_MAX] = { false };

        for (unsigned i = 0; i < listeners->len; i++)
                serves[g_array_index(listeners, Listener, i).type] = true;
        if (serves[SOCKET_API] &&
                        (serves[SOCKET_PUBLIC] || serves[SOCKET_PRIVATE] || serves[SOCKET_METRICS])) {
                (void) fputs("error: The API sees tokens, so its process serves nothing else. Start a "
                             "second "
                             "quptime-http for the other addresses.\n",
                                stderr);
                return EXIT_USAGE;
        }
        server = server_new(serves);
        for (unsigned i = 0; i < listeners->len; i++) {
                const int code = add_listener(server, &g_array_index(listeners, Listener, i));

                if (code != EXIT_SUCCESS)
                        return code;
        }
        *ret = TAKE_PTR(server);
        return EXIT_SUCCESS;
}

static gboolean on_alive(gpointer watch) {
        hang_watch_feed(watch);
        return G_SOURCE_CONTINUE;
}

/* The high priority keeps a flood of requests from looking like a hang. */
static int watch_for_hang(HangWatch **ret) {
        const int r = hang_watch_new(HANG_WATCH_STEP_USEC, ret);

        if (r < 0) {
                (void) fprintf(stderr, "error: Cannot start a thread: %s.\n", g_strerror(-r));
                return EXIT_FAILURE;
        }
        (void) g_timeout_add_full(G_PRIORITY_HIGH, (unsigned) (HANG_WATCH_STEP_USEC / USEC_PER_MSEC),
                        on_alive, *ret, /* notify= */ nullptr);
        return EXIT_SUCCESS;
}

int main(int argc, char *argv[]) {
        g_autoptr(GArray) listeners = g_array_new(FALSE, FALSE, sizeof(Listener));
        g_autoptr(GMainLoop) loop = NULL;
        _cleanup_(server_freep) Server *server = NULL;
        _cleanup_(hang_watch_freep) HangWatch *watch = nullptr;
        int code;

        if (!parse(argc, argv, listeners, &code))
                return code;
        (void) setrlimit(RLIMIT_CORE, &(struct rlimit){ 0, 0 }); /* a core would have the key, and tokens */
        code = take_sockets(listeners);
        if (code == EXIT_SUCCESS)
                code = start_server(listeners, &server);
        if (code == EXIT_SUCCESS && is_in_container())
                code = watch_for_hang(&watch);
        if (code != EXIT_SUCCESS)
                return code;

        loop = g_main_loop_new(/* context= */ NULL, /* is_running= */ FALSE);
        (void) g_unix_signal_add(SIGTERM, on_end, loop);
        (void) g_unix_signal_add(SIGINT, on_end, loop);
        g_main_loop_run(loop);
        return 0;
}
