/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "net/dns-config.h"

#include <arpa/nameser.h>
#include <errno.h>
#include <glib.h>
#include <limits.h>
#include <string.h>

#include "model/dns.h"

#define NDOTS_MAX 15 /* resolv.conf(5) */

/* The words of a line before its comment. */
static char **words_of(const char *line) {
        g_autofree char *text = g_strndup(line, strcspn(line, "#;"));
        g_autoptr(GStrvBuilder) words = g_strv_builder_new();
        char *rest;

        for (const char *word = strtok_r(text, " \t\r", &rest); word; word = strtok_r(NULL, " \t\r", &rest))
                g_strv_builder_add(words, word);
        return g_strv_builder_end(words);
}

static int add_server(DnsConfig *config, const char *server) {
        g_autofree char *host = NULL;
        uint16_t port = NS_DEFAULTPORT;
        Address address;

        if (address_from_string(server, &address) < 0 &&
                        (resolver_split(server, &host, &port) < 0 ||
                                        address_from_string(host, &address) < 0))
                return -EINVAL;
        address_set_port(&address, port);
        if (config->n_servers < RESOLVERS_MAX)
                config->servers[config->n_servers++] = address;
        return 0;
}

static void set_search(DnsConfig *config, char **domains) {
        g_strfreev(config->search);
        config->search = g_strdupv(domains);
}

static void set_options(DnsConfig *config, char **options) {
        for (; *options; options++)
                if (g_str_has_prefix(*options, "ndots:")) {
                        const uint64_t ndots = g_ascii_strtoull(*options + strlen("ndots:"), NULL, 10);

                        config->ndots = (unsigned) MIN(ndots, NDOTS_MAX);
                }
}

static void parse_line(DnsConfig *config, const char *line) {
        g_auto(GStrv) words = words_of(line);

        if (!words[0] || !words[1])
                return;
        if (g_str_equal(words[0], "nameserver") && !config->has_own_servers)
                (void) add_server(config, words[1]);
        else if (g_str_equal(words[0], "search") || g_str_equal(words[0], "domain"))
                set_search(config, words + 1);
        else if (g_str_equal(words[0], "options"))
                set_options(config, words + 1);
}

static void search_own_domain(DnsConfig *config) {
        char name[HOST_NAME_MAX + 1] = "";
        char *dot;

        (void) gethostname(name, sizeof(name) - 1);
        dot = strchr(name, '.');
        set_search(config, (char *[]){ dot ? dot + 1 : NULL, NULL });
}

void dns_config_parse(DnsConfig *config, const char *text) {
        g_auto(GStrv) lines = g_strsplit(text, "\n", -1);
        g_auto(GStrv) domains = words_of(g_getenv("LOCALDOMAIN") ?: "");
        g_auto(GStrv) options = words_of(g_getenv("RES_OPTIONS") ?: "");

        config->generation++;
        config->ndots = 1;
        search_own_domain(config);
        if (!config->has_own_servers)
                config->n_servers = 0;

        for (char **line = lines; *line; line++)
                parse_line(config, *line);
        if (*domains)
                set_search(config, domains);
        set_options(config, options);
        config->names_no_server = config->n_servers == 0;
        if (config->names_no_server)
                (void) add_server(config, "127.0.0.1");
}

void dns_config_reload(DnsConfig *config) {
        const Stamp stamp = stamp_of(config->file);
        g_autoptr(GError) error = NULL;
        g_autofree char *text = NULL;

        /* A node that is out of file descriptors keeps its servers, and tries again. */
        if (!g_file_get_contents(config->file, &text, NULL, &error) && config->generation > 0 &&
                        error->code != G_FILE_ERROR_NOENT)
                return;
        config->seen = stamp;
        dns_config_parse(config, text ?: "");
}

void dns_config_refresh(DnsConfig *config) {
        const Stamp stamp = stamp_of(config->file);

        if (!stamp_equal(&stamp, &config->seen))
                dns_config_reload(config);
}

int dns_config_new(const char *file, const char *servers, DnsConfig **ret) {
        _cleanup_(dns_config_freep) DnsConfig *config = g_new0(DnsConfig, 1);
        g_auto(GStrv) list = g_strsplit(servers ?: "", ",", -1);

        for (char **server = list; *server; server++)
                if (add_server(config, *server) < 0)
                        return -EINVAL;
        config->has_own_servers = config->n_servers > 0;
        config->file = g_strdup(file);
        dns_config_reload(config);
        config->seen = (Stamp){}; /* the first reading may have failed */

        *ret = TAKE_PTR(config);
        return 0;
}

DnsConfig *dns_config_free(DnsConfig *config) {
        if (!config)
                return NULL;

        g_strfreev(config->search);
        g_free(config->file);
        g_free(config);
        return NULL;
}

char **dns_config_candidates(const DnsConfig *config, const char *host) {
        GPtrArray *names = g_ptr_array_new();
        unsigned n_dots = 0;

        for (const char *p = host; *p; p++)
                n_dots += *p == '.';
        if (!g_str_has_suffix(host, "."))
                for (char **domain = config->search; *domain; domain++)
                        if (**domain && !g_str_equal(*domain, "."))
                                g_ptr_array_add(names, g_strconcat(host, ".", *domain, NULL));
        g_ptr_array_insert(names, n_dots >= config->ndots ? 0 : -1, g_strdup(host));
        g_ptr_array_add(names, NULL);
        return (char **) g_ptr_array_free(names, FALSE);
}
