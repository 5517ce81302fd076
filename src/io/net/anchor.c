/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "net/anchor.h"

#include <string.h>

#define PEM_BEGIN "-----BEGIN "

char *distinguished_name(gnutls_x509_crt_t certificate, bool of_issuer) {
        gnutls_datum_t name;
        char *copy;

        if ((of_issuer ? gnutls_x509_crt_get_issuer_dn3 : gnutls_x509_crt_get_dn3)(
                            certificate, &name, /* flags= */ 0) < 0)
                return g_strdup("");
        copy = g_strndup((const char *) name.data, name.size);
        gnutls_free(name.data);
        return copy;
}

static gnutls_x509_crt_t decode(const gnutls_datum_t *der) {
        gnutls_x509_crt_t certificate;

        if (gnutls_x509_crt_init(&certificate) < 0)
                return NULL;
        if (gnutls_x509_crt_import(certificate, der, GNUTLS_X509_FMT_DER) >= 0)
                return certificate;
        gnutls_x509_crt_deinit(certificate);
        return NULL;
}

gnutls_x509_crt_t anchor_decode(Anchor *anchor) {
        if (!anchor->decoded)
                anchor->decoded = decode(&anchor->der);
        return anchor->decoded;
}

static void anchor_free_item(void *item) {
        Anchor *anchor = item;

        gnutls_x509_crt_deinit(anchor->decoded);
        gnutls_free(anchor->der.data);
        g_free(anchor->subject);
        g_free(anchor);
}

/* Returns whether the block could be read. */
static bool add_block(GPtrArray *anchors, const char *block, size_t size) {
        const gnutls_datum_t pem = { (unsigned char *) block, (unsigned) size };
        Anchor *anchor = g_new0(Anchor, 1);
        gnutls_x509_crt_t certificate;

        g_ptr_array_add(anchors, anchor);
        if (gnutls_pem_base64_decode2(/* header= */ NULL, &pem, &anchor->der) < 0)
                return false;
        certificate = decode(&anchor->der);
        if (!certificate)
                return false;
        anchor->subject = distinguished_name(certificate, /* of_issuer= */ false);
        gnutls_x509_crt_deinit(certificate);
        return true;
}

static bool is_certificate(const char *block) {
        return g_str_has_prefix(block, PEM_BEGIN "CERTIFICATE") ||
               g_str_has_prefix(block, PEM_BEGIN "X509 CERTIFICATE");
}

GPtrArray *anchor_list_new(const char *pem) {
        g_autoptr(GPtrArray) anchors = g_ptr_array_new_with_free_func(anchor_free_item);
        const char *next;

        for (const char *block = strstr(pem, PEM_BEGIN); block; block = next) {
                next = strstr(block + 1, PEM_BEGIN);
                if (is_certificate(block) &&
                                !add_block(anchors, block, next ? (size_t) (next - block) : strlen(block)))
                        return NULL;
        }
        return anchors->len > 0 ? g_steal_pointer(&anchors) : NULL;
}
