/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <errno.h>
#include <string.h>

#include "../kinds.h"
#include "base/limits.h"
#include "model/alert.h"
#include "model/check.h"
#include "model/document.h"
#include "model/observation.h"
#include "wire/codec.h"
#include "wire/frame.h"

/* one of each type of field */
typedef struct Thing {
        char *string;
        bool flag;
        uint64_t count;
        int64_t offset;
        usec_t duration;
        usec_t instant;
        usec_t time;
        int state;
        char **words;
        Check *check;
        GPtrArray *checks;
        char *json;
        bool kept;
} Thing;
DECLARE_OBJECT(Thing, thing);

static const Field thing_fields[] = {
        FIELD(Thing, string, FIELD_STRING, .max = 16),
        FIELD(Thing, flag, FIELD_BOOL),
        FIELD(Thing, count, FIELD_UINT),
        FIELD(Thing, offset, FIELD_INT),
        FIELD(Thing, duration, FIELD_DURATION),
        FIELD(Thing, instant, FIELD_USEC),
        FIELD(Thing, time, FIELD_TIME),
        FIELD(Thing, state, FIELD_ENUM, .names = &check_state_table),
        FIELD(Thing, words, FIELD_STRV, .max = 3),
        FIELD(Thing, check, FIELD_OBJECT, .object = &check_type),
        FIELD(Thing, checks, FIELD_LIST, .object = &check_type, .max = 2),
        FIELD(Thing, json, FIELD_JSON, .max = 32),
        FIELD(Thing, kept, FIELD_BOOL, .flags = FIELD_KEEP_EMPTY),
};
const ObjectType thing_type = OBJECT_TYPE(Thing, "thing", thing_fields);

static Thing *decoded(const char *text) {
        g_autofree char *error = NULL;
        void *object = NULL;
        int r = codec_decode(&thing_type, text, strlen(text), &object, &error);

        if (r < 0)
                g_error("%s: %s", text, error);
        g_assert_null(error);
        return object;
}

static void refused_as(const ObjectType *type, const char *text, const char *why) {
        g_autofree char *error = NULL;
        void *object = NULL;

        g_assert_cmpint(codec_decode(type, text, strlen(text), &object, &error), ==, -EBADMSG);
        g_assert_null(object);
        g_assert_cmpstr(error, ==, why);
}

static void refused(const char *text, const char *why) {
        refused_as(&thing_type, text, why);
}

/* encodes to the same bytes again */
static void same(const char *text) {
        _cleanup_(thing_freep) Thing *thing = decoded(text);
        _cleanup_(thing_freep) Thing *copy = thing_copy(thing);
        g_autofree char *again = codec_encode_text(&thing_type, copy);

        g_assert_cmpstr(again, ==, text);
        g_assert_true(thing_equal(thing, copy));
}

static void test_round_trip(void) {
        same("{\"kept\":false}");
        same("{\"string\":\"a\",\"flag\":true,\"count\":9223372036854775807,\"offset\":-9223372036854775808,"
             "\"duration\":\"1m30s\",\"instant\":17,\"time\":\"2026-05-12T15:01:32.250000Z\",\"state\":"
             "\"down\","
             "\"words\":[\"x\",\"y\"],\"check\":{\"id\":\"c\",\"type\":\"tcp\"},"
             "\"checks\":[{\"type\":\"http\"},{\"name\":\"n\",\"type\":\"icmp\"}],"
             "\"json\":{\"any\": [1, null]},\"kept\":true}");
        same("{\"string\":\"\\\"\\\\\\n\\u0001\x7f\xf0\x9f\x98\x80\",\"kept\":false}");
}

static void test_time_fraction(void) {
        _cleanup_(thing_freep) Thing *thing = decoded("{\"time\":\"2026-05-12T17:01:32+02:00\"}");
        g_autofree char *text = codec_encode_text(&thing_type, thing);

        g_assert_cmpstr(text, ==, "{\"time\":\"2026-05-12T15:01:32Z\",\"kept\":false}");
}

static void test_lenient_order(void) {
        _cleanup_(thing_freep) Thing *thing =
                        decoded(" { \"kept\" : true , \"str\\u0069ng\" : \"b\\/\\u00e9\" , \"flag\" : null,"
                                "\"words\":[],\"checks\":[],\"json\":null } ");

        g_assert_true(thing->kept);
        g_assert_cmpstr(thing->string, ==, "b/\xc3\xa9");
        g_assert_null(thing->words);
        g_assert_null(thing->json);
}

static void test_canonical(void) {
        _cleanup_(thing_freep) Thing *a = decoded("{\"zzz\":1,\"kept\":false,\"flag\":true,\"count\":3}");
        g_autofree char *text = codec_encode_text(&thing_type, a);

        g_assert_cmpstr(text, ==, "{\"flag\":true,\"count\":3,\"kept\":false}");
}

static void test_not_utf8(void) {
        _cleanup_(thing_freep) Thing *thing = thing_new();
        _cleanup_(thing_freep) Thing *back = NULL;
        g_autofree char *text = NULL;

        thing->string = g_strdup("a\xff\xc3z");
        text = codec_encode_text(&thing_type, thing);
        back = decoded(text);
        g_assert_cmpstr(back->string, ==, "a\xef\xbf\xbd\xef\xbf\xbdz");
}

static void test_messages(void) {
        refused("[]", "thing: found a list, expected a mapping");
        refused("{\"string\":1}", "thing.string: found a number, expected a string");
        refused("{\"string\":\"12345678901234567\"}", "thing.string: longer than 16 bytes");
        refused("{\"flag\":1}", "thing.flag: found a number, expected true or false");
        refused("{\"flag\":tru}", "thing.flag: invalid JSON at byte 8: not a JSON value");
        refused("{\"count\":-1}", "thing.count: -1 is negative; use 0 for the default");
        refused("{\"count\":1.0}", "thing.count: invalid JSON at byte 12: not a whole number");
        refused("{\"count\":9223372036854775808}",
                        "thing.count: invalid JSON at byte 27: a number that does not fit into 64 bits");
        refused("{\"count\":\"1\"}", "thing.count: found a string, expected a number");
        refused("{\"duration\":5}", "thing.duration: found a number, expected a duration such as 30s");
        refused("{\"duration\":\"5\"}",
                        "thing.duration: the value is not a duration; write a number with its "
                        "unit, such as 30s, 1h30m or 90d");
        refused("{\"duration\":\"-5s\"}",
                        "thing.duration: the value is negative; omit the field to use the default");
        refused("{\"time\":\"yesterday\"}",
                        "thing.time: the value is not an RFC 3339 time such as 2026-05-12T15:01:32Z");
        refused("{\"state\":\"sideways\"}", "thing.state: the value is not one of unknown, up or down");
        refused("{\"words\":[\"a\",1]}", "thing.words[1]: found a number, expected a string");
        refused("{\"words\":[\"a\",\"b\",\"c\",\"d\"]}", "thing.words: more than 3 entries");
        refused("{\"check\":{\"type\":\"tcp\",\"interval\":\"x\"}}",
                        "thing.check.interval: the value is not a duration; write a number with its unit, "
                        "such "
                        "as 30s, 1h30m or 90d");
        refused("{\"checks\":[{\"type\":\"tcp\"},{}]}", and_kinds("thing.checks[1].type: missing; use "));
        refused("{\"checks\":[{\"type\":\"tcp\"},{\"type\":\"tcp\"},{\"type\":\"tcp\"}]}",
                        "thing.checks: more than 2 entries");
        refused("{\"json\":\"123456789012345678901234567890123\"}", "thing.json: longer than 32 bytes");
        refused("{\"json\":{\"a\":1,\"a\":1}}", "thing.json: invalid JSON at byte 21: a duplicate key");
        refused("{\"kept\":true,\"kept\":true}", "thing: duplicate field kept");
        refused("{\"k\\u0065pt\":true,\"kept\":true}", "thing: duplicate field kept");
        refused("{\"new\":1,\"n\\u0065w\":1}", "thing: invalid JSON at byte 22: a duplicate key");
        refused("{} {}", "thing: invalid JSON at byte 3: more than one value");
        refused_as(&observation_type, "{\"result\":\"ok\"}",
                        "observation.check_id: missing; required for every observation");
        refused_as(&observation_type, "{\"check_id\":\"\",\"result\":\"ok\"}",
                        "observation.check_id: missing; required for every observation");
}

/* the people's mode: all values may be texts */
static void test_people(void) {
        static const char text[] = "{\"string\":\"a\",\"flag\":\"Yes\",\"count\":\"12\",\"offset\":\"-3\","
                                   "\"duration\":\"1ns\",\"time\":\"0001-01-01T00:00:00Z\",\"kept\":false}";
        g_autofree char *error = NULL;
        g_autoptr(GString) again = g_string_new(NULL);
        void *object = NULL;

        g_assert_cmpint(codec_decode_as(&thing_type, text, strlen(text), CODEC_PEOPLE, &object, &error), ==,
                        0);
        codec_encode_as(&thing_type, object, CODEC_PEOPLE, again);
        g_assert_cmpstr(again->str, ==,
                        "{\"string\":\"a\",\"flag\":true,\"count\":12,\"offset\":-3,"
                        "\"duration\":\"1µs\",\"kept\":false}");
        (void) object_free(&thing_type, object);
}

static void refused_of_people(const ObjectType *type, const char *text, unsigned flags, const char *why) {
        g_autofree char *error = NULL;
        void *object = NULL;

        g_assert_cmpint(codec_decode_as(type, text, strlen(text), CODEC_PEOPLE | flags, &object, &error), ==,
                        -EBADMSG);
        g_assert_null(object);
        g_assert_cmpstr(error, ==, why);
}

static void test_people_refused(void) {
        refused_of_people(&thing_type, "[]", 0, "found a list, expected a mapping");
        refused_of_people(
                        &thing_type, "{\"flag\":\"maybe\"}", 0, "flag: the value is neither true nor false");
        refused_of_people(&thing_type, "{\"count\":\"1.5\"}", 0, "count: the value is not a whole number");
        refused_of_people(&thing_type, "{\"count\":\"-1\"}", 0,
                        "count: -1 is negative; use 0 for the default");
        refused_of_people(&thing_type, "{\"checks\":[{\"type\":\"tcp\",\"intervall\":\"5s\"}]}", 0,
                        "checks[0].key 2: no such field \"intervall\"; did you mean \"interval\"?");
        refused_of_people(&thing_type, "{\"checks\":[{\"type\":\"tcp\",\"revision\":5}]}", 0,
                        "checks[0].revision: no such field");
        refused_of_people(&envelope_type, "{\"later\":1}", CODEC_FORMER,
                        "key 1: no such field \"later\"");
        refused_of_people(&alert_type, "{\"type\":\"smtp\",\"smtp_user\":{\"kept\":true}}", 0,
                        "smtp_user: found a mapping, expected a string; if the value is text, put it in "
                        "quotes");
        refused_of_people(&alert_type, "{\"type\":\"smtp\",\"smtp_password\":{\"kept\":false}}", 0,
                        "smtp_password: found a mapping, expected a string, {credential: NAME} or {kept: "
                        "true}");
}

static void test_people_unknown(void) {
        refused_of_people(&check_type, "{\"type\":\"tcp\",\"zzzzzzzz\":{\"x\":1}}", CODEC_FORMER,
                        "key 2: no such field \"zzzzzzzz\"");
        refused_of_people(&check_type, "{\"type\":\"tcp\",\"revision\":5}", CODEC_FORMER,
                        "revision: no such field");
        refused_of_people(&check_type, "{\"type\":null}", 0, and_kinds("type: missing; use "));
}

static void test_people_secrets(void) {
        static const char text[] = "{\"type\":\"smtp\",\"smtp_password\":{\"kept\":true}}";
        _cleanup_(alert_freep) Alert *alert = NULL;
        g_autoptr(GString) again = g_string_new(NULL);
        void *object = NULL;

        g_assert_cmpint(codec_decode_as(&alert_type, text, strlen(text), CODEC_PEOPLE, &object, NULL), ==,
                        0);
        alert = object;
        g_assert_cmpstr(alert->smtp_password, ==, SECRET_KEPT);
        codec_encode_as(&alert_type, alert, CODEC_PEOPLE, again);
        g_assert_cmpstr(again->str, ==, text);
}

static void defaults(const char *text, bool starttls) {
        _cleanup_(alert_freep) Alert *alert = NULL;
        void *object = NULL;

        g_assert_cmpint(codec_decode_as(&alert_type, text, strlen(text), CODEC_PEOPLE | CODEC_NEW, &object,
                                        NULL),
                        ==, 0);
        alert = object;
        g_assert_cmpint(alert->smtp_starttls, ==, starttls);
}

static void test_new(void) {
        defaults("{\"type\":\"smtp\"}", true);
        defaults("{\"type\":\"smtp\",\"smtp_starttls\":false}", false);
        defaults("{\"type\":\"smtp\",\"smtp_starttls\":null}", true);
        defaults("{\"type\":\"discord\"}", false);
}

/* what is named changes, to nothing as well; what is required need not be there */
static void test_update(void) {
        _cleanup_(check_freep) Check *check = check_new();
        static const char text[] = "{\"name\":\"b\",\"interval\":\"soon\",\"alert_ids\":[]}";
        static const char right[] =
                        "{\"name\":\"b\",\"interval\":\"\",\"alert_ids\":[],\"body_match\":null}";
        g_autofree char *again = NULL, *error = NULL;
        bool named[FIELDS_MAX];

        check->type = CHECK_TCP;
        check->name = g_strdup("a");
        check->target = g_strdup("x:1");
        check->interval = 5 * USEC_PER_SEC;
        check->body_match = g_strdup("y");
        check->alert_ids = g_strsplit("one two", " ", -1);

        g_assert_cmpint(codec_update(&check_type, text, strlen(text), check, NULL, &error), ==, -EBADMSG);
        g_assert_true(g_str_has_prefix(error, "interval: the value is not a duration"));
        g_assert_cmpint(codec_update(&check_type, right, strlen(right), check, named, NULL), ==, 0);
        for (size_t i = 0; i < check_type.n_fields; i++) {
                g_autofree char *quoted = g_strdup_printf("\"%s\"", check_type.fields[i].name);

                g_assert_cmpint(named[i], ==, !!strstr(right, quoted));
        }
        again = codec_encode_text(&check_type, check);
        g_assert_cmpstr(again, ==, "{\"name\":\"b\",\"type\":\"tcp\",\"target\":\"x:1\"}");
}

static void test_ignores_unknown(void) {
        static const char text[] = "{\"check_id\":\"c\",\"later\":{\"x\":[]},\"result\":\"failed\"}";
        g_autofree char *again = NULL, *error = NULL;
        void *object = NULL;

        g_assert_cmpint(codec_decode(&observation_type, text, strlen(text), &object, &error), ==, 0);
        again = codec_encode_text(&observation_type, object);
        g_assert_cmpstr(again, ==, "{\"check_id\":\"c\",\"result\":\"failed\"}");
        (void) object_free(&observation_type, object);
}

static void test_truncated(void) {
        static const char text[] = "{\"string\":\"\\u00e9\",\"words\":[\"a\",\"b\"],\"check\":{\"type\":"
                                   "\"tcp\",\"x\":1},"
                                   "\"checks\":[{\"type\":\"http\"}],\"json\":[{}],\"n\":{\"x\":1}}";

        for (size_t n = 0; n < strlen(text); n++) {
                g_autofree char *copy = g_memdup2(text, n);
                void *object;

                g_assert_cmpint(codec_decode(&thing_type, copy, n, &object, NULL), ==, -EBADMSG);
        }
        same("{\"kept\":false}");
}

static void test_depth(void) {
        GString *s = g_string_new("{\"json\":");

        for (unsigned i = 0; i < DEPTH_MAX_JSON; i++)
                g_string_append_c(s, '[');
        for (unsigned i = 0; i < DEPTH_MAX_JSON; i++)
                g_string_append_c(s, ']');
        g_string_append_c(s, '}');
        refused(s->str, "thing.json: invalid JSON at byte 39: nested too deeply");
        g_string_free(s, TRUE);
}

static void test_envelope(void) {
        static const char text[] = "{\"method\":\"ping\",\"id\":7,\"params\":{\"term\":3}}";
        g_autofree char *again = NULL;
        void *object = NULL;

        g_assert_cmpint(codec_decode(&envelope_type, text, strlen(text), &object, NULL), ==, 0);
        g_assert_cmpstr(((Envelope *) object)->params, ==, "{\"term\":3}");
        again = codec_encode_text(&envelope_type, object);
        g_assert_cmpstr(again, ==, text);
        (void) envelope_free(object);
        refused_as(&envelope_type, "{\"id\":-1}", "message.id: -1 is negative; use 0 for the default");
}

/* not a bound, only a figure: printed under --verbose */
static void test_speed(void) {
        static const char text[] =
                        "{\"check_id\":\"5b0c3a52-6f0e-4d3c-9b57-0c9a3f1d2e4b\",\"revision\":17,\"round\":4,"
                        "\"result\":\"failed\",\"detail\":\"connect: connection refused by the target\","
                        "\"address\":\"192.0.2.10\",\"age\":15000,\"total\":30000,\"resolve\":100,"
                        "\"connect\":200,"
                        "\"tls\":3000,\"first_byte\":4000}";
        const unsigned n = 20000;
        GString *s = g_string_new(NULL);
        void *object = NULL;
        double decode, encode;

        g_test_timer_start();
        for (unsigned i = 0; i < n; i++) {
                g_assert_cmpint(codec_decode(&observation_type, text, strlen(text), &object, NULL), ==, 0);
                if (i + 1 < n)
                        (void) object_free(&observation_type, object);
        }
        decode = g_test_timer_elapsed();
        g_test_timer_start();
        for (unsigned i = 0; i < n; i++) {
                g_string_truncate(s, 0);
                codec_encode(&observation_type, object, s);
        }
        encode = g_test_timer_elapsed();
        g_assert_cmpstr(s->str, ==, text);
        g_test_message("%zu bytes: decode %.2f us, encode %.2f us", strlen(text), decode * 1e6 / n,
                        encode * 1e6 / n);
        (void) object_free(&observation_type, object);
        g_string_free(s, TRUE);
}

static void test_error_in_parts(void) {
        static const char *const cases[][4] = {
                /* JSON, field, key, text */
                { "{\"checks\":[{\"type\":\"tcp\",\"ip\":\"x\"}]}", "checks[0].ip", NULL,
                                "the value is not a whole number" },
                { "{\"checks\":[{\"type\":\"tcp\",\"key 1: x\":1}]}", "checks[0]", "key 1: x",
                                "no such field" },
                { "{\"zzzzzzzz\":1}", NULL, "zzzzzzzz", "no such field \"zzzzzzzz\"" },
                { "{\"alerts\":[{\"type\":\"ntfy\",\"topic\":{\"kept\":\"x\"}}]}", "alerts[0]", "topic",
                                "the value is neither true nor false" },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                _cleanup_(diagnostic_freep) Diagnostic *diagnostic = NULL;
                g_autofree char *text = NULL, *alone = NULL;
                void *document = NULL;

                g_assert_cmpint(codec_decode_input(&document_type, cases[i][0], strlen(cases[i][0]), 0,
                                                &document, &diagnostic, &text),
                                ==, -EBADMSG);
                g_assert_cmpstr(diagnostic->field, ==, cases[i][1]);
                g_assert_cmpstr(diagnostic->key, ==, cases[i][2]);
                g_assert_cmpstr(diagnostic->text, ==, cases[i][3]);
                (void) codec_decode_as(&document_type, cases[i][0], strlen(cases[i][0]), CODEC_PEOPLE,
                                &document, &alone);
                g_assert_cmpstr(text, ==, alone);
        }
}

int main(int argc, char *argv[]) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/wire/codec/round-trip", test_round_trip);
        g_test_add_func("/wire/codec/time-fraction", test_time_fraction);
        g_test_add_func("/wire/codec/lenient-order", test_lenient_order);
        g_test_add_func("/wire/codec/canonical", test_canonical);
        g_test_add_func("/wire/codec/not-utf8", test_not_utf8);
        g_test_add_func("/wire/codec/messages", test_messages);
        g_test_add_func("/wire/codec/people/texts", test_people);
        g_test_add_func("/wire/codec/people/refused", test_people_refused);
        g_test_add_func("/wire/codec/people/unknown", test_people_unknown);
        g_test_add_func("/wire/codec/people/secrets", test_people_secrets);
        g_test_add_func("/wire/codec/people/new", test_new);
        g_test_add_func("/wire/codec/people/update", test_update);
        g_test_add_func("/wire/codec/ignores-unknown", test_ignores_unknown);
        g_test_add_func("/wire/codec/truncated", test_truncated);
        g_test_add_func("/wire/codec/depth", test_depth);
        g_test_add_func("/wire/codec/envelope", test_envelope);
        g_test_add_func("/wire/codec/speed", test_speed);
        g_test_add_func("/codec/error-in-parts", test_error_in_parts);
        return g_test_run();
}
