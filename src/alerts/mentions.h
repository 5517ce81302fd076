/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Mentions in Discord messages: @everyone, @here, <@user>, <@!user> and <@&role>. Only mentions written
 * literally in a template may ping. Mentions in data are disabled. See
 * https://docs.discord.com/developers/reference#message-formatting */

#include <stdbool.h>

#include <glib.h>

#include "base/cleanup.h"

typedef struct Mentions {
        bool everyone;    /* also @here */
        GPtrArray *users; /* ids, at most DISCORD_MENTIONS_MAX; roles, too */
        GPtrArray *roles;
} Mentions;

Mentions *mentions_find(const char *text);
Mentions *mentions_free(Mentions *mentions);
DEFINE_CLEANUP(Mentions, mentions_free);

/* Keeps only the mentions that are also in `others`. */
void mentions_intersect(Mentions *mentions, const Mentions *others);
