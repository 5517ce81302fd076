/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "ctl/beat-token.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/random.h>

#include "base/names.h"
#include "base/text.h"
#include "client/units.h"
#include "cluster/beat-url.h"
#include "ctl/id-prefix.h"
#include "ctl/json.h"
#include "ctl/output.h"
#include "ctl/verbs.h"

#define TOKEN_BYTES (BEAT_GENERATED_TOKEN_CHARS / 2)
#define PUBLIC_PORT 9902 /* of quptime-http-public.socket */

typedef struct NewToken {
        char *id; /* NULL after an edit */
        uint64_t version;
        char *token;
        char *url;
        char *command;
        char *advice;
        char *terminal_command;
} NewToken;

static const Field new_token_fields[] = {
        FIELD(NewToken, id, FIELD_STRING),
        FIELD(NewToken, version, FIELD_UINT),
        FIELD(NewToken, token, FIELD_STRING),
        FIELD(NewToken, url, FIELD_STRING),
        FIELD(NewToken, command, FIELD_STRING),
        FIELD(NewToken, advice, FIELD_STRING),
        FIELD(NewToken, terminal_command, FIELD_STRING),
};
static const ObjectType new_token_type = OBJECT_TYPE(NewToken, "token", new_token_fields);

const Flag beat_token_flag = {
        .name = FLAG_NEW_TOKEN,
        .type = FLAG_BOOL,
        .help = "Generate the token of a beat check, and print a curl command",
};

ExitStatus beat_token_generate(Context *context, const Arguments *arguments) {
        uint8_t bytes[TOKEN_BYTES];
        GString *token;

        if (!flag_find(context->verb->flags, FLAG_NEW_TOKEN, 0) ||
                        !arguments_bool(arguments, FLAG_NEW_TOKEN))
                return STATUS_DONE;
        if (arguments_given(arguments, "token"))
                return fail(STATUS_USAGE, "--new-token cannot be combined with --token or --token-file.");
        if (getrandom(bytes, sizeof bytes, /* flags= */ 0) != sizeof bytes)
                return fail(STATUS_FAILED, "Cannot generate a token: %s.", g_strerror(errno));

        token = g_string_sized_new(2 * TOKEN_BYTES);
        for (size_t i = 0; i < sizeof bytes; i++)
                g_string_append_printf(token, "%02x", bytes[i]);
        explicit_bzero(bytes, sizeof bytes);
        context->new_token = g_string_free(token, /* free_segment= */ FALSE);
        return STATUS_DONE;
}

/* The advertised host, with the brackets of an IPv6 address. */
static char *host_of_node(const NodeInfo *node) {
        const char *colon = node && node->advertise ? strrchr(node->advertise, ':') : NULL;

        return colon ? g_strndup(node->advertise, (size_t) (colon - node->advertise)) : g_strdup("HOST");
}

/* The setting may name the site alone. */
static char *url_of_setting(const char *setting) {
        GString *url = g_string_new(setting);

        if (!g_str_has_suffix(url->str, "/"))
                g_string_append_c(url, '/');
        if (!g_str_has_suffix(url->str, "/beat/") || g_str_has_suffix(url->str, "://beat/"))
                g_string_append(url, "beat/");
        return g_string_free(url, /* free_segment= */ FALSE);
}

/* Why another host cannot use the URL. */
typedef enum Obstacle {
        OBSTACLE_NONE,
        OBSTACLE_NOT_SERVED,
        OBSTACLE_LOOPBACK_SOCKET,
        OBSTACLE_NO_ADDRESS, /* the socket is open, but the node advertises only loopback */
} Obstacle;

static const char *advice_about(const Context *context, Obstacle obstacle) {
        switch (obstacle) {
        case OBSTACLE_NOT_SERVED:
                if (text_is_set(g_getenv(ENV_UNPRIVILEGED_SOCKET))) /* as in a container */
                        return "\nThe node accepts it while \"quptime-http --public\" runs. To have another "
                               "address\nprinted, run \"quctl cluster edit --beat-url "
                               "https://HOST/beat/\".\n";
                if (unit_is_installed(client_message_bus(context->client), PUBLIC_SOCKET_UNIT))
                        return "\nThe node accepts it after you run\n\"systemctl enable "
                               "--now " PUBLIC_SOCKET_UNIT "\". For TLS, see quptime-web(7).\n";
                return "\nThe node accepts it after you install the package quptime-http and run\n"
                       "\"systemctl enable --now " PUBLIC_SOCKET_UNIT "\". For TLS, see quptime-web(7).\n";
        case OBSTACLE_LOOPBACK_SOCKET:
                return "\nThis address works only on the node itself. Other hosts need that of your reverse "
                       "proxy.\nTo have it printed, run \"quctl cluster edit --beat-url "
                       "https://HOST/beat/\".\n";
        case OBSTACLE_NO_ADDRESS:
                return "\nThis address works only on the node itself. On another host, replace it with the "
                       "node's name.\nTo have that printed, run \"quctl cluster edit --beat-url "
                       "http://HOST:" G_STRINGIFY(PUBLIC_PORT) "/beat/\".\n";
        default:
                return "";
        }
}

static bool is_loopback(const char *host_or_address) {
        return g_str_has_prefix(host_or_address, "[::1]") || g_str_has_prefix(host_or_address, "127.") ||
               g_str_equal(host_or_address, "localhost");
}

/* The URL up to the ID. */
static char *find_url(Context *context, Obstacle *ret_obstacle) {
        _cleanup_(client_error_done) ClientError ignored = {};
        _cleanup_(node_info_freep) NodeInfo *node = NULL;
        sd_bus *bus = client_message_bus(context->client);
        g_auto(GStrv) addresses = NULL;
        g_autofree char *host = NULL;
        const char *address;

        *ret_obstacle = OBSTACLE_NONE;
        if (client_read_node(context->client, &node, &ignored) >= 0 && text_is_set(node->beat_url))
                return url_of_setting(node->beat_url);

        host = host_of_node(node);
        addresses = bus ? unit_addresses(bus, PUBLIC_SOCKET_UNIT) : NULL;
        address = addresses ? *addresses : NULL;
        if (!address) {
                *ret_obstacle = OBSTACLE_NOT_SERVED;
                return g_strdup_printf("http://%s:%d/beat/", host, PUBLIC_PORT);
        }
        if (g_str_has_prefix(address, "[::]:") || g_str_has_prefix(address, "0.0.0.0:")) {
                *ret_obstacle = is_loopback(host) ? OBSTACLE_NO_ADDRESS : OBSTACLE_NONE;
                return g_strdup_printf("http://%s%s/beat/", host, strrchr(address, ':'));
        }
        if (is_loopback(address))
                *ret_obstacle = OBSTACLE_LOOPBACK_SOCKET;
        return g_strdup_printf("http://%s/beat/", address);
}

/* The retries last 5 minutes, to outlast a reboot. While a host in the same network is off, curl gets "no
 * route to host", which it retries only with --retry-all-errors. A script may install the command unseen
 * for a curl before 7.71, which rejects that option, and may append to the token. */
static char *command_for_crontab(const char *url, bool for_people) {
        g_autofree char *shown_url = text_escape(url);
        GString *command = g_string_new(NULL);

        g_string_printf(command, "curl -fsS -m 15 --retry 30 --retry-delay 10 %s -o /dev/null %s%s",
                        for_people ? "--retry-all-errors" : "--retry-connrefused", shown_url,
                        for_people ? "/$?" : "");
        /* cron takes % for a line break. Both cron and the shell remove the backslash. */
        (void) g_string_replace(command, "%", "\\%", /* limit= */ 0);
        return g_string_free(command, /* free_segment= */ FALSE);
}

/* With the ID, the URL survives a rename. */
static char *segment_of_check(Context *context, const char *id_or_name) {
        _cleanup_(client_error_done) ClientError ignored = {};
        g_autoptr(GPtrArray) checks = NULL;
        const Check *check = NULL;

        if (!g_uuid_string_is_valid(id_or_name) &&
                        client_read(context->client, "ListChecks", &checks, &ignored) >= 0)
                check = row_find(checks, &check_info_type, id_or_name);
        return g_uri_escape_string(check ? check->id : id_or_name, /* reserved_chars_allowed= */ NULL,
                        /* allow_utf8= */ FALSE);
}

static void print_json(
                const Context *context, const Answer *answer, char *url, char *command, Obstacle obstacle) {
        static const char *const after_edit[] = { "version", "token", "url", "command", "advice",
                "terminal_command", NULL };
        g_autofree char *advice_line =
                        g_strstrip(g_strdelimit(g_strdup(advice_about(context, obstacle)), "\n", ' '));
        g_autofree char *terminal_command = command_for_crontab(url, /* for_people= */ true);
        const NewToken shown = {
                .id = answer->id,
                .version = answer->version,
                .token = context->new_token,
                .url = url,
                .command = command,
                .advice = advice_line,
                .terminal_command = terminal_command,
        };

        json_print_object(
                        &new_token_type, &shown, text_is_set(answer->id) ? NULL : after_edit, context->json);
}

void beat_token_print(Context *context, const Answer *answer, const char *id_or_name) {
        g_autofree char *segment = NULL, *base = NULL, *url = NULL, *command = NULL;
        Obstacle obstacle;

        if (context->quiet && context->json == JSON_OFF) {
                (void) puts(context->new_token);
                return;
        }
        segment = segment_of_check(context, id_or_name);
        base = find_url(context, &obstacle);
        url = g_strconcat(base, segment, "/", context->new_token, NULL);
        command = command_for_crontab(url, is_for_people(context));
        if (context->json != JSON_OFF)
                print_json(context, answer, url, command, obstacle);
        else if (is_for_people(context))
                (void) printf("\nRun this directly after the job, as in \"JOB; curl ...\". It reports the "
                              "job's exit "
                              "status.\nThe token is not shown again.\n\n  %s\n%s",
                                command, advice_about(context, obstacle));
        else
                (void) printf("\nRun this after the job, for example in its crontab line. The token is not "
                              "shown "
                              "again. To report a failed job too, append /$? to the URL.\n\n  %s\n%s",
                                command, advice_about(context, obstacle));
}
