/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "net/chain-limits.h"

#include <arpa/inet.h>
#include <glib.h>
#include <string.h>

#include "net/anchor.h"

#define ITEMS_MAX 256 /* names, constraints or extensions that are read of a certificate */
#define NAME_BYTES 256

/* ---- extensions ---- */

/* Of X.509, of PKIX, and nsCertType. */
static bool is_standard(const char *oid) {
        return g_str_has_prefix(oid, "2.5.29.") || g_str_has_prefix(oid, "1.3.6.1.5.5.7.1.") ||
               g_str_equal(oid, "2.16.840.1.113730.1.1");
}

static bool has_standard_extensions(gnutls_x509_crt_t certificate) {
        for (unsigned i = 0; i <= ITEMS_MAX; i++) {
                char oid[NAME_BYTES];
                size_t size = sizeof(oid);
                unsigned is_critical;
                const int r = gnutls_x509_crt_get_extension_info(certificate, i, oid, &size, &is_critical);

                if (r < 0)
                        return r == GNUTLS_E_REQUESTED_DATA_NOT_AVAILABLE;
                if (is_critical && !is_standard(oid))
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

typedef struct Name {
        int type; /* GNUTLS_SAN_*; negative: GnuTLS cannot read it */
        size_t size;
        char text[NAME_BYTES];
} Name;

/* Returns whether the name exists. */
static bool alternative_name(gnutls_x509_crt_t certificate, unsigned index, Name *name) {
        *name = (Name){ .size = NAME_BYTES - 1 };
        name->type = gnutls_x509_crt_get_subject_alt_name(certificate, index, name->text, &name->size, NULL);
        return index < ITEMS_MAX && name->type != GNUTLS_E_REQUESTED_DATA_NOT_AVAILABLE;
}

static bool common_name(gnutls_x509_crt_t certificate, unsigned index, Name *name) {
        *name = (Name){ .type = GNUTLS_SAN_DNSNAME, .size = NAME_BYTES - 1 };
        return index < ITEMS_MAX && gnutls_x509_crt_get_dn_by_oid(certificate, GNUTLS_OID_X520_COMMON_NAME,
                                                    index, 0, name->text, &name->size) >= 0;
}

static Name host_name(const char *host) {
        Name name = { .type = GNUTLS_SAN_IPADDRESS };

        if (inet_pton(AF_INET, host, name.text) == 1)
                name.size = sizeof(struct in_addr);
        else if (inet_pton(AF_INET6, host, name.text) == 1)
                name.size = sizeof(struct in6_addr);
        else {
                name.type = GNUTLS_SAN_DNSNAME;
                (void) g_strlcpy(name.text, host, NAME_BYTES);
                name.size = strlen(name.text);
        }
        return name;
}

/* RFC 9525 section 6.3. As in curl, a wildcard does not cover a top-level domain. */
static bool name_covers(const Name *name, const Name *host) {
        const char *domain = strchr(host->text, '.');

        if (name->type != host->type)
                return false;
        if (name->type == GNUTLS_SAN_IPADDRESS)
                return name->size == host->size && memcmp(name->text, host->text, name->size) == 0;
        if (name->size != strlen(name->text))
                return false;
        if (name->text[0] == '*' && domain && strchr(domain + 1, '.'))
                return g_ascii_strcasecmp(name->text + 1, domain) == 0;
        return g_ascii_strcasecmp(name->text, host->text) == 0;
}

bool chain_may_name_host(gnutls_x509_crt_t certificate, const char *host) {
        const Name wanted = host_name(host);
        bool has_host = false;
        Name name;

        for (unsigned i = 0; alternative_name(certificate, i, &name); i++) {
                if (name_covers(&name, &wanted))
                        return true;
                has_host |= name.type == GNUTLS_SAN_DNSNAME || name.type == GNUTLS_SAN_IPADDRESS;
        }
        for (unsigned i = 0; !has_host && common_name(certificate, i, &name); i++)
                if (name_covers(&name, &wanted) ||
                                (name.size == strlen(host) && g_str_equal(name.text, host)))
                        return true;
        return false;
}

/* ---- constraints ---- */

/* The name in the form in which GnuTLS can compare it (RFC 5280 section 7.2). */
static gnutls_datum_t fold(Name *name) {
        for (size_t i = 0; name->type != GNUTLS_SAN_IPADDRESS && i < name->size; i++)
                name->text[i] = g_ascii_tolower(name->text[i]);
        return (gnutls_datum_t){ (unsigned char *) name->text, (unsigned) name->size };
}

static bool is_comparable(int type) {
        return type == GNUTLS_SAN_DNSNAME || type == GNUTLS_SAN_RFC822NAME || type == GNUTLS_SAN_IPADDRESS;
}

/* Copies the permitted or the excluded subtrees. Returns whether each comparable one was copied. */
static bool fold_subtrees(
                gnutls_x509_name_constraints_t from, gnutls_x509_name_constraints_t to, bool permitted) {
        for (unsigned i = 0; i < ITEMS_MAX; i++) {
                gnutls_datum_t subtree;
                unsigned type;
                Name name;

                if ((permitted ? gnutls_x509_name_constraints_get_permitted
                               : gnutls_x509_name_constraints_get_excluded)(from, i, &type, &subtree) < 0)
                        return true;
                if (!is_comparable((int) type))
                        continue;
                if (subtree.size >= NAME_BYTES)
                        return false;
                name = (Name){ .type = (int) type, .size = subtree.size };
                if (subtree.size > 0)
                        memcpy(name.text, subtree.data, subtree.size);
                subtree = fold(&name);
                if ((permitted ? gnutls_x509_name_constraints_add_permitted
                               : gnutls_x509_name_constraints_add_excluded)(to, type, &subtree) < 0)
                        return false;
        }
        return false;
}

static bool is_forbidden(Name name, gnutls_x509_name_constraints_t folded) {
        gnutls_datum_t datum;

        if (!is_comparable(name.type))
                return false;
        datum = fold(&name);
        return !gnutls_x509_name_constraints_check(folded, (unsigned) name.type, &datum);
}

/* A common name counts only if it names the host. GnuTLS takes any for a domain, even "Office Printer". */
static bool forbids_names(gnutls_x509_crt_t issuer, gnutls_x509_crt_t certificate, const char *host) {
        gnutls_x509_name_constraints_t constraints, folded;
        bool forbids = false;
        Name name;

        if (gnutls_x509_name_constraints_init(&constraints) < 0)
                return false;
        if (gnutls_x509_crt_get_name_constraints(issuer, constraints, /* flags= */ 0, NULL) >= 0 &&
                        gnutls_x509_name_constraints_init(&folded) >= 0) {
                if (fold_subtrees(constraints, folded, /* permitted= */ true) &&
                                fold_subtrees(constraints, folded, /* permitted= */ false)) {
                        forbids = is_forbidden(host_name(host), folded);
                        for (unsigned i = 0; !forbids && alternative_name(certificate, i, &name); i++)
                                forbids = is_forbidden(name, folded);
                }
                gnutls_x509_name_constraints_deinit(folded);
        }
        gnutls_x509_name_constraints_deinit(constraints);
        return forbids;
}

/* n_below: the intermediate certificates below the issuer */
static bool forbids_issuing(gnutls_x509_crt_t issuer, int n_below) {
        unsigned usage, is_ca;
        int n_allowed;

        if (gnutls_x509_crt_get_key_usage(issuer, &usage, NULL) >= 0 && !(usage & GNUTLS_KEY_KEY_CERT_SIGN))
                return true;
        return gnutls_x509_crt_get_basic_constraints(issuer, NULL, &is_ca, &n_allowed) >= 0 &&
               n_allowed >= 0 && n_below > n_allowed;
}

static bool is_self_issued(gnutls_x509_crt_t certificate) {
        g_autofree char *subject = distinguished_name(certificate, /* of_issuer= */ false);
        g_autofree char *issuer = distinguished_name(certificate, /* of_issuer= */ true);

        return g_str_equal(subject, issuer);
}

bool chain_violates_constraints(const gnutls_x509_crt_t *path, unsigned n, const char *host) {
        int n_below = 0;

        for (unsigned i = 1; i < n; i++) {
                if (forbids_issuing(path[i], n_below) || forbids_names(path[i], path[0], host))
                        return true;
                n_below += !is_self_issued(path[i]); /* RFC 5280 section 4.2.1.9 */
        }
        return false;
}
