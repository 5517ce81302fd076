/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Plays a day of the judge: the README's set-up with the default times, its targets and its mail server. */

#include "everyday.h"

#include "former/phrases.h"
#include "former/sentences.h"
#include "model/beat.h"
#include "verdict/lookup.h"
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
        bool is_dropped; /* by a flaky target */
} Probe;

static struct {
        const Day *day;
        Evidence *evidence;
        int t, mailed_at, acknowledges_at;
        unsigned n_mails_read;
        bool awaits_an_end;
        bool is_degraded; /* any check, when the page was last read */
        GRand *chance;
        GQueue probes;           /* of Probe: those that have no answer yet */
        GHashTable *undelivered; /* IDs of the mails that were tried */
        uint64_t n_changes;
        usec_t began;           /* CLOCK_REALTIME of second 0 */
        Value *explained;       /* when "quctl why" was last asked */
        Core *paused;           /* of the first node */
        LookupReach reach[3];   /* what each daemon has learned of its resolver */
        unsigned n_requests[3]; /* of each node, to the flaky site */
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

static int index_of(const Host *host) {
        return (int) (host - cluster.hosts);
}

static bool is_online(const Host *host, int t) {
        return day_node_is_online(world.day, index_of(host), MAX(t, 0));
}

static bool is_linked(const Host *host, int t) {
        return day_node_is_linked(world.day, index_of(host), MAX(t, 0));
}

static Watched watched_by_name(const char *name) {
        Watched what = 0;

        while (what < N_WATCHED && !g_str_equal(watched_names[what], name))
                what++;
        g_assert(what < N_WATCHED);
        return what;
}

/* ---- targets and the mail server ---- */

/* 0: the certificate plays no part in this day. */
static usec_t certificate_end(void) {
        const int ages_at = day_first(world.day, CERTIFICATE_AGES);
        const bool is_renewed = world.t >= day_first(world.day, CERTIFICATE_RENEWS);

        if (ages_at == PLAY_MAX || world.t == 0)
                return 0;
        return world.began + (usec_t) ages_at * SEC + (is_renewed ? 90 : 14) * USEC_PER_DAY;
}

/* The order of the failures differs by day, node and ten. */
static bool fails_among_ten(const Host *host) {
        const unsigned n = world.n_requests[index_of(host)]++;
        const guint32 seed[] = { g_str_hash(world.day->name), (guint32) index_of(host), n / 10 };
        g_autoptr(GRand) chance = g_rand_new_with_seed_array(seed, G_N_ELEMENTS(seed));
        int failures_left = world.day->percent / 10;
        bool fails = false;

        for (int i = 0; i <= (int) (n % 10); i++) {
                fails = g_rand_int_range(chance, 0, 10 - i) < failures_left;
                failures_left -= fails;
        }
        return fails;
}

static bool is_dropped(const Host *host, Watched what) {
        if (!day_is_flaky(world.day, what, world.t))
                return false;
        return world.day->is_night ? g_rand_int_range(world.chance, 0, 100) < world.day->percent
                                   : fails_among_ten(host);
}

/* The product decides, by a control question that gets no reply. */
static bool finds_uplink_dead(const Host *host) {
        const LookupServer resolver = { world.reach[index_of(host)], { [LOOKUP_FRESH] = LOOKUP_SILENT } };

        return lookup_uplink_is_dead(&(LookupEvidence){ .servers = { resolver }, .n_servers = 1 });
}

static bool answer(const Probe *probe, ObservationResult result, const char *detail) {
        const bool is_public = probe->what == WEBSITE || probe->what == HOURLY;
        const Observation observation = {
                .result = result,
                .detail = (char *) detail,
                .total = (usec_t) (world.t - probe->began) * SEC,
                .certificate_end =
                                probe->what == WEBSITE && result == OBSERVATION_OK ? certificate_end() : 0,
        };
        Observation *copy = observation_copy(&observation);

        if (result == OBSERVATION_FAILED && (!is_public || is_online(probe->host, world.t)))
                world.evidence->of[probe->what].failed_on[probe->began] |= 1U << index_of(probe->host);
        copy->reason = result == OBSERVATION_OK ? NULL : reason_from_phrase(detail, CHECK_TCP);
        copy->is_public = is_public && probe->is_lone_voter && result != OBSERVATION_ABSTAINED;
        core_probed(probe->host->core, host_now(probe->host), probe->number, copy);
        return true;
}

/* As probes/ does it. Returns false while it waits. */
static bool finish(const Probe *probe) {
        const bool is_cut_off = (probe->what == WEBSITE || probe->what == HOURLY) &&
                                !is_online(probe->host, world.t);
        const bool hangs = day_hangs(world.day, probe->what, world.t) ||
                           (probe->is_dropped && world.day->times_out);

        if (probe->host == cluster.hosts && holds(FIRST_NODE_BOOTS))
                return answer(probe, OBSERVATION_ABSTAINED, "no route");
        if (world.t > probe->deadline)
                return answer(probe, OBSERVATION_ABSTAINED, "this node stalled");
        if ((is_cut_off || hangs) && world.t < probe->deadline)
                return false;
        if (is_cut_off && !is_online(probe->host, world.t - NAME_CACHED))
                return answer(probe, OBSERVATION_ABSTAINED, PHRASE_RESOLVER_FAILS);
        if (is_cut_off && probe->is_lone_voter && finds_uplink_dead(probe->host))
                return answer(probe, OBSERVATION_ABSTAINED, PHRASE_NO_INTERNET);
        if (is_cut_off || hangs)
                return answer(probe, OBSERVATION_FAILED, "timeout");
        if (day_is_down(world.day, probe->what, world.t))
                return answer(probe, OBSERVATION_FAILED, "connection refused");
        if (probe->is_dropped)
                return answer(probe, OBSERVATION_FAILED, "status 502");
        return answer(probe, OBSERVATION_OK, "");
}

static void start_probe(Host *host, const CoreEffect *effect) {
        const Check *check = effect->probe.check->object;
        const Watched what = watched_by_name(check->name);
        const Probe probe = { host, effect->number, what, world.t,
                world.t + (int) (check_timeout(check) / SEC), effect->probe.is_lone_voter,
                is_dropped(host, what) };

        /* As in net/dns-control.c: the control question that shows the reach follows the first name that is
         * found. The other targets are addresses, so until then a daemon knows nothing of its resolver. */
        if ((probe.what == WEBSITE || probe.what == HOURLY) && is_online(host, world.t))
                world.reach[index_of(host)] = LOOKUP_REACH_INTERNET;
        if (!finish(&probe))
                g_queue_push_tail(&world.probes, g_memdup2(&probe, sizeof probe));
}

static void finish_probes(void) {
        for (unsigned n = world.probes.length; n > 0; n--) {
                g_autofree Probe *probe = g_queue_pop_head(&world.probes);
                const bool is_paused = world.paused && probe->host == cluster.hosts;

                if (is_paused || (probe->host->core && !finish(probe)))
                        g_queue_push_tail(&world.probes, TAKE_PTR(probe));
        }
}

static void deliver(Host *host, const CoreEffect *effect) {
        const Alert *alert = effect->deliver.alert->object;
        const int level = (int) watched_by_name(alert->name) - FIRST_ALERT;
        const Message *mail = effect->deliver.message;
        AttemptOutcome outcome = { .result = ATTEMPT_UNREACHED, .answer = "" };

        (void) g_hash_table_add(world.undelivered, g_strdup(mail->notice_id));
        if (!day_mail_fails(world.day, level, world.t) && is_online(host, world.t) &&
                        core_may_deliver(host->core, host_now(host), effect->number)) {
                outcome.result = ATTEMPT_DELIVERED;
                world.mailed_at = world.t;
                if (world.day->acknowledges_mails && strstr(mail->subject, "DOWN"))
                        world.acknowledges_at = world.t + MINUTES(1);
                (void) g_hash_table_remove(world.undelivered, mail->notice_id);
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

static void command_on(
                Host *host, ChangeKind kind, const char *object_kind, const char *target, const char *body) {
        Change *change = change_new();

        change->id = g_strdup_printf("%s-%" G_GUINT64_FORMAT, kind == CHANGE_ACKNOWLEDGE ? "ack" : "change",
                        ++world.n_changes);
        change->kind = kind;
        change->object_kind = g_strdup(object_kind);
        change->target = g_strdup(target);
        change->body = g_strdelimit(g_strdup(body), "'", '"');
        core_submit(host->core, host_now(host), change, cluster.now + 10 * SEC);
}

static void command(ChangeKind kind, const char *object_kind, const char *target, const char *body) {
        command_on(users_host(), kind, object_kind, target, body);
}

static void report_beat(Watched job) {
        Host *host = job == CRON ? &cluster.hosts[day_cron_node(world.day)] : users_host();
        const Beat beat = {
                .check_id = (char *) watched_names[job],
                .at = host_now(host).realtime,
                .over_http = job == CRON && world.day->has_one_receiver,
                .failed = day_is_down(world.day, job, world.t),
        };
        g_autofree char *body = codec_encode_text(&beat_type, &beat);

        command_on(host, CHANGE_BEAT, "", NULL, body);
}

static void report_findings(void) {
        const char *findings = world.day->findings[world.t];
        Host *host = &cluster.hosts[day_cron_node(world.day)];
        _cleanup_(beat_freep) Beat *beat = beat_copy(&(Beat){
                        .check_id = (char *) watched_names[SERVER],
                        .at = host_now(host).realtime,
                        .over_http = world.day->has_one_receiver,
                        .failed = findings,
        });
        g_autofree char *body = NULL;

        beat_set_findings(beat, findings);
        body = codec_encode_text(&beat_type, beat);
        command_on(host, CHANGE_BEAT, "", NULL, body);
}

static void resolve(void) {
        g_autofree char *body =
                        g_strdup_printf("{'checks':['website'%s],'status':'resolved','text':'Repaired.'}",
                                        world.day->has_server ? ",'server'" : "");

        command(CHANGE_NOTE, "", NULL, body);
}

static void open_window(void) {
        g_autofree char *body = g_strdup_printf(
                        "{'checks':['%s'],'duration':'12h'}", watched_names[day_window_covers(world.day)]);

        command(CHANGE_ADD, "window", NULL, body);
}

static void probe_now(Watched what) {
        for (Host *host = cluster.hosts; host < cluster.hosts + world.day->n_nodes; host++)
                if (host->core)
                        core_hasten(host->core, host_now(host),
                                        value_check(core_value(host->core), watched_names[what])->id);
}

static void run_commands(void) {
        if (begins(IN_WINDOW))
                open_window();
        else if (changes(IN_WINDOW)) {
                g_autoptr(GPtrArray) windows = value_in_order(core_value(users_host()->core), RECORD_WINDOW);

                command(CHANGE_END, "window", ((const Maintenance *) windows->pdata[windows->len - 1])->id,
                                "");
        }
        if (changes(DISABLED))
                command(CHANGE_EDIT, "check", "website",
                                holds(DISABLED) ? "{'disabled':true}" : "{'disabled':false}");
        if (changes(JOB_FAILED))
                report_beat(JOB);
        if (day_cron_reports(world.day, world.t))
                report_beat(CRON);
        if (world.day->server[world.t] & SERVER_REPORTS)
                report_findings();
        if (begins(HOURLY_FAILS))
                probe_now(HOURLY);
        if (begins(SITE_IS_FLAKY) && world.day->percent == 100)
                probe_now(WEBSITE);
        if (begins(RESOLVING))
                resolve();
        if (begins(ACKNOWLEDGING) || world.t == world.acknowledges_at) {
                g_autofree char *body =
                                g_strdup_printf("{'all':true,'by':'root','until':%" G_GUINT64_FORMAT "}",
                                                host_now(users_host()).realtime + 12 * USEC_PER_HOUR);

                command(CHANGE_ACKNOWLEDGE, "", NULL, body);
        }
}

static void add_special_checks(const Day *day) {
        g_autofree char *cron = g_strdup_printf(
                        "{'name':'cron','id':'cron','type':'beat','every':'%ds'}", CRON_EVERY);

        G_STATIC_ASSERT(CRON_GRACE * SEC == BEAT_GRACE_DEFAULT_MIN_USEC);
        if (day->has_cron)
                assert_done(cluster_change(CHANGE_ADD, "check", NULL, cron));
        for (int i = 0; day_watches(day, RACK) && i < RACK_SIZE; i++) {
                g_autofree char *check =
                                g_strdup_printf("{'name':'%s','type':'tcp','target':'192.168.1.5:%d'}",
                                                watched_names[RACK + i], 8000 + i);

                assert_done(cluster_change(CHANGE_ADD, "check", NULL, check));
        }
}

static void add_server(void) {
        g_autofree char *check = g_strdup_printf(
                        "{'name':'server','id':'server','type':'beat','every':'%ds','grace':'%ds'}",
                        SERVER_EVERY, SERVER_GRACE);

        assert_done(cluster_change(CHANGE_ADD, "check", NULL, check));
        assert_done(cluster_change(CHANGE_EDIT, "check", "website", "{'depends_on':['server']}"));
}

static void delay_flaky_checks(const Day *day) {
        g_autofree char *after = g_strdup_printf("{'after':'%ds'}", day->check_delay);

        for (Watched what = 0; day->check_delay > 0 && what < JOB; what++)
                if (day_is_ever_flaky(day, what))
                        assert_done(cluster_change(CHANGE_EDIT, "check", watched_names[what], after));
}

static void set_up(const Day *day) {
        static const char *const checks[] = {
                "{'name':'gateway','type':'icmp','target':'192.168.1.1'}",
                "{'name':'website','type':'http','target':'https://example.com'}",
                "{'name':'hourly','id':'hourly','type':'tcp','target':'example.com:443','interval':'1h'}",
                "{'name':'printer','type':'tcp','target':'192.168.1.9:631'}",
                "{'name':'job','id':'job','type':'beat','every':'24h'}",
        };

        assert_done(cluster_change(CHANGE_REMOVE, "alert", "ops", NULL));
        for (int level = 0; level < day->n_levels; level++) {
                g_autofree char *alert = g_strdup_printf(
                                "{'name':'level%d','type':'smtp','default':true,'after':'%ds','smtp_host':'"
                                "mail',"
                                "'smtp_from':'q@example.com','smtp_to':['level%d@example.com']}",
                                level + 1, level_delays[level], level + 1);

                assert_done(cluster_change(CHANGE_ADD, "alert", NULL, alert));
        }
        for (size_t i = 0; i < G_N_ELEMENTS(checks); i++)
                assert_done(cluster_change(CHANGE_ADD, "check", NULL, checks[i]));
        if (day->has_dependency)
                assert_done(cluster_change(CHANGE_EDIT, "check", "website", "{'depends_on':['gateway']}"));
        if (day->n_nodes > 1)
                assert_done(cluster_change(CHANGE_EDIT, "check", "printer", "{'nodes':['c']}"));
        add_special_checks(day);
        if (day->has_server)
                add_server();
        delay_flaky_checks(day);
        report_beat(JOB);
        cluster_play(30 * SEC);
        if (day->has_cron)
                report_beat(CRON);
        if (day->has_server)
                report_findings();
        world.began = cluster_now().realtime;
}

/* ---- the day ---- */

static void follow_line(Host *host) {
        host->delay = holds(LINES_ARE_POOR) ? 75 * USEC_PER_MSEC : 0;
        if (holds(LINES_CHOKE) && world.t % 9 < 6)
                host->stalled_until = cluster.now + (usec_t) (6 - world.t % 9) * SEC;
        else if (holds(LINES_ARE_POOR) && host == cluster.hosts && world.t % 15 == 0)
                host->stalled_until = cluster.now + (usec_t) (1 + world.t / 15 % 4) * 800 * USEC_PER_MSEC;
}

/* The cluster passes over a host without a core. The other nodes only notice its silence. */
static void follow_pause(void) {
        if (begins(FIRST_NODE_PAUSED))
                world.paused = TAKE_PTR(cluster.hosts[0].core);
        else if (changes(FIRST_NODE_PAUSED))
                cluster.hosts[0].core = TAKE_PTR(world.paused);
}

static void follow_host(unsigned i) {
        Host *host = &cluster.hosts[i];
        const bool runs = day_node_runs(world.day, (int) i, world.t), was_cut_off = host->is_cut_off;

        follow_line(host);
        if (holds(CLOCKS_JUMP))
                host->clock_error += (int64_t) USEC_PER_HOUR;
        host->is_cut_off = !is_linked(host, world.t) || !is_linked(host, world.t - CONNECTING);
        /* As net/dns-memory.h does it, which tests/integration/test_uplink.py shows. */
        if (!host->core && !world.paused && world.reach[i] == LOOKUP_REACH_INTERNET)
                world.reach[i] = LOOKUP_REACH_REMEMBERED;
        if (host->core && !runs && holds(POWER_FAILS | FIRST_NODE_DEAD))
                host_stop(i);
        else if (host->core && !runs)
                host_stop_cleanly(i);
        else if (!host->core && runs)
                host_start(i);
        else if (was_cut_off && !host->is_cut_off)
                host_connect(i);
        if (host->core && world.day->has_one_receiver)
                core_set_takes_beats(host->core, host_now(host), (int) i == day_cron_node(world.day));
}

/* Reads the mails again only if one has arrived. */
static bool awaits_an_end(void) {
        if (world.n_mails_read != world.evidence->mails->len)
                world.awaits_an_end = evidence_awaits_an_end(world.evidence);
        world.n_mails_read = world.evidence->mails->len;
        return world.awaits_an_end;
}

static bool is_over(void) {
        const int since_end = world.t - world.day->end;
        const bool was_flaky = world.day->all_facts & (SITE_IS_FLAKY | RACK_IS_FLAKY);

        if (since_end <= TO_NORMAL)
                return false;
        if (since_end > (was_flaky ? TO_STEADY : RETRY_PAUSE) + CALM)
                return true;
        return world.t > world.mailed_at + NEXT_MAIL && !world.is_degraded &&
               (g_hash_table_size(world.undelivered) == 0 || since_end > RETRY_PAUSE) && !awaits_an_end();
}

static bool was_just_red(Watched what) {
        return world.evidence->of[what].colour[world.t - world.t % LOOK_EVERY] == RED;
}

static bool is_overdue(Watched what) {
        return what == SERVER && (world.day->server[world.t] & REPORT_IS_MISSING);
}

/* After each commit, and otherwise once a minute: with 30 findings, a forecast is expensive. */
static void ask_why(const Host *host) {
        if (core_value(host->core) == world.explained && world.t % MINUTES(1) != 0)
                return;
        (void) value_unref(world.explained);
        world.explained = value_ref((Value *) core_value(host->core));
        for (Watched what = 0; what < NODE_A; what++)
                if (day_asks_why(world.day, what))
                        outputs_read_forecasts(host, what, world.began, world.t, world.evidence->forecasts);
}

static void look(uint64_t *n_entries) {
        const Host *host = users_host();

        if (!host->core)
                return;
        if (world.t == world.day->end + TO_NORMAL || world.t % LOOK_EVERY == 0)
                world.is_degraded = outputs_read_present(host, world.day, world.evidence, world.t);
        for (Watched what = 0; world.t % MOMENT_EVERY == 0 && what < FIRST_ALERT; what++)
                if (day_is_down(world.day, what, world.t) || was_just_red(what) || is_overdue(what))
                        world.evidence->of[what].moments[world.t / MOMENT_EVERY] =
                                        outputs_read_totals(host, what);
        ask_why(host);
        if (*n_entries != value_history(core_value(host->core))->next)
                outputs_read_history(host, world.evidence);
        *n_entries = value_history(core_value(host->core))->next;
}

Evidence *everyday_play(const Day *day) {
        g_autoptr(GHashTable) undelivered = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
        g_autoptr(GRand) chance = g_rand_new_with_seed(g_str_hash(day->name) + (guint32) day->draw);
        ClusterTiming timing = CLUSTER_TIMING_DEFAULT;
        uint64_t n_entries = 0;

        world = (typeof(world)){ .day = day,
                .evidence = evidence_new(day->end + AFTERMATH),
                .undelivered = undelivered,
                .chance = chance };
        timing.election_default = ELECTION_NEW_USEC;
        archives_begin();
        cluster_options.intercept = intercept;
        cluster_options.timing = &timing;
        cluster_begin((unsigned) day->n_nodes);
        set_up(day);
        for (world.t = 1; !is_over(); world.t++) {
                follow_pause();
                for (int i = 0; i < day->n_nodes; i++)
                        follow_host((unsigned) i);
                run_commands();
                finish_probes();
                cluster_play(SEC);
                look(&n_entries);
        }
        world.evidence->end = world.t;
        outputs_read_history(users_host(), world.evidence);
        outputs_read_past(users_host(), world.began, world.evidence);
        for (Watched what = 0; what < FIRST_ALERT; what++)
                world.evidence->of[what].last = outputs_read_totals(users_host(), what);
        world.evidence->report = outputs_read_report(users_host());
        (void) value_unref(world.explained);
        cluster_end();
        archives_end();
        cluster_options = (ClusterOptions){};
        return world.evidence;
}
