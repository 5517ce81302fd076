/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "cluster.h"

#include <errno.h>
#include <string.h>

#include "../../inside.h"
#include "base/secret.h"
#include "config/yaml.h"
#include "core/state.h"
#include "wire/codec.h"
#include "wording/message.h"

#define EACH_RUNNING(host)                                                                                  \
        for (Host *host = cluster.hosts; host < cluster.hosts + G_N_ELEMENTS(cluster.hosts); host++)        \
                if (host->core)

Cluster cluster;
ClusterOptions cluster_options;
usec_t cluster_election = ELECTION_QUIET;

Instant cluster_now(void) {
        return (Instant){ cluster.now, 1800000000 * SEC + cluster_options.wall_offset + cluster.now };
}

Instant host_now(const Host *host) {
        return (Instant){ cluster.now, cluster_now().realtime + (usec_t) host->clock_error };
}

static const char *no_text(uint64_t version, void *userdata) {
        return NULL;
}

static void note_answer(ChangeOutcome outcome, const char *text) {
        cluster.outcome = outcome;
        g_free(cluster.refusal);
        cluster.refusal = g_strdup(text);
}

static bool runs_last_release(const Core *core) {
        EACH_RUNNING(host) {
                if (host->core == core)
                        return host->runs_last_release;
        }
        return false;
}

/* NOLINTBEGIN(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp): the linker chooses these names */
bool __real_level_decide(Core *core, Instant now);
bool __wrap_level_decide(Core *core, Instant now);
Value *__real_level_catch_up(void *core, Value *value, uint64_t term, usec_t realtime_usec);
Value *__wrap_level_catch_up(void *core, Value *value, uint64_t term, usec_t realtime_usec);

bool __wrap_level_decide(Core *core, Instant now) {
        return !runs_last_release(core) && __real_level_decide(core, now);
}

Value *__wrap_level_catch_up(void *core, Value *value, uint64_t term, usec_t realtime_usec) {
        return runs_last_release(core) ? nullptr : __real_level_catch_up(core, value, term, realtime_usec);
}
/* NOLINTEND(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp) */

static uint64_t level_in_hello(const Host *host) {
        return host->runs_last_release ? LEVEL_MIN : LEVEL_OWN;
}

/* As the transport does. */
static bool rejects(const Host *host, const Host *other) {
        return host->core && level_in_hello(other) < value_level_of_nodes(core_value(host->core)) &&
               !host->runs_last_release;
}

static bool one_rejects(const Host *a, const Host *b) {
        return rejects(a, b) || rejects(b, a);
}

typedef struct Parcel {
        usec_t at;
        const Host *from;
        Host *to;
        const char *method;
        char params[];
} Parcel;

static void receive(const Host *from, Host *to, const char *method, const char *params) {
        if (from->is_cut_from[to - cluster.hosts] || to->is_cut_from[from - cluster.hosts] ||
                        one_rejects(from, to))
                return;
        if (to->core && !to->is_cut_off && !from->is_cut_off)
                g_assert_cmpint(core_receive(to->core, host_now(to), from->id, method, params,
                                                strlen(params), NULL),
                                ==, 0);
}

/* Returns the arrival of the next message. */
static usec_t receive_due(void) {
        Parcel *parcel;

        while ((parcel = g_queue_peek_head(&cluster.under_way)) && parcel->at <= cluster.now) {
                receive(parcel->from, parcel->to, parcel->method, parcel->params);
                g_free(g_queue_pop_head(&cluster.under_way));
        }
        return parcel ? parcel->at : USEC_INFINITY;
}

static int compare_arrival(const void *queued, const void *added, void *userdata) {
        return ((const Parcel *) queued)->at <= ((const Parcel *) added)->at ? -1 : 1;
}

static void send(const Host *from, const CoreEffect *effect) {
        Host *to = &cluster.hosts[effect->send.node[strlen("id-")] - '0'];
        const char *params = effect->send.params;
        const usec_t leaves = MAX(cluster.now, MAX(from->stalled_until, to->stalled_until));
        usec_t *arrival = &cluster.last_arrival[from - cluster.hosts][to - cluster.hosts];
        Parcel *parcel;

        *arrival = MAX(*arrival, leaves + from->delay + to->delay);
        if (*arrival == cluster.now)
                return receive(from, to, effect->send.method, params);
        parcel = g_malloc(sizeof *parcel + strlen(params) + 1);
        *parcel = (Parcel){ *arrival, from, to, effect->send.method };
        strcpy(parcel->params, params);
        g_queue_insert_sorted(&cluster.under_way, parcel, compare_arrival, NULL);
}

static void deliver(Host *host, CoreEffect *effect) {
        bool works = !host->sending_fails && core_may_deliver(host->core, host_now(host), effect->number);

        host->n_attempts++;
        if (!effect->deliver.message->body) /* tests read the preview of a request */
                (void) message_write_texts(effect->deliver.message, ALERT_PRESET, /* faults= */ NULL);
        if (works)
                g_ptr_array_add(cluster.mails, TAKE_PTR(effect->deliver.message));
        core_delivered(host->core, host_now(host), effect->number,
                        &(AttemptOutcome){ .result = works ? ATTEMPT_DELIVERED : ATTEMPT_UNREACHED,
                                        .answer = "" });
}

static Observation *observe(const Host *host, const Check *check) {
        bool fails = host->probes_fail || (host->failing && g_strcmp0(host->failing, check->name) == 0);
        Observation *observation = observation_new();

        observation->result = host->cannot_probe ? OBSERVATION_ABSTAINED
                              : fails            ? OBSERVATION_FAILED
                                                 : OBSERVATION_OK;
        observation->detail = g_strdup(host->cannot_probe ? "no plug-in"
                                       : fails            ? "status 404 No such token"
                                                          : "");
        observation->excerpt = fails && check->quote_body ? g_strdup(host->error_page) : NULL;
        observation->http_status = observation->result == OBSERVATION_FAILED ? 404 : 0;
        return observation;
}

/* Host i listens at 192.0.2.(i+1), on the ports that begin with 9. */
static const char *dial(const DialEffect *effect) {
        const unsigned i = (unsigned) (effect->node[strlen("id-")] - '0');
        g_autofree char *start = g_strdup_printf("192.0.2.%u:9", i + 1);

        return cluster.hosts[i].core && g_str_has_prefix(effect->address, start) ? NULL : "refused";
}

static void carry_out(Host *host, CoreEffect *effect) {
        if (cluster_options.intercept && cluster_options.intercept(host, effect)) {
                (void) core_effect_free(effect);
                return;
        }
        switch (effect->kind) {
        case CORE_WRITE:
                if (!host->disk_hangs)
                        core_written(host->core, host_now(host), effect->number,
                                        host->disk_is_full ? -ENOSPC : 0);
                break;
        case CORE_SEND:
                send(host, effect);
                break;
        case CORE_PROBE:
                host->n_probes++;
                core_probed(host->core, host_now(host), effect->number,
                                observe(host, effect->probe.check->object));
                break;
        case CORE_DELIVER:
                deliver(host, effect);
                break;
        case CORE_DIAL:
                core_dialled(host->core, host_now(host), &effect->dial, dial(&effect->dial));
                break;
        case CORE_KEEP:
                g_free(host->kept);
                host->kept = TAKE_PTR(effect->kept);
                break;
        case CORE_PREPARED:
                host->is_prepared = true;
                host->is_announced = effect->shutdown.announced;
                break;
        case CORE_JUDGE:
                edit_job_run(effect->job, no_text, NULL);
                core_judged(host->core, host_now(host), TAKE_PTR(effect->job));
                break;
        case CORE_ANSWER:
                note_answer(effect->answer->outcome, effect->answer->text);
                break;
        case CORE_EDITED:
                note_answer(effect->result->outcome, effect->result->text);
                break;
        default:
                break;
        }
        (void) core_effect_free(effect);
}

void cluster_play(usec_t lasts) {
        const usec_t end = cluster.now + lasts;

        for (;;) {
                usec_t next = receive_due();

                EACH_RUNNING(host) {
                        if (core_deadline(host->core) <= cluster.now)
                                core_tick(host->core, host_now(host));
                        for (CoreEffect *effect; (effect = core_next(host->core, host_now(host))); next = 0)
                                carry_out(host, effect);
                        next = MIN(next, core_deadline(host->core));
                }
                if (next > cluster.now)
                        next = MAX(next, cluster.now + cluster_options.stride);
                cluster.now = CLAMP(next, cluster.now, end);
                if (next > end)
                        return;
        }
}

char *cluster_play_for_mails(usec_t lasts) {
        GString *text = g_string_new(NULL);

        g_ptr_array_set_size(cluster.mails, 0);
        cluster_play(lasts);
        FOREACH (const Message, mail, cluster.mails)
                g_string_append_printf(text, "%s%s", text->len > 0 ? "; " : "", mail->subject);
        return g_string_free(text, /* free_segment= */ FALSE);
}

/* ---- hosts ---- */

void host_connect(unsigned i) {
        Host *host = &cluster.hosts[i];

        EACH_RUNNING(other) {
                if (other == host || one_rejects(host, other))
                        continue;
                core_connected(host->core, host_now(host), other->id, level_in_hello(other));
                core_connected(other->core, host_now(other), host->id, level_in_hello(host));
        }
}

void host_start(unsigned i) {
        /* Fewer messages than by default, because the tests play hours. */
        ClusterTiming timing = CLUSTER_TIMING_DEFAULT;
        Host *host = &cluster.hosts[i];

        timing.election_default = cluster_election;
        timing.heartbeat = 2 * SEC;
        host->disk.vote = (char *) "";
        host->disk.accepted = host->disk.committed;
        host->disk.accepted_term = host->disk.committed_term;
        host->disk.accepted_seq = host->disk.committed_seq;
        host->core = core_new(&(CoreSetup){ .node_id = host->id,
                                              .seed = i + 1,
                                              .incarnation = cluster.now + 100 * i,
                                              .cluster_timing = cluster_options.timing ?: &timing,
                                              .watched = host->watched,
                                              .kept = host->kept,
                                              .durable = &host->disk },
                        host_now(host));
        if (cluster_options.started)
                cluster_options.started(host);
        host->disk.committed = value_unref(host->disk.committed);
        host_connect(i);
}

void host_stop(unsigned i) {
        Host *host = &cluster.hosts[i];
        const Consensus *consensus = core_consensus(host->core);

        host->disk = (Durable){ .term = consensus_term(consensus),
                .committed_term = consensus_committed_term(consensus),
                .committed_seq = consensus_committed_seq(consensus),
                .committed = value_ref(consensus_committed(consensus)) };
        host->core = core_free(host->core);
        EACH_RUNNING(other) {
                core_disconnected(other->core, host_now(other), host->id);
        }
}

void host_upgrade(unsigned i) {
        if (cluster.hosts[i].core)
                host_stop(i);
        cluster.hosts[i].runs_last_release = false;
        host_start(i);
        cluster_play(20 * SEC);
}

static Value *first_value(const Peer *peer) {
        _cleanup_(value_unrefp) Value *value =
                        consensus_first_value("cluster", peer, cluster_now().realtime);
        _cleanup_(delta_freep) Delta *delta = delta_new();

        if (cluster.first_level == LEVEL_UNRECORDED)
                delta_delete(delta, RECORD_LEVEL, "");
        else
                delta_put_object(delta, RECORD_LEVEL,
                                cluster_level_copy(&(ClusterLevel){ cluster.first_level }));
        return value_apply(value, delta);
}

void cluster_add(unsigned i, const char *name) {
        g_autofree char *fingerprint = g_strdup_printf("sha256:%064u", i),
                        *address = g_strdup_printf("192.0.2.%u:9901", i + 1);
        const Peer peer = { .node_id = g_strdup_printf("id-%u", i),
                .name = (char *) name,
                .advertise = address,
                .fingerprint = fingerprint,
                .cert_pem = (char *) "certificate" };
        g_autofree char *body = codec_encode_text_as(&peer_type, &peer, CODEC_PEOPLE);
        Host *host = &cluster.hosts[i];

        host->id = peer.node_id;
        if (i == 0) {
                host->disk.term = host->disk.committed_term = host->disk.committed_seq = 1;
                host->disk.committed = first_value(&peer);
        } else {
                assert_done(cluster_change(CHANGE_ADD, "peer", NULL, body));
                host->disk.committed = value_ref((Value *) cluster_value());
        }
        host_start(i);
        cluster_play(10 * SEC +
                        (cluster_options.timing ? cluster_options.timing->election_default / 10 : 0));
        if (cluster_options.timing && value_voter_rank(cluster_value(), host->id) < 0)
                cluster_play(cluster_options.timing->heartbeat); /* an idle master pings no more often */
        g_assert_cmpint(value_voter_rank(cluster_value(), host->id), >=, 0);
}

void cluster_begin_at_level(unsigned n, uint64_t level) {
        cluster = (Cluster){ .now = 1000 * SEC, .mails = g_ptr_array_new_with_free_func(message_free_item) };
        cluster.first_level = level;
        for (unsigned i = 0; i < n; i++) {
                cluster.hosts[i].runs_last_release = level < LEVEL_OWN;
                cluster_add(i, (char[]){ (char) ('a' + i), '\0' });
        }
        assert_done(cluster_change(CHANGE_ADD, "alert", NULL,
                        "{'name':'ops','type':'smtp','default':true,'smtp_host':'mail',"
                        "'smtp_from':'q@example.com','smtp_to':['ops@example.com']}"));
}

void cluster_begin(unsigned n) {
        cluster_begin_at_level(n, LEVEL_OWN);
}

void cluster_begin_before_upgrade(unsigned n) {
        cluster_begin_at_level(n, LEVEL_MIN);
}

void cluster_end(void) {
        for (size_t i = 0; i < G_N_ELEMENTS(cluster.hosts); i++) {
                (void) core_free(cluster.hosts[i].core);
                (void) value_unref(cluster.hosts[i].disk.committed);
                g_free(cluster.hosts[i].id);
                g_free(cluster.hosts[i].kept);
                g_free(cluster.hosts[i].watched);
        }
        g_queue_clear_full(&cluster.under_way, g_free);
        g_ptr_array_unref(cluster.mails);
        g_free(cluster.refusal);
}

/* ---- what users do ---- */

static Core *taking_core(void) {
        if (cluster.taker)
                return cluster.taker->core;
        EACH_RUNNING(host) {
                return host->core;
        }
        g_assert_not_reached();
}

const Value *cluster_value(void) {
        return core_value(taking_core());
}

CheckState cluster_state(const char *check) {
        const CheckStatus *status = value_object(
                        cluster_value(), RECORD_STATUS, value_check(cluster_value(), check)->id);

        return status ? status->state : CHECK_UNKNOWN;
}

static ChangeOutcome await_answer(void) {
        note_answer(CHANGE_UNKNOWN_OUTCOME, "no answer");
        cluster_play(2 * SEC);
        return cluster.outcome;
}

ChangeOutcome cluster_change(
                ChangeKind kind, const char *object_kind, const char *target, const char *body) {
        Change *change = change_new();

        change->id = g_strdup_printf("%" G_GUINT64_FORMAT, cluster.now);
        change->kind = kind;
        change->object_kind = g_strdup(object_kind);
        change->target = g_strdup(target);
        change->secret = kind == CHANGE_INVITE ? cluster_secret_encode(&(JoinKey){}) : NULL;
        change->body = g_strdelimit(g_strdup(body ?: ""), "'", '"');
        core_submit(taking_core(), cluster_now(), change, cluster.now + 2 * SEC);
        return await_answer();
}

void cluster_store(RecordKind kind, void *object_consumed) {
        _cleanup_(delta_freep) Delta *delta = delta_new();
        Change *change;

        delta_put_object(delta, kind, object_consumed);
        change = change_from_delta(cluster_value(), delta);
        change->id = g_strdup_printf("%" G_GUINT64_FORMAT, cluster.now);
        core_submit(taking_core(), cluster_now(), change, cluster.now + 2 * SEC);
        assert_done(await_answer());
}

void cluster_add_token(const char *name, const char *members) {
        _cleanup_(secret_freep) char *key = beat_key_encode(&(BeatKeyNumbers){ .secret = { 1 } });
        g_autofree char *grant = g_strdup_printf(
                        "{'id':'%s','beat_key':'%s','request':{'name':'%s',%s}}", name, key, name, members);

        assert_done(cluster_change(CHANGE_ADD_TOKEN, /* object_kind= */ NULL, /* target= */ NULL, grant));
}

char *cluster_yaml(void) {
        _cleanup_(document_freep) Document *document = value_document(cluster_value());

        return yaml_emit(&document_type, document, NULL, 0);
}

static ChangeOutcome submit_edit(const char *find, const char *replace, EditRequest request) {
        g_autofree char *before = cluster_yaml();
        g_autoptr(GString) text = g_string_new(before);

        g_assert_cmpuint(g_string_replace(text, find, replace, 1), ==, 1);
        request.text = text->str;
        request.size = text->len;
        request.last_text = request.source == EDIT_SENT ? NULL : before;
        request.cause = "test";
        (void) core_edit(taking_core(), cluster_now(), &request);
        return await_answer();
}

ChangeOutcome cluster_edit(const char *find, const char *replace) {
        return submit_edit(find, replace, (EditRequest){ .source = EDIT_RENAMED });
}

ChangeOutcome cluster_apply(const char *find, const char *replace, bool is_dry_run) {
        return submit_edit(find, replace, (EditRequest){ .source = EDIT_SENT, .check_only = is_dry_run });
}
