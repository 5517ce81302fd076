/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Opens the database, and verifies that it is current and belongs to this node's identity. */

#include <assert.h>
#include <errno.h>
#include <string.h>
#include <unistd.h>

#include "base/names.h"
#include "former/mark.h"
#include "node/identity-files.h"
#include "store/error.h"
#include "store/mark.h"
#include "store/store.h"

void identity_files_keep_mark(IdentityFiles *files, Store *store) {
        (void) stat(files->paths->database, &files->database);
        store_keep_mark(store, files->paths->mark);
}

/* With a wrong ID, the node would not be a member of its cluster and would connect to itself. */
static int check_own_id(const IdentityFiles *files, const Value *value, char **reterr_text) {
        const char *fingerprint = identity_fingerprint_text(files->identity);
        size_t n;
        Record *const *peers = value_slice(value, RECORD_PEER, &n);

        for (size_t i = 0; i < n; i++) {
                const Peer *peer = peers[i]->object;

                if (strcmp(peer->fingerprint, fingerprint) != 0 ||
                                strcmp(peer->node_id, files->config->node_id) == 0)
                        continue;
                return FAIL(-EUCLEAN, reterr_text,
                                "%s/" FILE_NODE " contains node_id: %s, but the cluster "
                                "knows this node as %s. Change node_id back.",
                                files->paths->config_dir, files->config->node_id, peer->node_id);
        }
        return 0;
}

int identity_files_open_database(IdentityFiles *files, sd_event *event, Store **ret, Durable **ret_durable,
                char **reterr_text) {
        _cleanup_(store_freep) Store *store = NULL;
        _cleanup_(durable_freep) Durable *durable = NULL;
        int r;

        assert(files);
        assert(files->config);

        r = store_open(event, files->paths->database, NULL, &store, &durable, reterr_text);
        if (r == -ENOENT) {
                g_free(*reterr_text);
                return FAIL(r, reterr_text,
                                "%s is missing or empty, but %s/" FILE_NODE
                                " shows that this node had a database. " RESET_ADVICE,
                                files->paths->database, files->paths->config_dir);
        }
        if (r < 0)
                return r;

        /* A node with a lost or rolled-back database could vote twice. */
        if (g_strcmp0(durable->state_id, files->config->state_id) != 0)
                return FAIL(-ESTALE, reterr_text,
                                "%s has another state ID than %s/" FILE_NODE
                                ": one of them was restored or replaced. " RESET_ADVICE,
                                files->paths->database, files->paths->config_dir);
        r = check_own_id(files, durable->committed, reterr_text);
        if (r < 0)
                return r;
        r = mark_check(files->paths->mark, files->paths->database, durable->state_id, durable->generation,
                        reterr_text);
        if (r < 0)
                return r;
        r = former_mark_move(files->paths, durable, reterr_text);
        if (r < 0)
                return r;
        identity_files_keep_mark(files, store);

        *ret = TAKE_PTR(store);
        *ret_durable = TAKE_PTR(durable);
        return 0;
}
