/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "ctl/live-node.h"

#include <unistd.h>

#include "ctl/ask.h"
#include "ctl/call.h"
#include "ctl/output.h"
#include "display/text.h"

static bool confirm(const Peer *peer) {
        g_autofree char *text = g_strdup_printf("Node %s (%.8s) is live at %s. Remove it and block its key?",
                        peer_name(peer), peer->node_id, peer->advertise ?: "-");
        g_autofree char *question = text_escape(text);

        return ask_yes(question);
}

ExitStatus live_node_confirm(Context *context, const Arguments *arguments) {
        char *const wanted[] = { (char *) arguments_word(arguments, 0), NULL };
        g_autoptr(GPtrArray) peers = NULL;
        ExitStatus status;

        /* A script that captures the output would hide the question. */
        if (arguments_bool(arguments, "yes") || !ask_possible() || !isatty(STDOUT_FILENO))
                return STATUS_DONE;
        status = daemon_list(context, "ListPeers", &peers);
        if (status != STATUS_DONE)
                return status;
        FOREACH (const PeerInfo, info, peers)
                if (info->live && peer_is_among(&info->peer, wanted) && !confirm(&info->peer))
                        return fail(STATUS_FAILED, ABORTED_TEXT);
        return STATUS_DONE;
}
