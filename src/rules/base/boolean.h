/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <stdbool.h>

/* Accepts true, yes, on, 1, t, y and their opposites, ignoring case. Returns -EINVAL otherwise. */
int bool_from_text(const char *text, bool *ret);
