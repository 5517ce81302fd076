/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <stdio.h>

#include "ctl/call.h"
#include "ctl/confirm.h"
#include "ctl/id-prefix.h"
#include "ctl/json.h"
#include "ctl/output.h"
#include "ctl/pager.h"
#include "ctl/verbs.h"
#include "display/table.h"
#include "display/text.h"

static void print_text(const Context *context, const GPtrArray *entries) {
        static const char *const headers[] = { "NODE_ID", "ADDRESS", "FINGERPRINT", "ADDED" };
        _cleanup_(table_freep) Table *table = table_new(headers, G_N_ELEMENTS(headers));
        const TableStyle style = table_style(context, /* may_cut= */ false);
        const int shown = ids_shown(context, entries, &trust_info_type);

        for (unsigned i = 0; i < entries->len; i++) {
                const TrustInfo *entry = g_ptr_array_index(entries, i);
                g_autofree char *added = listed_time(entry->added_at);

                table_add_start(table, entry->node_id, shown);
                table_add(table, entry->address);
                table_add(table, entry->fingerprint);
                table_add(table, added);
        }
        table_print(table, &style, stdout);
}

static ExitStatus run_list(Context *context, const Arguments *arguments) {
        g_autoptr(GPtrArray) entries = NULL;
        ExitStatus status;

        status = daemon_list(context, "ListTrust", &entries);
        if (status != STATUS_DONE)
                return status;

        pager_open(context);
        if (context->json == JSON_OFF) {
                print_text(context, entries);
                return STATUS_DONE;
        }
        json_print_list(&trust_info_type, entries, context->json);
        return STATUS_DONE;
}

const Verb verb_trust_list = {
        .name = "trust list",
        .help = "List the keys that this node trusts",
        .run = run_list,
};

static ExitStatus run_remove(Context *context, const Arguments *arguments) {
        const char *id = arguments_word(arguments, 0);
        g_autoptr(GPtrArray) peers = NULL;
        ExitStatus status;

        status = daemon_list(context, "ListPeers", &peers);
        if (status != STATUS_DONE)
                return status;
        if (row_find(peers, &peer_info_type, id))
                return fail(STATUS_FAILED,
                                "Node %s is a member, and a node trusts all members. To remove the node and "
                                "its key, run \"quctl node remove %s\".",
                                id, id);

        confirm_phrase(context, "no entry for %s", confirm_subject(context, id));
        if (context->json != JSON_OFF)
                json_print("{}", context->json);
        return STATUS_DONE;
}

const Verb verb_trust_remove = {
        .name = "trust remove",
        .args = "ID|NAME",
        .help = "Make sure that a former node is not trusted",
        .more = "A node trusts exactly the nodes of its cluster.\n"
                "So this command fails for those nodes, and does nothing for any other.\n"
                "To remove a node and its key, run \"quctl node remove\".\n",
        .listed_by = "ListPeers",
        .run = run_remove,
};
