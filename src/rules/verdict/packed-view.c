/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "verdict/packed-view.h"

#include <string.h>

#include "base/limits.h"
#include "base/list.h"
#include "model/stored-reasons.h"

typedef struct PackedVote {
        char *node_id;
        Observation observation;
} PackedVote;

/* The texts follow the votes. The ID of the check is left out. Only reasons are allocated apart. */
struct PackedView {
        CheckView view; /* without votes */
        size_t n_votes;
        PackedVote votes[];
};

static size_t size_of(const char *text) {
        return text ? strlen(text) + 1 : 0;
}

/* Points *text to a copy at *end. */
static void pack_text(char **text, char **end) {
        size_t size = size_of(*text);

        if (size > 0)
                *text = memcpy(*end, *text, size);
        *end += size;
}

/* The packed vote outlives the original. So it starts without any of its pointers, and a member that
 * pack_vote() does not name is left out. */
static Observation numbers_of(const Observation *observation) {
        Observation numbers = {};

        for (size_t i = 0; i < observation_type.n_fields; i++) {
                const Field *field = &observation_type.fields[i];

                if (field->type == FIELD_BOOL || field->type == FIELD_UINT || field->type == FIELD_USEC)
                        object_copy_field(field, &numbers, observation);
        }
        numbers.result = observation->result;
        return numbers;
}

static void pack_vote(PackedVote *packed, const Vote *vote, char **end) {
        *packed = (PackedVote){ .node_id = vote->node_id, .observation = numbers_of(vote->observation) };
        packed->observation.reason = reason_copy(vote->observation->reason);
        packed->observation.detail = vote->observation->detail;
        packed->observation.address = vote->observation->address;
        packed->observation.certificate_name = vote->observation->certificate_name;
        pack_text(&packed->node_id, end);
        pack_text(&packed->observation.detail, end);
        pack_text(&packed->observation.address, end);
        pack_text(&packed->observation.certificate_name, end);
}

PackedView *packed_view_new(const CheckView *view) {
        size_t n_votes = 0;
        size_t text_size = size_of(view->detail) + size_of(view->unstable_detail) + size_of(view->dissent);
        PackedView *packed;
        char *end;

        FOREACH (const Vote, vote, view->votes) {
                const Observation *observation = vote->observation;

                if (!observation)
                        continue;
                n_votes++;
                text_size += size_of(vote->node_id) + size_of(observation->detail) +
                             size_of(observation->address) + size_of(observation->certificate_name);
        }

        packed = g_malloc(sizeof(PackedView) + n_votes * sizeof(PackedVote) + text_size);
        end = (char *) (packed->votes + n_votes);
        *packed = (PackedView){ .view = *view };
        packed->view.check_id = NULL;
        packed->view.votes = NULL;
        packed->view.reasons = reasons_fit(view->reasons, REASONS_MAX_BYTES);
        pack_text(&packed->view.detail, &end);
        pack_text(&packed->view.unstable_detail, &end);
        pack_text(&packed->view.dissent, &end);
        FOREACH (const Vote, vote, view->votes)
                if (vote->observation)
                        pack_vote(&packed->votes[packed->n_votes++], vote, &end);
        return packed;
}

PackedView *packed_view_free(PackedView *packed) {
        if (!packed)
                return NULL;

        for (size_t i = 0; i < packed->n_votes; i++)
                (void) reason_free(packed->votes[i].observation.reason);
        if (packed->view.reasons)
                g_ptr_array_unref(packed->view.reasons);
        g_free(packed);
        return NULL;
}

CheckView *packed_view_unpack(const PackedView *packed, const char *check_id, bool with_votes) {
        CheckView *view = check_view_copy(&packed->view);

        view->check_id = g_strdup(check_id);
        if (!with_votes)
                return view;

        view->votes = object_list_new(&vote_type);
        for (size_t i = 0; i < packed->n_votes; i++) {
                Observation observation = packed->votes[i].observation;

                observation.check_id = (char *) check_id;
                g_ptr_array_add(view->votes, vote_copy(&(Vote){ .node_id = packed->votes[i].node_id,
                                                             .observation = &observation }));
        }
        return view;
}
