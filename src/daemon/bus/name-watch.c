/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <assert.h>

#include "bus/connection.h"

int connection_ignore_match_result(sd_bus_message *m, void *userdata, sd_bus_error *reterr) {
        return 1;
}

int connection_watch_name(Connection *connection, const char *name, sd_bus_message_handler_t gone,
                void *userdata, sd_bus_slot **ret) {
        g_autofree char *match = NULL;

        assert(connection);
        assert(gone);
        assert(ret);

        if (connection->private || !name)
                return 0;
        match = g_strdup_printf(
                        "type='signal',sender='org.freedesktop.DBus',path='/org/freedesktop/DBus',"
                        "interface='org.freedesktop.DBus',member='NameOwnerChanged',arg0='%s',arg2=''",
                        name);
        return sd_bus_add_match_async(
                        connection->sd, ret, match, gone, connection_ignore_match_result, userdata);
}
