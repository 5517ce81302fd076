/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Client requests that are passed to the core or to another part. */

#include <assert.h>
#include <string.h>

#include "api/answer.h"
#include "archive/requests.h"
#include "base/limits.h"
#include "base/text.h"
#include "diagnosis/private-checks.h"
#include "history/cards.h"
#include "loop/timing.h"
#include "manager/core-loop.h"
#include "manager/internal.h"
#include "manager/page-survey.h"
#include "manager/parts.h"
#include "manager/recent-changes.h"
#include "manager/rehearsal.h"
#include "membership/invitations.h"
#include "membership/new-beat-key.h"
#include "membership/new-token.h"
#include "membership/node-token.h"
#include "node/identity-files.h"
#include "reports/reporter.h"
#include "transport/identity.h"
#include "wire/codec.h"

#define CHANGE_DEADLINE_USEC (10 * USEC_PER_SEC)

void manager_forget(Manager *m, void *userdata) {
        assert(m);
        calls_forget(m->local.calls, userdata);
        waiter_drop_forgotten(m->waiter);
}

GPtrArray *manager_presets(const Manager *m) {
        return local_presets(&m->local);
}

void verbs_submit(Manager *m, Change *change, usec_t deadline_usec, Call *call) {
        assert(m->local.core);
        assert(change);

        if (!change->id)
                change->id = random_id();
        if (!change->user)
                change->user = g_strdup(call_user(call));
        if (g_strcmp0(change->object_kind, alert_type.name) == 0)
                change->presets = manager_presets(m);
        if (m->alert_trials)
                alert_trials_attach(m->alert_trials, change);
        call_wait_for(call, change->id);
        recent_changes_submitted(m->recent_changes, change, m->local.value);
        core_submit(m->local.core, instant_now(), change,
                        deadline_usec > 0 ? deadline_usec : now_boottime() + CHANGE_DEADLINE_USEC);
        core_loop_run(m);
}

void manager_change(
                Manager *m, Change *change, usec_t deadline_usec, manager_answer_t done, void *userdata) {
        verbs_submit(m, change, deadline_usec, call_new(m->local.calls, done, userdata));
}

/* Returns the first remembered answer that has this version, or NULL. */
static const ChangeAnswer *maker_of(const Manager *m, uint64_t version) {
        const ChangeAnswer *maker = NULL;
        size_t n;
        Record *const *records = value_slice(m->local.value, RECORD_CHANGE, &n);

        for (size_t i = 0; i < n; i++) {
                const ChangeAnswer *answer = records[i]->object;

                if (answer->version == version && (!maker || answer->number < maker->number))
                        maker = answer;
        }
        return maker;
}

/* A change that alters nothing is not remembered, so its answer has no number. */
static bool has_foreign_version(const Manager *m, const ChangeAnswer *answer) {
        const ChangeAnswer *maker = answer->number > 0 ? maker_of(m, answer->version) : NULL;

        return answer->number == 0 || (maker && maker->number != answer->number);
}

void verbs_answered(Manager *m, const ChangeAnswer *answer) {
        Call *call = calls_waiting_for(m->local.calls, answer->id);

        recent_changes_answered(m->recent_changes, answer, m->local.value, local_time(&m->local));
        if (call)
                call_answer(call, &(ManagerAnswer){
                                                  .outcome = answer->outcome,
                                                  .text = answer->text,
                                                  .error = answer->error,
                                                  .version = answer->version,
                                                  .is_foreign = has_foreign_version(m, answer),
                                                  .created = answer->created,
                                                  .id = answer->object_id,
                                                  .name = answer->object_name,
                                                  .affected = answer->affected,
                                  });
}

void manager_history(Manager *m, const HistoryRequest *request, manager_answer_t done, void *userdata) {
        archive_request(m->archive, request, call_new(m->local.calls, done, userdata));
}

/* ---- the whole configuration ---- */

static void read_document(Manager *m, Call *call) {
        if (m->file) /* first, so that the version is stored before it is shown */
                document_file_hasten(m->file);
        document_texts_read(m->texts, call);
}

/* for call_wait_for() */
static char *edit_name(uint64_t number) {
        return g_strdup_printf("edit %" G_GUINT64_FORMAT, number);
}

static void edit(Manager *m, const DocumentRequest *request, bool check_only, manager_answer_t done,
                void *userdata) {
        Call *call = call_new(m->local.calls, done, userdata);
        g_autoptr(GPtrArray) presets = manager_presets(m);
        g_autofree char *name = NULL;

        if (core_edit_bytes(m->local.core) + strlen(request->text) >
                        (size_t) DOCUMENTS_AT_ONCE * DOCUMENT_MAX_BYTES) {
                call_fail(call, CHANGE_REFUSED,
                                "Too many configurations are waiting on this node. Nothing was changed. Try "
                                "again in a moment.");
                return;
        }
        name = edit_name(core_edit(m->local.core, instant_now(),
                        &(EditRequest){ .source = EDIT_SENT,
                                        .text = request->text,
                                        .size = strlen(request->text),
                                        .base_version = request->base_version,
                                        .adopt = request->adopt,
                                        .add = request->add,
                                        .replace = request->replace,
                                        .owner = request->owner,
                                        .presets = presets,
                                        .now = local_time(&m->local),
                                        .check_only = check_only,
                                        .change_peers = request->change_peers,
                                        .expected = request->expected,
                                        .remove_node = value_node_id(m->local.value, request->remove_node),
                                        .cause = request->cause,
                                        .user = request->user }));
        call_wait_for(call, name);
        core_loop_run(m);
}

void manager_document_check(
                Manager *m, const DocumentRequest *request, manager_answer_t done, void *userdata) {
        edit(m, request, /* check_only= */ true, done, userdata);
}

void manager_document_apply(
                Manager *m, const DocumentRequest *request, manager_answer_t done, void *userdata) {
        edit(m, request, /* check_only= */ false, done, userdata);
}

/* The result of an edit has no version. The answer to a whole configuration names no object. */
static bool is_version_of_edit(const Manager *m, uint64_t version) {
        const ChangeAnswer *maker = maker_of(m, version);

        return maker && !text_is_set(maker->object_id) &&
               g_str_has_prefix(maker->origin ?: "", local_node_id(&m->local));
}

void verbs_edited(Manager *m, const CoreEffect *effect) {
        g_autofree char *name = edit_name(effect->number);
        Call *call = calls_waiting_for(m->local.calls, name);
        const EditResult *result = effect->result;
        const ClusterMeta *meta = value_meta(m->local.value);

        manager_touch_status(m); /* the hint names a rejected edit */
        if (!call)               /* an edit of cluster.yaml */
                return;
        if (meta && is_version_of_edit(m, meta->version))
                recent_changes_applied(m->recent_changes, maker_of(m, meta->version));
        call_answer(call, &(ManagerAnswer){ .outcome = result->outcome,
                                          .text = result->text,
                                          .version = meta ? meta->version : 0,
                                          .is_foreign = !meta || !is_version_of_edit(m, meta->version),
                                          .differences = result->differences,
                                          .warnings = result->warnings });
}

/* ---- nodes ---- */

static void set_shutdown(Manager *m, bool active, int inhibitor_fd) {
        (void) close_fd(m->inhibitor_fd);
        m->inhibitor_fd = m->local.core ? inhibitor_fd : close_fd(inhibitor_fd);
        if (!m->local.core)
                return;
        core_prepare_shutdown(m->local.core, instant_now(), active);
        core_loop_run(m);
}

void manager_prepare_shutdown(Manager *m, int inhibitor_fd) {
        set_shutdown(m, /* active= */ true, inhibitor_fd);
}

void manager_cancel_shutdown(Manager *m) {
        set_shutdown(m, /* active= */ false, /* inhibitor_fd= */ -1);
}

void manager_set_takes_beats(Manager *m, bool takes) {
        const Receivers receivers = takes ? RECEIVERS_SOME : RECEIVERS_NONE;

        if (m->local.receivers == receivers)
                return;
        m->local.receivers = receivers;
        if (!m->local.core)
                return;
        core_set_takes_beats(m->local.core, instant_now(), takes);
        core_loop_defer(m);
}

static bool refuse_while_joining(const Manager *m, Call *call) {
        if (m->invitee)
                call_fail(call, CHANGE_REFUSED,
                                "This node is already joining a cluster. Wait, and check with \"quctl "
                                "status\".");
        return m->invitee;
}

void manager_join(Manager *m, const InitOptions *options, manager_answer_t done, void *userdata) {
        Call *call = call_new(m->local.calls, done, userdata);

        if (!refuse_while_joining(m, call))
                m->invitee = invitee_start(&m->local, &m->lifecycle, options, call);
}

void manager_make_node_token(Manager *m, const InitOptions *options, manager_answer_t done, void *userdata) {
        Call *call = call_new(m->local.calls, done, userdata);

        if (!refuse_while_joining(m, call))
                node_token_make(&m->local, &m->lifecycle, options, call);
}

void manager_add_by_token(Manager *m, const InitOptions *options, manager_answer_t done, void *userdata) {
        joining_add_by_token(m->joining, options, call_new(m->local.calls, done, userdata));
}

static void submit_removal(Manager *m, const char *node, Call *call) {
        Change *change = change_new();

        change->kind = CHANGE_REMOVE;
        change->object_kind = g_strdup("peer");
        change->target = g_strdup(value_node_id(m->local.value, node));
        change->cause = g_strdup("node remove");
        verbs_submit(m, change, /* deadline_usec= */ 0, call);
}

static void submit_uninvitation(Manager *m, const char *id, Call *call) {
        Change *change = change_new();

        change->kind = CHANGE_UNINVITE;
        change->target = strlen(id) <= NAME_MAX_BYTES ? g_strdup(id) : NULL;
        change->cause = g_strdup("node uninvite");
        verbs_submit(m, change, /* deadline_usec= */ 0, call);
}

/* ---- questions ---- */

static void list_last_warnings(const Manager *m, const Question *q, Call *call) {
        GPtrArray *warnings = recent_changes_last_warnings(m->recent_changes, q->cause);

        call_answer(call, &(ManagerAnswer){ .outcome = CHANGE_DONE, .warnings = warnings });
}

static void list_edited_fields(const Manager *m, const Question *q, Call *call) {
        const Answer results = { .edited_fields = recent_changes_edited(
                                                 m->recent_changes, q->version, q->cause) };
        const GPtrArray *warnings = recent_changes_warnings(m->recent_changes, q->version);
        Answer *copy = answer_copy(&results);

        copy->warnings = object_list_new(&document_warning_type);
        FOREACH (const Diagnostic, warning, warnings)
                g_ptr_array_add(copy->warnings, document_warning_of(warning));
        call_answer_results(call, copy);
}

static void list_cards(const LocalNode *local, const char *json, Call *call) {
        const KnowledgeNow now = local_knowledge(local);
        _cleanup_(card_filter_freep) CardFilter *filter = NULL;
        _cleanup_(holds_freep) Holds *holds = NULL;
        g_autofree char *error = NULL;
        Answer *results;

        if (codec_decode_as(&card_filter_type, json, strlen(json), CODEC_PEOPLE, (void **) &filter, &error) <
                        0)
                return call_fail(call, CHANGE_INVALID, "%s", error);

        holds = holds_new(local->value, &timing()->rules, /* master= */ NULL, local_time(local));
        results = answer_new();
        results->cards = cards_list(holds, core_open_notes(local->core), filter, &results->total);
        FOREACH (Card, card, results->cards)
                card_add_knowledge(card, &now);
        call_answer_results(call, results);
}

void manager_ask(Manager *m, const Question *q, manager_answer_t done, void *userdata) {
        Call *call = call_new(m->local.calls, done, userdata);

        call_set_user(call, q->user);
        switch (q->kind) {
        case ASK_DIAGNOSE:
                return diagnosis_ask(m->diagnosis, call);
        case ASK_LIST_WARNINGS:
                return call_answer(call, &(ManagerAnswer){ .outcome = CHANGE_DONE,
                                                         .warnings = recent_changes_warnings(
                                                                         m->recent_changes, q->version) });
        case ASK_LAST_WARNINGS:
                return list_last_warnings(m, q, call);
        case ASK_LIST_EDITED:
                return list_edited_fields(m, q, call);
        case ASK_GET_DOCUMENT:
                return read_document(m, call);
        case ASK_EXPLAIN_CHECK:
                return explainer_ask(m->explainer, q->id, call);
        case ASK_TEST_ALERT:
                return test_messages_alert(m->test_messages, q->id, call);
        case ASK_TEST_CHECK:
                return test_messages_check(m->test_messages, q->id, q->state, call);
        case ASK_SEND_REPORT:
                return reporter_send(m->reporter, q->id, q->fields, call);
        case ASK_TRY_CHECK:
                return trials_try(m->trials, q->id, q->fields, call);
        case ASK_TRY_ALERT:
                return alert_trials_try(m->alert_trials, q->id, q->fields, call);
        case ASK_PROBE_CHECK:
                return hastener_ask(m->hastener, q->id, call);
        case ASK_WAIT_FOR_CHECKS:
                return waiter_wait(m->waiter, q->wait, q->id, call);
        case ASK_REFRESH:
                return waiter_refresh(m->waiter, q->patience, call);
        case ASK_PRIVATE_CHECKS:
                return private_checks_ask(&m->local, call);
        case ASK_GET_PAGE:
                return pages_get(m->pages, q->id, call);
        case ASK_GET_HEADLINE:
                return pages_get_headline(m->pages, q->id, call);
        case ASK_PREVIEW_PAGE:
                return pages_preview_page(m->pages, q->id, q->fields, call);
        case ASK_PREVIEW_NOTE:
                return pages_preview_note(m->pages, q->id, q->fields, call);
        case ASK_PREVIEW_CHANGE:
                return page_survey_change(m->archive, q->change, q->targets, call);
        case ASK_PREVIEW_WARNINGS:
                return rehearsal_start(m->archive, q->change, q->targets, rehearsal_answer_warnings, call);
        case ASK_FIND_THREADS:
                return page_survey_note(m->archive, q->fields, call);
        case ASK_PUBLIC_CHECKS:
                return page_survey_checks(&m->local, call);
        case ASK_LIST_CARDS:
                return list_cards(&m->local, q->fields, call);
        case ASK_LIST_NOTES:
                return pages_list_notes(m->pages, call);
        case ASK_PROBE_NODE:
                return joining_probe(m->joining, q->address, call);
        case ASK_ADD_NODE:
                return joining_add(m->joining, q->address, q->fingerprint, call);
        case ASK_REMOVE_NODE:
                return submit_removal(m, q->id, call);
        case ASK_INVITE_NODE:
                return invitations_create(&m->local, q->id, q->duration, call);
        case ASK_WITHDRAW_INVITATION:
                return submit_uninvitation(m, q->id, call);
        case ASK_ROTATE_KEY:
                return rotation_of_key(m->rotation, call);
        case ASK_ROTATE_SECRET:
                return rotation_of_secret(&m->local, call);
        case ASK_CREATE_BEAT_KEY:
                return beat_key_create(&m->local, call);
        case ASK_ADD_TOKEN:
                return new_token_submit(&m->local, q->fields, call);
        case ASK_ROTATE_BEAT_KEY:
                return beat_key_rotate(&m->local, call);
        case ASK_RESET_NODE:
                return manager_reset(m, q->id, call);
        }
}
