/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The form for a check or an alert, generated from its field table. The JSON codec parses the input, and the
 * daemon's rules validate it before it is sent. */

#include "model/preset.h"
#include "tui/form.h"

/* For an alert with a preset, `type` below is that of its PresetTable, and this converts its row. The caller
 * frees the result. */
void *object_form_row(const PresetTable *table, const Alert *alert);

/* kind: for example "http". row: the object to edit; NULL adds one. alerts: structs that begin with an
 * Alert. */
Form *object_form_make(const ObjectType *type, const char *kind, const void *row, const GPtrArray *alerts);
/* Appends the changed fields to an open JSON object. For a new object, appends all fields with a value. */
void object_form_append(const Form *form, const ObjectType *type, bool is_new, GString *json);
/* Returns NULL or an error that the caller frees. *ret_name: the invalid input (borrowed), or NULL. */
char *object_form_validate(const Form *form, const ObjectType *type, const char *kind, const void *row,
                const char **ret_name);
/* Merges a concurrent edit into the form. Returns true on a conflict. */
bool object_form_rebase(Form *form, const ObjectType *type, const void *row);
/* Renders the notification for a sample outage, followed by template errors. node_id: the master. Caller
 * frees the lines. */
char **object_form_preview(const Form *form, const ObjectType *type, const char *kind, const void *row,
                const char *node_id, usec_t now_realtime);

/* Moves the parts of a connection string from the target of a check into their inputs. Returns the warning
 * about a dropped part, or NULL. */
const char *object_form_split_target(const Form *form, const char *kind);
