/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "bus/token-rows.h"

#include <assert.h>

#include "bus/internal.h"
#include "cluster/periods.h"
#include "config/json-entries.h"
#include "wire/codec.h"
#include "wire/json-writer.h"

static void append_duration(GString *json, usec_t duration) {
        g_autofree char *text = usec_to_short_duration(duration);

        codec_append_text(json, text);
}

static void append_field(GString *json, const Field *field, const void *object) {
        codec_append_name(json, field->name);
        if (field->type == FIELD_DURATION)
                append_duration(json, *FIELD_AT(const usec_t, field, object));
        else
                codec_encode_field(field, object, CODEC_SHOWN, json);
}

/* Appends the named fields to an open object, also empty ones. names ends with NULL. */
static void append_fields(
                GString *json, const ObjectType *type, const void *object, const char *const *names) {
        for (; *names; names++)
                append_field(json, object_field(type, *names), object);
}

/* Only what was sent. A client such as Terraform takes every addition for a drift. */
static void append_settings(GString *json, const ObjectType *type, const void *object) {
        for (const Field *field = type->fields; field < type->fields + type->n_fields; field++) {
                const bool is_readable = field->flags & FIELD_TOKEN && !(field->flags & FIELD_SECRET);

                if (is_readable &&
                                (field->flags & FIELD_KEEP_EMPTY || !object_field_is_empty(field, object)))
                        append_field(json, field, object);
        }
}

void token_append_status(GString *json, Bus *bus, const ApiToken *token, const void *object) {
        _cleanup_(check_info_freep) CheckInfo *info = check_info_new();
        const Check *check = object;

        assert(json);
        assert(bus);
        assert(check);

        info->check.name = g_strdup(check->name);
        info->check.tags = g_strdupv(check->tags);
        show_check_state(bus, check, info);

        json_writer_begin_object(json);
        append_fields(json, &check_info_type, info, token_status_fields);
        json_writer_end_object(json);
}

void token_append_check(GString *json, Bus *bus, const ApiToken *token, const void *object) {
        g_auto(GStrv) entries = NULL;
        g_autofree char *masked = NULL;
        Check sent;

        assert(json);
        assert(token);
        assert(object);

        entries = json_entries_join(object);
        sent = *(const Check *) object;
        sent.json = entries;
        if (!sent.sent_by_token) { /* cluster/owned-fields.h */
                masked = check_target_masked(&sent);
                sent.target = masked;
                sent.headers = NULL;
        }
        if (!api_token_may_probe_any(token)) /* the master has turned it off */
                sent.follow = FOLLOW_ON;

        json_writer_begin_object(json);
        append_settings(json, &check_type, &sent);
        json_writer_end_object(json);
}

void token_append_window(GString *json, Bus *bus, const ApiToken *token, const void *object) {
        _cleanup_(maintenance_info_freep) MaintenanceInfo *info = NULL;

        assert(json);
        assert(bus);
        assert(object);

        info = periods_of_window(manager_value(bus->manager), object, manager_time(bus->manager));
        json_writer_begin_object(json);
        append_settings(json, &maintenance_type, object);
        append_fields(json, &maintenance_info_type, info, token_window_fields);
        json_writer_end_object(json);
}

void token_append_not_up(GString *json, const NotUp *row) {
        assert(json);
        assert(row);

        json_writer_begin_object(json);
        append_fields(json, &not_up_type, row, not_up_token_fields);
        json_writer_end_object(json);
}
