/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The checks of one fault share an incident. A cluster with the default times sends to an imitation of
 * PagerDuty, which keeps the title and the text of an incident's first trigger. It also routes by tags, so
 * it finds an incident only by the tags of that trigger. */

#include <string.h>

#include "../core/cluster.h"
#include "alerts/items.h"
#include "alerts/shared-openings.h"
#include "alerts/shared-requests.h"
#include "alerts/shared.h"
#include "alerts/stranded.h"
#include "base/limits.h"
#include "base/text.h"
#include "config/outage-size.h"
#include "delivery/notices.h"
#include "model/beat.h"
#include "model/setting.h"
#include "wire/codec.h"
#include "wording/request.h"

#define SITES_MAX 128
#define FEW 5

typedef struct Ring {
        char *alert, *key, *tags, *title, *body;
        usec_t at;
        bool is_open, is_acknowledged;
        unsigned n_updates; /* further triggers */
} Ring;

static struct {
        GPtrArray *rings; /* of Ring: all incidents that were ever opened */
        unsigned n_requests;
        const char *rejects; /* requests that contain this text */
        AttemptResult rejection;
} pager;

static unsigned n_sites;
static bool is_failing[SITES_MAX];
static unsigned n_probes[SITES_MAX];

/* ---- the service and the targets ---- */

static void ring_free(void *data) {
        Ring *ring = data;

        g_free(ring->alert);
        g_free(ring->key);
        g_free(ring->tags);
        g_free(ring->title);
        g_free(ring->body);
        g_free(ring);
}

static char *member(const char *json, const char *name) {
        g_autofree char *start = g_strdup_printf("\"%s\":\"", name);
        const char *value = strstr(json, start) + strlen(start);

        return g_strndup(value, strcspn(value, "\""));
}

/* The members of the list, in JSON. */
static char *tags_of(const char *json) {
        const char *list = strstr(json, "\"tags\":[");

        list = list ? strchr(list, '[') + 1 : "";
        return g_strndup(list, strcspn(list, "]"));
}

static void take_request(const Alert *alert, const char *body) {
        g_autofree char *action = member(body, "event_action"), *key = member(body, "dedup_key");
        g_autofree char *tags = tags_of(body);
        Ring *open = NULL;

        pager.n_requests++;
        FOREACH (Ring, ring, pager.rings)
                if (ring->is_open && g_str_equal(ring->key, key) && g_str_equal(ring->alert, alert->name))
                        open = ring;
        if (open)
                g_assert_cmpstr(tags, ==, open->tags);
        if (g_str_equal(action, "trigger") && !open) {
                const Ring ring = { g_strdup(alert->name), TAKE_PTR(key), TAKE_PTR(tags),
                        member(body, "summary"), g_strdup(body), cluster.now, .is_open = true };

                g_ptr_array_add(pager.rings, g_memdup2(&ring, sizeof ring));
        } else if (g_str_equal(action, "trigger") && open)
                open->n_updates++;
        else if (g_str_equal(action, "acknowledge") && open)
                open->is_acknowledged = true;
        else if (g_str_equal(action, "resolve") && open)
                open->is_open = false;
}

static void deliver(Host *host, const CoreEffect *effect) {
        const Alert *alert = effect->deliver.alert->object;
        _cleanup_(http_request_freep) HttpRequest *request = NULL;
        AttemptOutcome outcome = { .result = ATTEMPT_DELIVERED, .answer = "" };

        g_assert_cmpint(http_request_new(alert, "webhook", effect->deliver.message, &request,
                                        &(Diagnostic *){ NULL }),
                        ==, 0);
        if (pager.rejects && strstr(request->body, pager.rejects))
                outcome.result = pager.rejection;
        else
                take_request(alert, request->body);
        core_delivered(host->core, host_now(host), effect->number, &outcome);
}

static void probe(Host *host, const CoreEffect *effect, unsigned site) {
        const Observation observation = { .result = is_failing[site] ? OBSERVATION_FAILED : OBSERVATION_OK,
                .detail = is_failing[site] ? "status 503" : "" };

        n_probes[site]++;
        core_probed(host->core, host_now(host), effect->number, observation_copy(&observation));
}

static bool intercept(Host *host, const CoreEffect *effect) {
        const Check *check = effect->kind == CORE_PROBE ? effect->probe.check->object : NULL;
        const Alert *alert = effect->kind == CORE_DELIVER ? effect->deliver.alert->object : NULL;

        if (check && check->type == CHECK_TCP && !host->cannot_probe)
                probe(host, effect, (unsigned) g_ascii_strtoull(check->id + strlen("site"), NULL, 10));
        else if (alert && g_str_equal(alert->type_name, "pagerduty"))
                deliver(host, effect);
        else
                return false;
        return true;
}

/* ---- questions ---- */

static const char *name_of(unsigned site) {
        static char name[16];

        (void) g_snprintf(name, sizeof name, "site%03u", site);
        return name;
}

/* The latest open incident that names the check, or NULL. */
static Ring *open_in(const char *alert, unsigned site) {
        Ring *found = NULL;

        FOREACH (Ring, ring, pager.rings)
                if (ring->is_open && g_str_equal(ring->alert, alert) && strstr(ring->body, name_of(site)))
                        found = ring;
        return found;
}

static Ring *open_for(unsigned site) {
        return open_in("pager", site);
}

static bool has_title(unsigned site) {
        return open_for(site) && strstr(open_for(site)->title, name_of(site));
}

static unsigned n_rings(const char *alert) {
        unsigned n = 0;

        FOREACH (const Ring, ring, pager.rings)
                n += g_str_equal(ring->alert, alert);
        return n;
}

static unsigned n_open(void) {
        unsigned n = 0;

        FOREACH (const Ring, ring, pager.rings)
                n += ring->is_open;
        return n;
}

/* The nth check that is named only in the text of a shared incident. */
static unsigned hidden_site(unsigned nth) {
        for (unsigned site = 0; site < n_sites; site++)
                if (open_for(site) && !has_title(site) && nth-- == 0)
                        return site;
        g_assert_not_reached();
}

/* ---- steps ---- */

static void change(ChangeKind kind, const char *object_kind, const char *target, const char *format, ...)
                G_GNUC_PRINTF(4, 5);
static void change(ChangeKind kind, const char *object_kind, const char *target, const char *format, ...) {
        g_autofree char *body = NULL;
        va_list args;

        va_start(args, format);
        body = g_strdup_vprintf(format, args);
        va_end(args);
        assert_done(cluster_change(kind, object_kind, target, body));
}

/* more: further members, each after a comma */
static void add_pager(const char *name, const char *more) {
        change(CHANGE_ADD, "alert", NULL, "{'name':'%s','type':'pagerduty','default':true,'key':'%032d'%s}",
                        name, 1, more);
}

/* Returns the tags of a check in YAML. The caller frees them. */
typedef char *(*tagger_t)(unsigned site);

static char *same_tags(unsigned site) {
        return g_strdup(site % 2 ? "web, prod" : "prod, web");
}

static void add_sites(unsigned n, tagger_t tagger) {
        g_autoptr(GString) checks = g_string_new("checks:\n");
        g_autofree char *yaml = cluster_yaml();

        pager = (typeof(pager)){ .rings = g_ptr_array_new_with_free_func(ring_free) };
        memset(is_failing, 0, sizeof is_failing);
        n_sites = n;
        for (unsigned i = 0; i < n; i++) {
                g_autofree char *tags = tagger(i);

                g_string_append_printf(checks,
                                "  - {id: site%03u, name: site%03u, type: tcp, target: 'h%u.example.com:1', "
                                "tags: [%s]}\n",
                                i, i, i, tags);
        }
        g_string_truncate(checks, checks->len - 1);
        assert_done(cluster_edit(strstr(yaml, "checks: []") ? "checks: []" : "checks:", checks->str));
        add_pager("pager", "");
        cluster_play(MINUTE);
}

static void begin_with_tags(unsigned n_nodes, unsigned n, tagger_t tagger) {
        cluster_begin(n_nodes);
        add_sites(n, tagger);
}

static void begin(unsigned n_nodes, unsigned n) {
        begin_with_tags(n_nodes, n, same_tags);
}

static void set_all(bool fails) {
        for (unsigned i = 0; i < n_sites; i++)
                is_failing[i] = fails;
}

/* Returns the longest time from a verdict to the incident that names its check. */
static usec_t play_fault(void) {
        usec_t down_at[SITES_MAX] = {}, longest = 0;

        set_all(true);
        for (unsigned second = 0; second < 100; second++) {
                for (unsigned i = 0; i < n_sites; i++)
                        if (cluster_state(name_of(i)) != CHECK_DOWN)
                                down_at[i] = cluster.now;
                cluster_play(SEC);
        }
        for (unsigned i = 0; i < n_sites; i++) {
                g_assert_nonnull(open_for(i));
                longest = MAX(longest, open_for(i)->at - down_at[i]);
        }
        return longest;
}

/* Returns the check that stays down. */
static unsigned repair_all_but_one(void) {
        const unsigned last = hidden_site(0);

        set_all(false);
        is_failing[last] = true;
        return last;
}

static void play_without_losing(unsigned site, usec_t lasts) {
        for (usec_t played = 0; played < lasts; played += SEC) {
                cluster_play(SEC);
                g_assert_nonnull(open_for(site));
        }
}

static void acknowledge(const char *name) {
        change(CHANGE_ACKNOWLEDGE, "", NULL, "{'checks':['%s'],'by':'root','until':%" G_GUINT64_FORMAT "}",
                        name, cluster_now().realtime + 30 * MINUTE);
}

/* Each incident is resolved, and nothing of it stays in the cluster state. */
static void repair_and_end(void) {
        const unsigned n_rung = pager.rings->len;
        size_t n;

        set_all(false);
        cluster_play(13 * MINUTE);
        g_assert_cmpuint(n_open(), ==, 0);
        g_assert_cmpuint(pager.rings->len, ==, n_rung);
        (void) value_slice(cluster_value(), RECORD_INCIDENT, &n);
        g_assert_cmpuint(n, ==, 0);
        g_ptr_array_unref(pager.rings);
        cluster_end();
}

/* ---- the fault ---- */

static void test_one_fault(void) {
        const Ring *shared;
        usec_t longest;

        begin(3, 74);
        longest = play_fault();
        g_test_message("%u incidents, the last name after %u s", n_rings("pager"),
                        (unsigned) (longest / SEC));
        g_assert_cmpuint(longest, <=, 32 * SEC);
        g_assert_cmpuint(n_rings("pager"), <=, FEW);
        g_assert_null(strstr(((const Ring *) pager.rings->pdata[0])->key, "shared-"));

        shared = open_for(hidden_site(0));
        g_assert_null(strstr(shared->body, " more\",\"alert"));
        g_assert_nonnull(strstr(shared->tags, "\"web\""));
        g_assert_nonnull(strstr(shared->tags, "\"prod\""));
        repair_and_end();
}

static void test_three_checks_ring_at_once(void) {
        begin(1, 3);
        g_assert_cmpuint(play_fault(), <=, 2 * SEC);
        for (unsigned i = 0; i < n_sites; i++)
                g_assert_true(g_str_has_prefix(open_for(i)->key, name_of(i)));
        repair_and_end();
}

static void assert_one_incident_each(void) {
        g_assert_cmpuint(play_fault(), <=, 2 * SEC);
        g_assert_cmpuint(n_rings("pager"), ==, n_sites);
        for (unsigned i = 0; i < n_sites; i++)
                g_assert_true(g_str_has_prefix(open_for(i)->key, name_of(i)));
}

static void test_separate(void) {
        begin(1, 12);
        change(CHANGE_EDIT, "alert", "pager", "{'separate':true}");
        assert_one_incident_each();
        repair_and_end();
}

static void test_separate_ends_what_was_shared(void) {
        begin(1, 12);
        (void) play_fault();
        change(CHANGE_EDIT, "alert", "pager", "{'separate':true}");
        repair_and_end();
}

static void fail_job_once(const char *id) {
        for (int works = 0; works < 2; works++)
                change(CHANGE_BEAT, "", NULL, "{'check_id':'%s','failed':%s,'at':%" G_GUINT64_FORMAT "}", id,
                                works ? "false" : "true", cluster_now().realtime);
}

static void test_jobs_do_not_extend_the_wait(void) {
        static const char *const jobs[] = { "backup", "export", "import", NULL };

        begin(1, 12);
        for (const char *const *job = jobs; *job; job++)
                change(CHANGE_ADD, "check", NULL, "{'id':'%s','name':'%s','type':'beat','every':'24h'}",
                                *job, *job);
        set_all(true);
        while (n_rings("pager") < 3)
                cluster_play(SEC);
        for (const char *const *job = jobs; *job; job++) {
                cluster_play(9 * SEC);
                fail_job_once(*job);
        }
        cluster_play(15 * SEC);
        for (unsigned i = 0; i < n_sites; i++)
                g_assert_nonnull(open_for(i));
        repair_and_end();
}

static void test_a_job_survives_the_wait(void) {
        bool is_told = false;

        begin(1, 12);
        change(CHANGE_ADD, "check", NULL, "{'id':'job','name':'job','type':'beat','every':'24h'}");
        set_all(true);
        while (n_rings("pager") < 3)
                cluster_play(SEC);
        fail_job_once("job");
        cluster_play(2 * MINUTE);
        FOREACH (const Ring, ring, pager.rings)
                is_told = is_told || g_str_has_prefix(ring->title, "DOWN job");
        g_assert_true(is_told);
        repair_and_end();
}

static void test_cannot_probe(void) {
        begin(1, 10);
        cluster.hosts[0].cannot_probe = true;
        cluster_play(15 * MINUTE);
        for (unsigned i = 0; i < 10; i++)
                g_assert_true(g_str_has_prefix(open_for(i)->title, "CANNOT PROBE"));
        g_assert_cmpuint(n_rings("pager"), <=, FEW);
        cluster.hosts[0].cannot_probe = false;
        repair_and_end();
}

/* Each failing alert needs its own repair, and a shared incident can name only checks. */
static void test_failing_alerts_share_nothing(void) {
        unsigned n_failing = 0;

        begin(1, 1);
        for (unsigned i = 0; i < FEW; i++)
                change(CHANGE_ADD, "alert", nullptr,
                                "{'name':'team%u','type':'pagerduty','default':true,'key':'%032d'}", i, 2);
        pager.rejects = "00000000000000000000000000000002";
        pager.rejection = ATTEMPT_RETRY;
        set_all(true);
        cluster_play(15 * MINUTE);
        FOREACH (const Ring, ring, pager.rings) {
                g_assert_false(g_str_has_prefix(ring->key, "shared-"));
                n_failing += g_str_has_prefix(ring->title, "ALERT FAILING");
        }
        g_assert_cmpuint(n_failing, ==, FEW);
        pager.rejects = nullptr;
        cluster_play(30 * MINUTE);
        repair_and_end();
}

/* How many wait if this number of first DOWNs is due now. They are copies of one, to keep the cluster
 * small. */
static unsigned count_paused(unsigned n_due) {
        const Value *value = cluster_value();
        const Incident *incident = value_incident(value, name_of(0));
        const Due down = { NOTICE_DOWN, value_find(value, RECORD_INCIDENT, incident->id),
                value_object(value, RECORD_CHECK, name_of(0)) };
        _cleanup_(holds_freep) Holds *holds = holds_new(
                        value, &rule_timing_default, /* master= */ nullptr, cluster_now().realtime);
        g_autoptr(GArray) due = g_array_new(FALSE, FALSE, sizeof(Due));
        g_autoptr(GArray) paused = g_array_new(FALSE, FALSE, sizeof(Due));
        SharedOpenings *openings = shared_openings_new();

        for (unsigned i = 0; i < n_due; i++)
                g_array_append_val(due, down);
        shared_openings_decide(openings, holds, value_alert(value, "pager"), /* is_incomplete= */ false, due,
                        paused);
        (void) shared_openings_free(openings);
        return paused->len;
}

/* A further check would not fit into the message, so a wait would only delay these. */
static void test_a_full_group_does_not_wait(void) {
        begin(1, 3);
        set_all(true);
        while (n_rings("pager") < 3)
                cluster_play(SEC);
        g_assert_cmpuint(count_paused(NOTICE_ITEMS_MAX - 1), ==, NOTICE_ITEMS_MAX - 1);
        g_assert_cmpuint(count_paused(NOTICE_ITEMS_MAX), ==, 0);
        repair_and_end();
}

static size_t estimated_size(void) {
        _cleanup_(document_freep) Document *document = value_document(cluster_value());

        return outage_size(document);
}

/* The bytes that the incidents keep about one alert. */
static size_t entries_size(const char *alert) {
        size_t size = 0;

        for (unsigned i = 0; i < n_sites; i++) {
                const IncidentAlert *sent = incident_find_alert(value_incident(cluster_value(), name_of(i)),
                                value_alert(cluster_value(), alert)->id);
                g_autofree char *text = codec_encode_text(&incident_alert_type, sent);

                size += strlen(text);
        }
        return size;
}

static char *no_tags(unsigned site) {
        return g_strdup("");
}

static void test_keys_and_labels_are_estimated(void) {
        g_autofree char *tags = g_strdup_printf("{'tags':['%0100d','%0100d']}", 1, 2);
        size_t bare, with_keys, with_tags;

        begin_with_tags(1, 40, no_tags);
        add_pager("teams", ",'separate':true");
        change(CHANGE_ADD, "alert", NULL,
                        "{'name':'am','type':'alertmanager-api','default':true,'server':'http://am'}");
        bare = estimated_size();
        change(CHANGE_EDIT, "alert", "teams", "{'separate':false}");
        with_keys = estimated_size();
        change(CHANGE_EDIT, "alert", "teams", "{'separate':true}");
        change(CHANGE_EDIT, "check", name_of(0), "%s", tags);
        with_tags = estimated_size();

        (void) play_fault();
        g_assert_cmpfloat_with_epsilon((double) (with_keys - bare) / (double) (entries_size("pager") -
                                                                                     entries_size("teams")),
                        1.1, 0.2);
        g_assert_cmpuint(with_tags - bare, >, 4 * 190); /* in the check, and in three labels */
        repair_and_end();
}

/* No round confirms that move, so it is due as soon as it is marked. */
static void test_cannot_probe_moves(void) {
        begin(1, 10);
        cluster.hosts[0].cannot_probe = true;
        cluster_play(15 * MINUTE);
        g_assert_cmpuint(pager.n_requests, ==, 1);
        change(CHANGE_EDIT, "check", name_of(hidden_site(0)), "{'disabled':true}");
        cluster_play(6 * MINUTE);
        g_assert_cmpuint(n_rings("pager"), ==, 2);
        g_assert_cmpuint(pager.n_requests, ==, 3);
        cluster.hosts[0].cannot_probe = false;
        repair_and_end();
}

static void test_long_names_need_several_incidents(void) {
        begin(1, SITES_MAX);
        for (unsigned i = 0; i < n_sites; i++)
                change(CHANGE_EDIT, "check", name_of(i), "{'name':'%s-%0120d'}", name_of(i), 0);
        set_all(true);
        cluster_play(2 * MINUTE);
        for (unsigned i = 0; i < n_sites; i++)
                g_assert_cmpuint(strlen(open_for(i)->body), <, 15000);
        repair_and_end();
}

/* ---- tags ---- */

static const char *const teams[] = { "shop", "billing", "mail", "search", "office" };

/* Whether the service has routed an incident to this team, by its first tag. */
static bool is_called(const char *team) {
        g_autofree char *first = g_strdup_printf("\"%s\"", team);

        FOREACH (const Ring, ring, pager.rings)
                if (g_str_has_prefix(ring->tags, first))
                        return true;
        return false;
}

static char *three_teams(unsigned site) {
        return g_strdup_printf("%s, prod", teams[site % 3]);
}

static void test_each_team_is_called(void) {
        begin_with_tags(3, 74, three_teams);
        g_assert_cmpuint(play_fault(), <=, 32 * SEC);
        g_test_message("%u incidents", n_rings("pager"));
        g_assert_cmpuint(n_rings("pager"), <=, 10);
        for (unsigned i = 0; i < n_sites; i++) {
                g_autofree char *tags = g_strdup_printf("\"%s\",\"prod\"", teams[i % 3]);

                g_assert_cmpstr(open_for(i)->tags, ==, tags);
        }
        repair_and_end();
}

/* All checks become due at the same moment. */
static void play_fault_at_once(void) {
        change(CHANGE_EDIT, "alert", "pager", "{'disabled':true}");
        set_all(true);
        cluster_play(MINUTE);
        change(CHANGE_EDIT, "alert", "pager", "{'disabled':false}");
        (void) play_fault();
}

/* The first check is the only one of its team, and the second one has no tags. */
static char *hosts_and_teams(unsigned site) {
        if (site < 2)
                return g_strdup(site == 0 ? "office, prod" : "");
        return g_strdup_printf("prod, host%u, %s", site, teams[site % 4]);
}

static void test_a_tag_for_each_host_brings_no_flood(void) {
        const Ring *rest;

        begin_with_tags(1, 74, hosts_and_teams);
        play_fault_at_once();
        g_assert_cmpuint(n_rings("pager"), ==, 10);
        for (size_t i = 0; i < G_N_ELEMENTS(teams); i++)
                g_assert_true(is_called(teams[i]));
        g_assert_cmpstr(open_for(1)->tags, ==, "");

        rest = open_for(n_sites - 1);
        for (unsigned i = 2; i < n_sites; i++) {
                g_autofree char *tag = g_strdup_printf("\"host%u\"", i);

                g_assert_true(!!strstr(rest->tags, tag) == (open_for(i) == rest));
        }
        (void) repair_all_but_one();
        cluster_play(7 * MINUTE);
        g_assert_false(rest->is_open); /* by a MOVED with the tags of all */
        repair_and_end();
}

static char *ten_teams(unsigned site) {
        return site < 30 ? g_strdup_printf("team%u", site % 10) : g_strdup("team0, eu");
}

static void test_each_tag_leads_one_first(void) {
        unsigned n_called = 0;

        begin_with_tags(1, 34, ten_teams);
        play_fault_at_once();
        g_assert_cmpuint(n_rings("pager"), ==, 10);
        for (unsigned i = 0; i < 10; i++) {
                g_autofree char *team = g_strdup_printf("team%u", i);

                n_called += is_called(team);
        }
        g_assert_cmpuint(n_called, ==, 10);
        repair_and_end();
}

/* Four tags occur in fifteen sets. */
static char *all_combinations(unsigned site) {
        GString *tags = g_string_new(NULL);

        for (unsigned i = 0; i < 4; i++)
                if ((site + 1) & (1U << i))
                        g_string_append_printf(tags, "%s%s", tags->len > 0 ? ", " : "", teams[i]);
        return g_string_free(tags, /* free_segment= */ FALSE);
}

static void test_few_tags_lead_several(void) {
        begin_with_tags(1, 15, all_combinations);
        play_fault_at_once();
        g_assert_cmpuint(n_rings("pager"), ==, 10);
        for (unsigned i = 0; i < 4; i++)
                g_assert_true(is_called(teams[i]));
        repair_and_end();
}

static void test_tags_outlast_an_edit(void) {
        begin(1, 8);
        change(CHANGE_EDIT, "alert", "pager", "{'remind':['3m']}");
        (void) play_fault();
        for (unsigned i = 0; i < n_sites; i++)
                change(CHANGE_EDIT, "check", name_of(i), "{'tags':[%s]}", i % 2 ? "'other'" : "");
        cluster_play(3 * MINUTE);
        assert_done(cluster_change(CHANGE_REMOVE, "check", name_of(0), NULL));
        set_all(false);
        cluster_play(MINUTE);
        g_assert_cmpuint(n_open(), ==, 0);

        is_failing[1] = true;
        cluster_play(MINUTE);
        g_assert_cmpstr(open_for(1)->tags, ==, "\"other\"");
        repair_and_end();
}

/* ---- a further failure of a server ---- */

#define DISK "/var is over 90 % full"
#define DATABASE "postgresql.service: exit status 1"

static void report(const char *server, const char *findings) {
        _cleanup_(beat_freep) Beat *beat = beat_copy(&(Beat){
                        .check_id = (char *) server, .at = cluster_now().realtime, .failed = *findings });
        g_autofree char *body = NULL;

        beat_set_findings(beat, findings);
        body = codec_encode_text(&beat_type, beat);
        assert_done(cluster_change(CHANGE_BEAT, "", NULL, body));
}

/* Returns how often the pager has called meanwhile. */
static unsigned run_server(const char *findings, unsigned minutes) {
        const unsigned n_before = n_rings("pager");

        for (unsigned i = 0; i < minutes; i++) {
                report("host", findings);
                cluster_play(MINUTE);
        }
        return n_rings("pager") - n_before;
}

static const Ring *last_ring(void) {
        return pager.rings->pdata[pager.rings->len - 1];
}

/* edit: of the pager */
static void begin_with_full_disk(const char *edit) {
        begin(1, 1);
        change(CHANGE_EDIT, "alert", "pager", "%s", edit);
        change(CHANGE_ADD, "check", NULL,
                        "{'id':'host','name':'host','type':'beat','every':'10m','tags':['db']}");
        g_assert_cmpuint(run_server(DISK, 3), ==, 1);
}

static void repair_server_and_end(void) {
        g_assert_cmpuint(run_server("", 3), ==, 0);
        g_assert_cmpuint(n_open(), ==, 0);
        assert_done(cluster_change(CHANGE_REMOVE, "check", "host", NULL));
        repair_and_end();
}

static void test_a_further_failure_calls(void) {
        const char *webhook_incident = NULL;

        begin_with_full_disk("{'separate':true}");
        add_pager("second", "");
        change(CHANGE_ADD, "alert", NULL,
                        "{'name':'hook','type':'webhook','default':true,'url':'http://hook'}");
        cluster_play(MINUTE);
        acknowledge("host");
        change(CHANGE_EDIT, "check", "host", "{'tags':['other']}");

        g_assert_cmpuint(run_server(DATABASE "; " DISK, 1), ==, 1);
        g_assert_nonnull(strstr(last_ring()->title, DATABASE));
        g_assert_false(last_ring()->is_acknowledged);
        g_assert_cmpuint(n_rings("second"), ==, 2);
        g_assert_cmpuint(n_open(), ==, 2);
        acknowledge("host");
        g_assert_true(last_ring()->is_acknowledged);

        FOREACH (const Message, mail, cluster.mails) {
                const NoticeItem *item = notice_first(mail->notice);

                if (!g_str_equal(mail->notice->alert_name, "hook"))
                        continue;
                g_assert_null(item->shared);
                g_assert_cmpint(item->event == NOTICE_DOWN, ==, !webhook_incident);
                webhook_incident = item->incident;
        }
        g_assert_nonnull(webhook_incident);
        repair_server_and_end();
}

static void test_a_silence_calls_and_a_return_does_not(void) {
        begin_with_full_disk("{'separate':false}");
        cluster_play(20 * MINUTE);
        g_assert_cmpuint(n_rings("pager"), ==, 2);
        g_assert_nonnull(strstr(last_ring()->title, "has not reported"));
        g_assert_cmpuint(run_server(DISK, 2), ==, 0);
        g_assert_cmpuint(n_open(), ==, 1);
        repair_server_and_end();
}

/* A reminder names the finding too, but must neither call for it nor use it up. */
static void test_further_calls_keep_the_hourly_limit(void) {
        unsigned n_calls = 0;

        begin_with_full_disk("{'remind':['5m']}");
        for (unsigned i = 0; i < 8; i++)
                n_calls += run_server(DISK, 1) + run_server(DATABASE "; " DISK, 1);
        g_assert_cmpuint(n_calls, ==, 2);
        g_assert_cmpuint(run_server(DATABASE "; " DISK, 44), ==, 0);
        g_assert_cmpuint(run_server(DATABASE "; " DISK, 5), ==, 1);
        g_assert_cmpuint(n_open(), ==, 1);
        repair_server_and_end();
}

static void test_an_acknowledged_finding_does_not_call(void) {
        begin_with_full_disk("{'separate':false}");
        g_assert_cmpuint(run_server(DATABASE "; " DISK, 1), ==, 1);
        acknowledge("host");
        g_assert_cmpuint(run_server(DISK, 1) + run_server(DATABASE "; " DISK, 2), ==, 0);
        g_assert_cmpuint(last_ring()->n_updates, ==, 1);
        repair_server_and_end();
}

static void test_a_rejected_further_failure_keeps_the_old_incident(void) {
        const Ring *old;

        begin_with_full_disk("{'separate':false}");
        old = last_ring();
        pager.rejects = "\"trigger\"";
        pager.rejection = ATTEMPT_REFUSED;
        g_assert_cmpuint(run_server(DATABASE "; " DISK, 2), ==, 0);
        g_assert_cmpuint(run_server("nginx.service: timeout; " DATABASE "; " DISK, 2), ==, 0);
        g_assert_true(old->is_open);
        pager.rejects = NULL;
        g_assert_cmpuint(run_server("nginx.service: timeout; " DATABASE "; " DISK, 16), ==, 1);
        g_assert_false(old->is_open);
        repair_server_and_end();
}

/* MOVED for the first incident is still due, and must not end the third one. */
static void test_a_relapse_during_a_move_keeps_its_incident(void) {
        begin_with_full_disk("{'separate':false}");
        pager.rejects = "\"trigger\"";
        pager.rejection = ATTEMPT_REFUSED;
        (void) run_server(DATABASE "; " DISK, 1);
        pager.rejects = NULL;
        change(CHANGE_EDIT, "alert", "pager", "{'disabled':true}");
        (void) run_server("", 4);
        (void) run_server(DISK, 1);
        change(CHANGE_EDIT, "alert", "pager", "{'disabled':false}");
        (void) run_server(DISK, 2);
        g_assert_cmpuint(n_open(), ==, 1);
        g_assert_true(last_ring()->is_open);
        (void) run_server("", 10);
        repair_server_and_end();
}

static void test_further_failures_of_many_servers_share(void) {
        unsigned n_before;

        begin(1, 1);
        for (unsigned i = 1; i <= 20; i++) {
                g_autofree char *id = g_strdup_printf("host%u", i);

                change(CHANGE_ADD, "check", NULL, "{'id':'%s','name':'%s','type':'beat','every':'10m'}", id,
                                id);
                report(id, DISK);
        }
        cluster_play(5 * MINUTE);
        n_before = n_rings("pager");
        cluster_play(15 * MINUTE); /* all fall silent */
        g_assert_cmpuint(n_rings("pager"), >, n_before);
        g_assert_cmpuint(n_rings("pager"), <=, 2 * n_before); /* as many as for the first failures */
        g_assert_cmpuint(n_before, <, 10);
        for (unsigned i = 1; i <= 20; i++) {
                g_autofree char *id = g_strdup_printf("host%u", i);

                assert_done(cluster_change(CHANGE_REMOVE, "check", id, NULL));
        }
        repair_and_end();
}

/* ---- changes of the alert ---- */

/* setting: NULL removes the alert. */
static void assert_strands(const char *setting, const char *expected) {
        const Alert *old = value_alert(cluster_value(), "pager");
        _cleanup_(alert_freep) Alert *alert = setting ? alert_copy(old) : NULL;
        _cleanup_(diagnostic_freep) Diagnostic *warning = NULL;

        if (alert)
                alert_set(alert, setting, "other");
        warning = stranded_incidents_warning(cluster_value(), old, alert);
        g_assert_cmpstr(warning ? warning->text : "", ==, expected);
}

static void test_a_change_names_what_stays_open(void) {
        begin(1, 3);
        assert_strands(/* setting= */ NULL, "");
        is_failing[0] = is_failing[1] = true;
        cluster_play(MINUTE);
        pager.rejects = "";
        pager.rejection = ATTEMPT_NEEDS_EDIT;
        is_failing[1] = false; /* its end is pending */
        is_failing[2] = true;  /* the service lacks its DOWN */
        cluster_play(MINUTE);

        assert_strands(/* setting= */ NULL,
                        "once it is removed, alert pager can no longer end the open incidents of "
                        "site000, site001; resolve them in the service");
        assert_strands("key",
                        "with another key, alert pager can no longer end the open incidents of site000, "
                        "site001; resolve them in the service");
        assert_strands("severity", "");
        pager.rejects = NULL;
        cluster_play(20 * MINUTE);
        repair_and_end();
}

/* ---- restores ---- */

static void add_alertmanager(void) {
        change(CHANGE_ADD, "alert", NULL,
                        "{'name':'am','type':'alertmanager-api','default':true,'server':'http://am'}");
}

/* Of the last request to that alert. */
static const char *last_label(void) {
        const NoticeItem *last = NULL;

        FOREACH (const Message, mail, cluster.mails)
                if (g_str_equal(mail->notice->alert_name, "am"))
                        last = notice_first(mail->notice);
        g_assert_nonnull(last);
        return last->opening->tags;
}

static void test_a_restore_ends_what_was_shared(void) {
        const Ring old = { g_strdup("pager"), g_strdup("shared-1"), g_strdup("\"shop\",\"eu\""),
                g_strdup(""), g_strdup(""), .is_open = true };

        begin(1, 1);
        add_alertmanager();
        g_ptr_array_add(pager.rings, g_memdup2(&old, sizeof old));
        change(CHANGE_HISTORY, "", NULL,
                        "{'unended':[{'check':'site000','name':'site000','incident':{'id':'old-1'},"
                        "'notified':['pager','am'],'known_as':[{'alert':'pager','shared':'shared-1','tags':'"
                        ",shop,eu,'},"
                        "{'alert':'am','tags':',old,'}]}]}");
        cluster_play(MINUTE);
        g_assert_cmpstr(last_label(), ==, ",old,");
        repair_and_end();
}

static unsigned n_mails(const char *alert, NoticeEvent event) {
        unsigned n = 0;

        FOREACH (const Message, mail, cluster.mails)
                n += g_str_equal(mail->notice->alert_name, alert) &&
                     notice_first(mail->notice)->event == event;
        return n;
}

/* The check is down before and after the restore, so it has two incidents. */
static void test_a_restored_outage_is_named_once(void) {
        const Ring old = { g_strdup("pager"), g_strdup("old-1"), g_strdup("\"prod\",\"web\""), g_strdup(""),
                g_strdup(""), .is_open = true };

        begin(1, 1);
        (void) play_fault();
        g_ptr_array_add(pager.rings, g_memdup2(&old, sizeof old));
        change(CHANGE_HISTORY, "", NULL,
                        "{'unended':[{'check':'site000','name':'site000','incident':{'id':'old-1'},"
                        "'notified':['pager','ops']}]}");
        set_all(false);
        assert_mails(MINUTE, "RECOVERED site000");
        repair_and_end();
}

/* It ends an incident only if it gets the same labels, and one of these is the key. */
static unsigned n_firing_in_alertmanager(void) {
        g_autoptr(GHashTable) firing = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);

        FOREACH (const Message, mail, cluster.mails) {
                const NoticeItem *item = notice_first(mail->notice);
                g_autofree char *labels = NULL;

                if (!g_str_equal(mail->notice->alert_name, "am") || item->event == NOTICE_UP)
                        continue;
                labels = g_strjoin(" ", item->shared ?: item->incident, item->opening->name,
                                item->opening->tags, NULL);
                if (item->event == NOTICE_MOVED || item->event == NOTICE_RECOVERED)
                        g_assert_true(g_hash_table_remove(firing, labels));
                else
                        (void) g_hash_table_add(firing, TAKE_PTR(labels));
        }
        return g_hash_table_size(firing);
}

static void test_a_further_failure_fires_in_alertmanager(void) {
        begin_with_full_disk("{'separate':false}");
        add_alertmanager();
        (void) run_server(DISK, 1);
        change(CHANGE_EDIT, "check", "host", "{'tags':['other']}");
        (void) run_server(DATABASE "; " DISK, 7);
        g_assert_cmpuint(n_mails("am", NOTICE_DOWN), ==, 2);
        g_assert_cmpuint(n_firing_in_alertmanager(), ==, 1);
        (void) run_server("", 3);
        g_assert_cmpuint(n_firing_in_alertmanager(), ==, 0);
        repair_server_and_end();
}

static void test_alertmanager_is_refreshed(void) {
        begin(1, 1);
        add_alertmanager();
        (void) play_fault();
        acknowledge(name_of(0));
        cluster_play(10 * MINUTE);
        g_assert_cmpuint(n_mails("am", NOTICE_REMINDER), ==, 2);
        g_assert_cmpuint(n_mails("ops", NOTICE_REMINDER), ==, 0);
        g_assert_cmpuint(open_for(0)->n_updates, ==, 0);
        set_all(false);
        cluster_play(20 * MINUTE);
        g_assert_cmpuint(n_mails("am", NOTICE_REMINDER), ==, 2);
        repair_and_end();
}

/* ---- levels ---- */

static void assert_levels(const char *delay, bool keeps_order) {
        g_autofree char *after = g_strdup_printf(",'after':'%s'", delay);

        begin(1, 30);
        add_pager("boss", after);
        (void) play_fault();
        cluster_play(2 * MINUTE);
        for (unsigned i = 0; i < n_sites; i++) {
                g_assert_nonnull(open_in("boss", i));
                g_assert_true(!keeps_order || open_for(i)->at < open_in("boss", i)->at);
        }
        g_assert_cmpuint(n_rings("pager"), <=, FEW + 2);
        g_assert_cmpuint(n_rings("boss"), <=, FEW);
        repair_and_end();
}

static void test_levels(void) {
        assert_levels("2m", /* keeps_order= */ true);
        assert_levels("20s", /* keeps_order= */ true);
        assert_levels("1s", /* keeps_order= */ false); /* a close level must not bring the flood back */
}

static void test_the_next_level_does_not_overtake(void) {
        begin(1, 30);
        change(CHANGE_EDIT, "alert", "ops", "{'disabled':true}");
        add_pager("boss", ",'after':'20s','separate':true");
        (void) play_fault();
        for (unsigned i = 0; i < n_sites; i++)
                g_assert_cmpuint(open_for(i)->at, <, open_in("boss", i)->at);
        repair_and_end();
}

/* ---- what stays down ---- */

static void test_what_stays_down_moves(void) {
        unsigned last, n_before;

        begin(1, 20);
        (void) play_fault();
        n_before = n_rings("pager");
        last = repair_all_but_one();
        play_without_losing(last, 5 * MINUTE);
        g_assert_cmpuint(n_rings("pager"), ==, n_before);
        play_without_losing(last, MINUTE);
        g_assert_true(has_title(last));
        g_assert_cmpuint(n_open(), ==, 1);
        cluster_play(20 * MINUTE);
        g_assert_cmpuint(n_rings("pager"), ==, n_before + 1);
        repair_and_end();
}

static void test_resolving_by_hand_hides_nothing(void) {
        unsigned repaired, n_before;

        begin(3, 20);
        (void) play_fault();
        n_before = n_rings("pager");
        repaired = hidden_site(0);
        is_failing[repaired] = false;
        cluster_play(MINUTE);
        open_for(repaired)->is_open = false;
        cluster_play(6 * MINUTE);
        for (unsigned i = 0; i < n_sites; i++)
                g_assert_true(!!open_for(i) == (i != repaired));
        g_assert_cmpuint(n_rings("pager"), ==, n_before + 1);
        repair_and_end();
}

static void test_a_round_confirms_the_move(void) {
        unsigned last, n_before;

        begin(1, 12);
        (void) play_fault();
        last = repair_all_but_one();
        n_before = n_rings("pager");
        for (bool moves = false; !moves;) {
                const unsigned n = n_probes[last];

                cluster_play(SEC / 10);
                moves = n_rings("pager") > n_before;
                g_assert_true(!moves || n_probes[last] > n);
        }
        repair_and_end();
}

static void assert_rejected_move(AttemptResult rejection) {
        unsigned last;

        begin(1, 12);
        (void) play_fault();
        last = repair_all_but_one();
        pager.rejects = "\"trigger\"";
        pager.rejection = rejection;
        play_without_losing(last, 8 * MINUTE);
        g_assert_false(has_title(last));
        pager.rejects = NULL;
        play_without_losing(last, 8 * MINUTE);
        g_assert_true(has_title(last) == (rejection == ATTEMPT_RETRY));
        play_without_losing(last, 6 * MINUTE); /* a rejected DOWN is retried later */
        g_assert_true(has_title(last));
        g_assert_cmpuint(n_open(), ==, 1);
        repair_and_end();
}

static void test_the_old_incident_awaits_the_new_one(void) {
        assert_rejected_move(ATTEMPT_RETRY);
        assert_rejected_move(ATTEMPT_REFUSED);
}

static void test_a_later_failure_and_a_relapse_ring(void) {
        unsigned site, n_before;

        begin(1, 12);
        (void) play_fault();
        n_before = n_rings("pager");
        site = hidden_site(0);
        is_failing[site] = false;
        cluster_play(MINUTE);
        is_failing[site] = true;
        cluster_play(40 * SEC);
        g_assert_true(has_title(site));

        is_failing[n_sites] = true;
        change(CHANGE_ADD, "check", NULL,
                        "{'id':'site012','name':'site012','type':'tcp','target':'example.com:1'}");
        cluster_play(40 * SEC);
        g_assert_true(has_title(n_sites++));
        g_assert_cmpuint(n_rings("pager"), ==, n_before + 2);
        repair_and_end();
}

static void assert_move_is_held(void (*hold)(unsigned site)) {
        unsigned last, n_before;

        begin(1, 12);
        (void) play_fault();
        n_before = n_rings("pager");
        last = repair_all_but_one();
        hold(last);
        play_without_losing(last, 29 * MINUTE);
        g_assert_cmpuint(n_rings("pager"), ==, n_before);
        play_without_losing(last, 4 * MINUTE);
        g_assert_true(has_title(last));
        repair_and_end();
}

static void hold_by_window(unsigned site) {
        change(CHANGE_ADD, "window", NULL, "{'checks':['%s'],'duration':'30m'}", name_of(site));
}

static void hold_by_acknowledgement(unsigned site) {
        acknowledge(name_of(site));
}

static void hold_by_hours(unsigned site) {
        g_autoptr(GDateTime) start = g_date_time_new_from_unix_utc(
                        (gint64) ((cluster_now().realtime + 31 * MINUTE) / SEC));
        g_autofree char *hours = g_date_time_format(start, "%H:%M UTC");

        cluster_play(MINUTE);
        change(CHANGE_EDIT, "alert", "pager", "{'hours':'%s','hours_for':'2h'}", hours);
}

static void test_holds(void) {
        assert_move_is_held(hold_by_window);
        assert_move_is_held(hold_by_acknowledgement);
        assert_move_is_held(hold_by_hours);
}

/* ---- acknowledgements and reminders ---- */

static void assert_acknowledged_with_the_last(bool last_recovers) {
        const Ring *shared;
        unsigned last;

        begin(1, 8);
        (void) play_fault();
        last = hidden_site(0);
        shared = open_for(last);
        for (unsigned i = 0; i < n_sites; i++)
                if (i != last)
                        acknowledge(name_of(i));
        cluster_play(MINUTE);
        g_assert_false(shared->is_acknowledged);

        if (last_recovers)
                is_failing[last] = false;
        else
                acknowledge(name_of(last));
        cluster_play(MINUTE);
        g_assert_true(shared->is_acknowledged);
        repair_and_end();
}

static void test_acknowledgements(void) {
        assert_acknowledged_with_the_last(/* last_recovers= */ false);
        assert_acknowledged_with_the_last(/* last_recovers= */ true);
}

/* Once the check is up, no check is unacknowledged, but its acknowledgement has long ended. */
static void test_an_ended_acknowledgement_is_not_sent(void) {
        const Ring *shared;
        unsigned last;

        begin(1, 8);
        (void) play_fault();
        last = hidden_site(0);
        shared = open_for(last);
        acknowledge(name_of(last));
        cluster_play(31 * MINUTE);
        set_all(false);
        is_failing[last] = true;
        cluster_play(2 * MINUTE);
        is_failing[last] = false;
        cluster_play(2 * MINUTE);
        g_assert_false(shared->is_open);
        g_assert_false(shared->is_acknowledged);
        repair_and_end();
}

static void test_one_reminder_for_each_incident(void) {
        begin(1, 20);
        change(CHANGE_EDIT, "alert", "pager", "{'remind':['10m']}");
        (void) play_fault();
        cluster_play(11 * MINUTE);
        g_assert_cmpuint(pager.n_requests, ==, 2 * n_rings("pager"));
        repair_and_end();
}

static void test_a_held_move_keeps_the_reminders(void) {
        unsigned last, cause = 0, n_before;

        begin(1, 12);
        change(CHANGE_EDIT, "alert", "pager", "{'remind':['10m']}");
        (void) play_fault();
        n_before = n_rings("pager");
        while (g_str_has_prefix(open_for(cause)->key, "shared-"))
                cause++;
        last = repair_all_but_one();
        is_failing[cause] = true;
        change(CHANGE_EDIT, "check", name_of(last), "{'depends_on':['site%03u']}", cause);
        cluster_play(11 * MINUTE);
        g_assert_cmpuint(n_rings("pager"), ==, n_before);
        g_assert_cmpuint(open_for(last)->n_updates, ==, 1);
        repair_and_end();
}

/* The end is about another check than the reminder, so only their key keeps them in order. */
static void test_a_late_reminder_does_not_reopen(void) {
        unsigned first, last;

        begin(1, 8);
        change(CHANGE_EDIT, "alert", "pager", "{'remind':['3m']}");
        (void) play_fault();
        first = hidden_site(0);
        last = hidden_site(1);
        set_all(false);
        is_failing[first] = is_failing[last] = true;
        hold_by_window(last);
        pager.rejects = "STILL DOWN";
        pager.rejection = ATTEMPT_RETRY;
        cluster_play(3 * MINUTE);
        is_failing[first] = false;
        cluster_play(MINUTE);
        is_failing[last] = false;
        cluster_play(4 * MINUTE);
        pager.rejects = NULL;
        change(CHANGE_EDIT, "alert", "pager", "{'remind':[]}");
        repair_and_end();
}

/* ---- each incident ends ---- */

static void test_removing_and_renaming(void) {
        unsigned removed, renamed;

        begin(1, 8);
        (void) play_fault();
        removed = hidden_site(0);
        renamed = hidden_site(1);
        change(CHANGE_EDIT, "check", name_of(renamed), "{'name':'store'}");
        set_all(false);
        is_failing[removed] = true;
        play_without_losing(removed, 2 * MINUTE);
        assert_done(cluster_change(CHANGE_REMOVE, "check", name_of(removed), NULL));
        g_assert_cmpuint(n_open(), ==, 0);
        repair_and_end();
}

static void test_a_check_that_moves_keeps_the_old_incident(void) {
        unsigned moving, held;

        begin(1, 12);
        (void) play_fault();
        held = hidden_site(1);
        moving = repair_all_but_one();
        is_failing[held] = true;
        hold_by_window(held);
        pager.rejects = "\"trigger\"";
        pager.rejection = ATTEMPT_REFUSED;
        play_without_losing(moving, 7 * MINUTE);
        is_failing[held] = false;
        play_without_losing(moving, 4 * MINUTE);
        repair_and_end();
}

static void test_removing_a_check_that_moves(void) {
        unsigned last;

        begin(1, 12);
        (void) play_fault();
        last = repair_all_but_one();
        pager.rejects = "\"trigger\"";
        pager.rejection = ATTEMPT_REFUSED;
        play_without_losing(last, 8 * MINUTE);
        assert_done(cluster_change(CHANGE_REMOVE, "check", name_of(last), NULL));
        repair_and_end();
}

static void test_a_recovery_while_the_alert_is_disabled(void) {
        begin(1, 12);
        (void) play_fault();
        change(CHANGE_EDIT, "alert", "pager", "{'disabled':true}");
        is_failing[hidden_site(0)] = false;
        cluster_play(4 * MINUTE);
        change(CHANGE_EDIT, "alert", "pager", "{'disabled':false}");
        repair_and_end();
}

/* A disabled alert never sends MOVED, so the outage would stay in the cluster state. */
static void test_a_move_does_not_await_a_disabled_alert(void) {
        unsigned last;

        begin(1, 12);
        (void) play_fault();
        last = repair_all_but_one();
        pager.rejects = "\"trigger\"";
        pager.rejection = ATTEMPT_REFUSED;
        play_without_losing(last, 8 * MINUTE);
        change(CHANGE_EDIT, "alert", "pager", "{'disabled':true}");
        set_all(false);
        cluster_play(30 * MINUTE);
        g_assert_null(value_incident(cluster_value(), name_of(last)));

        open_for(last)->is_open = false; /* by hand */
        repair_and_end();
}

static IncidentAlert *entry_of(const Incident *incident) {
        return incident_find_alert(incident, value_alert(cluster_value(), "pager")->id);
}

static unsigned first_shared_site(unsigned from) {
        while (!entry_of(value_incident(cluster_value(), name_of(from)))->shared)
                from++;
        return from;
}

/* The check in the window gets no reminder, and its end comes last. */
static void test_a_reminder_opens_what_was_refused(void) {
        unsigned last;

        begin(1, 8);
        change(CHANGE_EDIT, "alert", "pager", "{'remind':['3m']}");
        pager.rejects = "\"summary\":\"DOWN";
        pager.rejection = ATTEMPT_REFUSED;
        set_all(true);
        cluster_play(2 * MINUTE);
        g_assert_cmpuint(n_open(), ==, 0);
        last = first_shared_site(0);
        hold_by_window(last);
        cluster_play(3 * MINUTE);
        set_all(false);
        is_failing[last] = true;
        cluster_play(MINUTE);
        g_assert_cmpuint(n_open(), ==, 1);
        repair_and_end();
}

static Notice *next_notice(const Record *first, void *sequence) {
        return notice_begin(value_alert(cluster_value(), "pager"), ++*(uint64_t *) sequence, /* term= */ 1,
                        cluster_now().realtime, first->id);
}

static void add_event(SharedRequests *requests, const Record *record, NoticeEvent event) {
        const SharedRequest *request = shared_requests_find(requests, &(Due){ event, record });
        NoticeItem *item =
                        items_moved(record->object, /* check= */ NULL, &(IncidentAlert){}, request->notice);

        item->event = event;
        g_ptr_array_add(request->notice->items, item);
}

static uint64_t sequence_of(const Delta *delta, NoticeEvent event) {
        FOREACH (const DeltaOp, op, delta->ops)
                if (notice_first(op->record->object)->event == event)
                        return ((const Notice *) op->record->object)->sequence;
        g_assert_not_reached();
}

/* One change has the end of one check, and then the late DOWN and the end of another. */
static void assert_end_comes_last(const Value *value) {
        _cleanup_(draft_freep) Draft *draft = draft_new();
        _cleanup_(delta_freep) Delta *delta = delta_new();
        uint64_t sequence = 0;
        _cleanup_(shared_requests_freep) SharedRequests *requests = shared_requests_new(
                        value, value_alert(value, "pager"), draft, next_notice, &sequence);
        unsigned n_ends = 0;
        size_t n;
        Record *const *records = value_slice(value, RECORD_INCIDENT, &n);

        for (size_t i = 0; i < n; i++) {
                if (!entry_of(records[i]->object)->shared)
                        continue;
                if (n_ends++ == 1)
                        add_event(requests, records[i], NOTICE_DOWN);
                add_event(requests, records[i], NOTICE_RECOVERED);
                shared_leave(entry_of(draft_edit(draft, records[i])));
        }
        shared_requests_finish(requests, delta);
        g_assert_cmpuint(sequence_of(delta, NOTICE_RECOVERED), >, sequence_of(delta, NOTICE_DOWN));
}

static void test_the_end_follows_a_late_down(void) {
        begin(1, 8);
        (void) play_fault();
        assert_end_comes_last(cluster_value());
        repair_and_end();
}

static void test_failover(void) {
        unsigned last;

        begin(3, 12);
        (void) play_fault();
        last = repair_all_but_one();
        cluster_play(MINUTE);
        for (unsigned i = 0; i < 3; i++)
                if (core_is_master(cluster.hosts[i].core, cluster_now())) {
                        host_stop(i);
                        play_without_losing(last, 6 * MINUTE);
                        host_start(i);
                        break;
                }
        g_assert_true(has_title(last));
        repair_and_end();
}

static void test_a_service_that_was_failing(void) {
        begin(1, 20);
        change(CHANGE_EDIT, "alert", "pager", "{'remind':['1m']}");
        pager.rejects = "";
        pager.rejection = ATTEMPT_RETRY;
        set_all(true);
        cluster_play(8 * MINUTE);
        set_all(false);
        cluster_play(MINUTE);
        pager.rejects = NULL;
        cluster_play(20 * MINUTE);
        g_assert_cmpuint(n_rings("pager"), <=, FEW);
        for (unsigned i = 0; i < n_sites; i++) {
                bool is_named = false;

                FOREACH (const Ring, ring, pager.rings)
                        is_named = is_named || strstr(ring->body, name_of(i));
                g_assert_true(is_named);
        }
        repair_and_end();
}

static void test_a_dropped_down_is_sent_again(void) {
        begin(1, 12);
        pager.rejects = "";
        pager.rejection = ATTEMPT_RETRY;
        set_all(true);
        cluster_play(2 * MINUTE);
        change(CHANGE_EDIT, "alert", "pager", "{'disabled':true}");
        pager.rejects = NULL;
        change(CHANGE_EDIT, "alert", "pager", "{'disabled':false}");
        (void) play_fault();
        g_assert_cmpuint(n_rings("pager"), <=, FEW);
        repair_and_end();
}

/* If they kept their key, the check in the window would join an incident that does not name it. */
static void test_a_dropped_down_gets_a_new_key(void) {
        unsigned held;

        begin(1, 8);
        pager.rejects = "";
        pager.rejection = ATTEMPT_RETRY;
        set_all(true);
        cluster_play(2 * MINUTE);
        held = first_shared_site(0);
        change(CHANGE_EDIT, "alert", "pager", "{'disabled':true}");
        change(CHANGE_ADD, "window", NULL, "{'checks':['%s'],'duration':'1m'}", name_of(held));
        pager.rejects = NULL;
        change(CHANGE_EDIT, "alert", "pager", "{'disabled':false}");
        cluster_play(5 * MINUTE);
        g_assert_true(has_title(held));
        repair_and_end();
}

static void play_outage_of_first_site(void) {
        is_failing[0] = true;
        cluster_play(MINUTE);
        is_failing[0] = false;
        cluster_play(11 * MINUTE);
}

/* A long queue drops the outages of one check, but its end also resolves the incident of the others. */
static void test_a_backlog_keeps_the_end(void) {
        begin(1, 8);
        change(CHANGE_EDIT, "check", name_of(0), "{'interval':'10s','timeout':'5s'}");
        pager.rejects = "";
        pager.rejection = ATTEMPT_RETRY;
        for (unsigned i = 0; i < NOTICES_OWED_MAX / 2; i++)
                play_outage_of_first_site();

        set_all(true);
        is_failing[0] = false;
        for (unsigned n_down = 0; n_down < 4; cluster_play(SEC)) {
                n_down = 0;
                for (unsigned i = 0; i < n_sites; i++)
                        n_down += cluster_state(name_of(i)) == CHECK_DOWN;
        }
        is_failing[0] = true;
        cluster_play(MINUTE);
        g_assert_cmpuint(first_shared_site(0), ==, 0);
        set_all(false);
        play_outage_of_first_site(); /* it recovers last */
        play_outage_of_first_site();
        pager.rejects = NULL;
        cluster_play(30 * MINUTE);
        repair_and_end();
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        cluster_options.intercept = intercept;
        g_test_add_func("/alerts/shared/one-fault", test_one_fault);
        g_test_add_func("/alerts/shared/three-checks-ring-at-once", test_three_checks_ring_at_once);
        g_test_add_func("/alerts/shared/separate", test_separate);
        g_test_add_func("/alerts/shared/separate-ends-what-was-shared", test_separate_ends_what_was_shared);
        g_test_add_func("/alerts/shared/jobs-do-not-extend-the-wait", test_jobs_do_not_extend_the_wait);
        g_test_add_func("/alerts/shared/a-job-survives-the-wait", test_a_job_survives_the_wait);
        g_test_add_func("/alerts/shared/cannot-probe", test_cannot_probe);
        g_test_add_func("/alerts/shared/failing-alerts-share-nothing", test_failing_alerts_share_nothing);
        g_test_add_func("/alerts/shared/a-full-group-does-not-wait", test_a_full_group_does_not_wait);
        g_test_add_func("/alerts/shared/keys-and-labels-are-estimated", test_keys_and_labels_are_estimated);
        g_test_add_func("/alerts/shared/cannot-probe-moves", test_cannot_probe_moves);
        g_test_add_func("/alerts/shared/long-names-need-several-incidents",
                        test_long_names_need_several_incidents);
        g_test_add_func("/alerts/shared/a-restore-ends-what-was-shared",
                        test_a_restore_ends_what_was_shared);
        g_test_add_func("/alerts/shared/levels", test_levels);
        g_test_add_func("/alerts/shared/the-next-level-does-not-overtake",
                        test_the_next_level_does_not_overtake);
        g_test_add_func("/alerts/shared/what-stays-down-moves", test_what_stays_down_moves);
        g_test_add_func("/alerts/shared/resolving-by-hand-hides-nothing",
                        test_resolving_by_hand_hides_nothing);
        g_test_add_func("/alerts/shared/a-round-confirms-the-move", test_a_round_confirms_the_move);
        g_test_add_func("/alerts/shared/the-old-incident-awaits-the-new-one",
                        test_the_old_incident_awaits_the_new_one);
        g_test_add_func("/alerts/shared/a-later-failure-and-a-relapse-ring",
                        test_a_later_failure_and_a_relapse_ring);
        g_test_add_func("/alerts/shared/holds", test_holds);
        g_test_add_func("/alerts/shared/acknowledgements", test_acknowledgements);
        g_test_add_func("/alerts/shared/an-ended-acknowledgement-is-not-sent",
                        test_an_ended_acknowledgement_is_not_sent);
        g_test_add_func("/alerts/shared/one-reminder-for-each-incident",
                        test_one_reminder_for_each_incident);
        g_test_add_func("/alerts/shared/a-held-move-keeps-the-reminders",
                        test_a_held_move_keeps_the_reminders);
        g_test_add_func("/alerts/shared/a-late-reminder-does-not-reopen",
                        test_a_late_reminder_does_not_reopen);
        g_test_add_func("/alerts/shared/removing-and-renaming", test_removing_and_renaming);
        g_test_add_func("/alerts/shared/a-check-that-moves-keeps-the-old-incident",
                        test_a_check_that_moves_keeps_the_old_incident);
        g_test_add_func("/alerts/shared/removing-a-check-that-moves", test_removing_a_check_that_moves);
        g_test_add_func("/alerts/shared/a-recovery-while-the-alert-is-disabled",
                        test_a_recovery_while_the_alert_is_disabled);
        g_test_add_func("/alerts/shared/a-move-does-not-await-a-disabled-alert",
                        test_a_move_does_not_await_a_disabled_alert);
        g_test_add_func("/alerts/shared/a-reminder-opens-what-was-refused",
                        test_a_reminder_opens_what_was_refused);
        g_test_add_func("/alerts/shared/the-end-follows-a-late-down", test_the_end_follows_a_late_down);
        g_test_add_func("/alerts/shared/failover", test_failover);
        g_test_add_func("/alerts/shared/a-service-that-was-failing", test_a_service_that_was_failing);
        g_test_add_func("/alerts/shared/a-backlog-keeps-the-end", test_a_backlog_keeps_the_end);
        g_test_add_func("/alerts/shared/a-dropped-down-gets-a-new-key", test_a_dropped_down_gets_a_new_key);
        g_test_add_func("/alerts/shared/a-dropped-down-is-sent-again", test_a_dropped_down_is_sent_again);
        g_test_add_func("/alerts/shared/each-team-is-called", test_each_team_is_called);
        g_test_add_func("/alerts/shared/a-tag-for-each-host-brings-no-flood",
                        test_a_tag_for_each_host_brings_no_flood);
        g_test_add_func("/alerts/shared/each-tag-leads-one-first", test_each_tag_leads_one_first);
        g_test_add_func("/alerts/shared/few-tags-lead-several", test_few_tags_lead_several);
        g_test_add_func("/alerts/shared/tags-outlast-an-edit", test_tags_outlast_an_edit);
        g_test_add_func("/alerts/shared/a-further-failure-calls", test_a_further_failure_calls);
        g_test_add_func("/alerts/shared/a-silence-calls-and-a-return-does-not",
                        test_a_silence_calls_and_a_return_does_not);
        g_test_add_func("/alerts/shared/further-calls-keep-the-hourly-limit",
                        test_further_calls_keep_the_hourly_limit);
        g_test_add_func("/alerts/shared/an-acknowledged-finding-does-not-call",
                        test_an_acknowledged_finding_does_not_call);
        g_test_add_func("/alerts/shared/a-rejected-further-failure-keeps-the-old-incident",
                        test_a_rejected_further_failure_keeps_the_old_incident);
        g_test_add_func("/alerts/shared/a-relapse-during-a-move-keeps-its-incident",
                        test_a_relapse_during_a_move_keeps_its_incident);
        g_test_add_func("/alerts/shared/further-failures-of-many-servers-share",
                        test_further_failures_of_many_servers_share);
        g_test_add_func("/alerts/shared/a-change-names-what-stays-open",
                        test_a_change_names_what_stays_open);
        g_test_add_func("/alerts/shared/a-restored-outage-is-named-once",
                        test_a_restored_outage_is_named_once);
        g_test_add_func("/alerts/shared/a-further-failure-fires-in-alertmanager",
                        test_a_further_failure_fires_in_alertmanager);
        g_test_add_func("/alerts/shared/alertmanager-is-refreshed", test_alertmanager_is_refreshed);
        return g_test_run();
}
