/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/node-advice.h"

#include <string.h>

#include "base/limits.h"
#include "base/names.h"
#include "base/text.h"
#include "config/host.h"
#include "model/remedy.h"

char *node_address_command(const char *node) {
        _cleanup_(remedy_freep) Remedy *remedy =
                        remedy_of_edit(REMEDY_EDIT_NODE, node, "advertise", /* value= */ NULL);

        return remedy_to_command(remedy);
}

char *node_address_advice(const Peer *node, bool has_quorum) {
        g_autofree char *command = node_address_command(peer_name(node));

        if (has_quorum)
                return g_strdup_printf("run \"%s\"", command);
        return g_strdup("make the node reachable there, because a change of the address needs a quorum");
}

char *node_loss_advice(const Peer *node, bool has_quorum) {
        if (!has_quorum)
                return g_strdup("see \"Recover from a lost majority\" in \"man quptime-recovery\"");
        return g_strdup_printf("run \"quctl node replace %s\"", peer_name(node));
}

char *node_replace_advice(const Peer *node, bool has_quorum) {
        g_autofree char *loss = node_loss_advice(node, has_quorum);

        if (!has_quorum)
                return TAKE_PTR(loss);
        return g_strdup_printf("%s on another node, then \"quctl node reset\" and \"quctl join\" on %s",
                        loss, peer_address_or_name(node));
}

static void append_if_other(GString *options, const char *option, const char *wanted, const char *current) {
        g_autofree char *word = text_shell_word(wanted ?: "");

        if (text_is_set(wanted) && g_strcmp0(wanted, current) != 0)
                g_string_append_printf(options, " --%s %s", option, word);
}

char *node_repeat_advice(const Peer *node, const char *name, const char *advertise, bool has_quorum) {
        g_autofree char *with_port = advertise ? host_with_port(advertise, PORT_DEFAULT) : NULL;
        g_autoptr(GString) options = g_string_new(NULL);

        if (!has_quorum)
                return g_strdup("Its name and address can change only while it has a quorum.");
        append_if_other(options, "name", name, node->name);
        append_if_other(options, "advertise", with_port ?: advertise, node->advertise);
        if (options->len > 0)
                return g_strdup_printf("To correct it, run \"quctl node edit %s%s\".", peer_name(node),
                                options->str);
        return g_strdup_printf("To change its address, run \"quctl node edit %s --advertise HOST:PORT\".",
                        peer_name(node));
}

bool node_has_numbered_name(const Peer *old, const Peer *node) {
        const char *name = node->name ?: "", *dash = strrchr(name, '-');

        return dash && text_is_set(old->name) && strlen(old->name) == (size_t) (dash - name) &&
               g_str_has_prefix(name, old->name) &&
               g_ascii_string_to_unsigned(dash + 1, 10, 2, PEERS_MAX, NULL, NULL);
}

Succession node_succession(const Peer *old, const Peer *node) {
        if (g_strcmp0(old->node_id, node->node_id) == 0)
                return SUCCESSION_NONE;
        if (text_is_set(old->advertise) && g_ascii_strcasecmp(old->advertise, node->advertise ?: "") == 0)
                return SUCCESSION_BY_ADDRESS;
        return node_has_numbered_name(old, node) ? SUCCESSION_BY_NAME : SUCCESSION_NONE;
}

char *node_succession_advice(const Peer *old, const Peer *node) {
        if (!node_has_numbered_name(old, node))
                return g_strdup_printf("run \"quctl node remove %s\"", peer_name(old));
        return g_strdup_printf("run \"quctl node remove %s\", then \"quctl node edit %s --name %s\"",
                        old->name, node->name, old->name);
}
