/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Pipelines -> values: "Arguments", "Pipelines" and "Variables" of Go's documentation of text/template. */

#include "template/run.h"

/* A NULL pipe gives no value. Declared variables remain until the caller pops them. */
int evaluate_pipe(Run *run, const Datum *dot, const Node *pipe, Datum *ret);

/* variables of the template that runs */
void variable_push(Run *run, Bytes name, const Datum *value);
int variable_find(Run *run, Bytes name, Datum **ret); /* the innermost; errors as in run.h */
