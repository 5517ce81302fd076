/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a user can do about a problem, a warning or an error. A remedy is data: a terminal shows it as a
 * command, and a browser as a button. The fact that it mends is a separate text, which names no command and
 * no option.
 *
 *   {"action":"edit-alert","subject":"night shift","field":"smtp_port","value":"465"}
 *   quctl alert edit 'night shift' --smtp-port 465
 *
 * Other headers should declare `struct Remedy` instead of including this one. */

#include "model/field.h"

/* The names are part of the JSON. A new action needs a row in remedy.c. */
typedef enum RemedyAction {
        REMEDY_NONE, /* also an action of a newer version */
        REMEDY_ADD_CHECK,
        REMEDY_EDIT_CHECK,
        REMEDY_ENABLE_CHECK,
        REMEDY_EXPLAIN_CHECK,
        REMEDY_ACKNOWLEDGE,
        REMEDY_ADD_ALERT,
        REMEDY_EDIT_ALERT,
        REMEDY_ENABLE_ALERT,
        REMEDY_TEST_ALERT,
        REMEDY_EDIT_WINDOW,
        REMEDY_REMOVE_WINDOW,
        REMEDY_EDIT_PAGE,
        REMEDY_INVITE_NODE,
        REMEDY_EDIT_NODE,
        REMEDY_REPLACE_NODE,
        REMEDY_REMOVE_NODE,
        REMEDY_RESET_NODE,
        REMEDY_RESOLVE_NOTE,   /* the subject is the ID of its thread */
        REMEDY_PREVIEW_CONFIG, /* the subject is a file */
        REMEDY_EDIT_CLUSTER,
        REMEDY_DIAGNOSE,
        REMEDY_SHOW_LOG, /* the subject is a unit; empty: the daemon */
        _REMEDY_ACTION_MAX
} RemedyAction;
DECLARE_STRTAB(remedy_action, RemedyAction);

typedef struct Remedy {
        RemedyAction action;
        char *newer_action;
        char *subject; /* the name or ID of the object; empty: the user chooses, or the action has none */
        /* The rest is only for the actions that edit. */
        char *field;    /* as in JSON: "smtp_port" */
        char *value;    /* as a user would type it, and never a secret; empty: the user enters one */
        bool clears;    /* the field is to be emptied */
        bool is_secret; /* the user enters the value, which must not be in a command line */
} Remedy;
DECLARE_OBJECT(Remedy, remedy);

/* All texts are copied, and may be NULL. */
Remedy *remedy_of(RemedyAction action, const char *subject);
/* The value "" clears the field. For a secret field of a preset, the caller sets is_secret. */
Remedy *remedy_of_edit(RemedyAction action, const char *subject, const char *field, const char *value);

/* Whether only a cluster with a quorum accepts the action. remedy may be NULL. */
bool remedy_needs_quorum(const Remedy *remedy);
/* The rule for all advice: it must work in the state in which it is printed. A change needs a quorum, so
 * without one this returns what comes first instead of `advice`. */
const char *remedy_advise_change(bool has_quorum, const char *advice);

/* The action that edits an object of this type, such as "check". REMEDY_NONE: there is none. */
RemedyAction remedy_action_to_edit(const char *type_name);

/* "--smtp-port": the option that sets the field of an edit. The caller frees the result. */
char *remedy_to_option(const Remedy *remedy);

/* One line that can be pasted into a shell. Words in capitals stand for what the remedy leaves to the user.
 * NULL if remedy is NULL or has no known action. The caller frees the result. */
char *remedy_to_command(const Remedy *remedy);
