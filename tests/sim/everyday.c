/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Plays a day of the judge: the README's set-up with the default times, its targets and its mail server. */

#include "everyday.h"

#include "model/beat.h"
#include "wire/codec.h"

#define NAME_CACHED MINUTES(4) /* a resolver without an uplink still answers that long */
#define CONNECTING 3           /* a node reaches the others that much later than the mail server */
#define LOOK_EVERY 3
#define NEXT_MAIL 15 /* one that has waited behind another follows within this time */

typedef struct Probe {
        Host *host;
        uint64_t number;
        Watched what;
        int began, deadline;
        bool is_lone_voter;
} Probe;

static struct {
        const Day *day;
        Evidence *evidence;
        int t, mailed_at;
        GQueue probes;           /* of Probe: those that have no answer yet */
        GHashTable *undelivered; /* IDs of the mails that were tried */
        uint64_t n_changes;
} world;

static bool holds(unsigned facts) {
        return world.day->facts[world.t] & facts;
}

static bool begins(unsigned facts) {
        return holds(facts) && !(world.day->facts[world.t - 1] & facts);
}

static bool changes(Fact fact) {
        return (world.day->facts[world.t] ^ world.day->facts[world.t - 1]) & fact;
}

static bool is_online(const Host *host, int t) {
        return day_node_is_online(world.day, (int) (host - cluster.hosts), MAX(t, 0));
}

static Watched watched_by_name(const char *name) {
        Watched what = 0;

        while (what + 1 < N_WATCHED && !g_str_equal(watched_names[what], name))
                what++;
        return what;
}

/* ---- targets and the mail server ---- */

static bool answer(const Probe *probe, ObservationResult result, const char *detail) {
        const bool is_public = probe->what == WEBSITE || probe->what == HOURLY;
        const Observation observation = {
                .result = result, .detail = (char *) detail, .total = (usec_t) (world.t - probe->began) * SEC
        };

        if (result == OBSERVATION_FAILED && (!is_public || is_online(probe->host, world.t)))
                world.evidence->of[probe->what].probe_failed[probe->began] = true;
        core_probed(probe->host->core, host_now(probe->host), probe->number, observation_copy(&observation));
        return true;
}

/* As probes/ does it. Returns false while it waits. */
static bool finish(const Probe *probe) {
        const bool is_cut_off = (probe->what == WEBSITE || probe->what == HOURLY) &&
                                !is_online(probe->host, world.t);
        const bool hangs =
                        probe->what == WEBSITE && holds(SITE_HANGS) && !holds(SITE_REFUSES | GATEWAY_FAILS);

        if (probe->host == cluster.hosts && holds(FIRST_NODE_BOOTS))
                return answer(probe, OBSERVATION_ABSTAINED, "no route");
        if ((is_cut_off || hangs) && world.t < probe->deadline)
                return false;
        if (is_cut_off && !is_online(probe->host, world.t - NAME_CACHED))
                return answer(probe, OBSERVATION_ABSTAINED, "this node's resolver fails");
        if (is_cut_off && probe->is_lone_voter)
                return answer(probe, OBSERVATION_ABSTAINED, "this node's uplink fails");
        if (is_cut_off || hangs)
                return answer(probe, OBSERVATION_FAILED, "timeout");
        if (day_is_down(world.day, probe->what, world.t))
                return answer(probe, OBSERVATION_FAILED, "connection refused");
        return answer(probe, OBSERVATION_OK, "");
}

static void start_probe(Host *host, const CoreEffect *effect) {
        const Check *check = effect->probe.check->object;
        const Probe probe = { host, effect->number, watched_by_name(check->name), world.t,
                world.t + (int) (check_timeout(check) / SEC), effect->probe.is_lone_voter };

        if (!finish(&probe))
                g_queue_push_tail(&world.probes, g_memdup2(&probe, sizeof probe));
}

static void finish_probes(void) {
        for (unsigned n = world.probes.length; n > 0; n--) {
                g_autofree Probe *probe = g_queue_pop_head(&world.probes);

                if (probe->host->core && !finish(probe))
                        g_queue_push_tail(&world.probes, TAKE_PTR(probe));
        }
}

static void deliver(Host *host, const CoreEffect *effect) {
        const Alert *alert = effect->deliver.alert->object;
        const Message *mail = effect->deliver.message;
        AttemptOutcome outcome = { .result = ATTEMPT_UNREACHED, .answer = "" };

        (void) g_hash_table_add(world.undelivered, g_strdup(mail->notice_id));
        if (!holds(MAIL_FAILS) && is_online(host, world.t) &&
                        core_may_deliver(host->core, host_now(host), effect->number)) {
                outcome.result = ATTEMPT_DELIVERED;
                world.mailed_at = world.t;
                (void) g_hash_table_remove(world.undelivered, mail->notice_id);
                for (int level = 0; level < N_LEVELS; level++)
                        if (alert->after_usec == (usec_t) level_delays[level] * SEC)
                                evidence_add_mail(world.evidence, world.t, level, mail->subject, mail->body);
        }
        core_delivered(host->core, host_now(host), effect->number, &outcome);
}

static void read_answer(const ChangeAnswer *answer) {
        if (!g_str_has_prefix(answer->id, "ack")) {
                if (answer->outcome != CHANGE_DONE)
                        g_error("%s at %d: %s", world.day->name, world.t, answer->text);
                return;
        }
        for (char **p = answer->affected; p && *p; p++)
                world.evidence->of[watched_by_name(*p)].acknowledged[world.t] = true;
}

static bool intercept(Host *host, const CoreEffect *effect) {
        if (effect->kind == CORE_PROBE)
                start_probe(host, effect);
        else if (effect->kind == CORE_DELIVER)
                deliver(host, effect);
        else if (effect->kind == CORE_ANSWER && world.t > 0)
                read_answer(effect->answer);
        else
                return archives_intercept(host, effect);
        return true;
}

/* ---- the administrator ---- */

/* The second node is there whenever the cluster has a quorum. */
static Host *users_host(void) {
        return &cluster.hosts[world.day->n_nodes / 2];
}

static void command(ChangeKind kind, const char *object_kind, const char *target, const char *body) {
        Change *change = change_new();

        change->id = g_strdup_printf("%s-%" G_GUINT64_FORMAT, kind == CHANGE_ACKNOWLEDGE ? "ack" : "change",
                        ++world.n_changes);
        change->kind = kind;
        change->object_kind = g_strdup(object_kind);
        change->target = g_strdup(target);
        change->body = g_strdelimit(g_strdup(body), "'", '"');
        core_submit(users_host()->core, host_now(users_host()), change, cluster.now + 10 * SEC);
}

static void report_job(void) {
        const Beat beat = {
                .check_id = "job", .at = host_now(users_host()).realtime, .failed = holds(JOB_FAILED)
        };
        g_autofree char *body = codec_encode_text(&beat_type, &beat);

        command(CHANGE_BEAT, "", NULL, body);
}

static void run_commands(void) {
        if (begins(IN_WINDOW))
                command(CHANGE_ADD, "window", NULL, "{'checks':['website'],'duration':'12h'}");
        else if (changes(IN_WINDOW)) {
                g_autoptr(GPtrArray) windows = value_in_order(core_value(users_host()->core), RECORD_WINDOW);

                command(CHANGE_END, "window", ((const Maintenance *) windows->pdata[windows->len - 1])->id,
                                "");
        }
        if (changes(DISABLED))
                command(CHANGE_EDIT, "check", "website",
                                holds(DISABLED) ? "{'disabled':true}" : "{'disabled':false}");
        if (changes(JOB_FAILED))
                report_job();
        if (begins(ACKNOWLEDGING)) {
                g_autofree char *body =
                                g_strdup_printf("{'all':true,'by':'root','until':%" G_GUINT64_FORMAT "}",
                                                host_now(users_host()).realtime + 12 * USEC_PER_HOUR);

                command(CHANGE_ACKNOWLEDGE, "", NULL, body);
        }
}

static void set_up(const Day *day) {
        static const char *const checks[] = {
                "{'name':'gateway','type':'icmp','target':'192.168.1.1'}",
                "{'name':'website','type':'http','target':'https://example.com'}",
                "{'name':'hourly','type':'tcp','target':'example.com:443','interval':'1h'}",
                "{'name':'printer','type':'tcp','target':'192.168.1.9:631'}",
                "{'name':'job','id':'job','type':'beat','every':'24h'}",
        };

        assert_done(cluster_change(CHANGE_REMOVE, "alert", "ops", NULL));
        for (int level = 0; level < day->n_levels; level++) {
                g_autofree char *alert = g_strdup_printf(
                                "{'name':'level%d','type':'smtp','default':true,'after':'%ds','smtp_host':'"
                                "mail',"
                                "'smtp_from':'q@example.com','smtp_to':['level%d@example.com']}",
                                level, level_delays[level], level);

                assert_done(cluster_change(CHANGE_ADD, "alert", NULL, alert));
        }
        for (size_t i = 0; i < G_N_ELEMENTS(checks); i++)
                assert_done(cluster_change(CHANGE_ADD, "check", NULL, checks[i]));
        if (day->has_dependency)
                assert_done(cluster_change(CHANGE_EDIT, "check", "website", "{'depends_on':['gateway']}"));
        if (day->n_nodes > 1)
                assert_done(cluster_change(CHANGE_EDIT, "check", "printer", "{'nodes':['c']}"));
        report_job();
        cluster_play(30 * SEC);
}

/* ---- the day ---- */

static void follow_line(Host *host) {
        host->delay = holds(LINES_ARE_POOR) ? 75 * USEC_PER_MSEC : 0;
        if (holds(LINES_CHOKE) && world.t % 9 < 6)
                host->stalled_until = cluster.now + (usec_t) (6 - world.t % 9) * SEC;
        else if (holds(LINES_ARE_POOR) && host == cluster.hosts && world.t % 15 == 0)
                host->stalled_until = cluster.now + (usec_t) (1 + world.t / 15 % 4) * 800 * USEC_PER_MSEC;
}

static void follow_host(unsigned i) {
        Host *host = &cluster.hosts[i];
        const bool runs = day_node_runs(world.day, (int) i, world.t), was_cut_off = host->is_cut_off;

        follow_line(host);
        if (holds(CLOCKS_JUMP))
                host->clock_error += (int64_t) USEC_PER_HOUR;
        host->is_cut_off = !is_online(host, world.t) || !is_online(host, world.t - CONNECTING);
        if (host->core && !runs && holds(POWER_FAILS))
                host_stop(i);
        else if (host->core && !runs)
                host_stop_cleanly(i);
        else if (!host->core && runs)
                host_start(i);
        else if (was_cut_off && !host->is_cut_off)
                host_pose_as(i, 0); /* connects */
}

static bool is_over(void) {
        const int since_end = world.t - world.day->end;

        if (since_end <= TO_NORMAL)
                return false;
        if (since_end > RETRY_PAUSE + CALM)
                return true;
        return world.t > world.mailed_at + NEXT_MAIL && !evidence_unended(world.evidence) &&
               (g_hash_table_size(world.undelivered) == 0 || since_end > RETRY_PAUSE);
}

static void look(uint64_t *n_entries) {
        const bool should_be_normal = world.t == world.day->end + TO_NORMAL;
        const Host *host = users_host();

        if (!host->core)
                return;
        if (should_be_normal || world.t % LOOK_EVERY == 0)
                outputs_read_present(host, world.evidence, world.t, should_be_normal);
        if (*n_entries != value_history(core_value(host->core))->next)
                outputs_read_history(host, world.evidence);
        *n_entries = value_history(core_value(host->core))->next;
}

static void line_done(void *line) {
        g_free(((Line *) line)->text);
}

static Evidence *evidence_new(void) {
        Evidence *evidence = g_new0(Evidence, 1);

        evidence->lines = g_array_sized_new(FALSE, FALSE, sizeof(Line), 16);
        g_array_set_clear_func(evidence->lines, line_done);
        for (Watched what = 0; what < N_WATCHED; what++)
                evidence->of[what].ended = g_array_new(FALSE, FALSE, sizeof(Duration));
        return evidence;
}

void evidence_free(Evidence *evidence) {
        for (Watched what = 0; what < N_WATCHED; what++)
                g_array_unref(evidence->of[what].ended);
        g_array_unref(evidence->lines);
        g_free(evidence);
}

Evidence *everyday_play(const Day *day) {
        g_autoptr(GHashTable) undelivered = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
        ClusterTiming timing = CLUSTER_TIMING_DEFAULT;
        uint64_t n_entries = 0;

        world = (typeof(world)){ .day = day, .evidence = evidence_new(), .undelivered = undelivered };
        timing.election_default = ELECTION_NEW_USEC;
        archives_begin();
        cluster_options.intercept = intercept;
        cluster_options.timing = &timing;
        cluster_begin((unsigned) day->n_nodes);
        set_up(day);
        for (world.t = 1; !is_over(); world.t++) {
                for (int i = 0; i < day->n_nodes; i++)
                        follow_host((unsigned) i);
                run_commands();
                finish_probes();
                cluster_play(SEC);
                look(&n_entries);
        }
        outputs_read_history(users_host(), world.evidence);
        outputs_read_past_of_page(users_host(), world.evidence);
        cluster_end();
        archives_end();
        cluster_options = (ClusterOptions){};
        return world.evidence;
}
