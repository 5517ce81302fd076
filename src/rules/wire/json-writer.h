/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Writes JSON that has no table of fields, such as the object around a list of rows. If a struct has a
 * table, use codec_encode().
 *
 * The text is the only state: its last byte says whether a comma is due. So the functions of wire/codec.h
 * can write any name or value in between.
 *
 *   json_writer_begin_object(json);                  {
 *   json_writer_add_number(json, "total", 2);        "total":2
 *   codec_append_name(json, "checks");               ,"checks":
 *   json_writer_begin_array(json);                   [
 *   json_writer_begin_element(json);
 *   codec_encode(&check_type, check, json);          {"name":"web"}
 *   json_writer_end_array(json);                     ]
 *   json_writer_end_object(json);                    } */

#include <glib.h>
#include <stdint.h>

#define JSON_EMPTY_OBJECT "{}"

/* values */
void json_writer_begin_object(GString *json);
void json_writer_end_object(GString *json);
void json_writer_begin_array(GString *json);
void json_writer_end_array(GString *json);

/* Precedes each value of an open array. */
void json_writer_begin_element(GString *json);

/* Members of an open object. The name needs no escaping. A null text or list is written as an empty one. */
void json_writer_add_text(GString *json, const char *name, const char *text);
void json_writer_add_texts(GString *json, const char *name, char *const *texts);
void json_writer_add_number(GString *json, const char *name, uint64_t number);
/* Adds all members of another object, which is JSON without white space. Any other text adds nothing. */
void json_writer_add_members(GString *json, const char *object);
/* Like codec_append_name(), for a name that comes from outside and may need escaping. */
void json_writer_append_escaped_name(GString *json, const char *name);
