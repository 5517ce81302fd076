/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "consensus/messages.h"

#include <assert.h>
#include <string.h>

#include "base/limits.h"
#include "cluster/record-body.h"

static const Field ping_fields[] = {
        FIELD(Ping, term, FIELD_UINT, .flags = FIELD_REQUIRED | FIELD_TERM),
        FIELD(Ping, sent, FIELD_USEC, .flags = FIELD_REQUIRED),
        FIELD(Ping, election_timeout, FIELD_USEC, .flags = FIELD_REQUIRED),
        FIELD(Ping, committed_term, FIELD_UINT, .flags = FIELD_TERM),
        FIELD(Ping, committed_seq, FIELD_UINT, .flags = FIELD_SEQ),
        FIELD(Ping, told_term, FIELD_UINT, .flags = FIELD_TERM),
        FIELD(Ping, told_seq, FIELD_UINT, .flags = FIELD_SEQ),
        FIELD(Ping, stalled, FIELD_BOOL),
        FIELD(Ping, lapsed, FIELD_BOOL),
};
const ObjectType ping_type = OBJECT_TYPE(Ping, "ping", ping_fields);

static const Field pong_fields[] = {
        FIELD(Pong, term, FIELD_UINT, .flags = FIELD_REQUIRED | FIELD_KEEP_EMPTY | FIELD_TERM),
        FIELD(Pong, sent, FIELD_USEC),
        FIELD(Pong, election_timeout, FIELD_USEC),
        FIELD(Pong, told_term, FIELD_UINT, .flags = FIELD_TERM),
        FIELD(Pong, told_seq, FIELD_UINT, .flags = FIELD_SEQ),
        FIELD(Pong, durable_term, FIELD_UINT, .flags = FIELD_TERM),
        FIELD(Pong, durable_seq, FIELD_UINT, .flags = FIELD_SEQ),
        FIELD(Pong, held_term, FIELD_UINT, .flags = FIELD_TERM),
        FIELD(Pong, held_seq, FIELD_UINT, .flags = FIELD_SEQ),
        FIELD(Pong, wants_whole, FIELD_BOOL),
};
const ObjectType pong_type = OBJECT_TYPE(Pong, "pong", pong_fields);

static const Field vote_request_fields[] = {
        FIELD(VoteRequest, term, FIELD_UINT, .flags = FIELD_REQUIRED | FIELD_TERM),
        FIELD(VoteRequest, trial, FIELD_BOOL),
        FIELD(VoteRequest, accepted_term, FIELD_UINT, .flags = FIELD_TERM),
        FIELD(VoteRequest, accepted_seq, FIELD_UINT, .flags = FIELD_SEQ),
        FIELD(VoteRequest, handover, FIELD_UINT, .flags = FIELD_TERM),
};
const ObjectType vote_request_type = OBJECT_TYPE(VoteRequest, "vote", vote_request_fields);

static const Field vote_answer_fields[] = {
        FIELD(VoteAnswer, term, FIELD_UINT, .flags = FIELD_REQUIRED | FIELD_TERM),
        FIELD(VoteAnswer, trial, FIELD_BOOL),
        FIELD(VoteAnswer, granted, FIELD_BOOL),
        FIELD(VoteAnswer, own_term, FIELD_UINT, .flags = FIELD_TERM),
};
const ObjectType vote_answer_type = OBJECT_TYPE(VoteAnswer, "voted", vote_answer_fields);

static const Field wire_record_fields[] = {
        FIELD(WireRecord, kind, FIELD_STRING, .max = NAME_MAX_BYTES, .flags = FIELD_REQUIRED),
        FIELD(WireRecord, id, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(WireRecord, body, FIELD_STRING, .max = RECORD_BODY_MAX_BYTES),
};
const ObjectType wire_record_type = OBJECT_TYPE(WireRecord, "record", wire_record_fields);

static const Field offer_fields[] = {
        FIELD(Offer, term, FIELD_UINT, .flags = FIELD_TERM),
        FIELD(Offer, value_term, FIELD_UINT, .flags = FIELD_REQUIRED | FIELD_TERM),
        FIELD(Offer, value_seq, FIELD_UINT, .flags = FIELD_REQUIRED | FIELD_SEQ),
        FIELD(Offer, base_term, FIELD_UINT, .flags = FIELD_TERM),
        FIELD(Offer, base_seq, FIELD_UINT, .flags = FIELD_SEQ),
        FIELD(Offer, records, FIELD_LIST, .object = &wire_record_type, .max = RECORDS_MAX),
        FIELD(Offer, hash, FIELD_STRING, .max = NAME_MAX_BYTES, .flags = FIELD_REQUIRED),
};
const ObjectType offer_type = OBJECT_TYPE(Offer, "offer", offer_fields);

static const Field handover_fields[] = {
        FIELD(Handover, term, FIELD_UINT, .flags = FIELD_REQUIRED | FIELD_TERM),
};
const ObjectType handover_type = OBJECT_TYPE(Handover, "handover", handover_fields);

static const Field forward_fields[] = {
        FIELD(Forward, change, FIELD_OBJECT, .object = &change_type, .flags = FIELD_REQUIRED),
        FIELD(Forward, term, FIELD_UINT, .flags = FIELD_REQUIRED | FIELD_TERM),
        FIELD(Forward, relayed, FIELD_BOOL),
        FIELD(Forward, deadline, FIELD_USEC, .since = LEVEL_2_1),
        FIELD(Forward, incarnation, FIELD_UINT, .since = LEVEL_2_1),
};
const ObjectType forward_type = OBJECT_TYPE(Forward, "change", forward_fields);

static const Field forward_answer_fields[] = {
        FIELD(ForwardAnswer, id, FIELD_STRING, .max = NAME_MAX_BYTES, .flags = FIELD_REQUIRED),
        FIELD(ForwardAnswer, answer, FIELD_OBJECT, .object = &change_answer_type),
        FIELD(ForwardAnswer, value_term, FIELD_UINT, .flags = FIELD_TERM),
        FIELD(ForwardAnswer, value_seq, FIELD_UINT, .flags = FIELD_SEQ),
};
const ObjectType forward_answer_type = OBJECT_TYPE(ForwardAnswer, "answer", forward_answer_fields);

static const Field uncounted_fields[] = {
        FIELD(Uncounted, node_id, FIELD_STRING, .max = NAME_MAX_BYTES, .flags = FIELD_REQUIRED),
        FIELD(Uncounted, problem, FIELD_STRING, .max = NAME_MAX_BYTES, .flags = FIELD_REQUIRED),
        FIELD(Uncounted, hosts, FIELD_STRING, .max = DETAIL_MAX_BYTES),
};
const ObjectType uncounted_type = OBJECT_TYPE(Uncounted, "uncounted", uncounted_fields);

static const Field heartbeat_fields[] = {
        FIELD(Heartbeat, incarnation, FIELD_UINT),
        FIELD(Heartbeat, term, FIELD_UINT, .flags = FIELD_TERM),
        FIELD(Heartbeat, leader, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(Heartbeat, committed_term, FIELD_UINT, .flags = FIELD_TERM),
        FIELD(Heartbeat, committed_seq, FIELD_UINT, .flags = FIELD_SEQ),
        FIELD(Heartbeat, hears_majority, FIELD_BOOL),
        FIELD(Heartbeat, stalled, FIELD_BOOL),
        FIELD(Heartbeat, uncounted, FIELD_LIST, .object = &uncounted_type, .max = PEERS_MAX),
        FIELD(Heartbeat, history, FIELD_OBJECT, .object = &history_standing_type),
        FIELD(Heartbeat, received, FIELD_UINT),
        FIELD(Heartbeat, lapsed, FIELD_BOOL),
        FIELD(Heartbeat, sent, FIELD_USEC, .since = LEVEL_2_1),
};
const ObjectType heartbeat_type = OBJECT_TYPE(Heartbeat, "heartbeat", heartbeat_fields);

static const Field fetch_fields[] = {
        FIELD(Fetch, value_term, FIELD_UINT, .flags = FIELD_TERM),
        FIELD(Fetch, value_seq, FIELD_UINT, .flags = FIELD_SEQ),
};
const ObjectType fetch_type = OBJECT_TYPE(Fetch, "fetch", fetch_fields);

static const Field removed_fields[] = {
        FIELD(Removed, version, FIELD_UINT),
};
const ObjectType removed_type = OBJECT_TYPE(Removed, "removed", removed_fields);

static const Field dial_request_fields[] = {
        FIELD(DialRequest, id, FIELD_UINT, .flags = FIELD_REQUIRED),
        FIELD(DialRequest, address, FIELD_STRING, .max = ADVERTISE_MAX_BYTES, .flags = FIELD_REQUIRED),
        FIELD(DialRequest, within, FIELD_USEC, .flags = FIELD_REQUIRED),
};
const ObjectType dial_request_type = OBJECT_TYPE(DialRequest, "dial", dial_request_fields);

static const Field dial_answer_fields[] = {
        FIELD(DialAnswer, id, FIELD_UINT, .flags = FIELD_REQUIRED),
        FIELD(DialAnswer, problem, FIELD_STRING, .max = DIAL_PROBLEM_MAX_BYTES),
};
const ObjectType dial_answer_type = OBJECT_TYPE(DialAnswer, "dialled", dial_answer_fields);

GPtrArray *delta_to_wire(const Delta *delta) {
        GPtrArray *records;

        assert(delta);

        records = g_ptr_array_sized_new(delta->ops->len);
        for (unsigned i = 0; i < delta->ops->len; i++) {
                const DeltaOp *op = g_ptr_array_index(delta->ops, i);
                WireRecord *record = wire_record_new();

                record->kind = g_strdup(record_kind_to_string(op->kind));
                record->id = g_strdup(op->id);
                if (op->record)
                        record->body = record_copy_body(op->record);
                g_ptr_array_add(records, record);
        }
        return records;
}

static Record *find_equal(const Value *known, RecordKind kind, const char *id, const char *body) {
        Record *record = known ? (Record *) value_find(known, kind, id) : NULL;

        return record && record_has_body(record, body, strlen(body)) ? record_ref(record) : NULL;
}

int delta_add_wire(Delta *delta, const WireRecord *wire, const Value *known, char **reterr_text) {
        const RecordKind kind = record_kind_from_string(wire->kind);
        const char *id = wire->id ?: "";
        Record *record;
        int r;

        if ((int) kind < 0) {
                if (reterr_text)
                        *reterr_text = g_strdup("unknown kind of record");
                return -EBADMSG;
        }
        if (!wire->body || !*wire->body) {
                delta_delete(delta, kind, id);
                return 0;
        }
        record = find_equal(known, kind, id, wire->body);
        r = record ? 0 : record_decode(kind, id, wire->body, strlen(wire->body), &record, reterr_text);
        if (r >= 0)
                delta_put(delta, record);
        return r;
}

int delta_from_wire(const GPtrArray *records, const Value *known, Delta **ret, char **reterr_text) {
        _cleanup_(delta_freep) Delta *delta = delta_new();

        assert(ret);

        FOREACH (const WireRecord, wire, records) {
                const int r = delta_add_wire(delta, wire, known, reterr_text);

                if (r < 0)
                        return r;
        }
        *ret = TAKE_PTR(delta);
        return 0;
}
