/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A setting is an alert's value for one field of its preset. The rules are in config/settings.h. */

#include "model/alert.h"

#define SETTING_TO "to" /* the only one that is a list: the recipients */

typedef struct Setting {
        char *name;
        char *value;
        char **list;
        bool is_public; /* a value counts as secret until the preset says otherwise */
} Setting;
DECLARE_OBJECT(Setting, setting);

const Field *setting_field(const Setting *setting);          /* the member in use: value or list */
bool setting_same_value(const Setting *a, const Setting *b); /* either may be NULL */

Setting *alert_setting(const Alert *alert, const char *name); /* NULL: not set */
/* Copies the setting. If it is NULL or empty, the name is removed. */
void alert_put_setting(Alert *alert, const char *name, const Setting *setting);
void alert_set(Alert *alert, const char *name, const char *value);
/* Whether a setting hides this field of the alert from users: see FIELD_YIELDS. */
bool alert_field_is_shadowed(const Alert *alert, const Field *field);
/* The names of the settings whose values differ; the caller frees. */
char **alert_changed_settings(const Alert *a, const Alert *b);
bool alert_same_settings(const Alert *a, const Alert *b);
