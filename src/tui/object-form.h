/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The form that adds or edits a check or an alert. It has an input for each field of the object's table that
 * people can set. The JSON codec reads what was typed, and the daemon's own rules judge it before it is
 * sent. */

#include "model/field.h"
#include "tui/form.h"

/* kind: of the object, "http"; row: what is edited, NULL: a new one; alerts: to choose from, structs that
 * begin with an Alert. */
Form *object_form_make(const ObjectType *type, const char *kind, const void *row, const GPtrArray *alerts);
/* Appends members to the text of a JSON object: what was changed, and for a new object all that it has. */
void object_form_append(const Form *form, const ObjectType *type, bool is_new, GString *json);
/* NULL, or what is wrong: the input's name (borrowed from the form; NULL: none) and a sentence that the
 * caller frees. */
char *object_form_validate(const Form *form, const ObjectType *type, const char *kind, const void *row,
                const char **ret_name);
/* The row is another one than the form began from. True: the person has changed what others changed. */
bool object_form_rebase(Form *form, const ObjectType *type, const void *row);
/* What an alert would say of an invented outage, and what is wrong with its templates: lines, which the
 * caller frees. node_id: of the master */
char **object_form_preview(const Form *form, const char *kind, const void *row, const char *node_id,
                usec_t now_realtime);
