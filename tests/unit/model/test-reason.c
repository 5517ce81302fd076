/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The sentences are those of 1.2.0. */

#include "base/limits.h"
#include "model/beat.h"
#include "model/history.h"
#include "model/incident.h"
#include "model/observation.h"
#include "model/status-note.h"
#include "model/stored-reasons.h"
#include "model/to-phrase.h"
#include "wire/codec.h"

static void assert_phrase(const Reason *reason, const char *expected) {
        g_autofree char *phrase = reason_to_phrase(reason);

        g_assert_cmpstr(phrase, ==, expected);
}

static void assert_summary(const GPtrArray *reasons, const char *expected) {
        g_autofree char *phrase = reasons_to_phrase(reasons);

        g_assert_cmpstr(phrase, ==, expected);
}

static void test_sentences(void) {
        assert_phrase(NULL, "");
        assert_phrase(&(Reason){ .kind = REASON_JOB_FAILED }, "the job failed");
        assert_phrase(&(Reason){ .kind = REASON_JOB_FAILED, .status = 137, .quote = "a; b --c" },
                        "the job failed: exit status 137: a; b --c");
        assert_phrase(&(Reason){ .kind = REASON_JOB_LATE, .limit = 25 * USEC_PER_HOUR },
                        "no beat within 25h0m0s");
        assert_phrase(&(Reason){ .kind = REASON_JOB_UNFINISHED, .subject = "Mon 02:00" },
                        "no beat for the run of Mon 02:00; the job has started, but has not finished");
        assert_phrase(&(Reason){ .kind = REASON_JOB_TOO_LONG, .limit = USEC_PER_HOUR },
                        "no beat within 1h0m0s after the start");
        assert_phrase(&(Reason){ .kind = REASON_NO_INTERNET, .addition = ": dial timeout" },
                        "this node cannot reach the internet: dial timeout");
        assert_phrase(&(Reason){ .kind = REASON_NODES_DISAGREE, .up = 1, .down = 2 },
                        "too few nodes agree: 1 up, 2 down");
        assert_phrase(&(Reason){ .text = "no date", .hint = "enter it with --expires" },
                        "no date; enter it with --expires");
        assert_phrase(&(Reason){ .text = "status 503", .quote = "locked", .quotes_body = true },
                        "status 503; body: locked");
}

static void test_summary(void) {
        g_autoptr(GPtrArray) reasons = NULL;

        assert_summary(reasons, "");
        (void) reasons_add(&reasons, &(Reason){ .text = "timeout", .votes = 2 });
        assert_summary(reasons, "timeout");
        (void) reasons_add(&reasons, &(Reason){ .votes = 1 });
        (void) reasons_add(&reasons, &(Reason){ .kind = REASON_NO_ROUTE, .votes = 1, .abstains = true });
        (void) reasons_add(&reasons, &(Reason){ .votes = 2, .abstains = true });
        assert_summary(reasons, "timeout (2), failed (1); 1 abstains: no route from this node; 2 abstain");
}

static void test_sentence_is_one_short_line(void) {
        g_autofree char *output = g_strnfill(DETAIL_MAX_BYTES, '\n');
        g_autofree char *phrase = reason_to_phrase(&(Reason){ .kind = REASON_JOB_FAILED, .quote = output });

        g_assert_cmpuint(strlen(phrase), ==, DETAIL_MAX_BYTES);
        g_assert_null(strchr(phrase, '\n'));
}

static void test_fault(void) {
        g_assert_cmpint(reason_fault(&(Reason){}), ==, FAULT_UNKNOWN);
        g_assert_cmpint(reason_fault(&(Reason){ .kind = REASON_NO_ROUTE }), ==, FAULT_NODE);
        g_assert_cmpint(reason_fault(&(Reason){ .kind = REASON_TIMEOUT, .fault = FAULT_SERVICE }), ==,
                        FAULT_SERVICE);
}

static void test_newer_kind(void) {
        static const char json[] =
                        "{\"kind\":\"on-fire\",\"fault\":\"weather\",\"text\":\"hot\",\"kelvin\":9}";
        _cleanup_(reason_freep) Reason *reason = NULL;
        g_autofree char *again = NULL;

        g_assert_cmpint(codec_decode(&reason_type, json, strlen(json), (void **) &reason, NULL), >=, 0);
        g_assert_cmpint(reason->kind, ==, REASON_OTHER);
        g_assert_cmpint(reason_fault(reason), ==, FAULT_UNKNOWN);
        assert_phrase(reason, "hot");
        again = codec_encode_text(&reason_type, reason);
        g_assert_cmpstr(again, ==, "{\"kind\":\"on-fire\",\"fault\":\"weather\",\"text\":\"hot\"}");
}

static size_t encoded_size(const ObjectType *type, const void *object) {
        g_autofree char *json = codec_encode_text(type, object);

        return strlen(json);
}

/* The longest list of quotation marks that a record takes. Each of them is encoded as two bytes. */
static GPtrArray *largest_reasons(size_t max_bytes) {
        GPtrArray *largest = NULL;

        for (size_t n = DETAIL_MAX_BYTES; !largest; n--) {
                g_autofree char *quote = g_strnfill(n, '"');
                g_autoptr(GPtrArray) reasons = NULL;

                (void) reasons_add(&reasons,
                                &(Reason){ .kind = REASON_JOB_FAILED, .status = INT64_MAX, .quote = quote });
                largest = reasons_size(reasons) <= max_bytes ? reasons_copy(reasons) : NULL;
        }
        return largest;
}

static void test_size_is_an_upper_bound(void) {
        g_autoptr(GPtrArray) reasons = largest_reasons(REASONS_MAX_BYTES);

        g_assert_cmpuint(encoded_size(&reason_type, reasons->pdata[0]), <=, reason_size(reasons->pdata[0]));
}

static void test_late_down_does_not_grow(void) {
        g_autoptr(GPtrArray) reasons = largest_reasons(PAST_REASONS_MAX_BYTES);
        g_autofree char *detail = reasons_to_phrase(reasons),
                        *longest = g_strnfill(PAST_DETAIL_MAX_BYTES, '"');

        g_assert_cmpuint(encoded_size(&past_down_type, &(PastDown){ .detail = detail, .reasons = reasons }),
                        <=, encoded_size(&past_down_type, &(PastDown){ .detail = longest }));
}

static void test_long_reasons_leave_the_sentence(void) {
        _cleanup_(transition_freep) Transition *transition = transition_new();
        g_autofree char *text = g_strnfill(DETAIL_MAX_BYTES + 1, 'x');
        g_autoptr(GPtrArray) reasons = NULL;

        (void) reasons_add(&reasons, &(Reason){ .text = text });
        transition_set_reasons(transition, reasons, LEVEL_2_0);
        g_assert_null(transition->reasons);
        g_assert_cmpuint(strlen(transition->detail), ==, DETAIL_MAX_BYTES);
}

static void test_condensed_reason(void) {
        g_autofree char *output = g_strnfill(DETAIL_MAX_BYTES, '"'), *sentence = nullptr;
        g_autoptr(GPtrArray) reasons = nullptr, fitting = nullptr;
        const Reason *kept;

        (void) reasons_add(&reasons, &(Reason){ .kind = REASON_JOB_FAILED,
                                                     .status = 3,
                                                     .quote = output,
                                                     .subject = output,
                                                     .hint = output });
        fitting = reasons_fit(reasons, REASONS_MAX_BYTES);
        kept = fitting->pdata[0];
        sentence = reasons_to_phrase(reasons);
        assert_summary(fitting, sentence);
        g_assert_cmpint(kept->kind, ==, REASON_JOB_FAILED);
        g_assert_cmpuint(kept->status, ==, 3);
        g_assert_cmpuint(strlen(kept->text) + strlen(kept->quote), ==, DETAIL_MAX_BYTES);
        g_assert_null(kept->subject);
        g_assert_null(kept->hint);
}

static void test_condensed_summary(void) {
        static const struct {
                Reason first, second;
                ReasonKind kind;
        } cases[] = {
                { { .text = "a", .votes = 2 }, { REASON_TIMEOUT, .text = "b", .votes = 1 }, REASON_TIMEOUT },
                { { REASON_TOO_SLOW, .text = "a", .votes = 2 }, { .text = "b", .votes = 1 }, REASON_OTHER },
                { { REASON_TOO_SLOW, .text = "a", .votes = 2 },
                                { REASON_STALLED, .votes = 1, .abstains = true }, REASON_TOO_SLOW },
                { { .text = "a", .votes = 2 }, { REASON_NO_ROUTE, .votes = 1, .abstains = true },
                                REASON_OTHER },
                { { REASON_NO_ROUTE, .votes = 2, .abstains = true },
                                { REASON_STALLED, .votes = 1, .abstains = true }, REASON_NO_ROUTE },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                g_autoptr(GPtrArray) reasons = nullptr, fitting = nullptr;
                g_autofree char *sentence = nullptr;

                (void) reasons_add(&reasons, &cases[i].first);
                (void) reasons_add(&reasons, &cases[i].second);
                sentence = reasons_to_phrase(reasons);
                fitting = reasons_fit(reasons, /* max_bytes= */ 10);
                assert_summary(fitting, sentence);
                g_assert_cmpuint(fitting->len, ==, 1);
                g_assert_nonnull(reasons_find(fitting, cases[i].kind));
        }
}

/* Consumes the reason. */
static Observation *settled_vote(const char *detail, Reason *reason) {
        Observation *vote = observation_copy(
                        &(Observation){ .result = OBSERVATION_FAILED, .detail = (char *) detail });

        vote->reason = reason;
        observation_settle_reason(vote);
        return vote;
}

static void test_vote_in_other_words(void) {
        _cleanup_(observation_freep) Observation *vote = settled_vote("the job ended with 3",
                        reason_copy(&(Reason){ .kind = REASON_JOB_FAILED, .status = 3, .votes = 9 }));

        g_assert_true(reason_equal(vote->reason, &(Reason){ .kind = REASON_JOB_FAILED, .status = 3 }));
        g_assert_cmpstr(vote->detail, ==, "the job failed: exit status 3");
}

static void test_vote_of_an_unknown_kind(void) {
        _cleanup_(observation_freep) Observation *vote = settled_vote(
                        "the rack is on fire", reason_copy(&(Reason){ .newer_kind = "on-fire" }));

        assert_phrase(vote->reason, "the rack is on fire");
        g_assert_cmpstr(vote->detail, ==, "the rack is on fire");
}

static void test_vote_is_not_parsed(void) {
        _cleanup_(observation_freep) Observation *vote =
                        settled_vote("status 503; body: a", /* reason= */ nullptr);

        g_assert_true(reason_equal(vote->reason, &(Reason){ .text = "status 503; body: a" }));
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/model/reason/sentences", test_sentences);
        g_test_add_func("/model/reason/summary", test_summary);
        g_test_add_func("/model/reason/one-short-line", test_sentence_is_one_short_line);
        g_test_add_func("/model/reason/fault", test_fault);
        g_test_add_func("/model/reason/newer-kind", test_newer_kind);
        g_test_add_func("/model/reason/size-is-an-upper-bound", test_size_is_an_upper_bound);
        g_test_add_func("/model/reason/late-down-does-not-grow", test_late_down_does_not_grow);
        g_test_add_func("/model/reason/long-reasons", test_long_reasons_leave_the_sentence);
        g_test_add_func("/model/reason/condensed-reason", test_condensed_reason);
        g_test_add_func("/model/reason/condensed-summary", test_condensed_summary);
        g_test_add_func("/model/reason/vote-in-other-words", test_vote_in_other_words);
        g_test_add_func("/model/reason/vote-of-an-unknown-kind", test_vote_of_an_unknown_kind);
        g_test_add_func("/model/reason/vote-is-not-parsed", test_vote_is_not_parsed);
        return g_test_run();
}
