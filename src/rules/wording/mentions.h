/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Mentions in Discord messages: @everyone, @here, <@user>, <@!user> and <@&role>. Only mentions written
 * literally in a template may ping. Mentions in data are disabled. See
 * https://docs.discord.com/developers/reference#message-formatting */

#include <glib.h>

/* Appends the JSON for "allowed_mentions": the mentions that are both in the template and in its result. */
void mentions_append(GString *json, const char *template, const char *result);
