/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <errno.h>
#include <string.h>

#include "api/suggestion.h"
#include "config/connection-string.h"
#include "config/normalize.h"
#include "config/secrets.h"
#include "config/validate.h"

/* "kind target user password database tls warning", with "-" for a missing part */
static char *describe(const char *text) {
        _cleanup_(connection_string_done) ConnectionString string = {};

        g_assert_cmpint(connection_string_split(text, &string, NULL), ==, 0);
        return g_strdup_printf("%s %s %s %s %s%s%s", check_kind_to_string(string.kind), string.target,
                        string.user ?: "-", string.password ?: "-", string.database ?: "-",
                        string.tls ? " tls" : "", string.warning ? " warning" : "");
}

static void test_parts(void) {
        static const char *const cases[][2] = {
                { "postgres://db", "postgres db - - -" },
                { " PostgreSQL://ann:pw@db:6432/shop?sslmode=disable\n", "postgres db:6432 ann pw shop" },
                { "postgresql+psycopg2://ann@immich_postgres/", "postgres immich_postgres ann - -" },
                { "postgres://a%40b:p%2Fw%20%C3%BC@[::1]:1/my%20shop",
                                "postgres [::1]:1 a@b p/w ü my shop" },
                { "postgres://ann:p@s:s/w#o?rd@db/shop", "postgres db ann p@s:s/w#o?rd shop" },
                { "postgres://ann:1234/x@db", "postgres db ann 1234/x -" },
                { "postgres://ann:100%sure@db", "postgres db ann 100%sure -" },
                { "postgres://ann:%01kept@db", "postgres db ann %01kept -" },
                { "postgres:///shop?host=::1&port=2&ssl=true", "postgres [::1]:2 - - shop" },
                { "postgres://db?sslmode=verify-full&sslrootcert=ca.pem", "postgres db - - - warning" },
                { "host=db user = ann password='a \\' b' dbname=shop", "postgres db ann a ' b shop" },
                { "jdbc:mysql://db:3306/shop?user=a@b&password=c@d", "mysql db:3306 a@b c@d shop" },
                { "mariadb://ann:@db:/shop", "mysql db ann - shop" },
                { "postgis://db", "postgres db - - -" },
                { "'postgres://ann:pw@db/shop'", "postgres db ann pw shop" },
                { "DATABASE_URL=mysql://ann:p=w@db", "mysql db ann p=w -" },
                { "export PG_DSN=\"host=db password='a b'\"\n", "postgres db - a b -" },
                { "REDIS_URL: 'redis://cache'", "redis cache - - -" },
                { "user=ann password=a;host=b; host=db", "postgres db ann a;host=b; -" },
                { "postgres://ann:${POSTGRES_PASSWORD}@db",
                                "postgres db ann ${POSTGRES_PASSWORD} - warning" },
                { "postgres://ann:$ecret@db", "postgres db ann $ecret -" },
                { "redis://:pw@cache/0", "redis cache - pw -" },
                { "redis://pw@cache", "redis cache - pw -" },
                { "rediss://default:pw@cache:6380", "redis cache:6380 default pw - tls" },
                { "mqtts://ann:pw@broker", "mqtt broker - - - tls warning" },
                { "mongodb://db/admin?replicaSet=a&tls=true", "mongodb db - - - tls" },
                { "grpc://orders:50051/", "grpc orders:50051 - - -" },
                { "GRPCS://[::1]", "grpc [::1]:443 - - - tls" },
                { "grpcs://ann:pw@orders:1", "grpc orders:1 - - - tls warning" },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                g_autofree char *described = describe(cases[i][0]);

                g_assert_cmpstr(described, ==, cases[i][1]);
        }
}

static Check *normalized(CheckKind kind, const char *target) {
        Check *check = check_copy(&(Check){ .name = "db", .type = kind, .target = (char *) target });

        object_normalize(&check_type, check);
        return check;
}

static void test_refusals(void) {
        static const struct {
                CheckKind kind;
                const char *target, *problem;
        } cases[] = {
                { CHECK_POSTGRES, "postgres://ann:hush", "no valid port" },
                { CHECK_POSTGRES, "postgres://ann:hush@", "names no host" },
                { CHECK_POSTGRES, "postgres://ann:12?a=hush@db", "ambiguous" },
                { CHECK_POSTGRES, "postgres://ann:hush@a:1,b:2/shop", "several hosts" },
                { CHECK_POSTGRES, "postgres://ann:hush@db\t/shop", "control character" },
                { CHECK_POSTGRES, "host=/run/postgresql password=hush", "socket file" },
                { CHECK_POSTGRES, "host=db password=a hush", "KEY=VALUE" },
                { CHECK_POSTGRES, "host=db password='hush", "KEY=VALUE" },
                { CHECK_POSTGRES, "mysql://ann:hush@db", "of the type mysql" },
                { CHECK_POSTGRES, "quptime_join_hush", "not a host" },
                { CHECK_POSTGRES, "quptime_secret_hush", "not a host" },
                { CHECK_MYSQL, "ann:hush@tcp(db)/shop", "not a host" },
                { CHECK_MONGODB, "mongodb+srv://ann:hush@cluster.example.com", "_mongodb._tcp" },
                { CHECK_HTTP, "mongodb+srv://ann:hush@cluster.example.com", "_mongodb._tcp" },
                { CHECK_REDIS, "redis+sentinel://:hush@cache", "scheme with a +" },
                { CHECK_POSTGRES, "Host=db;Username=ann;Password=hush", ".NET" },
                { CHECK_POSTGRES, "User ID=ann;Password=hush;Host=db", ".NET" },
                { CHECK_MYSQL, "Server=db;Uid=ann;Pwd=hush;", ".NET" },
                { CHECK_MYSQL, "Host=db;Uid=ann;Pwd=hush;", ".NET" },
                { CHECK_GRPC, "grpc://orders", "names no port" },
                { CHECK_GRPC, "grpcs://orders/shop.Orders", "has a path" },
                { CHECK_GRPC, "grpcs://orders?service=shop.Orders", "names a service" },
                { CHECK_HTTP, "grpc://orders:50051", "of the type grpc" },
                { CHECK_TCP, "redis://:hush@cache", "of the type redis" },
                { CHECK_HTTP, "redis://:hush@cache", "of the type redis" },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                _cleanup_(check_freep) Check *check = normalized(cases[i].kind, cases[i].target);
                _cleanup_(diagnostic_freep) Diagnostic *refusal = NULL;
                g_autofree char *name = suggestion_name(cases[i].target);

                g_test_message("%zu", i);
                g_assert_cmpint(check_validate(check, &refusal), ==, -EINVAL);
                g_assert_nonnull(strstr(refusal->text, cases[i].problem));
                g_assert_null(strstr(refusal->text, "hush"));
                g_assert_true(!strstr(name, "hush") || g_str_has_prefix(name, "quptime_"));
        }
}

static void test_default_ports(void) {
        static const struct {
                CheckKind kind;
                const char *typed, *stored;
        } cases[] = {
                { CHECK_POSTGRES, "immich_postgres", "immich_postgres:5432" },
                { CHECK_MYSQL, "mariadb://[::1]/shop", "[::1]:3306" },
                { CHECK_REDIS, "rediss://:pw@cache", "cache:6379" },
                { CHECK_MQTT, "mqtt://broker", "broker:1883" },
                { CHECK_MQTT, "mqtts://broker", "broker:8883" },
                { CHECK_MONGODB, "db:1", "db:1" },
                { CHECK_GRPC, "grpcs://orders", "orders:443" },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                _cleanup_(check_freep) Check *check = normalized(cases[i].kind, cases[i].typed);

                g_assert_cmpstr(check->target, ==, cases[i].stored);
                g_assert_false(check->insecure);
                g_assert_cmpint(check_validate(check, NULL), ==, 0);
        }
}

static void test_logins(void) {
        Check check = { .name = "db", .type = CHECK_REDIS, .target = "db:1", .password = "pw" };

        g_assert_cmpint(check_validate(&check, NULL), ==, 0);
        check.type = CHECK_MYSQL;
        g_assert_cmpint(check_validate(&check, NULL), ==, -EINVAL);
        check.user = "team:ann";
        g_assert_cmpint(check_validate(&check, NULL), ==, 0);
        check.database = "a\tb";
        g_assert_cmpint(check_validate(&check, NULL), ==, -EINVAL);
        check.database = NULL;
        check.name = "mysql://ann:pw@db";
        g_assert_cmpint(check_validate(&check, NULL), ==, -EINVAL);
}

/* 1.7.0 did not know these schemes, so it may have stored such names. */
static void test_later_schemes_as_names(void) {
        char *const names[] = { "pgsql://db", "postgis://db", "jdbc:pgsql://db/shop" };

        for (size_t i = 0; i < G_N_ELEMENTS(names); i++) {
                const Check check = { .name = names[i],
                        .type = CHECK_POSTGRES,
                        .target = "db:1",
                        .user = names[i],
                        .database = names[i] };

                g_assert_cmpint(connection_string_kind(names[i]), ==, CHECK_POSTGRES);
                g_assert_cmpint(check_validate(&check, NULL), ==, 0);
        }
}

static bool keeps_password(Check edited) {
        const Check base = { .type = CHECK_REDIS, .target = "a:1", .password = "pw", .tls = true };
        _cleanup_(check_freep) Check *check = NULL;
        const Field *field;

        edited.type = CHECK_REDIS;
        edited.password = SECRET_KEPT;
        check = check_copy(&edited);
        object_normalize(&check_type, check);
        return secret_resolve(&check_type, check, &base, &field) == 0;
}

static void test_kept_password(void) {
        g_assert_true(keeps_password((Check){ .target = "a:1", .tls = true, .user = "ann" }));
        g_assert_true(keeps_password((Check){ .target = "rediss://a:1" }));
        g_assert_false(keeps_password((Check){ .target = "rediss://b:1" }));
        g_assert_false(keeps_password((Check){ .target = "a:2", .tls = true }));
        g_assert_false(keeps_password((Check){ .target = "a:1" }));
        g_assert_false(keeps_password((Check){ .target = "a:1", .tls = true, .insecure = true }));
        g_assert_false(keeps_password((Check){ .target = "a:1", .tls = true, .ca = "other" }));
        g_assert_false(keeps_password(
                        (Check){ .target = "a:1", .tls = true, .resolvers = (char *[]){ "::1", NULL } }));
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/config/connection-string/parts", test_parts);
        g_test_add_func("/config/connection-string/refusals", test_refusals);
        g_test_add_func("/config/connection-string/default-ports", test_default_ports);
        g_test_add_func("/config/connection-string/logins", test_logins);
        g_test_add_func("/config/connection-string/later-schemes-as-names", test_later_schemes_as_names);
        g_test_add_func("/config/connection-string/kept-password", test_kept_password);
        return g_test_run();
}
