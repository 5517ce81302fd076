/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "membership/adoption.h"

#include <assert.h>
#include <errno.h>
#include <string.h>

#include "config/validate.h"
#include "store/error.h"
#include "transport/identity.h"

static bool has_its_certificate(const Peer *peer) {
        Fingerprint pinned, shown;

        return peer->fingerprint && fingerprint_from_string(peer->fingerprint, &pinned) >= 0 &&
               peer->cert_pem && certificate_fingerprint(peer->cert_pem, &shown) >= 0 &&
               fingerprint_equal(&pinned, &shown);
}

static int check_members(const GPtrArray *peers, char **reterr_text) {
        const Document document = { .peers = (GPtrArray *) peers };
        _cleanup_(diagnostic_freep) Diagnostic *diagnostic = NULL;

        if (document_validate(&document, &diagnostic) < 0) {
                if (reterr_text)
                        *reterr_text = diagnostic_to_string(diagnostic, NULL);
                return -EBADMSG;
        }
        for (unsigned i = 0; i < peers->len; i++)
                if (!has_its_certificate(g_ptr_array_index(peers, i)))
                        return FAIL(-EBADMSG, reterr_text,
                                        "The list of nodes contains a certificate that does not "
                                        "match its fingerprint.");
        return 0;
}

/* The consensus relies on this until the leader sends the full state. */
static bool names_us(const GPtrArray *peers, const char *node_id, const char *fingerprint) {
        bool has_us = false, has_voter = false;

        for (unsigned i = 0; i < peers->len; i++) {
                const Peer *peer = g_ptr_array_index(peers, i);

                if (strcmp(peer->node_id, node_id) == 0)
                        has_us = strcmp(peer->fingerprint, fingerprint) == 0;
                else
                        has_voter = has_voter || !peer->joining;
        }
        return has_us && has_voter;
}

static Value *make_value(const JoinOffer *offer, const char *node_id) {
        _cleanup_(value_unrefp) Value *nothing = value_new_empty();
        _cleanup_(delta_freep) Delta *delta = delta_new();
        ClusterMeta *meta = cluster_meta_new();

        meta->cluster_id = g_strdup(offer->cluster_id);
        meta->version = offer->version;
        delta_put_object(delta, RECORD_META, meta);
        for (unsigned i = 0; i < offer->peers->len; i++) {
                Peer *peer = peer_copy(g_ptr_array_index(offer->peers, i));

                if (strcmp(peer->node_id, node_id) == 0)
                        peer->joining = true;
                delta_put_object(delta, RECORD_PEER, peer);
        }
        return value_apply(nothing, delta);
}

int adoption_value(const JoinOffer *offer, const char *node_id, const char *fingerprint, Value **ret,
                char **reterr_text) {
        int r;

        assert(offer);
        assert(node_id);
        assert(fingerprint);
        assert(ret);

        if (!offer->peers)
                return FAIL(-EBADMSG, reterr_text, "The list of nodes is empty.");
        r = check_members(offer->peers, reterr_text);
        if (r < 0)
                return r;
        if (!names_us(offer->peers, node_id, fingerprint))
                return FAIL(-EBADMSG, reterr_text,
                                "The list of nodes must contain the new node with its key, and one voter.");
        *ret = make_value(offer, node_id);
        return 0;
}
