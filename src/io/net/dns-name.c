/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "net/dns-name.h"

#include <glib.h>
#include <gnutls/gnutls.h>
#include <string.h>

/* GnuTLS goes first, because GLib drops the joiners of Persian and Sinhala names. That gives another
 * domain. */
static char *label_to_ascii(const char *label) {
        gnutls_datum_t mapped = {};
        char *ascii;

        if (g_str_is_ascii(label) || !g_utf8_validate(label, -1, NULL))
                return g_strdup(label);
        /* GnuTLS would drop an underscore */
        if (strchr(label, '_') || gnutls_idna_map(label, (unsigned) strlen(label), &mapped, 0) < 0)
                return g_hostname_to_ascii(label) ?: g_strdup(label);
        ascii = g_strndup((char *) mapped.data, mapped.size);
        gnutls_free(mapped.data);
        return ascii;
}

char *dns_name_to_ascii(const char *name) {
        g_auto(GStrv) labels = NULL;

        if (g_str_is_ascii(name))
                return g_strdup(name);
        labels = g_strsplit(name, ".", -1);
        for (char **label = labels; *label; label++) {
                g_autofree char *written = *label;

                *label = label_to_ascii(written);
        }
        return g_strjoinv(".", labels);
}

static bool is_dot_local(const char *rest) {
        return g_ascii_strcasecmp(rest, ".local") == 0 || g_ascii_strcasecmp(rest, ".local.") == 0;
}

bool dns_name_is_local(const char *name) {
        for (const char *dot = strchr(name, '.'); dot; dot = strchr(dot + 1, '.'))
                if (is_dot_local(dot))
                        return true;
        return *name && !strchr(name, '.');
}

bool dns_name_is_of_mdns(const char *name) {
        return is_dot_local(strchrnul(name, '.'));
}

char *dns_name_of_address(const Address *address) {
        const uint8_t *bytes = (const uint8_t *) &address->in.sin_addr;
        GString *s;

        if (address->sa.sa_family == AF_INET)
                return g_strdup_printf("%u.%u.%u.%u.in-addr.arpa", bytes[3], bytes[2], bytes[1], bytes[0]);
        bytes = address->in6.sin6_addr.s6_addr;
        s = g_string_new(NULL);
        for (int i = 15; i >= 0; i--)
                g_string_append_printf(s, "%x.%x.", bytes[i] & 15, bytes[i] >> 4);
        return g_string_free(g_string_append(s, "ip6.arpa"), /* free_segment= */ FALSE);
}

char *dns_name_random(const char *domain) {
        return g_strdup_printf("quptime-%08x%08x.%s", g_random_int(), g_random_int(), domain);
}
