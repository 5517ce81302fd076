/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The shared implementation of the verbs that change checks and alerts. The Verb provides the method and the
 * options. */

#include "ctl/verbs.h"

/* Long enough for most objects: a secret is not copied while the text grows. */
#define FIELDS_BYTES 16384

ExitStatus change_add(Context *context, const Arguments *arguments);
ExitStatus change_edit(Context *context, const Arguments *arguments);
/* a method whose one argument is the object */
ExitStatus change_simply(Context *context, const Arguments *arguments);

/* Calls the verb's method. The JSON ends inside a dictionary, to which the given options are added. */
ExitStatus change_call(Context *context, GString *json_consumed, const Arguments *arguments, Answer **ret);

/* Calls the verb's method for one object, and confirms that. */
ExitStatus change_one(Context *context, const char *id, const char *label);
/* Prints the same for an object that another call has changed. */
void change_confirm_one(const Context *context, const Answer *answer, const char *label);
/* Appends the kind and the arguments of a new object to an open JSON object. */
void change_append_new(GString *json, const Verb *verb, const Arguments *arguments);
/* For an edit: appends the fields that an emptied option takes with it. */
void change_clear_companions(GString *json, const Verb *verb, const Arguments *arguments);
/* Opens the member "fields" of an edit, with what the options imply. append_fields() adds the rest. */
void change_begin_edited_fields(GString *json, Context *context, const Arguments *arguments);
/* Replaces the field name in the daemon's error with the name of the option. */
void change_name_option(const Verb *verb, const Arguments *arguments, ClientError *error);
