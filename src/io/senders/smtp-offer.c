/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "senders/smtp-offer.h"

#include <assert.h>
#include <glib.h>
#include <string.h>

/* in libcurl's order of preference */
static const SmtpMechanism mechanisms[] = {
        { "DIGEST-MD5", .is_hashed = true },
        { "CRAM-MD5", .is_hashed = true },
        { "NTLM", .is_hashed = true },
        { "PLAIN" },
        { "LOGIN" },
};

static void add_mechanism(SmtpOffer *offer, const char *name) {
        for (size_t i = 0; i < G_N_ELEMENTS(mechanisms); i++)
                if (g_ascii_strcasecmp(name, mechanisms[i].name) == 0)
                        offer->usable |= 1u << i;
        if (g_ascii_strcasecmp(name, "XOAUTH2") == 0)
                offer->has_xoauth2 = true;
        if (*offer->mechanisms)
                (void) g_strlcat(offer->mechanisms, " ", sizeof(offer->mechanisms));
        (void) g_strlcat(offer->mechanisms, name, sizeof(offer->mechanisms));
}

static void add_extension(SmtpOffer *offer, const char *text) {
        g_auto(GStrv) words = g_strsplit_set(text, " \t\r\n", -1);

        if (!words[0])
                return;
        if (g_ascii_strcasecmp(words[0], "STARTTLS") == 0)
                offer->has_starttls = true;
        if (g_ascii_strcasecmp(words[0], "AUTH") != 0)
                return;
        offer->has_auth = true;
        for (char **word = words + 1; *word; word++)
                if (**word)
                        add_mechanism(offer, *word);
}

void smtp_offer_line(SmtpOffer *offer, const char *line, size_t n) {
        g_autofree char *text = NULL;

        assert(offer);
        assert(line || n == 0);

        if (offer->is_complete || n < 4 || memcmp(line, "250", 3) != 0)
                return;
        text = g_strndup(line + 4, n - 4);
        add_extension(offer, text);
        offer->is_complete = line[3] != '-';
}

const SmtpMechanism *smtp_offer_mechanism(const SmtpOffer *offer, bool has_tls) {
        const SmtpMechanism *second_best = NULL;

        assert(offer);

        for (size_t i = 0; i < G_N_ELEMENTS(mechanisms); i++) {
                if (!(offer->usable & (1u << i)))
                        continue;
                if (mechanisms[i].is_hashed != has_tls)
                        return mechanisms + i;
                second_best = second_best ?: mechanisms + i;
        }
        return second_best;
}

/* ---- our own name ---- */

/* RFC 5321 section 4.1.2 */
static bool is_label(const char *label) {
        return *label && *label != '-' && !g_str_has_suffix(label, "-") &&
               !label[strspn(label, G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "-")];
}

static bool is_fully_qualified(const char *name) {
        g_auto(GStrv) labels = g_strsplit(name, ".", -1);
        const unsigned n = g_strv_length(labels);

        for (unsigned i = 0; i < n; i++)
                if (!is_label(labels[i]))
                        return false;
        /* "localhost.localdomain" is the name of a host without a name, and servers reject it */
        return n >= 2 && g_ascii_isalpha(labels[n - 1][0]) &&
               g_ascii_strcasecmp(labels[0], "localhost") != 0 &&
               g_ascii_strcasecmp(labels[n - 1], "localdomain") != 0;
}

char *smtp_client_name(const char *host_name, const char *address) {
        assert(host_name);
        assert(address);

        if (is_fully_qualified(host_name))
                return g_strdup(host_name);
        return g_strdup_printf("[%s%.*s]", strchr(address, ':') ? "IPv6:" : "", (int) strcspn(address, "%"),
                        address);
}
