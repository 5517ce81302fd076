/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "api/answer.h"

#include <assert.h>

#include "model/wait.h"
#include "cluster/edited-fields.h"
#include "cluster/public-checks.h"
#include "history/cards.h"
#include "model/api-token.h"
#include "model/error-parts.h"
#include "model/remedy.h"
#include "model/vantage.h"
#include "page/preview.h"
#include "problems/overview.h"
#include "problems/query.h"

static const Field trust_info_fields[] = {
        FIELD(TrustInfo, node_id, FIELD_STRING),
        FIELD(TrustInfo, address, FIELD_STRING),
        FIELD(TrustInfo, fingerprint, FIELD_STRING),
        FIELD(TrustInfo, added_at, FIELD_TIME),
};
const ObjectType trust_info_type = OBJECT_TYPE(TrustInfo, "entry", trust_info_fields);

static const Field document_change_fields[] = {
        FIELD(DocumentChange, kind, FIELD_STRING),
        FIELD(DocumentChange, object, FIELD_STRING),
        FIELD(DocumentChange, id, FIELD_STRING),
        FIELD(DocumentChange, name, FIELD_STRING),
        FIELD(DocumentChange, field, FIELD_STRING),
        FIELD(DocumentChange, from, FIELD_STRING),
        FIELD(DocumentChange, to, FIELD_STRING),
        FIELD(DocumentChange, dropped_notifications, FIELD_UINT),
        FIELD(DocumentChange, hash, FIELD_UINT),
        FIELD(DocumentChange, unused_tokens, FIELD_STRV),
        FIELD(DocumentChange, unused_pages, FIELD_STRV),
};
const ObjectType document_change_type = OBJECT_TYPE(DocumentChange, "difference", document_change_fields);

static const Field document_warning_fields[] = {
        FIELD(DocumentWarning, line, FIELD_UINT),
        FIELD(DocumentWarning, column, FIELD_UINT),
        FIELD(DocumentWarning, field, FIELD_STRING),
        FIELD(DocumentWarning, text, FIELD_STRING),
        FIELD(DocumentWarning, fact, FIELD_STRING),
        FIELD(DocumentWarning, remedy, FIELD_OBJECT, .object = &remedy_type),
};
const ObjectType document_warning_type = OBJECT_TYPE(DocumentWarning, "warning", document_warning_fields);

DocumentWarning *document_warning_of(const Diagnostic *diagnostic) {
        return document_warning_copy(&(DocumentWarning){
                        .line = diagnostic->line,
                        .column = diagnostic->column,
                        .field = diagnostic->field,
                        .text = diagnostic->text,
                        .fact = (char *) diagnostic_fact(diagnostic),
                        .remedy = diagnostic->remedy ?: &(Remedy){}, /* D-Bus has no null */
        });
}

static const Field answer_fields[] = {
        FIELD(Answer, id, FIELD_STRING),
        FIELD(Answer, version, FIELD_UINT),
        FIELD(Answer, detached_from, FIELD_STRV),
        FIELD(Answer, names, FIELD_STRV),
        FIELD(Answer, text, FIELD_STRING),
        FIELD(Answer, node_id, FIELD_STRING),
        FIELD(Answer, fingerprint, FIELD_STRING),
        FIELD(Answer, name, FIELD_STRING),
        FIELD(Answer, advertise, FIELD_STRING),
        FIELD(Answer, directory, FIELD_STRING),
        FIELD(Answer, secret, FIELD_STRING),
        FIELD(Answer, token, FIELD_STRING),
        FIELD(Answer, state, FIELD_STRING),
        FIELD(Answer, became_outbound_only, FIELD_BOOL),
        FIELD(Answer, hosts, FIELD_STRV),
        FIELD(Answer, pin, FIELD_STRING),
        FIELD(Answer, checks, FIELD_LIST, .object = &check_info_type),
        FIELD(Answer, total, FIELD_UINT),
        FIELD(Answer, summary, FIELD_OBJECT, .object = &overview_type, .flags = FIELD_KEEP_EMPTY),
        FIELD(Answer, counts, FIELD_OBJECT, .object = &query_counts_type, .flags = FIELD_KEEP_EMPTY),
        FIELD(Answer, probes, FIELD_LIST, .object = &probe_info_type),
        FIELD(Answer, counters, FIELD_OBJECT, .object = &counters_type, .flags = FIELD_KEEP_EMPTY),
        FIELD(Answer, peers, FIELD_LIST, .object = &peer_info_type),
        FIELD(Answer, alerts, FIELD_LIST, .object = &alert_info_type),
        FIELD(Answer, windows, FIELD_LIST, .object = &maintenance_info_type),
        FIELD(Answer, types, FIELD_LIST, .object = &preset_type),
        FIELD(Answer, invitations, FIELD_LIST, .object = &invitation_type),
        FIELD(Answer, tokens, FIELD_LIST, .object = &token_info_type),
        FIELD(Answer, reply, FIELD_OBJECT, .object = &token_reply_type, .flags = FIELD_KEEP_EMPTY),
        FIELD(Answer, entries, FIELD_LIST, .object = &trust_info_type),
        FIELD(Answer, findings, FIELD_LIST, .object = &finding_type),
        FIELD(Answer, results, FIELD_LIST, .object = &test_result_type),
        FIELD(Answer, differences, FIELD_LIST, .object = &document_change_type),
        FIELD(Answer, warnings, FIELD_LIST, .object = &document_warning_type),
        FIELD(Answer, edited_fields, FIELD_LIST, .object = &edited_field_type),
        FIELD(Answer, error, FIELD_OBJECT, .object = &error_parts_type, .flags = FIELD_KEEP_EMPTY),
        FIELD(Answer, explanation, FIELD_OBJECT, .object = &explanation_type, .flags = FIELD_KEEP_EMPTY),
        FIELD_AS("dry_run", Answer, trial, FIELD_OBJECT, .object = &trial_type, .flags = FIELD_KEEP_EMPTY),
        FIELD(Answer, up, FIELD_BOOL),
        FIELD(Answer, not_up, FIELD_LIST, .object = &not_up_type),
        FIELD(Answer, report, FIELD_LIST, .object = &report_row_type),
        FIELD(Answer, incidents, FIELD_LIST, .object = &incident_row_type),
        FIELD(Answer, response_times, FIELD_LIST, .object = &response_time_type),
        FIELD(Answer, next_cursor, FIELD_STRING),
        FIELD(Answer, range, FIELD_OBJECT, .object = &report_range_type, .flags = FIELD_KEEP_EMPTY),
        FIELD(Answer, public_checks, FIELD_LIST, .object = &public_check_type),
        FIELD(Answer, private_checks, FIELD_LIST, .object = &private_check_type),
        FIELD(Answer, pending, FIELD_UINT),
        FIELD(Answer, cards, FIELD_LIST, .object = &card_type),
        FIELD(Answer, previews, FIELD_LIST, .object = &page_preview_type),
        FIELD(Answer, pages, FIELD_LIST, .object = &page_type),
        FIELD(Answer, notes, FIELD_LIST, .object = &note_info_type),
        FIELD(Answer, page, FIELD_OBJECT, .object = &page_data_type, .flags = FIELD_KEEP_EMPTY),
        FIELD(Answer, preview, FIELD_OBJECT, .object = &page_preview_type, .flags = FIELD_KEEP_EMPTY),
};
const ObjectType answer_type = OBJECT_TYPE(Answer, "answer", answer_fields);

GPtrArray *answer_take(GPtrArray **list, GDestroyNotify free_element) {
        GPtrArray *taken;

        assert(list);

        taken = *list ? g_steal_pointer(list) : g_ptr_array_new();
        g_ptr_array_set_free_func(taken, free_element);
        return taken;
}
