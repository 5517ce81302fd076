/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* How a table of fields becomes a form. The dashboard asks these functions, and other front ends get their
 * answers from ListFields(). A type is check_type, alert_type, or that of a PresetTable. */

#include "model/preset.h"

/* The times of a beat check that watches a server. */
#define SERVER_EVERY "10m" /* as quptime-beat sends */
#define SERVER_GRACE "10m" /* for a reboot just before a beat is due */

typedef enum FormInput {
        FORM_LINE,
        FORM_DURATION,
        FORM_TEXT,   /* one text of several lines */
        FORM_FILE,   /* likewise, usually from a file */
        FORM_COMMAS, /* a list, separated by commas */
        FORM_LINES,  /* a list with one entry in each line */
        FORM_BOOL,
        FORM_CHOICE
} FormInput;

const Preset *form_preset(const ObjectType *type); /* NULL unless the type is that of a PresetTable */
bool form_has_subject(const ObjectType *type);
bool form_has_field(const ObjectType *type, const char *kind, const Field *field);
FormInput form_field_input(const Field *field);

/* A row of ListFields(). */
typedef struct FormField {
        char *name;
        char *label;
        char *section; /* NULL: the short form */
        char *input;
        char *help;
        char *standard;
        char *server_default; /* the value for a new check that watches a server; may be NULL */
        char *example;
        char **choices;
        char **titles;   /* of the choices; may be NULL */
        char **cautions; /* likewise; for each kind of alert, why a form must ask before it sends a test */
        char *refers_to;
        bool required;
        bool everyday;
        bool secret;
        bool credential;
        bool changes_probe;
        bool changes_destination; /* model/destination.h */
} FormField;
DECLARE_OBJECT(FormField, form_field);

/* Of FormField, in the order of the form; the caller frees. */
GPtrArray *form_fields_of(const ObjectType *type, const char *kind);
/* The same by name. object: "check" or "alert". For the kind "", the only row is the choice of
 * the kind. Returns NULL if the object or the kind is unknown. */
GPtrArray *form_fields_list(const char *object, const char *kind, const GPtrArray *presets);
