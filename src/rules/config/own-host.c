/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/own-host.h"

#include <string.h>

#include "base/host-scope.h"
#include "base/list.h"
#include "config/host.h"
#include "model/kinds.h"
#include "model/peer.h"
#include "model/proxy.h"

bool names_own_host(const char *text) {
        g_autofree char *host = NULL;
        const char *problem;
        bool tls;

        if (strstr(text, "://"))
                (void) text_split_url(text, &tls, &host, &problem);
        else
                (void) address_split(text, &host, NULL);
        return host_is_own(host ?: text);
}

/* ---- commands ---- */

typedef enum Subject { SUBJECT_LOCAL_PLUGIN, SUBJECT_OWN_HOST, SUBJECT_UNCLEAR, SUBJECT_OTHER_HOST } Subject;

/* What one argument suggests. The stronger sign comes later. */
typedef enum Sign {
        SIGN_NONE,
        SIGN_POSSIBLE_HOST, /* "gateway", or a file such as /etc/shop.hurl that may name a host */
        SIGN_LIKELY_HOST,   /* "db.example.com" or "db:5432" */
        SIGN_HOST,          /* after -H, an IP address, or a URL */
} Sign;

/* These cannot test another host, even if an argument looks like one, as in "check_procs -a app.py". They
 * take no host, so "check_load -H db" is another plug-in of that name. */
static bool is_local_plugin(char *const *words) {
        static const char *const names[] = { "check_apt", "check_disk", "check_file_age", "check_ide_smart",
                "check_load", "check_log", "check_mailq", "check_procs", "check_raid", "check_sensors",
                "check_swap", "check_systemd", "check_uptime", "check_users", NULL };
        g_autofree char *name = g_path_get_basename(words[0]);

        for (char *const *p = words + 1; *p; p++)
                if (g_str_has_prefix(*p, "-H") || g_str_has_prefix(*p, "--host"))
                        return false;
        return g_strv_contains(names, name);
}

static bool is_host_option(const char *word) {
        static const char *const options[] = { "-H", "-h", "-I", "-addr", "--server", "host", NULL };

        return g_strv_contains(options, word) || g_str_has_prefix(word, "--host");
}

/* Whether a bare word may be a host if it follows this one. Most options take other values. */
static bool may_precede_host(const char *word) {
        static const char *const options[] = { "--addr", "--address", "--endpoint", "--node", "--peer",
                "--remote", "--target", "--uri", "--url", NULL };

        /* -4 and -6 take no value */
        return word[0] != '-' || g_ascii_isdigit(word[1]) || g_strv_contains(options, word);
}

static Sign sign_of(const char *previous, const char *word) {
        const char *file = strrchr(word, '/');
        g_autofree char *host = NULL;

        (void) address_split(word, &host, NULL);
        if (strstr(word, "://") || g_hostname_is_ip_address(host ?: word) ||
                        (is_host_option(previous) && g_ascii_isalnum(*word)))
                return SIGN_HOST;
        if (g_ascii_isalpha(*word) && strpbrk(word, ".:"))
                return SIGN_LIKELY_HOST;
        if (file ? strchr(file, '.') != NULL : g_ascii_isalpha(*word) && may_precede_host(previous))
                return SIGN_POSSIBLE_HOST;
        return SIGN_NONE;
}

typedef struct Signs {
        Sign of_other_host; /* the strongest */
        bool names_own_host;
        bool targets_own_host; /* as in "-H localhost" */
} Signs;

static Signs read_arguments(char *const *arguments) {
        const char *previous = "";
        Signs signs = {};

        for (char *const *p = arguments; *p; p++) {
                const bool is_attached = g_ascii_strncasecmp(*p, "-H", 2) == 0 && (*p)[2];
                const char *word = is_attached ? *p + 2 : *p;
                const char *option = is_attached ? "-H" : previous;
                const bool is_socket = g_ascii_strcasecmp(option, "-H") == 0 && *word == '/';

                if (!*word)
                        continue;
                if (is_socket || names_own_host(word)) {
                        signs.names_own_host = true;
                        /* In "ssh db check_http -H localhost", localhost is db. */
                        if (is_host_option(option) && signs.of_other_host == SIGN_NONE)
                                signs.targets_own_host = true;
                } else
                        signs.of_other_host = MAX(signs.of_other_host, sign_of(option, word));
                previous = word;
        }
        return signs;
}

/* A command that names no host is unclear, because a script may have its target built in. */
static Subject subject_of_command(const char *command) {
        g_auto(GStrv) words = g_strsplit_set(command + strspn(command, " \t'\""), " \t='\"", -1);
        Sign harmless;
        Signs signs;

        if (!*words || is_local_plugin(words))
                return SUBJECT_LOCAL_PLUGIN;
        signs = read_arguments(words + 1);
        if (!signs.names_own_host)
                return signs.of_other_host >= SIGN_LIKELY_HOST ? SUBJECT_OTHER_HOST : SUBJECT_UNCLEAR;

        /* "ping" is no host in "mariadb-admin -h localhost ping". But "shop" may be one in "check_api
         * --proxy localhost shop". */
        harmless = signs.targets_own_host ? SIGN_POSSIBLE_HOST : SIGN_NONE;
        return signs.of_other_host <= harmless ? SUBJECT_OWN_HOST : SUBJECT_UNCLEAR;
}

/* ---- checks ---- */

bool check_runs_on_its_node(const Check *check) {
        return check->type == CHECK_UNIT ||
               (check->type == CHECK_EXEC && subject_of_command(check->target ?: "") <= SUBJECT_OWN_HOST);
}

static bool may_test_own_host(const Check *check) {
        switch (check->type) {
        case CHECK_NODE:
        case CHECK_BEAT:
        case CHECK_UNIT: /* it has one node */
                return false;
        case CHECK_EXEC:
                return subject_of_command(check->target ?: "") != SUBJECT_OTHER_HOST;
        case CHECK_DNS:
                return check->resolvers && *check->resolvers && names_own_host(*check->resolvers);
        default:
                return names_own_host(check->target ?: "");
        }
}

OwnTarget check_own_target(const Check *check) {
        Subject subject;

        /* For a proxy, "localhost" is its own host. */
        if ((check->nodes && *check->nodes) || proxy_is_set(check->proxy) || !may_test_own_host(check))
                return OWN_TARGET_NONE;
        if (check->type != CHECK_EXEC)
                return OWN_TARGET_LOOPBACK;

        subject = subject_of_command(check->target ?: "");
        if (subject == SUBJECT_LOCAL_PLUGIN)
                return OWN_TARGET_PLUGIN;
        return subject == SUBJECT_OWN_HOST ? OWN_TARGET_LOOPBACK : OWN_TARGET_NONE;
}

bool peers_share_host(const GPtrArray *peers) {
        if (list_length(peers) < 2)
                return true;
        FOREACH (const Peer, peer, peers)
                if (!peer_is_outbound_only(peer) && !names_own_host(peer->advertise))
                        return false;
        return true;
}

bool check_means_several_hosts(const Check *check, const GPtrArray *peers) {
        unsigned n_voters = 0;

        if (check->disabled || peers_share_host(peers) || !may_test_own_host(check))
                return false;
        FOREACH (const Peer, peer, peers)
                n_voters += peer_is_among(peer, check->nodes);
        return n_voters > 1 && check_own_target(check) == OWN_TARGET_NONE;
}
