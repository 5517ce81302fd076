/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "net/chain-limits.h"

#include <glib.h>
#include <string.h>

#define STANDARD_EXTENSIONS "2.5.29."
#define ITEMS_MAX 256 /* names, constraints or extensions of a certificate; with more, the refusal counts */
#define NAME_BYTES 256

/* ---- extensions ---- */

static bool has_standard_extensions(gnutls_x509_crt_t certificate) {
        for (unsigned i = 0; i <= ITEMS_MAX; i++) {
                char oid[NAME_BYTES];
                size_t size = sizeof(oid);
                unsigned is_critical;
                const int r = gnutls_x509_crt_get_extension_info(certificate, i, oid, &size, &is_critical);

                if (r < 0)
                        return r == GNUTLS_E_REQUESTED_DATA_NOT_AVAILABLE;
                if (is_critical && !g_str_has_prefix(oid, STANDARD_EXTENSIONS))
                        return false;
        }
        return false;
}

bool chain_extensions_are_standard(const gnutls_x509_crt_t *path, unsigned n) {
        for (unsigned i = 0; i < n; i++)
                if (!has_standard_extensions(path[i]))
                        return false;
        return true;
}

/* ---- names ---- */

/* From the worst to the best. */
typedef enum Match { MATCH_NONE, MATCH_IGNORING_CASE, MATCH_EXACT } Match;

/* The alternative names, or else the common name. NULL: too many. */
static GPtrArray *dns_names(gnutls_x509_crt_t certificate) {
        g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func(g_free);

        for (unsigned i = 0; i <= ITEMS_MAX; i++) {
                char name[NAME_BYTES] = "";
                size_t size = sizeof(name) - 1;
                const int r = gnutls_x509_crt_get_subject_alt_name(certificate, i, name, &size, NULL);

                if (r == GNUTLS_SAN_DNSNAME)
                        g_ptr_array_add(names, g_strdup(name));
                if (r != GNUTLS_E_REQUESTED_DATA_NOT_AVAILABLE)
                        continue;
                size = sizeof(name) - 1;
                if (names->len == 0 && gnutls_x509_crt_get_dn_by_oid(certificate,
                                                       GNUTLS_OID_X520_COMMON_NAME, 0, 0, name, &size) >= 0)
                        g_ptr_array_add(names, g_strdup(name));
                return g_steal_pointer(&names);
        }
        return NULL;
}

static Match match_subtree(const char *name, const gnutls_datum_t *subtree) {
        const char *domain = (const char *) subtree->data, *tail;

        if (subtree->size == 0)
                return MATCH_EXACT;
        if (subtree->size > strlen(name))
                return MATCH_NONE;
        tail = name + strlen(name) - subtree->size;
        if ((tail > name && tail[-1] != '.' && *domain != '.') ||
                        g_ascii_strncasecmp(tail, domain, subtree->size) != 0)
                return MATCH_NONE;
        return memcmp(tail, domain, subtree->size) == 0 ? MATCH_EXACT : MATCH_IGNORING_CASE;
}

/* The best of the permitted domains. Without one, each name is permitted. */
static Match match_constraints(const char *name, gnutls_x509_name_constraints_t constraints) {
        Match best = MATCH_NONE;
        bool has_domain = false;
        gnutls_datum_t subtree;
        unsigned type;

        for (unsigned i = 0; i < ITEMS_MAX && gnutls_x509_name_constraints_get_permitted(
                                                              constraints, i, &type, &subtree) >= 0;
                        i++)
                if (type == GNUTLS_SAN_DNSNAME) {
                        const Match match = match_subtree(name, &subtree);

                        best = MAX(best, match);
                        has_domain = true;
                }
        return has_domain ? best : MATCH_EXACT;
}

/* The worst of the names. */
static Match match_issuer(const GPtrArray *names, gnutls_x509_crt_t issuer) {
        gnutls_x509_name_constraints_t constraints;
        Match worst = MATCH_EXACT;

        if (gnutls_x509_name_constraints_init(&constraints) < 0)
                return MATCH_NONE;
        if (gnutls_x509_crt_get_name_constraints(issuer, constraints, /* flags= */ 0, NULL) >= 0)
                for (unsigned i = 0; i < names->len; i++) {
                        const Match match = match_constraints(names->pdata[i], constraints);

                        worst = MIN(worst, match);
                }
        gnutls_x509_name_constraints_deinit(constraints);
        return worst;
}

bool chain_names_differ_in_case(const gnutls_x509_crt_t *path, unsigned n) {
        g_autoptr(GPtrArray) names = dns_names(path[0]);
        Match worst = MATCH_EXACT;

        for (unsigned i = 1; names && i < n; i++) {
                const Match match = match_issuer(names, path[i]);

                worst = MIN(worst, match);
        }
        return worst == MATCH_IGNORING_CASE;
}
