/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A chain is verified once, and each change that concerns it is still noticed by the next probe. */

#include <arpa/inet.h>
#include <dlfcn.h>
#include <glib/gstdio.h>
#include <string.h>

#include "costly-key.h"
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
        authorities_reload(f->authorities);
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
        must(gnutls_x509_crt_set_extension_by_oid(
                        f->ca.certificate, "2.16.840.1.113730.1.1", "\3\2\2\4", 4, 1));
        trust_changed_ca(f);
        g_assert_cmpint(result_after(f, 0), ==, TRUST_UNABLE);

        must(gnutls_x509_crt_set_extension_by_oid(f->ca.certificate, "1.2.3.4", "\5\0", 2, 1));
        trust_changed_ca(f);
        g_assert_cmpint(result_after(f, 0), ==, TRUST_BAD);
        authority_done(&middle);
        authority_done(&forger);
}

/* names: domains, IPv4 addresses or URIs */
static TrustResult result_of(Fixture *f, const char *subject, const char *const *names) {
        gnutls_x509_crt_t certificate = make_certificate(f->other_ca.key, "x", f->now + 100);

        must(gnutls_x509_crt_set_dn(certificate, subject, NULL));
        for (; *names; names++) {
                struct in_addr address;

                if (inet_pton(AF_INET, *names, &address) == 1)
                        must(gnutls_x509_crt_set_subject_alt_name(certificate, GNUTLS_SAN_IPADDRESS,
                                        &address, sizeof(address), GNUTLS_FSAN_APPEND));
                else
                        must(gnutls_x509_crt_set_subject_alt_name(certificate,
                                        strchr(*names, ':') ? GNUTLS_SAN_URI : GNUTLS_SAN_DNSNAME, *names,
                                        (unsigned) strlen(*names), GNUTLS_FSAN_APPEND));
        }
        must(gnutls_x509_crt_sign2(certificate, f->ca.certificate, f->ca.key, GNUTLS_DIG_SHA256, 0));
        put_der(f->sent, certificate);
        gnutls_x509_crt_deinit(certificate);
        return result_after(f, 0);
}

/* The CA may issue for the domain, but not below old.test, and for 127.0.0.0/8. */
static void permit(Fixture *f, const char *domain) {
        const gnutls_datum_t subtree = { (unsigned char *) domain, (unsigned) strlen(domain) };
        const gnutls_datum_t old = { (unsigned char *) "old.test", 8 };
        const gnutls_datum_t range = { (unsigned char[]){ 127, 0, 0, 0, 255, 0, 0, 0 }, 8 };
        gnutls_x509_name_constraints_t constraints;

        must(gnutls_x509_name_constraints_init(&constraints));
        must(gnutls_x509_name_constraints_add_permitted(constraints, GNUTLS_SAN_DNSNAME, &subtree));
        must(gnutls_x509_name_constraints_add_permitted(constraints, GNUTLS_SAN_IPADDRESS, &range));
        must(gnutls_x509_name_constraints_add_excluded(constraints, GNUTLS_SAN_DNSNAME, &old));
        must(gnutls_x509_crt_set_name_constraints(f->ca.certificate, constraints, 1));
        gnutls_x509_name_constraints_deinit(constraints);
        trust_changed_ca(f);
}

static TrustResult result_of_names(Fixture *f, const char *permitted, const char *const *names) {
        permit(f, permitted);
        return result_of(f, "CN=" HOST, names);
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

static void test_constrained_address(Fixture *f, const void *unused) {
        permit(f, "test");
        g_assert_cmpint(result_of(f, "CN=x", (const char *[]){ HOST, "a.old.test", NULL }), ==, TRUST_BAD);
        f->host = "127.0.0.1";
        g_assert_cmpint(result_of(f, "CN=nas", (const char *[]){ f->host, NULL }), !=, TRUST_BAD);
        g_assert_cmpint(result_of(f, "CN=nas", (const char *[]){ f->host, "192.0.2.1", NULL }), ==,
                        TRUST_BAD);
        f->host = "bank.example";
        g_assert_cmpint(result_of(f, "CN=bank.example", (const char *[]){ NULL }), ==, TRUST_BAD);
}

/* GnuTLS 3.7 leaks the name of a constraint that it cannot read, also in its own verification. */
static void ignore_leaks(bool ignore) {
        void (*toggle)(void) = dlsym(RTLD_DEFAULT, ignore ? "__lsan_disable" : "__lsan_enable");

        if (toggle)
                toggle();
}

static void test_unreadable_constraint(Fixture *f, const void *unused) {
        /* Permits the SRVName "test". */
        static const uint8_t constraints[] = { 0x30, 24, 0xa0, 22, 0x30, 20, 0xa0, 18, 6, 8, 0x2b, 6, 1, 5,
                5, 7, 8, 7, 0xa0, 6, 0x16, 4, 't', 'e', 's', 't' };
        Authority middle = authority_new("Middle"), forger = authority_new("Middle");

        ignore_leaks(true);
        must(gnutls_x509_crt_set_extension_by_oid(
                        f->ca.certificate, "2.5.29.30", constraints, sizeof(constraints), 1));
        trust_changed_ca(f);
        must(gnutls_x509_crt_sign2(middle.certificate, f->ca.certificate, f->ca.key, GNUTLS_DIG_SHA256, 0));
        put_der(f->sent + 1, middle.certificate);
        serve(f, &middle, f->now + 100);
        g_assert_cmpint(result_after(f, 0), !=, TRUST_BAD);

        /* The constraint hides no fault. */
        serve(f, &forger, f->now + 100);
        expect_after(f, 0, "a signature is wrong");
        serve(f, &middle, f->now + 100);
        must(gnutls_x509_crt_set_basic_constraints(f->ca.certificate, 1, 0));
        trust_changed_ca(f);
        g_assert_cmpint(result_after(f, 0), ==, TRUST_BAD);
        must(gnutls_x509_crt_set_basic_constraints(f->ca.certificate, 1, 1));
        trust_changed_ca(f);
        g_assert_cmpint(result_after(f, 0), !=, TRUST_BAD);
        must(gnutls_x509_crt_set_key_usage(f->ca.certificate, GNUTLS_KEY_DIGITAL_SIGNATURE));
        trust_changed_ca(f);
        g_assert_cmpint(result_after(f, 0), ==, TRUST_BAD);
        authority_done(&middle);
        authority_done(&forger);
        ignore_leaks(false);
}

static void test_odd_names(Fixture *f, const void *unused) {
        g_autofree char *uri = g_strdup_printf("urn:%0300d", 0);

        g_assert_cmpint(result_of(f, "CN=" HOST ",CN=Users", (const char *[]){ NULL }), ==, TRUST_UNABLE);
        g_assert_cmpint(result_after(f, 101), ==, TRUST_EXPIRED);
        g_assert_cmpint(result_of(f, "CN=bank.test,CN=Users", (const char *[]){ NULL }), ==, TRUST_BAD);
        g_assert_cmpint(result_of(f, "CN=" HOST, (const char *[]){ "bank.test", NULL }), ==, TRUST_BAD);
        g_assert_cmpint(result_of(f, "CN=x", (const char *[]){ "*.test", NULL }), ==, TRUST_BAD);
        g_assert_cmpint(result_of(f, "CN=x", (const char *[]){ uri, HOST, NULL }), !=, TRUST_BAD);
}

static void test_count(Fixture *f, const void *unused) {
        const char *file;

        g_assert_cmpuint(authorities_count(f->authorities, &file), ==, 1);
        g_assert_cmpstr(file, ==, f->file);
        g_assert_true(g_file_set_contents(f->file, "", -1, NULL));
        g_assert_cmpuint(authorities_count(f->authorities, &file), ==, 0);
        expect_after(f, 0, NULL); /* the old ones still serve */
}

static void test_costly_intermediate(Fixture *f, const void *unused) {
        Authority middle = authority_new("Middle");
        _cleanup_(trust_clear) Trust trust = {};
        CostlyKey costly = { .rsa_bits = 8192 };
        gnutls_privkey_t key;

        serve(f, &middle, f->now + 100);
        must(gnutls_privkey_init(&key));
        costly_use_rsa(&costly, middle.certificate, key);
        must(gnutls_x509_crt_sign2(middle.certificate, f->ca.certificate, f->ca.key, GNUTLS_DIG_SHA256, 0));
        put_der(f->sent + 1, middle.certificate);
        trust = authorities_trust(f->authorities, /* ca= */ NULL, &(TlsPeer){ f->sent, 2 }, HOST);
        g_assert_cmpstr(trust.problem, ==, "TLS: the key of a CA is larger than quptime accepts");
        g_assert_cmpuint(n_verified, ==, 0);
        gnutls_privkey_deinit(key);
        authority_done(&middle);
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
        g_test_add("/net/authorities/constrained-address", Fixture, NULL, set_up, test_constrained_address,
                        tear_down);
        g_test_add("/net/authorities/unreadable-constraint", Fixture, NULL, set_up,
                        test_unreadable_constraint, tear_down);
        g_test_add("/net/authorities/odd-names", Fixture, NULL, set_up, test_odd_names, tear_down);
        g_test_add("/net/authorities/count", Fixture, NULL, set_up, test_count, tear_down);
        g_test_add("/net/authorities/costly-intermediate", Fixture, NULL, set_up, test_costly_intermediate,
                        tear_down);
        return g_test_run();
}
