/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a form calls each field of a check or an alert, and where it puts it. The field's own name and help
 * are made for cluster.yaml and the command line. */

#include "model/field.h"

typedef struct FormWords {
        const char *name;    /* of the field */
        const char *label;   /* at most FORM_LABEL_MAX_CHARS */
        const char *section; /* NULL: the field is in the short form */
        const char *help;    /* NULL: that of the field */
        const char *kinds;   /* as Field.kinds: for these, the row replaces a later one of the field */
} FormWords;

#define FORM_LABEL_MAX_CHARS 22
#define FORM_SECTION_NETWORK "Network and nodes"

/* In the order of the form, and ending with an empty row. The fields of a preset have no row: they belong
 * where the row FORM_PRESET_FIELDS is. */
const FormWords *form_words_of(const ObjectType *type);
#define FORM_PRESET_FIELDS "*"

/* "Mail server" for smtp_host. A field without a row, such as that of a preset, gets a label from its name:
 * "API URL" for api_url. type may be NULL. The caller frees the result. */
char *form_label(const ObjectType *type, const char *field);
const char *kind_help(const ObjectType *type, int kind); /* type: &check_type or &alert_type */
