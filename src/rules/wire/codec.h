/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Converts between JSON and objects, using the tables of model/field.h. Only strict RFC 8259 is accepted,
 * and decoding is all or nothing.
 *
 * Pass untrusted input through json_guard() before json-glib, which is lenient and crashes on deep
 * nesting. */

#include <glib.h>

#include "model/diagnostic.h"
#include "model/field.h"

/* Walks size bytes: one JSON value, UTF-8, depth <= DEPTH_MAX_JSON, no duplicate keys in an object, no NUL
 * (neither raw nor \u0000), no lone surrogates, integers within int64. -EBADMSG, and a sentence in reterr.
 */
int json_guard(const char *bytes, size_t size, char **reterr_text);

/* Errors quote no value, and not every unknown key, because these may be part of a secret. So the path of an
 * unknown key ends in this word and its number, as in "checks[0].key 3". */
#define CODEC_KEY_NUMBER "key "

/* Messages between nodes and the database use no flags. */
typedef enum CodecFlags {
        /* For user input and output: YAML, D-Bus, options and forms. Numbers and booleans may be strings,
         * and an empty string is the default. A secret may be {kept: true}. Unknown and internal fields are
         * errors. Errors begin with the path: "checks[2].interval: …". */
        CODEC_PEOPLE = 1 << 0,
        /* With CODEC_PEOPLE, for a whole file: also reads former/members.h, as messages and records do. */
        CODEC_FORMER = 1 << 1,
        /* For replies of the daemon (model/info.h). Includes FIELD_SHOWN and empty fields. Decoding skips
         * length limits and ignores unknown fields. */
        CODEC_SHOWN = 1 << 2 | CODEC_PEOPLE,
        /* For a new object: a missing boolean gets its default (Field.standard). */
        CODEC_NEW = 1 << 3,
        CODEC_BLANK_SECRETS = 1 << 4, /* writes a secret that is "" and not NULL */
        CODEC_WITH_ZONES = 1 << 5,    /* writes a schedule as calendar_with_zone() does */
        CODEC_RECORD = 1 << 6         /* writes reasons in the forms of model/stored-reasons.h */
} CodecFlags;

/* Canonical: fields in the order of the table, empty ones left out unless FIELD_KEEP_EMPTY, no white space.
 * The same object gives the same bytes everywhere. */
void codec_encode(const ObjectType *type, const void *object, GString *s);
void codec_encode_as(const ObjectType *type, const void *object, unsigned flags, GString *s);
void codec_encode_field(const Field *field, const void *object, unsigned flags, GString *s); /* its value */
char *codec_encode_text(const ObjectType *type, const void *object); /* caller frees */
char *codec_encode_text_as(const ObjectType *type, const void *object, unsigned flags);

/* Checks syntax, types, limits and required fields. Unknown members are ignored.
 * Returns -EBADMSG and a message that names the field; the caller frees the message. */
int codec_decode(const ObjectType *type, const char *bytes, size_t size, void **ret, char **reterr_text);
int codec_decode_as(const ObjectType *type, const char *bytes, size_t size, unsigned flags, void **ret,
                char **reterr_text);
/* Applies a user's edit: sets the fields that the JSON names, including empty and FIELD_SHOWN ones. An error
 * may leave the object partly changed, so pass a copy. ret_named[FIELDS_MAX] (optional) marks each named
 * field, in table order. */
int codec_update(const ObjectType *type, const char *bytes, size_t size, void *object, bool *ret_named,
                char **reterr_text);
/* Likewise for values that the daemon has sent, with CODEC_SHOWN. */
int codec_update_shown(const ObjectType *type, const char *bytes, size_t size, void *object);
/* Like codec_decode_as() with CODEC_PEOPLE, and like codec_update(). They also return the error in parts,
 * for callers that point to the field. Either form of the error is optional. */
int codec_decode_input(const ObjectType *type, const char *bytes, size_t size, unsigned flags, void **ret,
                Diagnostic **reterr, char **reterr_text);
int codec_update_input(const ObjectType *type, const char *bytes, size_t size, void *object, bool *ret_named,
                Diagnostic **reterr, char **reterr_text);

void codec_append_text(GString *s, const char *text);   /* as a JSON string */
void codec_append_texts(GString *s, char *const *strv); /* as an array of strings; strv may be NULL */
/* Begins a member of an open object: a comma unless it is the first, the name, and a colon. The name must
 * need no escaping, like that of a field. wire/json-writer.h writes whole members. */
void codec_append_name(GString *s, const char *name);
/* Appends a FIELD_SETTINGS as users see it, to an open object that already has a member. */
void codec_append_settings(GString *s, const GPtrArray *settings);
