/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A client refuses a daemon before the last release. It learns the version with the properties of the node.
 * A client that only calls methods asks for it once, together with its first call. */

#include <errno.h>
#include <string.h>

#include "base/names.h"
#include "client/internal.h"
#include "model/level.h"

int version_accept(Client *client, const char *version, ClientError *reterr) {
        client->has_accepted_version = !version || strverscmp(version, LEVEL_MIN_VERSION) >= 0;
        if (client->has_accepted_version)
                return 0;
        return client_error_set(reterr, -EPROTONOSUPPORT,
                        "The daemon has version %.32s, but this program needs " LEVEL_MIN_VERSION
                        " or later. Upgrade quptime on that node, and restart the daemon.",
                        version);
}

int version_ask(Client *client, Pending *question, ClientError *reterr) {
        _cleanup_(sd_bus_message_unrefp) sd_bus_message *request = NULL;
        int r;

        if (client->has_accepted_version || client->live)
                return 0;
        r = properties_request(client, "Get", &request);
        if (r >= 0)
                r = sd_bus_message_append(request, "s", "Version");
        if (r < 0)
                return client_error_from_bus(client, reterr, &SD_BUS_ERROR_NULL, r, /* method= */ NULL, 0);
        return pending_send(client, request, question, reterr);
}

int version_wait(Client *client, Pending *question, ClientError *reterr) {
        _cleanup_(sd_bus_message_unrefp) sd_bus_message *reply = NULL;
        const char *version = NULL;
        int r;

        if (!question->slot)
                return 0;
        r = pending_wait(client, question, &reply, reterr);
        if (r < 0)
                return r;
        r = sd_bus_message_read(reply, "v", "s", &version);
        if (r < 0)
                return client_error_not_understood(reterr, g_strerror(-r));
        return version_accept(client, version, reterr);
}
