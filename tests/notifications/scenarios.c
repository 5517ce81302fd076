/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Plays the scenarios of README.md on the core of a single node, in virtual time.
 *
 * Events reach the core as changes and votes. What it asks to deliver is compared with `expect`. */

#include <json-glib/json-glib.h>
#include <string.h>

#include "../unit/alerts/fixture.h"
#include "base/limits.h"
#include "core/core.h"
#include "verdict/messages.h"
#include "wire/codec.h"

#define NODE "node-0"
#define START (1000 * SEC) /* CLOCK_BOOTTIME at second 0 */

typedef struct Play {
        Core *core;
        usec_t now;
        unsigned n_changes;
        GHashTable *deciding;  /* names of checks whose rounds stay open */
        GPtrArray *unanswered; /* of CoreEffect: the probes of these rounds */
        GPtrArray *sent;       /* a line for each message */
} Play;

static Instant instant(const Play *play) {
        return (Instant){ play->now, WALL + play->now - START };
}

/* ---- JSON ---- */

#define FOREACH_IN(element, object, member)                                                                 \
        for (guint element##_i = 0;                                                                         \
                        json_object_has_member(object, member) &&                                           \
                        element##_i < json_array_get_length(json_object_get_array_member(object, member));  \
                        element##_i++)                                                                      \
                for (JsonNode *element = json_array_get_element(                                            \
                                     json_object_get_array_member(object, member), element##_i);            \
                                element; element = NULL)

static const char *get_text(JsonObject *object, const char *member) {
        return json_object_get_string_member_with_default(object, member, NULL);
}

static bool get_flag(JsonObject *object, const char *member) {
        return json_object_get_boolean_member_with_default(object, member, false);
}

static usec_t get_time(JsonObject *object, const char *member) {
        return (usec_t) json_object_get_int_member(object, member) * SEC;
}

/* Numbers become durations. */
static char **get_texts(JsonObject *object, const char *member) {
        g_autoptr(GStrvBuilder) texts = g_strv_builder_new();

        FOREACH_IN(node, object, member) {
                g_autofree char *text =
                                json_node_dup_string(node)
                                                ?: usec_to_duration((usec_t) json_node_get_int(node) * SEC);

                g_strv_builder_add(texts, text);
        }
        return g_strv_builder_end(texts);
}

/* ---- messages as text ---- */

static int compare_texts(gconstpointer a, gconstpointer b) {
        return strcmp(*(char *const *) a, *(char *const *) b);
}

static char *join_sorted(GPtrArray *texts, const char *separator) {
        g_ptr_array_sort(texts, compare_texts);
        g_ptr_array_add(texts, NULL);
        return g_strjoinv(separator, (char **) texts->pdata);
}

static char *describe_item(const char *event, const char *check, usec_t since, const char *note) {
        static const char *const words[] = { "acknowledged", "again", "behind", "maintenance" };
        GString *text = g_string_new(NULL);

        g_string_printf(text, "%s %s since %" G_GUINT64_FORMAT, event, check, since / SEC);
        if (note && g_str_has_prefix(note, "a further "))
                note = NULL; /* a duration, which scenarios do not know: their probes abstain */
        for (size_t i = 0; note && i < G_N_ELEMENTS(words); i++)
                if (strstr(note, words[i]))
                        g_string_append_printf(text, " %s", words[i]);
        return g_string_free(text, FALSE);
}

static char *describe_message(usec_t at, const char *alert, GPtrArray *items) {
        g_autofree char *text = join_sorted(items, ", ");

        return g_strdup_printf("%12.3f %s: %s\n", (double) at / SEC, alert, text);
}

static char *describe_sent(const Play *play, const Notice *notice) {
        g_autoptr(GPtrArray) items = g_ptr_array_new_with_free_func(g_free);

        FOREACH (const NoticeItem, item, notice->items)
                g_ptr_array_add(items, describe_item(item->event == NOTICE_CLOSED
                                                                       ? "CLOSED"
                                                                       : notice_event_to_string(item->event),
                                                       item->transition->check->name, item->since - WALL,
                                                       item->note));
        return describe_message(play->now - START, notice->alert_name, items);
}

static char *describe_expected(JsonObject *message) {
        g_autoptr(GPtrArray) items = g_ptr_array_new_with_free_func(g_free);

        FOREACH_IN(node, message, "tell") {
                JsonObject *item = json_node_get_object(node);
                g_auto(GStrv) notes = get_texts(item, "notes");
                g_autofree char *note = g_strjoinv(" ", notes);

                g_ptr_array_add(items, describe_item(get_text(item, "event"), get_text(item, "check"),
                                                       get_time(item, "since"), note));
        }
        return describe_message(get_time(message, "t"), get_text(message, "alert"), items);
}

/* ---- the core's surroundings ---- */

static bool is_deciding(const Play *play, const char *name) {
        const CheckStatus *status = value_object(core_value(play->core), RECORD_STATUS, name);

        return g_hash_table_contains(play->deciding, name) && status && status->state == CHECK_UP;
}

/* The scenario sets the states, so probes abstain. That ends a round and leaves the state. Only a waiting
 * RECOVERED needs a majority, so a round finds a check up if it is. */
static void answer_probe(Play *play, const CoreEffect *effect) {
        const CheckStatus *status =
                        value_object(core_value(play->core), RECORD_STATUS, effect->probe.check->id);
        Observation *observation = observation_new();

        if (is_deciding(play, effect->probe.check->id))
                observation->result = OBSERVATION_FAILED;
        else if (effect->probe.round > 0 && status && status->state == CHECK_UP)
                observation->result = OBSERVATION_OK;
        else
                observation->result = OBSERVATION_ABSTAINED;
        core_probed(play->core, instant(play), effect->number, observation);
}

static void carry_out(Play *play) {
        CoreEffect *effect;

        while ((effect = core_next(play->core, instant(play)))) {
                if (effect->kind == CORE_WRITE)
                        core_written(play->core, instant(play), effect->number, 0);
                else if (effect->kind == CORE_PROBE && effect->probe.round > 0 &&
                                is_deciding(play, effect->probe.check->id))
                        g_ptr_array_add(play->unanswered, TAKE_PTR(effect));
                else if (effect->kind == CORE_PROBE)
                        answer_probe(play, effect);
                else if (effect->kind == CORE_DELIVER) {
                        g_assert_true(core_may_deliver(play->core, instant(play), effect->number));
                        g_ptr_array_add(play->sent, describe_sent(play, effect->deliver.message->notice));
                        core_delivered(play->core, instant(play), effect->number,
                                        &(AttemptOutcome){ .result = ATTEMPT_DELIVERED });
                }
                (void) core_effect_free(effect);
        }
}

static void tick(Play *play) {
        core_tick(play->core, instant(play));
        carry_out(play);
}

/* Does what is due before `end`. */
static void run_until(Play *play, usec_t end) {
        while (core_deadline(play->core) < end) {
                play->now = MAX(play->now, core_deadline(play->core));
                tick(play);
        }
        play->now = end;
}

/* A failing vote opens a round, which stays open because its probe gets no answer. */
static void update_rounds(Play *play) {
        GHashTableIter iter;
        char *name;

        for (guint i = play->unanswered->len; i-- > 0;) {
                const CoreEffect *effect = g_ptr_array_index(play->unanswered, i);

                if (is_deciding(play, effect->probe.check->id) &&
                                verdict_is_deciding(core_verdict(play->core), effect->probe.check->id))
                        continue;
                answer_probe(play, effect);
                g_ptr_array_remove_index(play->unanswered, i);
        }
        g_hash_table_iter_init(&iter, play->deciding);
        while (g_hash_table_iter_next(&iter, (void **) &name, NULL)) {
                Observation vote = { .check_id = name,
                        .revision = value_check(core_value(play->core), name)->revision,
                        .result = OBSERVATION_FAILED };
                g_autoptr(GPtrArray) votes = g_ptr_array_new();
                g_autofree char *params = NULL;

                if (!is_deciding(play, name))
                        continue;
                g_ptr_array_add(votes, &vote);
                params = codec_encode_text(&observe_params_type, &(ObserveParams){ .observations = votes });
                g_assert_cmpint(core_receive(play->core, instant(play), NODE, METHOD_OBSERVE, params,
                                                strlen(params), NULL),
                                ==, 0);
        }
}

/* ---- events ---- */

static void submit(Play *play, Change *change) {
        change->id = g_strdup_printf("change-%u", ++play->n_changes);
        core_submit(play->core, instant(play), change, play->now + SEC);
        carry_out(play);
}

static void submit_delta(Play *play, Delta *delta) {
        if (delta)
                submit(play, change_from_delta(core_value(play->core), delta));
        (void) delta_free(delta);
}

static void change_check(Play *play, ChangeKind kind, const char *name, const char *body) {
        submit(play, change_copy(&(Change){ .kind = kind,
                                     .object_kind = (char *) "check",
                                     .target = (char *) name,
                                     .body = (char *) body }));
}

static void acknowledge(Play *play, const char *name, const char *by, usec_t until) {
        g_autofree char *body = codec_encode_text(&acknowledgement_type,
                        &(Acknowledgement){ .checks = (char *[]){ (char *) name, NULL },
                                        .by = (char *) by,
                                        .until = until });

        change_check(play, CHANGE_ACKNOWLEDGE, name, body);
}

static void put_period(Play *play, Period *period, JsonObject *event) {
        Delta *delta = delta_new();

        period->end = MAX(WALL + get_time(event, "until"), instant(play).realtime);
        delta_put_object(delta, RECORD_PERIOD, period);
        submit_delta(play, delta);
}

static void apply_window(Play *play, JsonObject *event) {
        const Period *old =
                        value_object(core_value(play->core), RECORD_PERIOD, get_text(event, "window_until"));

        if (old && old->end >= instant(play).realtime)
                put_period(play, period_copy(old), event);
        if (get_text(event, "window")) {
                Period *period = period_new();

                period->id = g_strdup(get_text(event, "window"));
                period->checks = get_texts(event, "checks");
                period->tags = get_texts(event, "tags");
                period->all = get_flag(event, "all");
                period->start = instant(play).realtime;
                put_period(play, period, event);
        }
}

static bool is_watched(const Play *play, const char *name) {
        const Check *check = value_object(core_value(play->core), RECORD_CHECK, name);

        return check && !check->disabled;
}

/* "master" does nothing on a single node. The simulator plays failovers. */
static void apply(Play *play, JsonObject *event) {
        const Value *value = core_value(play->core);
        const char *name;

        if (is_watched(play, name = get_text(event, "transition"))) {
                _cleanup_(transition_freep) Transition *transition = fixture_transition(value, name,
                                (CheckState) check_state_from_string(get_text(event, "to")),
                                instant(play).realtime);

                transition->term = consensus_term(core_consensus(play->core));
                submit_delta(play,
                                incidents_on_transitions(value, &transition, 1, &rule_timing_default, NULL));
        } else if (is_watched(play, name = get_text(event, "deciding"))) {
                if (get_flag(event, "on"))
                        (void) g_hash_table_add(play->deciding, (char *) name);
                else
                        (void) g_hash_table_remove(play->deciding, name);
        } else if ((name = get_text(event, "ack")))
                acknowledge(play, name, get_text(event, "by"), WALL + get_time(event, "until"));
        else if ((name = get_text(event, "unack")))
                acknowledge(play, name, NULL, 0);
        else if ((name = get_text(event, "enable")))
                change_check(play, CHANGE_EDIT, name, "{\"disabled\":false}");
        else if ((name = get_text(event, "disable") ?: get_text(event, "remove"))) {
                (void) g_hash_table_remove(play->deciding, name);
                change_check(play, get_text(event, "remove") ? CHANGE_REMOVE : CHANGE_EDIT, name,
                                "{\"disabled\":true}");
        } else
                apply_window(play, event);
}

/* ---- one scenario ---- */

/* The configuration refuses references to what does not exist. A scenario ignores them. */
static char **get_references(
                JsonObject *object, const char *member, JsonObject *scenario, const char *list) {
        g_autoptr(GStrvBuilder) found = g_strv_builder_new();
        g_auto(GStrv) names = get_texts(object, member);

        FOREACH_IN(node, scenario, list) {
                const char *name = get_text(json_node_get_object(node), "name");

                if (strv_has(names, name))
                        g_strv_builder_add(found, name);
        }
        return g_strv_builder_end(found);
}

static Value *make_value(JsonObject *scenario) {
        Value *value = fixture_value(1, 0, 0);

        FOREACH_IN(node, scenario, "alerts") {
                JsonObject *object = json_node_get_object(node);
                Alert *alert = fixture_smtp(
                                get_text(object, "name"), "ops@example.com", get_flag(object, "default"));

                g_free(alert->name);
                alert->name = g_strdup(alert->id);
                alert->remind = get_texts(object, "remind");
                alert->per_incident = get_flag(object, "per_incident");
                alert->disabled = get_flag(object, "disabled");
                fixture_put(&value, RECORD_ALERT, alert);
        }
        FOREACH_IN(node, scenario, "checks") {
                JsonObject *object = json_node_get_object(node);
                Check *check = fixture_check(0, INTERVAL_MAX_USEC);

                /* It has no server, so its probes keep no distance, and the rounds take no time. */
                check->type = CHECK_UNIT;
                g_free(check->target);
                check->target = g_strdup("web.service");
                check->nodes = g_strsplit("node-0", ",", -1);
                g_free(check->id);
                g_free(check->name);
                check->id = g_strdup(get_text(object, "name"));
                check->name = g_strdup(check->id);
                check->alert_ids = get_references(object, "alerts", scenario, "alerts");
                check->suppress_alert_ids = get_references(object, "suppress", scenario, "alerts");
                check->depends_on = get_references(object, "depends_on", scenario, "checks");
                check->tags = get_texts(object, "tags");
                check->disabled = get_flag(object, "disabled");
                fixture_put(&value, RECORD_CHECK, check);
        }
        return value;
}

static Core *make_core(const Play *play, JsonObject *scenario) {
        _cleanup_(value_unrefp) Value *value = make_value(scenario);
        const Durable durable = { .term = 1,
                .vote = (char *) "",
                .accepted_term = 1,
                .accepted_seq = 1,
                .accepted = value,
                .committed_term = 1,
                .committed_seq = 1,
                .committed = value };
        VerdictTiming timing = verdict_timing_default;
        RuleTiming rules = rule_timing_default;

        rules.cannot_probe = USEC_INFINITY; /* the probes of a scenario always abstain */
        timing.confirm_delay = 0;
        timing.round_slack = 1000 * USEC_PER_DAY;
        timing.rounds_at_once = UINT_MAX;
        return core_new(&(CoreSetup){ .node_id = NODE,
                                        .seed = 1,
                                        .incarnation = 1,
                                        .verdict_timing = &timing,
                                        .rule_timing = &rules,
                                        .durable = &durable },
                        instant(play));
}

static void end_second(Play *play, usec_t next) {
        update_rounds(play);
        tick(play);
        run_until(play, next);
}

static char *run(JsonObject *scenario) {
        g_autoptr(GHashTable) deciding = g_hash_table_new(g_str_hash, g_str_equal);
        g_autoptr(GPtrArray) unanswered = g_ptr_array_new_with_free_func(core_effect_free_item);
        g_autoptr(GPtrArray) sent = g_ptr_array_new_with_free_func(g_free);
        Play play = {
                .now = START - 30 * SEC, .deciding = deciding, .unanswered = unanswered, .sent = sent
        };
        _cleanup_(core_freep) Core *core = play.core = make_core(&play, scenario);
        usec_t end = START + get_time(scenario, "until") + SEC;

        end_second(&play, START);
        g_assert_true(core_is_master(core, instant(&play)));
        FOREACH_IN(node, scenario, "events") {
                usec_t at = START + get_time(json_node_get_object(node), "t");

                g_assert_cmpuint(at, >=, play.now);
                if (at >= end)
                        continue;
                if (at > play.now)
                        end_second(&play, at);
                apply(&play, json_node_get_object(node));
        }
        end_second(&play, end);
        return join_sorted(sent, "");
}

static bool passes(const char *line) {
        g_autoptr(JsonNode) root = json_from_string(line, NULL);
        g_autoptr(GPtrArray) messages = g_ptr_array_new_with_free_func(g_free);
        JsonObject *scenario = root && JSON_NODE_HOLDS_OBJECT(root) ? json_node_get_object(root) : NULL;
        g_autofree char *sent = NULL, *expected = NULL;

        if (!scenario) {
                g_print("Not a JSON object: %.60s\n", line);
                return false;
        }
        FOREACH_IN(node, scenario, "expect") {
                g_ptr_array_add(messages, describe_expected(json_node_get_object(node)));
        }
        expected = join_sorted(messages, "");
        sent = run(scenario);
        if (strcmp(sent, expected) != 0)
                g_print("%s\n  expected:\n%s  sent:\n%s", get_text(scenario, "id"), expected, sent);
        return strcmp(sent, expected) == 0;
}

int main(int argc, char *argv[]) {
        g_autoptr(GError) error = NULL;
        g_autofree char *text = NULL;
        unsigned n_passed = 0, n_failed = 0;
        char *rest;

        if (argc != 2 || !g_file_get_contents(argv[1], &text, NULL, &error)) {
                g_printerr("%s\n", error ? error->message : "Usage: notification-scenarios FILE");
                return 2;
        }
        for (char *line = strtok_r(text, "\r\n", &rest); line; line = strtok_r(NULL, "\r\n", &rest))
                if (passes(line))
                        n_passed++;
                else
                        n_failed++;
        g_print("%u passed, %u failed\n", n_passed, n_failed);
        return n_failed > 0;
}
