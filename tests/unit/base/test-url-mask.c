/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <errno.h>
#include <glib.h>

#include "base/url-mask.h"

#define KEY "Zq83hVt0pLx29WmKd7Ra"
#define OTHER "9f8e7d6c5b4a39281706f5e4d3c2b1a0"

static void test_keys(void) {
        static const char *const cases[][2] = {
                { "https://a/v1/" KEY "/health?api_key=" KEY, "https://a/v1/***/health?api_key=***" },
                { "https://a/?q=shoes&apiKey=x&page=2", "https://a/?q=shoes&apiKey=***&page=2" },
                { "https://a?access_token=a/b;c&sig=1&db.pass=2&key[]=3",
                                "https://a?access_token=***&sig=***&db.pass=***&key[]=***" },
                { "https://a/?appid=" OTHER "&units=metric", "https://a/?appid=***&units=metric" },
                { "https://a/?" KEY, "https://a/?***" },
                { "https://a/?code=q3Zx/8Lk+T0p/Vb7Yw==&n=1", "https://a/?code=***&n=1" },
                { "https://a/" KEY "==", "https://a/***" },
                { "https://a/#/x?token=abc", "https://a/#/x?token=***" },
                { "https://a/p;jsessionid=" OTHER, "https://a/p;jsessionid=***" },
                { "https://a/?to=https://b/?key=abc", "https://a/?to=https://b/?key=***" },
                { "https://a/token/a1b2c3d4", "https://a/token/***" },
                { "https://a/Ab3dE5fG7hJ9", "https://a/***" },
                { "https://a/bot123456:AAHdqTcvCH1vGWJxfSeofSAs0K5PALDsaw", "https://a/***" },
                { "https://a/6f1c2a34-9d0b-4b7e-8a55-0c1d2e3f4a5b", "https://a/***" },
                { "https://u:p@a/?key=1", "https://u:p@a/?key=***" },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                g_autofree char *masked = url_mask_keys(cases[i][0]), *twice = url_mask_keys(masked);
                g_autofree char *in_text = g_strdup_printf("see (%s).", cases[i][0]);
                g_autofree char *shown = text_mask_keys(in_text),
                                *expected = g_strdup_printf("see (%s).", masked);
                g_autofree char *restored = NULL;

                g_assert_cmpstr(masked, ==, cases[i][1]);
                g_assert_cmpstr(twice, ==, masked);
                g_assert_cmpstr(shown, ==, expected);
                g_assert_cmpint(url_restore_keys(masked, cases[i][0], &restored), ==, 0);
                g_assert_cmpstr(restored, ==, cases[i][0]);
        }
}

static void test_ordinary(void) {
        static const char *const urls[] = { "", "db.example.org:5432", "https://a/search?q=shoes&page=2",
                "https://a/products/B07XJ8C8F5", "https://a/watch?v=dQw4w9WgXcQ",
                "https://a/?keyword=x&bypass=cache&author=ann&token_type=bearer&key=",
                "https://a/.well-known/openid-configuration", "https://a/auth/login",
                "https://a/token/refresh", "https://a/blog/2024/how-to-install-debian-12",
                "https://a/debian-12.5.0-amd64-netinst.iso",
                "https://a/api/v1alpha1/healthcheck?since=2024-01-01T00:00:00Z",
                "https://a/orders/123456789", "https://a/actuator/health/readinessState",
                "https://a/_cluster/health?wait_for_status=yellow", "https://a/?path=/products/B07XJ8C8F5",
                "https://a/?next=https%3A%2F%2Fexample.com%2Faccount",
                "https://a/?utm_source=newsletter&utm_campaign=spring_sale_2024",
                "https://9f8e7d6c5b4a39281706f5e4d3c2b1a0.example/" };

        for (size_t i = 0; i < G_N_ELEMENTS(urls); i++) {
                g_autofree char *masked = url_mask_keys(urls[i]);

                g_assert_cmpstr(masked, ==, urls[i]);
        }
}

static void test_restore(void) {
        static const char *const cases[][3] = {
                /* stored, written back, result */
                { "https://a/?key=1&token=2", "https://a/b?n=3&token=***&key=***",
                                "https://a/b?n=3&token=2&key=1" },
                { "https://a/?key=1&token=2", "https://a/?key=new&token=***", "https://a/?key=new&token=2" },
                { "https://a/" KEY "/" OTHER, "https://a/v2/" OTHER "/***",
                                "https://a/v2/" OTHER "/" OTHER },
                { "https://a/?q=***&key=1", "https://a/b?q=***&key=***", "https://a/b?q=***&key=1" },
                { "https://a/" KEY "/" OTHER, "https://a/***", NULL },
                { "https://a/?key=1", "https://a/?q=***", NULL },
                { "https://a/?key=1", "https://a/***", NULL },
                { "https://a/", "https://a/?key=***", NULL },
                { "https://a/token/a1b2c3d4", "https://a/other/***", NULL },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                g_autofree char *restored = NULL;

                g_assert_cmpint(url_restore_keys(cases[i][1], cases[i][0], &restored), ==,
                                cases[i][2] ? 0 : -ENOKEY);
                g_assert_cmpstr(restored, ==, cases[i][2]);
        }
}

static void test_texts(void) {
        static const char *const cases[][2] = {
                { "mysql:\\/\\/shop:plum@db\\/orders", "mysql:\\/\\/***@db\\/orders" },
                { "a:\\\\/\\\\/shop:plum@db#" KEY, "a:\\\\/\\\\/***@db#***" },
                { "via http://ann:S@S@a.example/x@y", "via http://***@a.example/x@y" },
                { "https://ann:S/S@a.example/x", "https://***@a.example/x" },
                { "https://ann:2024#S@a.example/x", "https://***@a.example/x" },
                { "https://ann:S/S?S@a.example/x", "https://***@a.example/x" },
                { "redirect to \"/login?token=S\": refused", "redirect to \"/login?token=***\": refused" },
                { "login.php?pw=S, then /" KEY "?n=1", "login.php?pw=***, then /***?n=1" },
                { "check_http -u '/p/" KEY "' -v", "check_http -u '/p/***' -v" },
                { "check_http --url=/" KEY, "check_http --url=/***" },
                { "check_disk -p /mnt/" OTHER, "check_disk -p /mnt/" OTHER },
                { "{\"a\":\"https:\\/\\/a\\/" KEY "\",\"b\":\"/?key=S\"}",
                                "{\"a\":\"https:\\/\\/a\\/***\",\"b\":\"/?key=***\"}" },
                { "one /a?key=S\ntwo /b?key=S", "one /a?key=***\ntwo /b?key=***" },
                { "Is it up? See #12, a/b? and ?/3.", "Is it up? See #12, a/b? and ?/3." },
                /* cut */
                { "reply: \"mysql://shop:plum-44\"", "reply: \"mysql://***\"" },
                { "mysql://shop:4417…", "mysql://***" },
                { "mysql://shop:pl/um", "mysql://***" },
                { "https://t0ken…", "https://***" },
                { "failed: …op:plum@db/orders …ken=S …and more", "failed: …***@db/orders …*** …and more" },
                { "(to http://a:80) http://a: no http://a:80/b… http://[::1]:80",
                                "(to http://a:80) http://a: no http://a:80/b… http://[::1]:80" },
                { "http://nas:5232/joe@example.com/", "http://nas:5232/joe@example.com/" },
                { NULL, "" },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                g_autofree char *masked = text_mask_urls(cases[i][0]);

                g_assert_cmpstr(masked, ==, cases[i][1]);
        }
}

static void test_echoes(void) {
        static const char *const cases[][2] = {
                { "Cannot GET /v1/" KEY, "Cannot GET /v1/***" },
                { "no key 'plum/tree', nor plum%2Ftree", "no key '***', nor ***" },
                { "unknown key Zq83hVt0…", "unknown key ***…" },
                { "none of Zq83hVt0 and Zq", "none of Zq83hVt0 and Zq" },
        };
        g_auto(GStrv) keys = url_keys("https://a/" KEY "?key=plum%2Ftree&auth=none");

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                g_autofree char *masked = text_mask_echoes(cases[i][0], keys);

                g_assert_cmpstr(masked, ==, cases[i][1]);
        }
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/url-mask/keys", test_keys);
        g_test_add_func("/url-mask/ordinary", test_ordinary);
        g_test_add_func("/url-mask/restore", test_restore);
        g_test_add_func("/url-mask/texts", test_texts);
        g_test_add_func("/url-mask/echoes", test_echoes);
        return g_test_run();
}
