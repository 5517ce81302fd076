/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The state of one run of a template: its values and remaining limits. Internal to this folder. */

#include "template/datum.h"
#include "template/template.h"

typedef struct Variable {
        Bytes name;
        Datum value;
} Variable;

struct Run {
        const Template *template;
        GString *to;       /* the rendered text */
        size_t to_max;     /* maximum length of `to` */
        Arena *arena;      /* of values */
        GString *scratch;  /* output of a function, until it becomes a value */
        GArray *variables; /* of Variable; those before first_variable belong to callers */
        unsigned first_variable;
        unsigned n_assigned; /* how often an older variable got a new value */
        unsigned depth;
        size_t n_steps, steps_max;
        GHashTable *branches; /* see template_branches(); may be NULL */
        TemplateError *error;
        const Node *at; /* current position, for errors */
};

/* Costs in steps, chosen so that a step takes at most 0.2 us. Visiting a node is one step. */
enum {
        STEP_BYTES = 16,         /* bytes copied, compared or searched in one step */
        PADDING_STEP_BYTES = 64, /* blanks */
        STEP_VARIABLES = 8,      /* variables searched in one step */
        CONVERTED_STEPS = 2      /* each byte that is escaped, quoted, or part of a date */
};

/* If a limit is exceeded, these set the error and return -E2BIG. */
int run_spend(Run *run, size_t n_steps);
int run_spend_bytes(Run *run, size_t n);
int run_enter(Run *run);  /* increments run->depth even on failure; the caller decrements it */
int run_exceed(Run *run); /* a value or the rendered text would become too long */

/* Sets the error at run->at and returns -EINVAL. */
int run_fail(Run *run, const char *format, ...) G_GNUC_PRINTF(2, 3);

/* Converts run->scratch to a string value. -E2BIG: over a limit. */
int run_take_scratch(Run *run, Datum *ret);
