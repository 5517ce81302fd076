/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "diagnosis/diagnosis.h"

#include <assert.h>
#include <stdarg.h>
#include <string.h>

#include "base/host-scope.h"
#include "base/limits.h"
#include "base/text.h"
#include "config/host.h"
#include "config/node-advice.h"
#include "diagnosis/lines.h"
#include "diagnosis/reach.h"
#include "history/entries.h"
#include "model/kinds.h"
#include "model/remedy.h"
#include "net/network.h"
#include "node/local.h"
#include "node/poll.h"
#include "transport/transport.h"
#include "wire/codec.h"

#define SKEW_WARN_USEC (2 * USEC_PER_SEC)
#define COPIED_WITHIN_USEC (3 * USEC_PER_SEC) /* some heartbeats */
#define LOOK_EVERY_USEC (100 * USEC_PER_MSEC)
#define ROUND_TRIPS_IN_ELECTION 8
#define GIVE_ADDRESS_REMEDY "give one of them an address: quctl node edit NAME --advertise HOST:PORT"

struct Diagnosis {
        LocalNode *local;
        DiagnosisParts parts;
        GPtrArray *waiting;  /* of Call */
        GPtrArray *findings; /* of Finding */
        Poll *clocks;
        Poll *servers; /* asks the other nodes which alert servers they reach */
        ReachResult *own_servers;
        bool awaits_own; /* own_servers is pending */
        Resolve *resolve;
        char *name;       /* the host name being looked up */
        bool is_own_name; /* it is the one that this node advertises */
        char *resolve_detail;
        ResolveResult resolve_result;
        sd_event_source *deadline;
        usec_t asked_at;    /* CLOCK_BOOTTIME */
        uint64_t due_entry; /* entries_oldest() at that time */
};

/* ---- peers ---- */

void diagnosis_clock_call(const LocalNode *local, TransportCall *call) {
        g_autoptr(GPtrArray) peers = value_in_order(local->value, RECORD_PEER),
                             unconnected = g_ptr_array_new();
        g_autoptr(GPtrArray) slow_links = lines_slow(local);
        g_autofree char *result = NULL;

        FOREACH (const Peer, peer, peers)
                if (strcmp(peer->node_id, local_node_id(local)) != 0 &&
                                !transport_is_up(local->transport, peer->node_id))
                        g_ptr_array_add(unconnected, peer->node_id);
        g_ptr_array_add(unconnected, NULL);
        result = codec_encode_text(
                        &clock_result_type, &(ClockResult){ .realtime = now_realtime(),
                                                            .version = (char *) QUPTIME_VERSION,
                                                            .unconnected = (char **) unconnected->pdata,
                                                            .slow_links = slow_links });
        transport_call_reply(call, result);
}

/* NULL if the peer sent no valid result. */
static ClockResult *decode_clock(const PollAnswer *answer) {
        void *result = NULL;

        if (answer->result)
                (void) codec_decode(
                                &clock_result_type, answer->result, strlen(answer->result), &result, NULL);
        return result;
}

/* Returns how many microseconds the peer's clock is ahead, or 0 if unknown. */
static int64_t skew_of(const PollAnswer *answer) {
        _cleanup_(clock_result_freep) ClockResult *decoded = decode_clock(answer);

        if (!decoded)
                return 0;
        return (int64_t) decoded->realtime - (int64_t) usec_sub(answer->received, answer->round_trip / 2);
}

static bool report_problem(Diagnosis *diagnosis, const char *name, const char *node_id) {
        g_autofree char *problem = NULL, *remedy = NULL;
        PeerView view;

        if (local_peer_view(diagnosis->local, node_id, &view) < 0 || !view.problem)
                return false;
        peer_problem_explain(view.problem, view.peer, view.hosts, local_has_quorum(diagnosis->local),
                        &problem, &remedy);
        finding_add(diagnosis->findings, name, GRADE_FAIL, remedy, "%s: %s", peer_address_or_name(view.peer),
                        problem);
        return true;
}

/* The live node that is most likely the same host after a new installation, or NULL. */
static const Peer *find_successor(const LocalNode *local, const Peer *old) {
        g_autoptr(GPtrArray) peers = value_in_order(local->value, RECORD_PEER);
        const Peer *best = NULL;
        PeerView view;

        FOREACH (const Peer, peer, peers)
                if (node_succession(old, peer) > (best ? node_succession(old, best) : SUCCESSION_NONE) &&
                                local_peer_view(local, peer->node_id, &view) >= 0 && view.live)
                        best = peer;
        return best;
}

static char *silence_advice(const LocalNode *local, const Peer *peer, const Peer *successor) {
        const bool has_quorum = local_has_quorum(local);
        g_autofree char *address = node_address_advice(peer, has_quorum),
                        *loss = node_loss_advice(peer, has_quorum);
        g_autofree char *removal = successor ? node_succession_advice(peer, successor) : NULL;
        GString *advice = g_string_new("check that quptimed is running on that node, and that ");

        if (peer_is_outbound_only(peer))
                g_string_append(advice, "the firewall of this node lets it connect");
        else
                g_string_append_printf(advice, "no firewall blocks %s; if the address is wrong, %s",
                                peer->advertise, address);
        if (successor)
                g_string_append_printf(advice, "; if %s is the same host, %s", peer_name(successor),
                                remedy_advise_change(has_quorum, removal));
        else
                g_string_append_printf(advice, "; if the node is lost, %s%s", loss,
                                has_quorum ? ", or see \"man quptime-recovery\"" : "");
        return g_string_free(advice, /* free_segment= */ FALSE);
}

static void report_absent_peer(Diagnosis *diagnosis, const char *name, const PeerView *view) {
        const Peer *peer = view->peer, *successor = find_successor(diagnosis->local, peer);
        const bool has_quorum = local_has_quorum(diagnosis->local);
        g_autofree char *text = NULL, *advice = NULL;

        if (successor && node_succession(peer, successor) == SUCCESSION_BY_ADDRESS) {
                advice = node_succession_advice(peer, successor);
                finding_add(diagnosis->findings, name, GRADE_FAIL, remedy_advise_change(has_quorum, advice),
                                "%s does not answer, and node %s now has its address %s", peer_name(peer),
                                peer_name(successor), peer->advertise);
        } else if (view->rejection) {
                rejection_explain(view->rejection, peer, has_quorum, &text, &advice);
                finding_add(diagnosis->findings, name, GRADE_FAIL, advice, "%s: %s",
                                peer_address_or_name(peer), text);
        } else {
                advice = silence_advice(diagnosis->local, peer, successor);
                finding_add(diagnosis->findings, name, GRADE_FAIL, advice, "%s %sdoes not answer",
                                peer_address_or_name(peer),
                                peer_is_outbound_only(peer) ? "is outbound-only and " : "");
        }
}

static void report_peer(Diagnosis *diagnosis, const PollAnswer *answer) {
        const LocalNode *local = diagnosis->local;
        const Peer *peer = value_peer(local->value, answer->node_id);
        const char *address = peer ? peer_address_or_name(peer) : "";
        g_autofree char *name = g_strdup_printf("peer %s", value_node_name(local->value, answer->node_id)),
                        *remedy = NULL;
        const usec_t election = consensus_election_timeout(core_consensus(local->core));
        double round_trip = (double) answer->round_trip / USEC_PER_MSEC;
        int64_t skew = skew_of(answer);
        PeerView view;

        if (local_peer_view(local, answer->node_id, &view) < 0 ||
                        report_problem(diagnosis, name, answer->node_id))
                return;
        if (!answer->answered)
                report_absent_peer(diagnosis, name, &view);
        else if (answer->round_trip * ROUND_TRIPS_IN_ELECTION > election) {
                remedy = lines_remedy(local, answer->round_trip * ROUND_TRIPS_IN_ELECTION);
                finding_add(diagnosis->findings, name, GRADE_WARN, remedy,
                                "%s takes %.1f ms to answer: too long for an election_timeout of %.1f s",
                                address, round_trip, (double) election / USEC_PER_SEC);
        } else if (ABS(skew) > (int64_t) SKEW_WARN_USEC)
                finding_add(diagnosis->findings, name, GRADE_WARN,
                                "run \"timedatectl set-ntp true\" on both nodes",
                                "%s answers in %.1f ms; its clock is %.1f s %s this node's", address,
                                round_trip, (double) ABS(skew) / USEC_PER_SEC,
                                skew > 0 ? "ahead of" : "behind");
        else
                finding_add(diagnosis->findings, name, GRADE_OK, NULL, "%s answers in %.1f ms", address,
                                round_trip);
}

/* ---- connections between other nodes ---- */

static void report_unconnected(Diagnosis *diagnosis, const Peer *a, const Peer *b) {
        const Peer *listener = peer_is_outbound_only(b) ? a : b, *dialler = listener == a ? b : a;
        g_autofree char *name = g_strdup_printf("peers %s and %s", peer_name(a), peer_name(b));
        g_autofree char *remedy =
                        g_strdup_printf("check that no firewall blocks the connection from %s to %s",
                                        peer_name(dialler), peer_address_or_name(listener));

        finding_add(diagnosis->findings, name, GRADE_FAIL,
                        peer_is_outbound_only(listener)
                                        ? finding_change(diagnosis->local, GIVE_ADDRESS_REMEDY)
                                        : remedy,
                        "%s and %s cannot reach each other, so one more failure can end the quorum",
                        peer_name(a), peer_name(b));
}

static bool misses(const ClockResult *result, const Peer *peer) {
        return result && strv_has(result->unconnected, peer->node_id);
}

/* A node that does not answer has its own finding. One witness is enough. */
static void report_connections(Diagnosis *diagnosis, const GPtrArray *clocks) {
        g_autoptr(GPtrArray) peers = g_ptr_array_new(),
                             results = g_ptr_array_new_with_free_func(clock_result_free_item);

        FOREACH (const PollAnswer, answer, clocks) {
                const Peer *peer = value_peer(diagnosis->local->value, answer->node_id);

                if (!peer || !answer->answered)
                        continue;
                g_ptr_array_add(peers, (void *) peer);
                g_ptr_array_add(results, decode_clock(answer));
        }
        for (unsigned a = 0; a < peers->len; a++)
                for (unsigned b = a + 1; b < peers->len; b++)
                        if (misses(results->pdata[a], peers->pdata[b]) ||
                                        misses(results->pdata[b], peers->pdata[a]))
                                report_unconnected(diagnosis, peers->pdata[a], peers->pdata[b]);
}

static void report_lines(Diagnosis *diagnosis, const GPtrArray *clocks) {
        const LocalNode *local = diagnosis->local;
        g_autoptr(GPtrArray) own = lines_slow(local);

        lines_report_slow(local, local_node_id(local), own, diagnosis->findings);
        FOREACH (const PollAnswer, answer, clocks) {
                _cleanup_(clock_result_freep) ClockResult *result = decode_clock(answer);

                if (result)
                        lines_report_slow(local, answer->node_id, result->slow_links, diagnosis->findings);
        }
        lines_report_elections(local, diagnosis->findings);
}

/* ---- versions ---- */

/* Such a node has a finding of its own, which names the way on. */
static bool is_too_old(const LocalNode *local, const char *node_id) {
        PeerView view;

        return local_peer_view(local, node_id, &view) >= 0 && view.rejection == REJECTION_TOO_OLD;
}

/* Returns false if the node does not hold the cluster's level back. */
static bool report_level(Diagnosis *diagnosis, const char *node_id) {
        const char *name = value_node_name(diagnosis->local->value, node_id);
        const Upgrade upgrade = core_upgrade_of(diagnosis->local->core, node_id);

        if (upgrade == UPGRADE_MISSING)
                finding_add(diagnosis->findings, "version", GRADE_WARN, "upgrade quptime on that node",
                                "new features wait for %s, which runs " LEVEL_MIN_VERSION, name);
        else if (upgrade == UPGRADE_UNKNOWN && !is_too_old(diagnosis->local, node_id))
                finding_add(diagnosis->findings, "version", GRADE_WARN,
                                "upgrade and start that node, or remove it",
                                "new features wait for %s, which is not connected and may not be upgraded",
                                name);
        return upgrade != UPGRADE_DONE;
}

static void report_version(Diagnosis *diagnosis, const PollAnswer *answer) {
        _cleanup_(clock_result_freep) ClockResult *result = decode_clock(answer);
        g_autofree char *version = NULL;

        if (report_level(diagnosis, answer->node_id))
                return;
        if (!result || !result->version || g_str_equal(result->version, QUPTIME_VERSION))
                return;
        version = text_clean(result->version, NAME_MAX_BYTES);
        finding_add(diagnosis->findings, "version", GRADE_WARN, "upgrade all nodes to the same version",
                        "%s runs version %s, this node " QUPTIME_VERSION,
                        value_node_name(diagnosis->local->value, answer->node_id), version);
}

/* ---- completion ---- */

static void report_resolver(Diagnosis *diagnosis) {
        if (diagnosis->resolve) /* it may wait for a silent server, after another has answered */
                diagnosis->resolve_result = resolve_expire(TAKE_PTR(diagnosis->resolve)).result;
        if (!diagnosis->name)
                finding_add(diagnosis->findings, "resolver", GRADE_OK, NULL,
                                "not tested: no node, check or mail server needs it");
        else if (diagnosis->resolve_result == RESOLVE_UNABLE)
                finding_add(diagnosis->findings, "resolver", GRADE_FAIL,
                                "check /etc/resolv.conf and its name servers: resolvectl status",
                                "no name server answers for %s%s%s", diagnosis->name,
                                diagnosis->resolve_detail ? ": " : "", diagnosis->resolve_detail ?: "");
        else
                finding_add(diagnosis->findings, "resolver", GRADE_OK, NULL,
                                diagnosis->resolve_result == RESOLVE_FOUND ? "working (looked up %s)"
                                                                           : "working, but %s was not found",
                                diagnosis->name);
}

/* Other hosts may know the name, so this is only a warning. */
static void report_own_name(Diagnosis *diagnosis) {
        g_autofree char *command = node_address_command(local_node_name(diagnosis->local));
        g_autofree char *advice = g_strdup_printf("if the name is mistyped, run \"%s\"", command);

        if (diagnosis->is_own_name && diagnosis->resolve_result != RESOLVE_FOUND)
                finding_add(diagnosis->findings, "address", GRADE_WARN,
                                finding_change(diagnosis->local, advice),
                                "this node advertises the name %s, but cannot find it", diagnosis->name);
}

static void release(Diagnosis *diagnosis) {
        if (diagnosis->awaits_own && diagnosis->parts.reach)
                reach_forget(diagnosis->parts.reach, diagnosis);
        diagnosis->awaits_own = false;
        diagnosis->own_servers = reach_result_free(diagnosis->own_servers);
        diagnosis->clocks = poll_free(diagnosis->clocks);
        diagnosis->servers = poll_free(diagnosis->servers);
        diagnosis->resolve = resolve_cancel(diagnosis->resolve);
        g_clear_pointer(&diagnosis->name, g_free);
        g_clear_pointer(&diagnosis->resolve_detail, g_free);
}

static void conclude(Diagnosis *diagnosis) {
        g_autoptr(GPtrArray) waiting = diagnosis->waiting;
        const LocalNode *local = diagnosis->local;
        const GPtrArray *clocks = diagnosis->clocks ? poll_answers(diagnosis->clocks) : NULL;

        report_resolver(diagnosis);
        report_own_name(diagnosis);
        (void) report_problem(diagnosis, "this node", local_node_id(local));
        for (unsigned i = 0; local->core && clocks && i < clocks->len; i++) {
                report_peer(diagnosis, g_ptr_array_index(clocks, i));
                report_version(diagnosis, g_ptr_array_index(clocks, i));
        }
        if (local->core && clocks) {
                report_connections(diagnosis, clocks);
                report_lines(diagnosis, clocks);
        }
        if (diagnosis->parts.archive)
                diagnosis_check_history(
                                local, diagnosis->parts.archive, diagnosis->due_entry, diagnosis->findings);
        if (local->core && diagnosis->servers)
                diagnosis_check_alerts(local, diagnosis->own_servers, poll_answers(diagnosis->servers),
                                diagnosis->findings);
        diagnosis_check_alert_settings(local, diagnosis->findings);
        if (local->core) {
                diagnosis_check_abstentions(local, diagnosis->findings);
                diagnosis_check_paths(local, diagnosis->findings);
                diagnosis_check_beats(local, diagnosis->findings);
                diagnosis_check_tokens(local, diagnosis->findings);
                diagnosis_check_pages(local, diagnosis->findings);
        }
        findings_postpone_changes(local, diagnosis->findings);
        release(diagnosis);
        diagnosis->waiting = g_ptr_array_new();
        for (unsigned i = 0; i < waiting->len; i++)
                call_answer(g_ptr_array_index(waiting, i),
                                &(ManagerAnswer){ .outcome = CHANGE_DONE, .findings = diagnosis->findings });
}

static void end_at(Diagnosis *diagnosis, usec_t when);

static int on_deadline(sd_event_source *source, uint64_t usec, void *userdata) {
        Diagnosis *diagnosis = userdata;
        const Archive *archive = diagnosis->parts.archive;

        if (archive && now_boottime() < diagnosis->asked_at + COPIED_WITHIN_USEC &&
                        diagnosis_history_is_copied(diagnosis->local, archive, diagnosis->due_entry))
                end_at(diagnosis, now_boottime() + LOOK_EVERY_USEC);
        else
                conclude(diagnosis);
        return 0;
}

static void end_at(Diagnosis *diagnosis, usec_t when) {
        (void) timer_arm(diagnosis->local->event, &diagnosis->deadline, when, TIMER_EXACT, on_deadline,
                        diagnosis);
}

/* Uses the timer, because completion frees the objects that call this function. */
static void end_if_complete(void *userdata) {
        Diagnosis *diagnosis = userdata;

        if (!diagnosis->resolve && !diagnosis->awaits_own && poll_is_complete(diagnosis->clocks) &&
                        poll_is_complete(diagnosis->servers))
                end_at(diagnosis, now_boottime());
}

/* ---- the resolver ---- */

static char *host_of_check(const Check *check) {
        const char *target = check->target ?: "", *problem;
        char *host = NULL;
        bool tls;

        if (check->resolvers && *check->resolvers)
                return NULL; /* does not need the resolver of this node */
        if (check_kinds[check->type].form == TARGET_URL)
                (void) text_split_url(target, &tls, &host, &problem);
        else if (check_kinds[check->type].form == TARGET_ADDRESS)
                (void) address_split(target, &host, NULL);
        else if (check_kinds[check->type].form == TARGET_HOST)
                host = g_strdup(target);
        return host;
}

static char *host_of_record(const Record *record) {
        char *host = NULL;

        if (record->kind == RECORD_CHECK)
                return host_of_check(record->object);
        if (record->kind == RECORD_ALERT)
                return g_strdup(((const Alert *) record->object)->smtp_host);
        (void) address_split(((const Peer *) record->object)->advertise ?: "", &host, NULL);
        return host;
}

/* NULL if the record has only an address. */
static char *name_of_record(const Record *record) {
        g_autofree char *host = host_of_record(record);

        if (!text_is_set(host) || g_hostname_is_ip_address(host) || host_is_own(host))
                return NULL;
        return TAKE_PTR(host);
}

/* Returns a configured host name, or NULL if there are only addresses. */
static char *find_name(LocalNode *local) {
        static const RecordKind kinds[] = { RECORD_PEER, RECORD_CHECK, RECORD_ALERT };

        for (size_t i = 0; i < G_N_ELEMENTS(kinds); i++) {
                size_t n;
                Record *const *records = value_slice(local->value, kinds[i], &n);

                for (size_t j = 0; j < n; j++) {
                        char *name = name_of_record(records[j]);

                        if (name)
                                return name;
                }
        }
        return NULL;
}

static void on_resolved(void *userdata, const ResolveAnswer *answer) {
        Diagnosis *diagnosis = userdata;

        diagnosis->resolve = NULL; /* freed after this call */
        diagnosis->resolve_result =
                        answer->is_blocked && answer->n_addresses == 0 ? RESOLVE_FAILED : answer->result;
        diagnosis->resolve_detail = answer->detail && *answer->detail ? g_strdup(answer->detail) : NULL;
        end_if_complete(diagnosis);
}

static void ask_resolver(Diagnosis *diagnosis) {
        const Record *own =
                        value_find(diagnosis->local->value, RECORD_PEER, local_node_id(diagnosis->local));
        char *own_name = own ? name_of_record(own) : NULL;

        diagnosis->resolve_result = RESOLVE_UNABLE;
        diagnosis->is_own_name = own_name;
        diagnosis->name = own_name ?: find_name(diagnosis->local);
        if (diagnosis->name)
                diagnosis->resolve = resolve_start(diagnosis->local->network->resolver, diagnosis->name, 0,
                                RESOLVER_TRY_USEC, on_resolved, diagnosis);
}

/* ---- requests and lifecycle ---- */

static void on_own_servers(void *userdata, const ReachResult *result) {
        Diagnosis *diagnosis = userdata;

        diagnosis->awaits_own = false;
        diagnosis->own_servers = reach_result_copy(result);
        end_if_complete(diagnosis);
}

static void ask_members(Diagnosis *diagnosis) {
        LocalNode *local = diagnosis->local;

        if (!local->core || core_is_removed(local->core))
                return;
        diagnosis->clocks = poll_new(local,
                        &(PollQuestion){ .method = METHOD_CLOCK,
                                        .params = "{}",
                                        .urgent = true,
                                        .within = DIAGNOSIS_USEC },
                        end_if_complete, diagnosis);
        if (local_count(local, RECORD_ALERT) == 0)
                return;
        diagnosis->servers = poll_new(local,
                        &(PollQuestion){ .method = METHOD_REACH, .params = "{}", .within = SURVEY_USEC },
                        end_if_complete, diagnosis);
        diagnosis->awaits_own = true;
        reach_query(diagnosis->parts.reach, on_own_servers, diagnosis);
}

void diagnosis_ask(Diagnosis *diagnosis, Call *call) {
        assert(diagnosis);

        g_ptr_array_add(diagnosis->waiting, call);
        if (diagnosis->waiting->len > 1)
                return; /* already running */

        g_ptr_array_unref(diagnosis->findings);
        diagnosis->findings = g_ptr_array_new_with_free_func(finding_free_item);
        diagnosis->asked_at = now_boottime();
        diagnosis->due_entry = entries_oldest(diagnosis->local->value);
        diagnosis_check_host(diagnosis->local, &diagnosis->parts, diagnosis->findings);
        ask_resolver(diagnosis);
        ask_members(diagnosis);
        end_at(diagnosis, now_boottime() + (diagnosis->servers ? SURVEY_USEC : DIAGNOSIS_USEC));
        end_if_complete(diagnosis);
}

Diagnosis *diagnosis_new(LocalNode *local) {
        Diagnosis *diagnosis = g_new0(Diagnosis, 1);

        assert(local);

        diagnosis->local = local;
        diagnosis->waiting = g_ptr_array_new();
        diagnosis->findings = g_ptr_array_new_with_free_func(finding_free_item);
        return diagnosis;
}

void diagnosis_set_parts(Diagnosis *diagnosis, const DiagnosisParts *parts) {
        diagnosis->parts = *parts;
}

void diagnosis_abort(Diagnosis *diagnosis) {
        for (unsigned i = 0; i < diagnosis->waiting->len; i++)
                call_fail(g_ptr_array_index(diagnosis->waiting, i), CHANGE_REFUSED,
                                "The daemon is stopping.");
        g_ptr_array_set_size(diagnosis->waiting, 0);
        release(diagnosis);
}

Diagnosis *diagnosis_free(Diagnosis *diagnosis) {
        if (!diagnosis)
                return NULL;

        release(diagnosis);
        sd_event_source_disable_unref(diagnosis->deadline);
        g_ptr_array_unref(diagnosis->waiting);
        g_ptr_array_unref(diagnosis->findings);
        g_free(diagnosis);
        return NULL;
}
