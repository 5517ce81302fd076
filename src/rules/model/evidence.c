/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/evidence.h"

#include <string.h>

#include "base/limits.h"
#include "base/list.h"

static const Field server_facts_fields[] = {
        FIELD(ServerFacts, route, FIELD_STRING, .max = DETAIL_MAX_BYTES),
        FIELD(ServerFacts, addresses, FIELD_STRING, .max = EVIDENCE_VALUE_MAX_BYTES),
        FIELD(ServerFacts, certificate, FIELD_STRING, .max = EVIDENCE_VALUE_MAX_BYTES),
        FIELD(ServerFacts, headers, FIELD_STRV, .max = EVIDENCE_HEADERS_MAX),
        FIELD(ServerFacts, was_connected, FIELD_BOOL),
};
const ObjectType server_facts_type = OBJECT_TYPE(ServerFacts, "facts", server_facts_fields);

DEFINE_STRTAB(aspect, Aspect, "redirect", "address", "certificate");

static const Field target_change_fields[] = {
        FIELD(TargetChange, aspect, FIELD_ENUM, .names = &aspect_table,
                        .newer = offsetof(TargetChange, newer_aspect), .flags = FIELD_KEEP_EMPTY),
        FIELD(TargetChange, from, FIELD_STRING, .max = EVIDENCE_VALUE_MAX_BYTES, .flags = FIELD_REQUIRED),
        FIELD(TargetChange, to, FIELD_STRING, .max = EVIDENCE_VALUE_MAX_BYTES, .flags = FIELD_REQUIRED),
};
const ObjectType target_change_type = OBJECT_TYPE(TargetChange, "change", target_change_fields);

char *target_changes_text(const GPtrArray *changes) {
        static const char *const nouns[_ASPECT_MAX] = {
                [ASPECT_REDIRECT] = "where it leads",
                [ASPECT_ADDRESS] = "the address",
                [ASPECT_CERTIFICATE] = "the certificate's SHA-256",
        };
        GString *text = list_length(changes) > 0 ? g_string_new(NULL) : NULL;

        FOREACH (const TargetChange, change, changes)
                g_string_append_printf(text, "%s%s, from %s to %s", text->len > 0 ? "; " : "",
                                change->newer_aspect ?: nouns[change->aspect], change->from, change->to);
        return text ? g_string_free(text, /* free_segment= */ FALSE) : NULL;
}

static const Field seen_header_fields[] = {
        FIELD(SeenHeader, name, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(SeenHeader, value, FIELD_STRING, .max = EVIDENCE_VALUE_MAX_BYTES),
};
const ObjectType seen_header_type = OBJECT_TYPE(SeenHeader, "header", seen_header_fields);

static const Field failed_probe_fields[] = {
        FIELD(FailedProbe, at, FIELD_TIME),
        FIELD(FailedProbe, detail, FIELD_STRING, .max = DETAIL_MAX_BYTES),
        FIELD(FailedProbe, address, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(FailedProbe, origin, FIELD_STRING, .max = DETAIL_MAX_BYTES),
        FIELD(FailedProbe, status, FIELD_UINT),
        FIELD(FailedProbe, total, FIELD_DURATION),
        FIELD(FailedProbe, resolve, FIELD_DURATION),
        FIELD(FailedProbe, connect, FIELD_DURATION),
        FIELD(FailedProbe, tls, FIELD_DURATION),
        FIELD(FailedProbe, first_byte, FIELD_DURATION),
        FIELD(FailedProbe, headers, FIELD_LIST, .object = &seen_header_type, .max = EVIDENCE_HEADERS_MAX),
};
const ObjectType failed_probe_type = OBJECT_TYPE(FailedProbe, "failure", failed_probe_fields);

const char *route_redirect(const char *route) {
        const char *space = strrchr(route ?: "", ' ');

        return space ? space + 1 : "";
}

const char *route_last_origin(const char *route) {
        return *route_redirect(route) ? route_redirect(route) : route ?: "";
}
