/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "api/json.h"
#include "wire/codec.h"

/* The reverse of message_append_object(). */
static inline int message_read_object(
                sd_bus_message *m, const ObjectType *type, void **ret, char **reterr_text) {
        g_autoptr(GString) json = g_string_sized_new(1024);
        int r;

        r = message_read_json(m, "a{sv}", json, reterr_text);
        return r < 0 ? r : codec_decode_as(type, json->str, json->len, CODEC_SHOWN, ret, reterr_text);
}
