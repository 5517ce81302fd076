/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "wording/mentions.h"

#include <assert.h>
#include <stdbool.h>
#include <string.h>

#include "base/limits.h"

typedef struct Mentions {
        bool everyone;    /* also @here */
        GPtrArray *users; /* ids, at most DISCORD_MENTIONS_MAX; roles, too */
        GPtrArray *roles;
} Mentions;

static Mentions *mentions_free(Mentions *mentions) {
        if (!mentions)
                return NULL;
        g_ptr_array_unref(mentions->users);
        g_ptr_array_unref(mentions->roles);
        g_free(mentions);
        return NULL;
}

static bool pings_everyone(const char *at) {
        return strncmp(at, "@everyone", strlen("@everyone")) == 0 ||
               strncmp(at, "@here", strlen("@here")) == 0;
}

static bool has(const GPtrArray *ids, const char *id) {
        return g_ptr_array_find_with_equal_func((GPtrArray *) ids, id, g_str_equal, NULL);
}

/* p: the text after "<@", such as "!1234>", "&1234>" or "1234>" */
static void add_id(Mentions *mentions, const char *p) {
        GPtrArray *ids = *p == '&' ? mentions->roles : mentions->users;
        g_autofree char *id = NULL;
        size_t n;

        p += *p == '&' || *p == '!';
        n = strspn(p, "0123456789");
        if (n == 0 || n > DISCORD_ID_MAX_CHARS || p[n] != '>' || ids->len >= DISCORD_MENTIONS_MAX)
                return;
        id = g_strndup(p, n);
        if (!has(ids, id))
                g_ptr_array_add(ids, g_steal_pointer(&id));
}

static Mentions *mentions_find(const char *text) {
        Mentions *mentions = g_new0(Mentions, 1);

        assert(text);

        mentions->users = g_ptr_array_new_with_free_func(g_free);
        mentions->roles = g_ptr_array_new_with_free_func(g_free);
        for (const char *at = strchr(text, '@'); at; at = strchr(at + 1, '@')) {
                if (pings_everyone(at))
                        mentions->everyone = true;
                if (at > text && at[-1] == '<')
                        add_id(mentions, at + 1);
        }
        return mentions;
}

static void append_common(GString *json, const char *name, const GPtrArray *ids, const GPtrArray *others) {
        g_autoptr(GString) list = g_string_new(NULL);

        for (guint i = 0; i < ids->len; i++)
                if (has(others, ids->pdata[i]))
                        g_string_append_printf(list, ",\"%s\"", (const char *) ids->pdata[i]);
        if (list->len > 0)
                g_string_append_printf(json, ",\"%s\":[%s]", name, list->str + 1);
}

void mentions_append(GString *json, const char *template, const char *result) {
        Mentions *meant = mentions_find(template), *found = mentions_find(result);

        g_string_append_printf(
                        json, "{\"parse\":[%s]", meant->everyone && found->everyone ? "\"everyone\"" : "");
        append_common(json, "users", found->users, meant->users);
        append_common(json, "roles", found->roles, meant->roles);
        g_string_append_c(json, '}');
        (void) mentions_free(meant);
        (void) mentions_free(found);
}
