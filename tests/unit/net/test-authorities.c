/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A chain is verified once, and each change that concerns it is still noticed by the next probe. */

#include <dlfcn.h>
#include <glib/gstdio.h>
#include <string.h>

#include "certs.h"
#include "net/authorities.h"

#define HOST "shop.test"

static unsigned n_verified;

int gnutls_x509_trust_list_verify_crt2(gnutls_x509_trust_list_t list, gnutls_x509_crt_t *cert_list,
                unsigned cert_list_size, gnutls_typed_vdata_st *data, unsigned elements, unsigned flags,
                unsigned *voutput, gnutls_verify_output_function func) {
        __typeof__(gnutls_x509_trust_list_verify_crt2) *next = dlsym(RTLD_NEXT, __func__);

        n_verified++;
        return next(list, cert_list, cert_list_size, data, elements, flags, voutput, func);
}

/* All certificates begin two hours before `now`. Those of the CAs end an hour after it. */
typedef struct Fixture {
        time_t now;
        Authority ca, other_ca;
        char *folder, *file;
        Authorities *authorities;
        gnutls_datum_t sent[2]; /* the server's, and an intermediate one or none */
        const char *host;
        const char *own_ca;
} Fixture;

static void put_der(gnutls_datum_t *place, gnutls_x509_crt_t certificate) {
        gnutls_free(place->data);
        must(gnutls_x509_crt_export2(certificate, GNUTLS_X509_FMT_DER, place));
}

static void serve(Fixture *f, const Authority *issuer, time_t end) {
        gnutls_x509_privkey_t key = make_key();
        gnutls_x509_crt_t certificate = make_certificate(key, HOST, end);

        must(gnutls_x509_crt_sign2(certificate, issuer->certificate, issuer->key, GNUTLS_DIG_SHA256, 0));
        put_der(f->sent, certificate);
        gnutls_x509_crt_deinit(certificate);
        gnutls_x509_privkey_deinit(key);
}

static void set_up(Fixture *f, const void *unused) {
        *f = (Fixture){
                .ca = authority_new("Root"),
                .other_ca = authority_new("Other Root"),
                .folder = g_dir_make_tmp("quptime-test-XXXXXX", NULL),
                .host = HOST,
        };
        f->now = time(NULL);
        f->file = g_build_filename(f->folder, "ca.pem", NULL);
        authority_save(&f->ca, f->file);
        f->authorities = authorities_new((const char *[]){ "/nonexistent", "/dev/null", f->file, NULL });
        serve(f, &f->ca, f->now + 100);
        n_verified = 0;
}

static void tear_down(Fixture *f, const void *unused) {
        (void) authorities_free(f->authorities);
        authority_done(&f->ca);
        authority_done(&f->other_ca);
        gnutls_free(f->sent[0].data);
        gnutls_free(f->sent[1].data);
        must(g_unlink(f->file));
        must(g_rmdir(f->folder));
        g_free(f->file);
        g_free(f->folder);
}

static Trust trust_after(Fixture *f, time_t seconds) {
        const ServerChain chain = { f->sent, f->sent[1].data ? 2 : 1, f->host };

        return authorities_trust_chain(f->authorities, f->own_ca, &chain, f->now + seconds);
}

/* problem: a part of it; NULL: the chain is good */
static void expect_after(Fixture *f, time_t seconds, const char *problem) {
        _cleanup_(trust_clear) Trust trust = trust_after(f, seconds);

        g_assert_cmpint(trust.result == TRUST_GOOD, ==, !problem);
        if (problem && !strstr(trust.problem, problem))
                g_error("\"%s\" lacks \"%s\"", trust.problem, problem);
}

static void test_once(Fixture *f, const void *unused) {
        for (time_t i = 0; i < 5; i++) {
                _cleanup_(trust_clear) Trust trust = trust_after(f, i);

                g_assert_cmpint(trust.result, ==, TRUST_GOOD);
                g_assert_cmpuint(trust.end, ==, (usec_t) (f->now + 100) * USEC_PER_SEC);
        }
        g_assert_cmpuint(n_verified, ==, 1);
}

static void test_times(Fixture *f, const void *unused) {
        expect_after(f, 0, NULL);
        expect_after(f, 100, NULL);
        expect_after(f, 101, "certificate has expired");
        expect_after(f, -8000, "certificate is not valid yet"); /* the clock was set back */
        expect_after(f, 0, NULL);
}

static void test_replaced(Fixture *f, const void *unused) {
        _cleanup_(trust_clear) Trust renewed = {};

        expect_after(f, 0, NULL);
        serve(f, &f->ca, f->now - 1);
        expect_after(f, 0, "certificate has expired");
        serve(f, &f->other_ca, f->now + 100);
        expect_after(f, 0, "issuer is not trusted");
        serve(f, &f->ca, f->now + 200);
        renewed = trust_after(f, 0);
        g_assert_cmpuint(renewed.end, ==, (usec_t) (f->now + 200) * USEC_PER_SEC);
}

static void test_intermediate(Fixture *f, const void *unused) {
        Authority middle = { .key = make_key() };

        middle.certificate = make_certificate(middle.key, "Middle", f->now + 50);
        must(gnutls_x509_crt_set_basic_constraints(middle.certificate, 1, -1));
        must(gnutls_x509_crt_sign2(middle.certificate, f->ca.certificate, f->ca.key, GNUTLS_DIG_SHA256, 0));
        serve(f, &middle, f->now + 100);
        put_der(f->sent + 1, middle.certificate);
        authority_done(&middle);

        for (unsigned i = 0; i < 2; i++) {
                _cleanup_(trust_clear) Trust trust = trust_after(f, 0);

                g_assert_cmpstr(trust.end_name, ==, "Middle");
        }
        expect_after(f, 51, "intermediate certificate \"Middle\" has expired");
        put_der(f->sent + 1, f->other_ca.certificate);
        expect_after(f, 0, "issuer is not trusted");
}

static void test_other_host(Fixture *f, const void *unused) {
        expect_after(f, 0, NULL);
        f->host = "bank.test";
        expect_after(f, 0, "is not valid for bank.test");
}

static void test_changed_file(Fixture *f, const void *unused) {
        expect_after(f, 0, NULL);
        authority_save(&f->other_ca, f->file);
        expect_after(f, 0, "issuer is not trusted");
        authority_save(&f->ca, f->file);
        expect_after(f, 0, NULL);
        g_assert_true(g_file_set_contents(f->file, "-----BEGIN CERTIFICATE-----\nMIIB", -1, NULL));
        expect_after(f, -1, NULL); /* the last readable file stays */
}

static void test_own_ca(Fixture *f, const void *unused) {
        g_autoptr(GString) pem = g_string_new(NULL);

        expect_after(f, 0, NULL);
        write_certificate(pem, f->other_ca.certificate);
        f->own_ca = pem->str;
        expect_after(f, 0, "issuer is not trusted");

        serve(f, &f->other_ca, f->now + 100);
        n_verified = 0;
        expect_after(f, 0, NULL);
        expect_after(f, 1, NULL);
        g_assert_cmpuint(n_verified, ==, 1);
        f->own_ca = NULL;
        expect_after(f, 1, "issuer is not trusted");
}

/* ---- paths that GnuTLS refuses although they may be valid ---- */

static void trust_changed_ca(Fixture *f) {
        must(gnutls_x509_crt_sign2(f->ca.certificate, f->ca.certificate, f->ca.key, GNUTLS_DIG_SHA256, 0));
        authority_save(&f->ca, f->file);
}

static TrustResult result_after(Fixture *f, time_t seconds) {
        _cleanup_(trust_clear) Trust trust = trust_after(f, seconds);

        g_test_message("%s", trust.problem ?: "good");
        return trust.result;
}

static void test_critical_extensions(Fixture *f, const void *unused) {
        static const uint8_t policy_constraints[] = { 0x30, 3, 0x80, 1, 5 };
        Authority middle = authority_new("Middle"), forger = authority_new("Middle");

        must(gnutls_x509_crt_set_extension_by_oid(
                        f->ca.certificate, "2.5.29.36", policy_constraints, sizeof(policy_constraints), 1));
        trust_changed_ca(f);
        g_assert_cmpint(result_after(f, 0), ==, TRUST_UNABLE);
        expect_after(f, 0, "quptime cannot verify the chain to \"Root\": GnuTLS does not support");
        g_assert_cmpint(result_after(f, 101), ==, TRUST_EXPIRED);

        /* The extension hides no fault further down. */
        must(gnutls_x509_crt_sign2(middle.certificate, f->ca.certificate, f->ca.key, GNUTLS_DIG_SHA256, 0));
        put_der(f->sent + 1, middle.certificate);
        serve(f, &middle, f->now + 100);
        g_assert_cmpint(result_after(f, 0), ==, TRUST_UNABLE);
        serve(f, &forger, f->now + 100);
        expect_after(f, 0, "a signature is wrong");
        g_assert_cmpint(result_after(f, 0), ==, TRUST_BAD);

        serve(f, &middle, f->now + 100);
        must(gnutls_x509_crt_set_extension_by_oid(f->ca.certificate, "1.2.3.4", "\5\0", 2, 1));
        trust_changed_ca(f);
        g_assert_cmpint(result_after(f, 0), ==, TRUST_BAD);
        authority_done(&middle);
        authority_done(&forger);
}

static TrustResult result_of_names(Fixture *f, const char *permitted, const char *const *names) {
        const gnutls_datum_t subtree = { (unsigned char *) permitted, (unsigned) strlen(permitted) };
        gnutls_x509_crt_t certificate = make_certificate(f->other_ca.key, HOST, f->now + 100);
        gnutls_x509_name_constraints_t constraints;

        must(gnutls_x509_name_constraints_init(&constraints));
        must(gnutls_x509_name_constraints_add_permitted(constraints, GNUTLS_SAN_DNSNAME, &subtree));
        must(gnutls_x509_crt_set_name_constraints(f->ca.certificate, constraints, 1));
        gnutls_x509_name_constraints_deinit(constraints);
        trust_changed_ca(f);
        authorities_reload(f->authorities);

        for (; *names; names++)
                must(gnutls_x509_crt_set_subject_alt_name(certificate, GNUTLS_SAN_DNSNAME, *names,
                                (unsigned) strlen(*names), GNUTLS_FSAN_APPEND));
        must(gnutls_x509_crt_sign2(certificate, f->ca.certificate, f->ca.key, GNUTLS_DIG_SHA256, 0));
        put_der(f->sent, certificate);
        gnutls_x509_crt_deinit(certificate);
        return result_after(f, 0);
}

/* A version of GnuTLS that ignores case accepts these chains. */
static void test_name_constraints(Fixture *f, const void *unused) {
        g_assert_cmpint(result_of_names(f, "test", (const char *[]){ HOST, NULL }), ==, TRUST_GOOD);
        g_assert_cmpint(result_of_names(f, "Test", (const char *[]){ HOST, NULL }), !=, TRUST_BAD);
        g_assert_cmpint(result_of_names(f, ".Test", (const char *[]){ NULL }), !=, TRUST_BAD);
        g_assert_cmpint(result_of_names(f, HOST, (const char *[]){ "SHOP.test", NULL }), !=, TRUST_BAD);
        g_assert_cmpint(result_of_names(f, "Hop.Test", (const char *[]){ HOST, NULL }), ==, TRUST_BAD);
        g_assert_cmpint(result_of_names(f, "Test", (const char *[]){ HOST, "a.example", NULL }), ==,
                        TRUST_BAD);
}

static void test_count(Fixture *f, const void *unused) {
        const char *file;

        g_assert_cmpuint(authorities_count(f->authorities, &file), ==, 1);
        g_assert_cmpstr(file, ==, f->file);
        g_assert_true(g_file_set_contents(f->file, "", -1, NULL));
        g_assert_cmpuint(authorities_count(f->authorities, &file), ==, 0);
        expect_after(f, 0, NULL); /* the old ones still serve */
}

int main(int argc, char *argv[]) {
        g_test_init(&argc, &argv, NULL);
        g_test_add("/net/authorities/once", Fixture, NULL, set_up, test_once, tear_down);
        g_test_add("/net/authorities/times", Fixture, NULL, set_up, test_times, tear_down);
        g_test_add("/net/authorities/replaced", Fixture, NULL, set_up, test_replaced, tear_down);
        g_test_add("/net/authorities/intermediate", Fixture, NULL, set_up, test_intermediate, tear_down);
        g_test_add("/net/authorities/other-host", Fixture, NULL, set_up, test_other_host, tear_down);
        g_test_add("/net/authorities/changed-file", Fixture, NULL, set_up, test_changed_file, tear_down);
        g_test_add("/net/authorities/own-ca", Fixture, NULL, set_up, test_own_ca, tear_down);
        g_test_add("/net/authorities/critical-extensions", Fixture, NULL, set_up, test_critical_extensions,
                        tear_down);
        g_test_add("/net/authorities/name-constraints", Fixture, NULL, set_up, test_name_constraints,
                        tear_down);
        g_test_add("/net/authorities/count", Fixture, NULL, set_up, test_count, tear_down);
        return g_test_run();
}
