/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The records of each format, through record_decode(). Their JSON has ' for ". */

#include "base/limits.h"
#include "cluster/record-body.h"
#include "former/sentences.h"
#include "model/item-note.h"
#include "model/stored-reasons.h"
#include "model/to-phrase.h"

#define STATUS(members) "{'check_id':'c','state':'down'," members "}"
#define NOTICE(item, recipient)                                                                             \
        "{'id':'c','alert_id':'a','items':[{'event':'DOWN'," item                                           \
        "'transition':{'check':{'name':'web','type':'http'}}}],'recipients':[{" recipient "}]}"

static char *json(const char *text) {
        return g_strdelimit(g_strdup(text), "'", '"');
}

/* Whatever a reader does, the record keeps its bytes. */
static Record *decode(RecordKind kind, const char *text) {
        g_autofree char *body = json(text), *error = nullptr;
        Record *record = nullptr;

        (void) record_decode(kind, "c", body, strlen(body), &record, &error);
        g_assert_cmpstr(error, ==, nullptr);
        g_assert_true(record_has_body(record, body, strlen(body)));
        return record;
}

static void assert_summary(const GPtrArray *reasons, const char *expected) {
        g_autofree char *phrase = reasons_to_phrase(reasons);

        g_assert_cmpstr(phrase, ==, expected);
}

static void assert_status(const char *text, const char *detail, const Reason *expected) {
        _cleanup_(record_unrefp) Record *record = decode(RECORD_STATUS, text);
        g_autoptr(GPtrArray) reasons = stored_reasons_get(&check_status_type, record->object);

        g_assert_cmpstr(((const CheckStatus *) record->object)->detail, ==, detail);
        g_assert_true(reason_equal(reasons ? reasons->pdata[0] : nullptr, expected));
}

static void test_older_sentences(void) {
        static const struct {
                const char *detail;
                CheckKind check;
                ReasonKind kind;
        } cases[] = {
                { "status 503 Service Unavailable; body: a; body: b", CHECK_HTTP, REASON_HTTP_STATUS },
                { "status 503", CHECK_EXEC, REASON_OTHER },
                { "the job failed: the last run is unknown", CHECK_BEAT, REASON_JOB_FAILED },
                { "1 abstains: the last run is unknown: why", CHECK_BEAT, REASON_RUN_UNKNOWN },
                { "12 abstain: this node's resolver fails", CHECK_TCP, REASON_RESOLVER_FAILS },
                { "1 abstain: no route from this node", CHECK_TCP, REASON_OTHER },
                { "too few nodes agree: 1 up, 1 down; timeout", CHECK_TCP, REASON_NODES_DISAGREE },
                { "node does not count: disk full or failing", CHECK_NODE, REASON_DISK_FAILING },
                { "node does not count: two hosts use one identity", CHECK_NODE, REASON_NODE_UNCOUNTED },
                { "node reboots repeatedly", CHECK_NODE, REASON_NODE_REBOOTS },
                { "node does not respond", CHECK_NODE, REASON_NODE_SILENT },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                g_autoptr(GPtrArray) reasons = reasons_from_phrase(cases[i].detail, cases[i].check);

                g_assert_nonnull(reasons_find(reasons, cases[i].kind));
                assert_summary(reasons, cases[i].detail);
        }
}

static void test_stale_reasons_do_not_count(void) {
        assert_status(STATUS("'detail':'timeout','reasons':[{'kind':'timeout','text':'timeout'}]"),
                        "timeout", &(Reason){ REASON_TIMEOUT, .text = "timeout" });
        assert_status(STATUS("'detail':'status 500','reasons':[{'kind':'timeout','text':'timeout'}]"),
                        "status 500", &(Reason){ REASON_HTTP_STATUS, .text = "status 500" });
        assert_status(STATUS("'reasons':[{'kind':'timeout','text':'timeout'}]"), /* detail= */ nullptr,
                        /* expected= */ nullptr);
}

static void test_status_of_each_kind(void) {
        assert_status(STATUS("'detail':'the job failed: a; body: b'"), "the job failed: a; body: b",
                        &(Reason){ REASON_JOB_FAILED, .text = "the job failed", .quote = "a; body: b" });
        assert_status(STATUS("'detail':'wrong text; body: b'"), "wrong text; body: b",
                        &(Reason){ .text = "wrong text", .quote = "b", .quotes_body = true });
        assert_status(STATUS("'detail':'node does not count: disk full or failing'"),
                        "node does not count: disk full or failing",
                        &(Reason){ REASON_DISK_FAILING,
                                        .text = "node does not count: disk full or failing" });
        assert_status(STATUS("'detail':'status unknown: disk full or failing'"),
                        "status unknown: disk full or failing",
                        &(Reason){ .text = "status unknown: disk full or failing" });
}

static void test_plain_sentence_needs_no_list(void) {
        _cleanup_(record_unrefp) Record *record =
                        decode(RECORD_STATUS, STATUS("'detail':'connection refused'"));

        g_assert_null(((const CheckStatus *) record->object)->reasons);
        g_assert_null(record->body);
}

static void test_data_are_not_parsed(void) {
        assert_status(STATUS("'detail':'status 500; body: b','reason_kind':'timeout'"),
                        "status 500; body: b", &(Reason){ REASON_TIMEOUT, .text = "status 500; body: b" });
        assert_status(STATUS("'detail':'other "
                             "words','reasons':[{'kind':'job-failed','status':3}],'reason_kind':'job-"
                             "failed'"),
                        "the job failed: exit status 3", &(Reason){ REASON_JOB_FAILED, .status = 3 });
}

static Record *store(const Reason *reason, uint64_t level) {
        CheckStatus *status = check_status_copy(&(CheckStatus){ .check_id = "c", .state = CHECK_DOWN });
        g_autoptr(GPtrArray) reasons = nullptr;

        (void) reasons_add(&reasons, reason);
        stored_reasons_set(stored_reasons_of(&check_status_type, status), reasons, level);
        return record_new(RECORD_STATUS, status);
}

/* The writer and a reader have the same object, and the reader needs no copy of the bytes. */
static void assert_form(const Reason *reason, uint64_t level, const char *text) {
        _cleanup_(record_unrefp) Record *written = store(reason, level), *read = decode(RECORD_STATUS, text);
        g_autofree char *expected = json(text);

        g_assert_cmpstr(written->body, ==, expected);
        g_assert_true(check_status_equal(written->object, read->object));
        g_assert_null(read->body);
}

static void test_forms_of_a_record(void) {
        const Reason job = { REASON_JOB_FAILED, .status = 3 };

        assert_form(&job, LEVEL_2_0,
                        STATUS("'detail':'the job failed: exit status "
                               "3','reasons':[{'kind':'job-failed','status':3}]"));
        assert_form(&job, LEVEL_2_1,
                        STATUS("'reasons':[{'kind':'job-failed','status':3}],'reason_kind':'job-failed'"));
        assert_form(&(Reason){ REASON_TIMEOUT, .text = "timeout" }, LEVEL_2_1,
                        STATUS("'detail':'timeout','reason_kind':'timeout'"));
}

static void test_unknown_kind(void) {
        assert_status(STATUS("'detail':'hot','reason_kind':'on-fire'"), "hot", &(Reason){ .text = "hot" });
        assert_status(STATUS("'reasons':[{'kind':'on-fire','quote':'hot'}],'reason_kind':'on-fire'"),
                        "on-fire: hot", &(Reason){ .newer_kind = "on-fire", .quote = "hot" });
}

/* Neither form is larger than the sentence with REASONS_MAX_BYTES beside it. */
static void test_large_reasons(void) {
        g_autofree char *output = g_strnfill(DETAIL_MAX_BYTES, '"');
        const Reason job = { REASON_JOB_FAILED, .status = 3, .quote = output, .subject = output };
        _cleanup_(record_unrefp) Record *former = store(&job, LEVEL_2_0), *data = store(&job, LEVEL_2_1);
        const Reason *kept = reasons_find(((const CheckStatus *) data->object)->reasons, REASON_JOB_FAILED);

        g_assert_null(strstr(former->body, "reason"));
        g_assert_cmpuint(data->body_size, <=, former->body_size + REASONS_MAX_BYTES);
        g_assert_cmpuint(kept->status, ==, 3);
        g_assert_cmpstr(((const CheckStatus *) data->object)->detail, ==,
                        ((const CheckStatus *) former->object)->detail);
}

static void test_stale_marks_of_a_beat(void) {
#define BEAT(mark)                                                                                          \
        "{'check_id':'c','number':6,'failed':true,'message':'new','exit_status':137,'exit_number':" mark    \
        ",'details_number':" mark ",'lists_findings':true,'node_id':'n','unheard_from':1}"
        _cleanup_(record_unrefp) Record *stale = decode(RECORD_BEAT, BEAT("5")),
                                        *own = decode(RECORD_BEAT, BEAT("6"));
        g_autofree char *text = beat_failure_text(stale->object);
        const Beat *beat = own->object;

        g_assert_cmpstr(text, ==, "new");
        g_assert_true(beat_equal(stale->object, &(Beat){ .check_id = "c",
                                                                .number = 6,
                                                                .failed = true,
                                                                .message = "new",
                                                                .details_number = 6 }));
        g_assert_cmpuint(beat->exit_status, ==, 137);
        g_assert_true(beat_is_from_server(beat) && beat_is_unheard(beat));
}

static void assert_answer(const char *text, const Reason *expected) {
        _cleanup_(record_unrefp) Record *record = decode(RECORD_NOTICE, text);
        const Recipient *recipient = ((const Notice *) record->object)->recipients->pdata[0];

        g_assert_true(reason_equal(recipient->reason, expected));
}

static void test_answers(void) {
        g_autofree char *marked = g_strdup_printf(
                        NOTICE("", "'address':'webhook','answer':'status "
                                   "404','reason':{'kind':'timeout'},'answer_hash':%" G_GUINT64_FORMAT),
                        recipient_hash_answer(&(Recipient){ .answer = "status 404" }));
        _cleanup_(record_unrefp) Record *test =
                        decode(RECORD_FAILED_TEST, "{'alert_id':'c','answer':'status 530 '}");

        assert_answer(marked, &(Reason){ REASON_TIMEOUT });
        assert_answer(NOTICE("", "'address':'webhook','answer':'status "
                                 "404','reason':{'kind':'timeout'},'answer_hash':1"),
                        &(Reason){ REASON_HTTP_STATUS, FAULT_SETTINGS, .status = 404 });
        assert_answer(NOTICE("", "'address':'webhook','answer':'status 530 '"), /* expected= */ nullptr);
        assert_answer(NOTICE("", "'address':'a@b','answer':'530 log in'"),
                        &(Reason){ REASON_LOGIN_REFUSED, .field = "smtp_user" });
        g_assert_null(((const FailedTest *) test->object)->reason);
}

static void test_note(void) {
        _cleanup_(record_unrefp) Record *record = decode(RECORD_NOTICE,
                        NOTICE("'note':'again, held back by maintenance',", "'address':'a@b'"));
        _cleanup_(notice_item_freep) NoticeItem *item = notice_item_copy(notice_first(record->object));

        g_assert_true(item_note_has(item, NOTED_AGAIN));
        g_assert_null(item_note_of(item)); /* so a message has the whole sentence */
        item_note_add(item, NOTED_THEN_UP);
        g_assert_cmpuint(item_note_of(item)->flags, ==, NOTED(NOTED_THEN_UP));
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, nullptr);
        g_test_add_func("/former/reasons/older-sentences", test_older_sentences);
        g_test_add_func("/former/reasons/stale-reasons-do-not-count", test_stale_reasons_do_not_count);
        g_test_add_func("/former/reasons/status-of-each-kind", test_status_of_each_kind);
        g_test_add_func("/former/reasons/plain-sentence-needs-no-list", test_plain_sentence_needs_no_list);
        g_test_add_func("/former/reasons/data-are-not-parsed", test_data_are_not_parsed);
        g_test_add_func("/former/reasons/forms-of-a-record", test_forms_of_a_record);
        g_test_add_func("/former/reasons/unknown-kind", test_unknown_kind);
        g_test_add_func("/former/reasons/large-reasons", test_large_reasons);
        g_test_add_func("/former/reasons/stale-marks-of-a-beat", test_stale_marks_of_a_beat);
        g_test_add_func("/former/reasons/answers", test_answers);
        g_test_add_func("/former/reasons/note", test_note);
        return g_test_run();
}
