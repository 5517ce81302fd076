/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "net/chain.h"

#include <glib.h>
#include <stdbool.h>
#include <string.h>
#include <time.h>

#include "base/cleanup.h"
#include "base/limits.h"
#include "base/text.h"
#include "net/anchor.h"
#include "net/chain-limits.h"
#include "net/key-cost.h"

#define NAMES_SHOWN 3

typedef struct Path {
        gnutls_x509_crt_t certificates[CHAIN_CERTIFICATES_MAX + 1]; /* borrowed; the server's first */
        unsigned n;
} Path;

/* From the worst to the best. */
typedef enum PathRank {
        PATH_UNTRUSTED,
        PATH_INVALID,
        PATH_EXPIRED,
        PATH_EARLY,
        PATH_UNSUPPORTED, /* GnuTLS refuses it, but it may be valid */
        PATH_VALID
} PathRank;

typedef struct Search {
        gnutls_x509_crt_t sent[CHAIN_CERTIFICATES_MAX];
        unsigned n_sent;
        GPtrArray *anchors;
        const char *host;
        bool is_named; /* GnuTLS finds the host in the server's certificate; else no path is valid */
        time_t now;
        unsigned n_steps;
        unsigned n_paths;
        bool is_incomplete;  /* a limit has hidden certificates or paths */
        bool has_costly_key; /* that limit was one of them */

        Path best; /* ends with the anchor, unless it is untrusted */
        PathRank rank;
        unsigned status; /* of GnuTLS */
} Search;

void trust_clear(Trust *trust) {
        g_free(trust->problem);
        g_free(trust->end_name);
        *trust = (Trust){};
}

/* ---- one certificate ---- */

/* GnuTLS decodes the whole list again for each purpose that it compares. */
static bool has_few_purposes(gnutls_x509_crt_t certificate) {
        char oid[128];
        size_t size = sizeof(oid);

        return gnutls_x509_crt_get_key_purpose_oid(certificate, KEY_PURPOSES_MAX, oid, &size, NULL) ==
               GNUTLS_E_REQUESTED_DATA_NOT_AVAILABLE;
}

static time_t end_of(gnutls_x509_crt_t certificate) {
        return gnutls_x509_crt_get_expiration_time(certificate);
}

usec_t chain_lifetime_of(gnutls_x509_crt_t certificate) {
        const time_t start = gnutls_x509_crt_get_activation_time(certificate), end = end_of(certificate);

        return start >= 0 && end > start ? (usec_t) (end - start) * USEC_PER_SEC : 0;
}

static char *name_of(gnutls_x509_crt_t certificate, bool of_issuer) {
        static const char *const parts[] = { GNUTLS_OID_X520_COMMON_NAME, GNUTLS_OID_X520_ORGANIZATION_NAME,
                GNUTLS_OID_X520_ORGANIZATIONAL_UNIT_NAME };

        for (size_t i = 0; i < G_N_ELEMENTS(parts); i++) {
                char name[DETAIL_MAX_BYTES] = "";
                size_t size = sizeof(name) - 1;

                if ((of_issuer ? gnutls_x509_crt_get_issuer_dn_by_oid : gnutls_x509_crt_get_dn_by_oid)(
                                    certificate, parts[i], 0, 0, name, &size) >= 0 &&
                                *name)
                        return text_clean(name, NAME_MAX_BYTES);
        }
        return g_strdup("unnamed");
}

/* Without alternative names, curl compares an address with the common name. Many devices have only that. */
static bool is_valid_for(gnutls_x509_crt_t certificate, const char *host) {
        char name[ADVERTISE_MAX_BYTES];
        size_t size = 0;

        if (gnutls_x509_crt_check_hostname(certificate, host))
                return true;
        if (!g_hostname_is_ip_address(host) ||
                        gnutls_x509_crt_get_subject_alt_name(certificate, 0, NULL, &size, NULL) !=
                                        GNUTLS_E_REQUESTED_DATA_NOT_AVAILABLE)
                return false;
        size = sizeof(name);
        return gnutls_x509_crt_get_dn_by_oid(certificate, GNUTLS_OID_X520_COMMON_NAME, 0, 0, name, &size) >=
                               0 &&
               size == strlen(host) && g_ascii_strncasecmp(name, host, size) == 0;
}

/* ---- one path ---- */

static unsigned first_to_end(const Path *path) {
        unsigned first = 0;

        for (unsigned i = 1; i < path->n; i++)
                if (end_of(path->certificates[i]) < end_of(path->certificates[first]))
                        first = i;
        return first;
}

static time_t path_end(const Path *path) {
        return end_of(path->certificates[first_to_end(path)]);
}

/* path->n: none */
static unsigned first_too_early(const Path *path, time_t now) {
        unsigned i = 0;

        while (i < path->n && gnutls_x509_crt_get_activation_time(path->certificates[i]) <= now)
                i++;
        return i;
}

static bool path_has(const Path *path, gnutls_x509_crt_t certificate) {
        for (unsigned i = 0; i < path->n; i++)
                if (path->certificates[i] == certificate)
                        return true;
        return false;
}

/* The key of the server's own certificate verifies none of the others. */
static bool path_is_costly(const Path *path, gnutls_x509_crt_t anchor) {
        for (unsigned i = 1; i < path->n; i++)
                if (key_is_costly(path->certificates[i]))
                        return true;
        return key_is_costly(anchor);
}

/* Everything but the name and the times. Returns the status of GnuTLS. */
static unsigned path_verify(Path *path, gnutls_x509_crt_t anchor, unsigned flags) {
        gnutls_typed_vdata_st purpose = { .type = GNUTLS_DT_KEY_PURPOSE_OID,
                .data = (unsigned char *) GNUTLS_KP_TLS_WWW_SERVER };
        unsigned status = GNUTLS_CERT_INVALID;
        gnutls_x509_trust_list_t list;

        if (gnutls_x509_trust_list_init(&list, 1) < 0)
                return status;
        if (gnutls_x509_trust_list_add_cas(list, &anchor, 1, 0) != 1 ||
                        gnutls_x509_trust_list_verify_crt2(list, path->certificates, path->n, &purpose, 1,
                                        flags | GNUTLS_VERIFY_DO_NOT_ALLOW_UNSORTED_CHAIN |
                                                        GNUTLS_VERIFY_DISABLE_TIME_CHECKS |
                                                        GNUTLS_VERIFY_DISABLE_TRUSTED_TIME_CHECKS,
                                        &status, NULL) < 0)
                status |= GNUTLS_CERT_INVALID;
        gnutls_x509_trust_list_deinit(list, /* all= */ 0);
        return status;
}

/* Whether a limit of GnuTLS alone explains the status of path_verify(). If the limit has hidden another
 * fault, that replaces the status. */
static bool path_is_unsupported(Path path, gnutls_x509_crt_t anchor, const char *host, unsigned *status) {
        const unsigned constraints = GNUTLS_CERT_INVALID | GNUTLS_CERT_SIGNER_CONSTRAINTS_FAILURE;
        unsigned flags = 0;

        if (*status == 0 || *status & GNUTLS_CERT_SIGNATURE_FAILURE)
                return false;
        path.certificates[path.n] = anchor;
        if (chain_extensions_are_standard(path.certificates, path.n + 1))
                flags = GNUTLS_VERIFY_IGNORE_UNKNOWN_CRIT_EXTENSIONS;
        if (*status & GNUTLS_CERT_UNKNOWN_CRIT_EXTENSIONS && flags != 0) {
                const unsigned other = path_verify(&path, anchor, flags);

                if (other == 0)
                        return true;
                *status = other;
        }
        if (*status != constraints || chain_violates_constraints(path.certificates, path.n + 1, host))
                return false;

        /* GnuTLS begins at the anchor, and has not looked below the first fault. */
        for (unsigned i = 0; i < path.n; i++) {
                const unsigned other = path_verify(
                                &(Path){ { path.certificates[i] }, 1 }, path.certificates[i + 1], flags);

                if (other & ~constraints) {
                        *status = other & ~(unsigned) GNUTLS_CERT_SIGNER_CONSTRAINTS_FAILURE;
                        return false;
                }
        }
        return true;
}

/* ---- the search ---- */

static void search_clear(Search *search) {
        for (unsigned i = 0; i < search->n_sent; i++)
                gnutls_x509_crt_deinit(search->sent[i]);
}

static bool search_add(Search *search, const gnutls_datum_t *der) {
        gnutls_x509_crt_t certificate;

        if (gnutls_x509_crt_init(&certificate) < 0)
                return false;
        if (gnutls_x509_crt_import(certificate, der, GNUTLS_X509_FMT_DER) >= 0) {
                if (has_few_purposes(certificate)) {
                        search->sent[search->n_sent++] = certificate;
                        return true;
                }
                search->is_incomplete = true;
        }
        gnutls_x509_crt_deinit(certificate);
        return false;
}

/* No path lasts longer than the server's own certificate. */
static bool search_is_done(const Search *search) {
        return (search->rank == PATH_VALID || search->rank == PATH_EXPIRED) &&
               first_to_end(&search->best) == 0;
}

static void try_anchor(Search *search, Path path, gnutls_x509_crt_t anchor) {
        const bool is_pinned = path.n == 1 && gnutls_x509_crt_check_issuer(anchor, path.certificates[0]) &&
                               gnutls_x509_crt_check_issuer(anchor, anchor);
        bool is_unsupported;
        unsigned status;
        PathRank rank;

        if (search->n_paths++ >= CHAIN_PATHS_MAX) {
                search->is_incomplete = true;
                return;
        }
        if (path_is_costly(&path, anchor)) {
                search->is_incomplete = search->has_costly_key = true;
                return;
        }
        status = path_verify(&path, anchor, /* flags= */ 0);
        is_unsupported = path_is_unsupported(path, anchor, search->host, &status);
        if (!is_pinned)
                path.certificates[path.n++] = anchor;
        rank = status != 0 && !is_unsupported                 ? PATH_INVALID
               : path_end(&path) < search->now                ? PATH_EXPIRED
               : first_too_early(&path, search->now) < path.n ? PATH_EARLY
               : is_unsupported || !search->is_named          ? PATH_UNSUPPORTED
                                                              : PATH_VALID;
        if (rank < search->rank || (rank == search->rank && path_end(&path) <= path_end(&search->best)))
                return;
        search->best = path;
        search->rank = rank;
        search->status = status;
}

/* Those that issued the last certificate of the path, and the server's own certificate if it is trusted. */
static void try_anchors(Search *search, const Path *path) {
        gnutls_x509_crt_t last = path->certificates[path->n - 1];
        g_autofree char *issuer = distinguished_name(last, /* of_issuer= */ true);
        g_autofree char *own = path->n == 1 ? distinguished_name(last, /* of_issuer= */ false) : NULL;

        for (unsigned i = 0; i < search->anchors->len && !search_is_done(search); i++) {
                Anchor *candidate = g_ptr_array_index(search->anchors, i);
                gnutls_x509_crt_t anchor;

                if (strcmp(candidate->subject, issuer) != 0 && g_strcmp0(candidate->subject, own) != 0)
                        continue;
                anchor = anchor_decode(candidate);
                if (!anchor)
                        search->is_incomplete = true;
                else if (gnutls_x509_crt_check_issuer(last, anchor) ||
                                (path->n == 1 && gnutls_x509_crt_equals(last, anchor)))
                        try_anchor(search, *path, anchor);
        }
}

/* NOLINTNEXTLINE(misc-no-recursion): at most CHAIN_CERTIFICATES_MAX deep */
static void search_from(Search *search, Path *path) {
        gnutls_x509_crt_t last = path->certificates[path->n - 1];

        if (search->n_steps++ >= CHAIN_STEPS_MAX) {
                search->is_incomplete = true;
                return;
        }
        if (search->rank == PATH_UNTRUSTED && path->n > search->best.n)
                search->best = *path;
        try_anchors(search, path);
        if (gnutls_x509_crt_check_issuer(last, last))
                return;
        for (unsigned i = 1; i < search->n_sent && !search_is_done(search); i++)
                if (!path_has(path, search->sent[i]) &&
                                gnutls_x509_crt_check_issuer(last, search->sent[i])) {
                        path->certificates[path->n++] = search->sent[i];
                        search_from(search, path);
                        path->n--;
                }
}

/* ---- the result ---- */

static char *fault_of(const Search *search, unsigned index, const char *fault) {
        g_autofree char *name = name_of(search->best.certificates[index], /* of_issuer= */ false);
        const bool is_root = search->rank != PATH_UNTRUSTED && index == search->best.n - 1;

        if (index == 0)
                return g_strdup_printf("TLS: certificate %s", fault);
        return g_strdup_printf(
                        "TLS: %s certificate \"%s\" %s", is_root ? "CA" : "intermediate", name, fault);
}

static char *wrong_name(gnutls_x509_crt_t certificate, const char *host) {
        GString *text = g_string_new(NULL);
        unsigned n_shown = 0;

        g_string_printf(text, "TLS: certificate is not valid for %s", host);
        for (unsigned i = 0; i <= NAMES_SHOWN; i++) {
                char name[ADVERTISE_MAX_BYTES] = "";
                size_t size = sizeof(name) - 1;

                if (gnutls_x509_crt_get_subject_alt_name(certificate, i, name, &size, NULL) !=
                                GNUTLS_SAN_DNSNAME)
                        continue;
                g_string_append(text, n_shown++ == 0 ? "; it is for " : ", ");
                g_string_append(text, i == NAMES_SHOWN ? "..." : name);
        }
        return g_string_free(text, /* free_segment= */ FALSE);
}

static char *untrusted(const Path *path) {
        gnutls_x509_crt_t last = path->certificates[path->n - 1];
        g_autofree char *issuer = name_of(last, /* of_issuer= */ true);

        if (path->n > 1 && gnutls_x509_crt_check_issuer(last, last))
                return g_strdup_printf("TLS: certificate issuer is not trusted: \"%s\"", issuer);
        if (gnutls_x509_crt_check_issuer(last, last))
                return g_strdup("TLS: certificate issuer is not trusted: the certificate is self-signed");
        return g_strdup_printf("TLS: certificate issuer is not trusted: \"%s\"; the server may omit an "
                               "intermediate certificate",
                        issuer);
}

static char *invalid(const Search *search) {
        static const struct {
                unsigned status;
                const char *text;
        } faults[] = {
                { GNUTLS_CERT_INSECURE_ALGORITHM, "uses an insecure algorithm" },
                { GNUTLS_CERT_SIGNER_NOT_CA, "has an issuer that may not issue certificates" },
                { GNUTLS_CERT_SIGNER_CONSTRAINTS_FAILURE, "violates the constraints of its issuer" },
                { GNUTLS_CERT_PURPOSE_MISMATCH, "is not valid for servers" },
                { GNUTLS_CERT_UNKNOWN_CRIT_EXTENSIONS, "has an unknown critical extension" },
                { GNUTLS_CERT_SIGNATURE_FAILURE, "issuer is not trusted: a signature is wrong" },
        };
        g_autofree char *anchor =
                        name_of(search->best.certificates[search->best.n - 1], /* of_issuer= */ false);
        const char *text = "is not valid";

        for (size_t i = G_N_ELEMENTS(faults); i > 0; i--)
                if (search->status & faults[i - 1].status)
                        text = faults[i - 1].text;
        return g_strdup_printf("TLS: certificate %s, in the chain to \"%s\"", text, anchor);
}

static char *unsupported(const Search *search) {
        g_autofree char *anchor =
                        name_of(search->best.certificates[search->best.n - 1], /* of_issuer= */ false);

        if (search->status == 0)
                return g_strdup_printf("TLS: quptime cannot verify that the certificate is for %s: GnuTLS "
                                       "does not support the form of its names",
                                search->host);
        return g_strdup_printf("TLS: quptime cannot verify the chain to \"%s\": %s", anchor,
                        search->status & GNUTLS_CERT_UNKNOWN_CRIT_EXTENSIONS
                                        ? "GnuTLS does not support one of its critical extensions"
                                        : "GnuTLS cannot apply a CA's constraints to this certificate");
}

static Trust over_limit(void) {
        return (Trust){ TRUST_UNABLE,
                g_strdup_printf("TLS: quptime verifies at most %d certificates with %d key purposes each, "
                                "in "
                                "%d paths; the server exceeds that",
                                CHAIN_CERTIFICATES_MAX, KEY_PURPOSES_MAX, CHAIN_PATHS_MAX) };
}

static Trust search_result(const Search *search) {
        const Path *path = &search->best;
        const unsigned first = first_to_end(path);

        if (search->rank != PATH_VALID && search->is_incomplete && !search_is_done(search))
                return search->has_costly_key ? (Trust){ TRUST_UNABLE,
                        g_strdup("TLS: the key of a CA is larger than quptime accepts") }
                                              : over_limit();
        if (search->rank == PATH_UNTRUSTED)
                return (Trust){ TRUST_BAD, untrusted(path), .lacks_anchor = true };
        if (search->rank == PATH_INVALID)
                return (Trust){ TRUST_BAD, invalid(search) };
        if (search->rank == PATH_UNSUPPORTED)
                return (Trust){ TRUST_UNABLE, unsupported(search) };
        if (search->rank == PATH_EARLY)
                return (Trust){ TRUST_BAD,
                        fault_of(search, first_too_early(path, search->now), "is not valid yet"),
                        .is_early = true };
        return (Trust){
                .result = search->rank == PATH_VALID ? TRUST_GOOD : TRUST_EXPIRED,
                .problem = search->rank == PATH_VALID ? NULL : fault_of(search, first, "has expired"),
                .end = (usec_t) MAX(path_end(path), 0) * USEC_PER_SEC,
                .lifetime = chain_lifetime_of(path->certificates[first]),
                .end_name = first > 0 ? name_of(path->certificates[first], /* of_issuer= */ false) : NULL,
        };
}

static bool is_repeated(const gnutls_datum_t *sent, unsigned index) {
        for (unsigned i = 0; i < index; i++)
                if (sent[i].size == sent[index].size &&
                                memcmp(sent[i].data, sent[index].data, sent[i].size) == 0)
                        return true;
        return false;
}

Trust chain_verify(const ServerChain *chain, GPtrArray *anchors, time_t now) {
        _cleanup_(search_clear) Search search = { .anchors = anchors, .host = chain->host, .now = now };
        const gnutls_datum_t *sent = chain->sent;
        const unsigned n_sent = chain->n_sent;

        if (n_sent == 0 || !search_add(&search, sent))
                return search.is_incomplete
                                       ? over_limit()
                                       : (Trust){ TRUST_BAD,
                                                 g_strdup("TLS: the server sent no readable certificate") };
        search.is_named = is_valid_for(search.sent[0], chain->host);
        if (!search.is_named && !chain_may_name_host(search.sent[0], chain->host))
                return (Trust){ TRUST_BAD, wrong_name(search.sent[0], chain->host),
                        .is_for_other_host = true };

        search.is_incomplete = n_sent > CHAIN_CERTIFICATES_MAX;
        for (unsigned i = 1; i < MIN(n_sent, CHAIN_CERTIFICATES_MAX); i++)
                if (!is_repeated(sent, i))
                        (void) search_add(&search, sent + i);
        search_from(&search, &(Path){ { search.sent[0] }, 1 });
        return search_result(&search);
}
