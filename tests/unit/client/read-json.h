/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Lets the daemon of a test serve ReadJson() with its code for the method that is asked for. */

#include <glib.h>
#include <systemd/sd-bus.h>

#include "api/json.h"
#include "api/methods.h"
#include "base/cleanup.h"
#include "base/names.h"

/* Returns the call that a ReadJson() stands for, or else the call itself. A reply to either reaches the
 * client. The caller owns a reference. */
static inline sd_bus_message *call_unwrap(sd_bus_message *call) {
        g_autoptr(GString) json = g_string_new(NULL);
        g_autofree char *text = NULL;
        sd_bus_message *inner;
        const char *name;
        uint64_t cookie;

        if (!sd_bus_message_is_method_call(call, BUS_INTERFACE_MANAGER, BUS_METHOD_READ_JSON))
                return sd_bus_message_ref(call);

        g_assert_cmpint(sd_bus_message_read(call, "s", &name), >, 0);
        g_assert_cmpint(message_read_json(call, "a{sv}", json, &text), >=, 0);
        g_assert_cmpint(sd_bus_message_new_method_call(sd_bus_message_get_bus(call), &inner,
                                        /* destination= */ NULL, BUS_PATH, BUS_INTERFACE_MANAGER, name),
                        >=, 0);
        g_assert_cmpint(message_append_arguments(inner, method_find(name)->arguments, json->str, &text), >=,
                        0);
        if (sd_bus_message_get_sender(call))
                g_assert_cmpint(sd_bus_message_set_sender(inner, sd_bus_message_get_sender(call)), >=, 0);
        g_assert_cmpint(sd_bus_message_get_cookie(call, &cookie), >=, 0);
        g_assert_cmpint(sd_bus_message_seal(inner, cookie, /* timeout_usec= */ 0), >=, 0);
        g_assert_cmpint(sd_bus_message_rewind(inner, /* complete= */ 1), >=, 0);
        return inner;
}

/* Appends the results in the form in which a client asks for those of this method. */
static inline int reply_append_results(
                sd_bus_message *reply, const Method *method, const char *json, char **reterr_text) {
        if (method->flags & METHOD_JSON)
                return sd_bus_message_append(reply, "s", json);
        return message_append_arguments(reply, method->results, json, reterr_text);
}
