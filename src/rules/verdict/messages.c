/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "verdict/messages.h"

#include "base/limits.h"

static const Field observe_fields[] = {
        FIELD(ObserveParams, observations, FIELD_LIST, .object = &observation_type,
                        .max = OBSERVE_BATCH_MAX),
        FIELD(ObserveParams, greets, FIELD_BOOL),
};
const ObjectType observe_params_type = OBJECT_TYPE(ObserveParams, "observe", observe_fields);

static const Field round_fields[] = {
        FIELD(RoundParams, term, FIELD_UINT),
        FIELD(RoundParams, check_id, FIELD_STRING, .max = NAME_MAX_BYTES, .flags = FIELD_REQUIRED),
        FIELD(RoundParams, revision, FIELD_UINT),
        FIELD(RoundParams, round, FIELD_UINT, .flags = FIELD_REQUIRED),
};
const ObjectType round_params_type = OBJECT_TYPE(RoundParams, "round", round_fields);

static const Field views_fields[] = {
        FIELD(ViewsParams, term, FIELD_UINT),
        FIELD(ViewsParams, views, FIELD_LIST, .object = &check_view_type, .max = VIEWS_BATCH_MAX),
};
const ObjectType views_params_type = OBJECT_TYPE(ViewsParams, "views", views_fields);

static const Field wait_ask_fields[] = {
        FIELD(WaitAsk, number, FIELD_UINT, .flags = FIELD_REQUIRED),
        FIELD(WaitAsk, check, FIELD_STRING, .max = NAME_MAX_BYTES, .flags = FIELD_REQUIRED),
        FIELD(WaitAsk, revision, FIELD_UINT),
        FIELD_AS("first", WaitAsk, is_first, FIELD_BOOL),
        FIELD(WaitAsk, keeps_pace, FIELD_BOOL),
};
const ObjectType wait_ask_type = OBJECT_TYPE(WaitAsk, "ask", wait_ask_fields);

static const Field wait_asks_fields[] = {
        FIELD(WaitAsks, asks, FIELD_LIST, .object = &wait_ask_type, .max = WAIT_BATCH_MAX,
                        .since = LEVEL_2_1),
};
const ObjectType wait_asks_type = OBJECT_TYPE(WaitAsks, "asks", wait_asks_fields);

static const char *const wait_vote_names[] = {
        [WAIT_VOTE_MISSED] = "missed",
        [WAIT_VOTE_PASSED] = "passed",
        [WAIT_VOTE_FAILED] = "failed",
        [WAIT_VOTE_ABSTAINED] = "abstained",
        [WAIT_VOTE_UNABLE] = "unable",
};
static const StrTab wait_vote_table = { wait_vote_names, sizeof *wait_vote_names,
        G_N_ELEMENTS(wait_vote_names) };

static const Field wait_vote_fields[] = {
        FIELD(WaitVote, number, FIELD_UINT, .flags = FIELD_REQUIRED),
        FIELD(WaitVote, check, FIELD_STRING, .max = NAME_MAX_BYTES, .flags = FIELD_REQUIRED),
        FIELD(WaitVote, kind, FIELD_ENUM, .names = &wait_vote_table),
        FIELD(WaitVote, probe, FIELD_UINT),
        FIELD(WaitVote, pause, FIELD_USEC),
        FIELD(WaitVote, keeps_pace, FIELD_BOOL),
        FIELD(WaitVote, detail, FIELD_STRING),
};
const ObjectType wait_vote_type = OBJECT_TYPE(WaitVote, "vote", wait_vote_fields);

static const Field wait_votes_fields[] = {
        FIELD(WaitVotes, votes, FIELD_LIST, .object = &wait_vote_type, .max = WAIT_BATCH_MAX,
                        .since = LEVEL_2_1),
};
const ObjectType wait_votes_type = OBJECT_TYPE(WaitVotes, "votes", wait_votes_fields);
