/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "applet/hosts.h"

#include <glib.h>

#include "client/ssh.h"

char **hosts_split(const char *text) {
        g_auto(GStrv) hosts = g_strsplit(text, ",", HOSTS_MAX); /* a rest makes the last host invalid */

        for (char **host = hosts; *host; host++)
                if (!ssh_host_is_valid(g_strstrip(*host)))
                        return NULL;
        return *hosts ? g_steal_pointer(&hosts) : NULL;
}

bool hosts_are_valid(const char *text) {
        g_auto(GStrv) hosts = hosts_split(text);

        return hosts || !*text;
}
