/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Go's escaping functions html, js and urlquery. */

#include <glib.h>

#include "template/tree.h"

void escape_html(Bytes text, GString *to);
void escape_js(Bytes text, GString *to);
void escape_urlquery(Bytes text, GString *to);
