/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The only way from users' text to a link in HTML. It leads to http, https or mailto. */

#include "page/writer.h"

/* Writes nothing if the URL has another scheme. The data of a page is not trusted. */
void emit_link(Writer *out, const char *url, const char *text);
/* Writes plain text, in which each address becomes a link that shows the address. */
void emit_with_links(Writer *out, const char *text);
