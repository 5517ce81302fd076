/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "net/dns-name.h"

#include <glib.h>
#include <gnutls/gnutls.h>
#include <string.h>

/* GLib knows only the rules of 2003, by which straße.example is strasse.example: another domain. */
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
