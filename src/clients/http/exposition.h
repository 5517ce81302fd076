/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Writes the Prometheus text format 0.0.4. All samples of a metric must follow its head. */

#include <glib.h>
#include <stdint.h>

#include "base/usec.h"

#define METRICS_CONTENT_TYPE "text/plain; version=0.0.4; charset=utf-8"

/* Builds `NAME="VALUE",…` from NULL-terminated pairs. A NULL value is empty. The caller frees. */
char *exposition_labels(const char *name, ...) G_GNUC_NULL_TERMINATED;

/* The metric is a counter if its name ends in _total, otherwise a gauge. */
void exposition_head(GString *text, const char *name, const char *help);

/* The name and labels of a sample. */
typedef struct Series {
        const char *name;
        const char *labels; /* from exposition_labels(), like more; NULL: none */
        const char *more;
} Series;

void exposition_text(GString *text, Series series, const char *number);
void exposition_number(GString *text, Series series, uint64_t number);
void exposition_seconds(GString *text, Series series, usec_t usec);
/* In milliseconds' precision. A time of 0 means "never", and has no sample. */
void exposition_instant(GString *text, Series series, usec_t usec);
