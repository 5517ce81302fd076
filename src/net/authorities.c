/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "net/authorities.h"

#include <assert.h>
#include <glib.h>
#include <gnutls/x509.h>
#include <stdbool.h>
#include <string.h>

#include "base/limits.h"
#include "base/names.h"
#include "net/clock.h"
#include "net/stamp.h"

#define CHAIN_MAX 16

struct Authorities {
        char *file;                    /* NULL: the list was made from a text */
        gnutls_x509_trust_list_t list; /* NULL: none could be read */
        Stamp seen;
        usec_t checked_usec;
};

/* Keeps the old list if the bundle cannot be read. */
static void authorities_load(Authorities *authorities) {
        gnutls_x509_trust_list_t list;

        if (gnutls_x509_trust_list_init(&list, 0) < 0)
                return;
        if (gnutls_x509_trust_list_add_trust_file(
                            list, authorities->file, NULL, GNUTLS_X509_FMT_PEM, 0, 0) <= 0) {
                gnutls_x509_trust_list_deinit(list, /* all= */ 1);
                return;
        }
        if (authorities->list)
                gnutls_x509_trust_list_deinit(authorities->list, /* all= */ 1);
        authorities->list = list;
}

static void authorities_refresh(Authorities *authorities) {
        usec_t now = now_boottime();
        Stamp stamp;

        if (!authorities->file ||
                        (authorities->list && now - authorities->checked_usec < TRUST_RECHECK_USEC))
                return;
        authorities->checked_usec = now;

        stamp = stamp_of(authorities->file);
        if (authorities->list && stamp_equal(&stamp, &authorities->seen))
                return;
        authorities->seen = stamp;
        authorities_load(authorities);
}

void authorities_reload(Authorities *authorities) {
        assert(authorities);

        authorities->seen = stamp_of(authorities->file);
        authorities_load(authorities);
}

Authorities *authorities_new(const char *file) {
        Authorities *authorities = g_new0(Authorities, 1);

        authorities->file = g_strdup(file ?: FILE_CA_BUNDLE);
        authorities_refresh(authorities);
        return authorities;
}

Authorities *authorities_new_from_pem(const char *pem) {
        Authorities *authorities = g_new0(Authorities, 1);
        gnutls_x509_trust_list_t list;

        if (gnutls_x509_trust_list_init(&list, 0) < 0)
                return authorities;
        if (gnutls_x509_trust_list_add_trust_mem(list, &PEM_DATUM(pem), NULL, GNUTLS_X509_FMT_PEM, 0, 0) > 0)
                authorities->list = list;
        else
                gnutls_x509_trust_list_deinit(list, /* all= */ 1);
        return authorities;
}

Authorities *authorities_free(Authorities *authorities) {
        if (!authorities)
                return NULL;

        if (authorities->list)
                gnutls_x509_trust_list_deinit(authorities->list, /* all= */ 1);
        g_free(authorities->file);
        g_free(authorities);
        return NULL;
}

typedef struct Chain {
        gnutls_x509_crt_t certificates[CHAIN_MAX];
        unsigned n;
} Chain;

static void chain_clear(Chain *chain) {
        for (unsigned i = 0; i < chain->n; i++)
                gnutls_x509_crt_deinit(chain->certificates[i]);
}

/* GnuTLS decodes the whole list again for each purpose that it compares. */
static bool has_few_purposes(gnutls_x509_crt_t certificate) {
        char oid[128];
        size_t size = sizeof(oid);

        return gnutls_x509_crt_get_key_purpose_oid(certificate, KEY_PURPOSES_MAX, oid, &size, NULL) ==
               GNUTLS_E_REQUESTED_DATA_NOT_AVAILABLE;
}

static int chain_import(Chain *chain, gnutls_session_t session) {
        unsigned n = 0;
        const gnutls_datum_t *raw = gnutls_certificate_get_peers(session, &n);
        int r;

        if (!raw || n == 0)
                return GNUTLS_E_NO_CERTIFICATE_FOUND;
        for (unsigned i = 0; i < MIN(n, CHAIN_MAX); i++) {
                r = gnutls_x509_crt_init(&chain->certificates[chain->n]);
                if (r < 0)
                        return r;
                chain->n++;
                r = gnutls_x509_crt_import(chain->certificates[i], raw + i, GNUTLS_X509_FMT_DER);
                if (r < 0)
                        return r;
                if (!has_few_purposes(chain->certificates[i]))
                        return GNUTLS_E_CERTIFICATE_ERROR;
        }
        return 0;
}

static char *status_text(unsigned status, const char *host) {
        if (status & GNUTLS_CERT_EXPIRED)
                return g_strdup("TLS: certificate has expired");
        if (status & GNUTLS_CERT_NOT_ACTIVATED)
                return g_strdup("TLS: certificate is not valid yet");
        if (status & GNUTLS_CERT_UNEXPECTED_OWNER)
                return g_strdup_printf("TLS: certificate is not valid for %s", host);
        if (status & GNUTLS_CERT_REVOKED)
                return g_strdup("TLS: certificate was revoked");
        if (status & (GNUTLS_CERT_SIGNER_NOT_FOUND | GNUTLS_CERT_SIGNER_NOT_CA))
                return g_strdup("TLS: certificate issuer is not trusted");
        if (status & GNUTLS_CERT_INSECURE_ALGORITHM)
                return g_strdup("TLS: certificate uses an insecure algorithm");
        if (status & GNUTLS_CERT_PURPOSE_MISMATCH)
                return g_strdup("TLS: certificate is not valid for servers");
        return g_strdup("TLS: certificate is not valid");
}

TrustResult authorities_verify(
                Authorities *authorities, gnutls_session_t session, const char *host, char **reterr_text) {
        _cleanup_(chain_clear) Chain chain = {};
        g_autofree char *name = g_strdup(host);
        gnutls_typed_vdata_st conditions[] = {
                { .type = GNUTLS_DT_DNS_HOSTNAME, .data = (unsigned char *) name },
                { .type = GNUTLS_DT_KEY_PURPOSE_OID, .data = (unsigned char *) GNUTLS_KP_TLS_WWW_SERVER },
        };
        unsigned status = 0;
        int r;

        assert(authorities);
        assert(session);
        assert(host);
        assert(reterr_text);

        if (g_str_has_suffix(name, ".")) /* certificates omit the trailing dot */
                name[strlen(name) - 1] = 0;

        authorities_refresh(authorities);
        if (!authorities->list) {
                *reterr_text = authorities->file
                                               ? g_strdup_printf("no trusted certificates on this node (%s)",
                                                                 authorities->file)
                                               : g_strdup("cannot read the CA certificates of the check");
                return TRUST_UNABLE;
        }

        r = chain_import(&chain, session);
        if (r >= 0)
                r = gnutls_x509_trust_list_verify_crt2(authorities->list, chain.certificates, chain.n,
                                conditions, G_N_ELEMENTS(conditions), 0, &status, NULL);
        if (r < 0) {
                *reterr_text = g_strdup_printf("TLS: %s", gnutls_strerror(r));
                return TRUST_BAD;
        }
        if (status != 0) {
                *reterr_text = status_text(status, host);
                return status == (GNUTLS_CERT_INVALID | GNUTLS_CERT_EXPIRED) ? TRUST_EXPIRED : TRUST_BAD;
        }
        return TRUST_GOOD;
}

usec_t session_certificate_end(gnutls_session_t session) {
        time_t end = gnutls_certificate_expiration_time_peers(session);

        return end > 0 ? (usec_t) end * USEC_PER_SEC : 0;
}
