/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* D-Bus messages and JSON say the same. */

#include <sys/socket.h>

#include "api/json.h"
#include "api/methods.h"
#include "base/names.h"
#include "model/info.h"
#include "read-object.h"
#include "wire/codec.h"

static sd_bus *bus; /* nobody is at its other end: messages are only made */

static sd_bus_message *new_message(void) {
        sd_bus_message *m = NULL;

        g_assert_cmpint(sd_bus_message_new_method_call(
                                        bus, &m, BUS_NAME, BUS_PATH, BUS_INTERFACE_MANAGER, "X"),
                        >=, 0);
        return m;
}

static void seal(sd_bus_message *m) {
        g_assert_cmpint(sd_bus_message_seal(m, 1, 0), >=, 0);
        g_assert_cmpint(sd_bus_message_rewind(m, true), >=, 0);
}

static void test_arguments(void) {
        static const char arguments[] =
                        "s id_or_name, a{sv} fields, aa{sv} rows, as names, b flag, t number";
        static const char json[] =
                        "{\"id_or_name\":\"caf\\u00e9 \\\"x\\\"\","
                        "\"fields\":{\"interval\":\"30s\",\"port\":25,\"on\":true,\"to\":[\"a\",\"b\"],"
                        "\"password\":{\"kept\":true},\"rows\":[{\"name\":\"x\"}]},"
                        "\"rows\":[{},{\"a\":\"b\"}],\"names\":[\"x\"],\"flag\":true,\"number\":7}";
        static const char written[] =
                        "{\"id_or_name\":\"café \\\"x\\\"\","
                        "\"fields\":{\"interval\":\"30s\",\"port\":25,\"on\":true,\"to\":[\"a\",\"b\"],"
                        "\"password\":{\"kept\":true},\"rows\":[{\"name\":\"x\"}]},"
                        "\"rows\":[{},{\"a\":\"b\"}],\"names\":[\"x\"],\"flag\":true,\"number\":7}";
        _cleanup_(sd_bus_message_unrefp) sd_bus_message *m = new_message(), *empty = new_message();
        g_autoptr(GString) text = g_string_new(NULL), nothing = g_string_new(NULL);

        g_assert_cmpint(message_append_arguments(m, arguments, json, NULL), ==, 0);
        seal(m);
        g_assert_cmpstr(sd_bus_message_get_signature(m, true), ==, "sa{sv}aa{sv}asbt");
        g_assert_cmpint(message_read_arguments(m, arguments, text, NULL), ==, 0);
        g_assert_cmpstr(text->str, ==, written);

        g_assert_cmpint(message_append_arguments(empty, arguments, NULL, NULL), ==, 0);
        seal(empty);
        g_assert_cmpint(message_read_arguments(empty, arguments, nothing, NULL), ==, 0);
        g_assert_cmpstr(nothing->str, ==,
                        "{\"id_or_name\":\"\",\"fields\":{},\"rows\":[],\"names\":[],\"flag\":false,"
                        "\"number\":0}");
}

static void test_refused(void) {
        static const char *const wrong[] = {
                "",
                "[]",
                "{\"fields\":7}",
                "{\"fields\":{\"a\":null}}",
                "{\"fields\":{\"a\":-1}}",
                "{\"fields\":{\"a\":1.5}}",
                "{\"fields\":{\"a\":[1]}}",
                "{\"fields\":{\"a\":[\"b\",{}]}}",
                "{\"fields\":{\"a\":\"b\"}",
                "{\"fields\":{\"a\" \"b\"}}",
        };

        for (size_t i = 0; i < G_N_ELEMENTS(wrong); i++) {
                _cleanup_(sd_bus_message_unrefp) sd_bus_message *m = new_message();
                g_autofree char *text = NULL;

                g_test_message("%s", wrong[i]);
                g_assert_cmpint(message_append_arguments(m, "a{sv} fields", wrong[i], &text), ==, -EBADMSG);
                g_assert_nonnull(text);
        }
}

static void test_types(void) {
        _cleanup_(sd_bus_message_unrefp) sd_bus_message *m = new_message();
        g_autoptr(GString) json = g_string_new(NULL);
        g_autofree char *text = NULL;

        g_assert_cmpint(sd_bus_message_append(m, "a{sv}a{sv}a{sv}", 4, "y", "y", 1, "i", "i", -2, "u", "u",
                                        3, "x", "x", (int64_t) -4, 1, "half", "d", 0.5, 1, "big", "t",
                                        UINT64_MAX),
                        >=, 0);
        seal(m);
        g_assert_cmpint(message_read_json(m, "a{sv}", json, NULL), >=, 0);
        g_assert_cmpstr(json->str, ==, "{\"y\":1,\"i\":-2,\"u\":3,\"x\":-4}");
        g_assert_cmpint(message_read_json(m, "a{sv}", json, &text), ==, -EBADMSG);
        g_assert_cmpstr(text, ==, "half: unsupported type \"d\", expected s, b, t, as, a{sv} or aa{sv}");
}

/* An object that the daemon shows arrives as it was, with its empty fields in their types. */
static void test_objects(void) {
        static const char *const members[] = { "{\"id\":\"c-1\",\"name\":\"\",\"type\":\"tcp\",",
                "\"interval\":\"1m30s\"", "\"timeout\":\"0s\"", "\"alert_ids\":[]", "\"disabled\":false",
                "\"revision\":12", "\"state\":\"down\"", "\"since\":\"2023-11-14T22:13:20.123456Z\"",
                "\"ok\":1,\"total\":0", "\"stale_since\":\"\"", "\"alerts\":[]" };
        _cleanup_(check_info_freep) CheckInfo *info = check_info_new();
        _cleanup_(sd_bus_message_unrefp) sd_bus_message *m = new_message();
        g_autoptr(GString) json = g_string_new(NULL);
        void *back = NULL;

        info->check.id = g_strdup("c-1");
        info->check.type = CHECK_TCP;
        info->check.interval = 90 * USEC_PER_SEC;
        info->check.revision = 12;
        info->check.order = 3; /* not shown */
        info->state = CHECK_DOWN;
        info->since = 1700000000123456;
        info->ok = 1;
        g_assert_cmpint(message_append_object(m, &check_info_type, info), >=, 0);
        g_assert_cmpint(message_append_object(m, &check_info_type, info), >=, 0);
        seal(m);
        g_assert_cmpint(message_read_json(m, "a{sv}", json, NULL), >=, 0);
        for (size_t i = 0; i < check_info_type.n_fields; i++) {
                const Field *field = &check_info_type.fields[i];
                g_autofree char *key = g_strdup_printf("\"%s\":", field->name);
                bool hidden = (field->flags & (FIELD_INTERNAL | FIELD_SHOWN)) == FIELD_INTERNAL;

                g_assert_cmpint(!strstr(json->str, key), ==, hidden);
        }
        for (size_t i = 0; i < G_N_ELEMENTS(members); i++)
                g_assert_nonnull(strstr(json->str, members[i]));
        g_assert_cmpint(message_read_object(m, &check_info_type, &back, NULL), >=, 0);
        info->check.order = 0;
        g_assert_true(check_info_equal(info, back));
        (void) check_info_free(back);
}

int main(int argc, char *argv[]) {
        int fds[2];

        g_test_init(&argc, &argv, NULL);
        g_assert_cmpint(socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0, fds), ==, 0);
        g_assert_cmpint(sd_bus_new(&bus), >=, 0);
        g_assert_cmpint(sd_bus_set_fd(bus, fds[0], fds[0]), >=, 0);
        g_assert_cmpint(sd_bus_start(bus), >=, 0);
        g_test_add_func("/bus/json/arguments", test_arguments);
        g_test_add_func("/bus/json/refused", test_refused);
        g_test_add_func("/bus/json/types", test_types);
        g_test_add_func("/bus/json/objects", test_objects);
        return g_test_run();
}
