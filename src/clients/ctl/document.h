/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Reads, compares and applies the cluster configuration through the daemon. */

#include "ctl/call.h"
#include "ctl/config-files.h"

/* A configuration that is not applied yet. */
typedef struct Draft {
        const char *text;
        const char *label; /* file name for messages */
        bool adopt;
        bool add;
        uint64_t expected;          /* by draft_expect(); 0: any differences */
        const ConfigFiles *replace; /* the files of --replace, or NULL */
        const char *owner;          /* of --owner, or NULL */
        /* by draft_allow_peers() */
        bool change_peers;
        const char *remove_node; /* NULL: none */
} Draft;

/* the caller frees */
ExitStatus draft_fetch(Context *context, char **ret_text, uint64_t *ret_version);
ExitStatus draft_get_document(Context *context, Document **ret); /* with masked secrets */
/* These return org.quptime1.Error.* in *reterr. Print the error with draft_fail(). */
ExitStatus draft_check(Context *context, const Draft *draft, GPtrArray **ret_differences,
                GPtrArray **ret_warnings, ClientError *reterr);
ExitStatus draft_apply(Context *context, const Draft *draft, uint64_t *ret_version, ClientError *reterr);
/* Adds the file name to a position, and advice to a conflict. */
ExitStatus draft_fail(ExitStatus status, const Draft *draft, const ClientError *error);

/* From now on, draft_apply() fails with Conflict unless it makes these differences. */
void draft_expect(Draft *draft, const GPtrArray *differences);
/* Permits the node changes that the user has seen. differences: borrowed by the draft. */
void draft_allow_peers(Draft *draft, const GPtrArray *differences);

/* The one peer that differences remove; NULL: none. Borrowed. */
const char *differences_removed_peer(const GPtrArray *differences);
unsigned differences_n_removed(const GPtrArray *differences, const char *object); /* object: "check" */
/* "2 checks and 1 alert": what they remove; NULL: nothing. The caller frees. */
char *differences_removed(const GPtrArray *differences);
/* "added check …": after the change, or as the result of a dry run. */
void differences_show(const Context *context, const GPtrArray *differences);
/* "add check …": before a question, or with a refusal. */
void differences_propose(const Context *context, const GPtrArray *differences);
void warnings_show(const GPtrArray *warnings, const char *label);
/* The text of the first warning that is worth a question, or NULL: model/warning-fields.h. */
const char *warnings_find_grave(const GPtrArray *warnings);
/* Shows the warnings about the change that the verb has made, if any. */
void warnings_show_of_change(Context *context);
/* Instead of that, all but the list of what the page's tags publish. */
void warnings_show_of_new_page(Context *context);

/* After a node has joined: names the checks whose meaning that has changed, and warns if no alert
 * reports a dead node. */
void warnings_show_of_growth(Context *context);
