/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Test messages are sent at once, and only a failure is committed. If a node does not reach the server, the
 * next node tries. */

#include <assert.h>
#include <errno.h>
#include <string.h>

#include "alerts/reports.h"
#include "base/limits.h"
#include "base/text.h"
#include "base/uuid.h"
#include "config/diagnostic.h"
#include "core/state.h"
#include "delivery/failed-tests.h"
#include "delivery/retry.h"
#include "model/answer-reason.h"
#include "model/form-words.h"
#include "wording/message.h"

struct TestMessage {
        uint64_t number;
        char *alert_id;
        unsigned n_waiting; /* recipients */
        uint64_t revision;  /* of the alert */
        bool all_delivered;
        bool has_arrived; /* at a recipient */
        char *failure;    /* the last answer that was no delivery, or NULL */
        Reason *reason;   /* of that answer, or NULL */
        GString *text;
        GString *fact; /* the same for a form */
};

void test_message_free(void *p) {
        TestMessage *test = p;

        g_free(test->alert_id);
        g_free(test->failure);
        (void) reason_free(test->reason);
        g_string_free(test->text, /* free_segment= */ TRUE);
        g_string_free(test->fact, /* free_segment= */ TRUE);
        g_free(test);
}

static Notice *make_notice(const Value *value, const DeliverParams *params, const char *master) {
        const Alert *alert = value_object(value, RECORD_ALERT, params->alert);
        const Check *check = params->check && *params->check
                                             ? value_object(value, RECORD_CHECK, params->check)
                                             : NULL;

        if (!alert || (!check && params->check && *params->check))
                return NULL;
        if (!check)
                return alerts_test_notice(value, alert, params->notice, master, params->term, params->when);
        return alerts_check_test_notice(value, alert, check, (NoticeEvent) params->event, params->notice,
                        master, params->term, params->when);
}

static Notice *make_report(const Value *value, const DeliverParams *params, const char *master) {
        const Alert *alert = value_object(value, RECORD_ALERT, params->alert);

        return alert ? report_notice_now(value, alert, params->report, params->notice, master, params->term,
                                       params->when)
                     : NULL;
}

static Notice *make_test(const Value *value, const DeliverParams *params, const char *master) {
        Notice *notice = make_notice(value, params, master);
        NoticeItem *item;

        if (!notice)
                return NULL;
        item = notice->items->pdata[0];
        item->is_test = true;
        if (params->event == NOTICE_RECOVERED) {
                item->event = NOTICE_RECOVERED;
                item->transition->from = CHECK_DOWN;
                item->transition->to = CHECK_UP;
        }
        /* never the incident of a real outage, which the test would close */
        g_free(item->incident);
        item->incident = g_strdup_printf("test-%" G_GUINT64_FORMAT, params->when);
        return notice;
}

Notice *test_message_notice(const Value *value, const DeliverParams *params, const char *master) {
        return params->report ? make_report(value, params, master) : make_test(value, params, master);
}

Notice *core_test_notice(const Value *value, const char *alert_id, const char *notice_id, NoticeEvent event,
                usec_t when, const char *sender) {
        const DeliverParams params = {
                .notice = (char *) notice_id, .alert = (char *) alert_id, .event = (int) event, .when = when
        };

        return test_message_notice(value, &params, sender);
}

/* ---- outcomes ---- */

static void add_line(GString *text, const char *recipient, const char *words, const char *answer) {
        g_string_append_printf(text, "%s%s: %s: %s", text->len > 0 ? "\n    " : "", recipient, words,
                        answer && *answer ? answer : "no answer");
}

static void say(const Delivery *delivery, const char *words, const AttemptOutcome *outcome) {
        g_autofree char *fact = answer_for_form(outcome->answer, outcome->reason);

        add_line(delivery->test->text, delivery->params->recipient, words, outcome->answer);
        add_line(delivery->test->fact, delivery->params->recipient, words, fact);
}

/* A faulty template fails the test, but its message arrives with the default text. */
static Change *change_failed_test(const Core *core, Instant now, const TestMessage *test) {
        const FailedTest failed = { test->alert_id, test->revision, now.realtime, test->failure,
                test->reason };

        if (test->failure)
                return failed_test_put(core->value, &failed);
        return test->has_arrived ? failed_test_pass(core->value, test->alert_id) : NULL;
}

static void settle(Core *core, Instant now, Delivery *delivery, const AttemptOutcome *outcome) {
        TestMessage *test = delivery->test;
        CoreEffect *effect;

        say(delivery,
                        outcome->result == ATTEMPT_DELIVERED ? "delivered"
                        : outcome->result == ATTEMPT_REFUSED || outcome->result == ATTEMPT_NEEDS_EDIT
                                        ? "refused"
                                        : "not delivered",
                        outcome);
        test->all_delivered = test->all_delivered && outcome->result == ATTEMPT_DELIVERED;
        test->has_arrived |= outcome->result == ATTEMPT_DELIVERED && !outcome->skipped;
        if (outcome->result != ATTEMPT_DELIVERED) {
                g_free(test->failure);
                test->failure = text_clean(outcome->answer ?: "no answer", DETAIL_MAX_BYTES);
                (void) reason_free(test->reason);
                test->reason = reason_copy(outcome->reason);
        }
        (void) g_ptr_array_remove_fast(core->deliveries, delivery);
        if (--test->n_waiting > 0)
                return;

        if (test->all_delivered) /* the alert works, so retry its pending notifications now */
                outbox_wake(core->outbox, test->alert_id, now.boottime);
        effect = core_emit(core, CORE_TESTED);
        effect->number = test->number;
        effect->test.delivered = test->all_delivered;
        effect->test.change = change_failed_test(core, now, test);
        effect->test.text = g_strdup(test->text->str);
        effect->test.fact = g_strdup(test->fact->str);
        effect->test.reason = reason_copy(test->reason);
        (void) g_ptr_array_remove_fast(core->tests, test);
}

/* ---- sending ---- */

/* The master first, then the next node that can send; the caller frees. NULL: none is left. */
static char *next_sender(const Core *core, Instant now, const Delivery *delivery) {
        const Alert *alert = value_object(core->value, RECORD_ALERT, delivery->params->alert);
        g_auto(GStrv) able = alert ? holders_able(core, now, alert, NULL) : NULL;

        return g_strdup(retry_node(able, core->node_id, delivery->tried, /* master_last= */ false));
}

static void start(Core *core, Instant now, Delivery *delivery, char *sender_consumed) {
        g_free(delivery->sender);
        delivery->sender = sender_consumed;
        delivery->started = false;
        delivery->params->attempt++; /* distinguishes the answers */
        deliveries_start(core, now, delivery);
}

/* A service that keeps incidents needs RECOVERED or STABLE, or the incident of the test stays open. */
static bool must_close(const Core *core, const Delivery *delivery, const AttemptOutcome *outcome) {
        const Alert *alert = value_object(core->value, RECORD_ALERT, delivery->params->alert);

        return alert && alert_is_per_incident(alert) &&
               notice_event_begins((NoticeEvent) delivery->params->event) &&
               (outcome->result == ATTEMPT_DELIVERED || outcome->result == ATTEMPT_UNKNOWN);
}

void test_message_ended(Core *core, Instant now, Delivery *delivery, const AttemptOutcome *outcome) {
        g_autofree char *words = g_strdup_printf(
                        "not reached from node %s", value_node_name(core->value, delivery->sender));
        char *next;

        if (must_close(core, delivery, outcome)) {
                const NoticeEvent end = delivery->params->event == NOTICE_UNSTABLE ? NOTICE_STABLE
                                                                                   : NOTICE_RECOVERED;
                g_autofree char *follows = g_strdup_printf("%s, %s follows",
                                outcome->result == ATTEMPT_DELIVERED ? "delivered" : "unconfirmed",
                                notice_event_to_string(end));

                delivery->test->all_delivered &= outcome->result == ATTEMPT_DELIVERED;
                say(delivery, follows, outcome);
                g_free(delivery->params->notice);
                delivery->params->notice = uuid_new(&core->seed);
                delivery->params->event = (int) end;
                start(core, now, delivery, g_strdup(delivery->sender));
                return;
        }
        retry_note_node(&delivery->tried, delivery->sender);
        next = outcome->result == ATTEMPT_UNREACHED ? next_sender(core, now, delivery) : NULL;
        if (!next) {
                settle(core, now, delivery, outcome);
                return;
        }
        say(delivery, words, outcome);
        start(core, now, delivery, next);
}

static void begin(Core *core, Instant now, TestMessage *test, const DeliverParams *params,
                const char *recipient) {
        Delivery *delivery = g_new0(Delivery, 1);
        g_autofree char *answer = NULL;
        char *sender;

        delivery->test = test;
        delivery->params = deliver_params_copy(params);
        delivery->params->recipient = g_strdup(recipient);
        g_ptr_array_add(core->deliveries, delivery);
        sender = next_sender(core, now, delivery);
        if (sender) {
                start(core, now, delivery, sender);
                return;
        }
        answer = holders_lack(value_object(core->value, RECORD_ALERT, params->alert));
        settle(core, now, delivery, &(AttemptOutcome){ .result = ATTEMPT_RETRY, .answer = answer });
}

static void add_fault(GString *text, const char *sent, const char *template, const Diagnostic *fault) {
        g_string_append_printf(text, "%s%s, line %u, column %u: %.*s; %s text was sent instead%s",
                        text->len > 0 ? "\n    " : "", template, fault->line, fault->column,
                        (int) strcspn(fault->text, "\n"), fault->text, sent, strchrnul(fault->text, '\n'));
}

/* If a template fails, another text is sent but the test fails. */
static void note_faults(TestMessage *test, const char *sent, const GPtrArray *faults) {
        FOREACH (const Diagnostic, fault, faults) {
                g_autofree char *label = form_label(&alert_type, fault->field ?: "template");

                test->all_delivered = false;
                add_fault(test->text, sent, fault->field, fault);
                add_fault(test->fact, sent, label, fault);
        }
}

uint64_t core_test(Core *core, Instant now, const CoreTest *what) {
        const Alert *alert = value_alert(core->value, what->alert);
        _cleanup_(deliver_params_freep) DeliverParams *params = deliver_params_new();
        g_autoptr(GPtrArray) faults = diagnostic_list_new();
        _cleanup_(message_freep) Message *message = NULL;
        _cleanup_(notice_freep) Notice *notice = NULL;
        TestMessage *test;
        unsigned flags;
        uint64_t number;

        assert(core);

        if (!alert)
                return 0;
        params->term = consensus_term(core->consensus);
        params->notice = uuid_new(&core->seed);
        params->alert = g_strdup(alert->id);
        params->revision = alert->revision;
        params->is_test = true;
        params->check = g_strdup(what->check_id);
        params->event = (int) what->event;
        params->report = report_text_copy(what->report);
        params->when = core_now(core, now).realtime;
        notice = test_message_notice(core->value, params, core->node_id);
        if (!notice || message_render(core->value, notice, &message, &flags, faults) < 0)
                return 0;

        core_happened(core, now);
        test = g_new0(TestMessage, 1);
        test->number = number = ++core->last_number;
        test->alert_id = g_strdup(alert->id);
        test->revision = alert->revision;
        test->all_delivered = true;
        test->text = g_string_new(NULL);
        test->fact = g_string_new(NULL);
        test->n_waiting = notice->recipients->len;
        g_ptr_array_add(core->tests, test);
        note_faults(test, message_replacement(notice), faults);
        if (faults->len > 0) {
                CoreEffect *effect = core_emit(core, CORE_TEMPLATE);

                effect->bad_template.notice = record_new(RECORD_NOTICE, notice_copy(notice));
                effect->bad_template.faults = g_ptr_array_ref(faults);
        }
        for (unsigned i = 0; i < notice->recipients->len; i++)
                begin(core, now, test, params,
                                ((const Recipient *) g_ptr_array_index(notice->recipients, i))->address);
        return number;
}
