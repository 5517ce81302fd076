/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A published step never changes or vanishes: page/course.h. Three nodes play outages, relapses, notes,
 * windows, disabled checks and restarts, and a visitor reads their status page again and again. */

#include <string.h>

#include "archives.h"
#include "history/present.h"
#include "model/level.h"
#include "page/builder.h"
#include "page/notes.h"
#include "page/page.h"
#include "page/sequel.h"
#include "page/view.h"
#include "wire/codec.h"

constexpr unsigned N_SERVICES = 3;
constexpr unsigned N_ACTS = 60;
static const char *const services[N_SERVICES] = { "shop", "mail", "blog" };
static bool is_broken[N_SERVICES];

static bool intercept(Host *host, const CoreEffect *effect) {
        Observation *observation;

        if (effect->kind != CORE_PROBE)
                return archives_intercept(host, effect);
        observation = observation_new();
        for (unsigned i = 0; i < N_SERVICES; i++)
                if (is_broken[i] &&
                                g_str_equal(((const Check *) effect->probe.check->object)->id, services[i]))
                        observation->result = OBSERVATION_FAILED;
        core_probed(host->core, host_now(host), effect->number, observation);
        return true;
}

static void begin(uint64_t level) {
        memset(is_broken, 0, sizeof is_broken);
        archives_begin();
        cluster_options.intercept = intercept;
        cluster_begin_at_level(3, level);
        for (unsigned i = 0; i < N_SERVICES; i++) {
                g_autofree char *json = g_strdup_printf(
                                "{'id':'%s','name':'%s','type':'tcp','target':'%s:80','interval':'10s'}",
                                services[i], services[i], services[i]);

                assert_done(cluster_change(CHANGE_ADD, "check", nullptr, json));
        }
        assert_done(cluster_change(CHANGE_ADD_PAGE, "page", nullptr,
                        "{'id':'p','name':'p','checks':['shop','mail','blog']}"));
        cluster_play(30 * SEC);
}

static void end(void) {
        cluster_end();
        archives_end();
}

/* ---- the page of the first node ---- */

static Knowledge know(const char *check_id, const void *now) {
        return knowledge_of_check(now, check_id, /* ret_view= */ nullptr);
}

/* As in the daemon, a reader also gets the entries that only the cluster state has so far. */
static GTree *read_file(void) {
        GTree *file = history_file_new();
        size_t n;
        Record *const *recent = value_slice(core_value(cluster.hosts[0].core), RECORD_ENTRY, &n);

        for (GTreeNode *node = g_tree_node_first(archives[0].file); node; node = g_tree_node_next(node))
                g_tree_insert(file, g_tree_node_key(node), record_ref(g_tree_node_value(node)));
        for (size_t i = 0; i < n; i++)
                g_tree_replace(file, recent[i]->id, record_ref(recent[i]));
        return file;
}

static GPtrArray *read_notes(void) {
        g_autoptr(GArray) events = g_array_new(FALSE, FALSE, sizeof(DatedEvent));
        g_autoptr(GTree) file = read_file();

        for (GTreeNode *node = g_tree_node_first(file); node; node = g_tree_node_next(node)) {
                const HistoryEntry *entry = ((const Record *) g_tree_node_value(node))->object;

                FOREACH (HistoryEvent, event, entry->events)
                        if (event->kind == HISTORY_NOTE)
                                g_array_append_vals(events,
                                                &(DatedEvent){ entry->number, (int64_t) entry->at, event },
                                                1);
        }
        return notes_current(events);
}

static PageData *read_page(void) {
        const Host *host = &cluster.hosts[0];
        const Instant instant = core_now(host->core, host_now(host));
        const KnowledgeNow now = { core_consensus(host->core), core_verdict(host->core), instant.boottime,
                instant.realtime };
        const PagePresent seen = { .value = core_value(host->core),
                .now = now.realtime,
                .unknown_since = knowledge_of_cluster(&now).stale_since,
                .know = know,
                .userdata = &now };
        _cleanup_(present_freep) Present *present = core_history_present(host->core, &now);
        const History history = present_history(present, host_history(0));
        _cleanup_(page_builder_freep) PageBuilder *builder =
                        page_builder_new(value_object(seen.value, RECORD_PAGE, "p"), &seen);
        g_autoptr(GTree) file = read_file();
        const char *id;

        page_builder_set_notes(builder, read_notes());
        for (unsigned i = 0; (id = page_builder_check(builder, i)); i++) {
                _cleanup_(check_past_freep) CheckPast *past = history_file_past(file, &history, id);

                present_complete(present, id, past);
                page_builder_set_past(builder, i, past, (int64_t) history.until);
        }
        return page_builder_finish(builder);
}

/* "STATUS HEADING: TEXT" of each step, oldest first. */
static const char *course(void) {
        _cleanup_(page_data_freep) PageData *data = read_page();
        g_autoptr(GString) text = g_string_new(nullptr);
        g_autoptr(GArray) steps = nullptr;
        View view;

        g_assert_cmpuint(data->incidents->len, ==, 1);
        view_init(&view, data);
        steps = view_steps(&view, data->incidents->pdata[0]);
        for (unsigned i = steps->len; i-- > 0;) {
                const Step *step = &g_array_index(steps, Step, i);

                g_string_append_printf(text, "%s %s: %s\n", step->status, step->heading, step->text);
        }
        view_done(&view);
        return g_intern_string(text->str);
}

/* As a client sends it, and as the node that takes the call completes it. */
static void publish(StatusNote draft, bool has_status) {
        _cleanup_(status_note_freep) StatusNote *note = status_note_copy(&draft);
        g_autoptr(GPtrArray) notes = read_notes();
        g_autofree char *body = nullptr;

        sequel_complete(note, notes, has_status);
        body = codec_encode_text_as(&status_note_type, note, CODEC_PEOPLE);
        g_test_message("%" G_GUINT64_FORMAT " %s", cluster_second(), body);
        assert_done(cluster_change(CHANGE_NOTE, "note", nullptr, body));
}

/* ---- examples ---- */

static void say(const char *text, NoteStatus status) {
        g_autoptr(GPtrArray) notes = read_notes();

        publish((StatusNote){ .thread = notes->len > 0 ? ((StatusNote *) notes->pdata[0])->thread : nullptr,
                                .checks = (char *[]){ (char *) "shop", nullptr },
                                .status = status,
                                .text = (char *) text },
                        /* has_status= */ true);
        cluster_play(SEC);
}

static void set_shop(CheckState state) {
        is_broken[0] = state == CHECK_DOWN;
        for (unsigned i = 0; cluster_state("shop") != state; i++) {
                g_assert_cmpuint(i, <, 120);
                cluster_play(SEC);
        }
        cluster_play(3 * SEC);
}

static void test_example_of_the_header(void) {
        begin(LEVEL_OWN);
        set_shop(CHECK_DOWN);
        say("Fixed.", NOTE_RESOLVED);
        set_shop(CHECK_UP);
        set_shop(CHECK_DOWN);
        say("Not quite.", NOTE_IDENTIFIED);
        set_shop(CHECK_UP);
        g_assert_cmpstr(course(), ==,
                        "investigating Detected: shop is down.\n"
                        "investigating Update: Fixed.\n"
                        "resolved Ended: shop is no longer down.\n"
                        "investigating Detected: shop is down again.\n"
                        "identified Identified: Not quite.\n"
                        "monitoring Ended: shop is no longer down.\n");
        end();
}

static void test_disabled_while_down(void) {
        begin(LEVEL_OWN);
        set_shop(CHECK_DOWN);
        say("We are on it.", NOTE_IDENTIFIED);
        assert_done(cluster_change(CHANGE_EDIT, "check", "shop", "{'disabled':true}"));
        cluster_play(MINUTE);
        assert_done(cluster_change(CHANGE_EDIT, "check", "shop", "{'disabled':false}"));
        cluster_play(MINUTE);
        set_shop(CHECK_UP);
        g_assert_cmpstr(course(), ==,
                        "investigating Detected: shop is down.\n"
                        "identified Identified: We are on it.\n"
                        "identified Not observed: shop was still down when the monitoring stopped.\n"
                        "investigating Detected: shop is down.\n"
                        "monitoring Ended: shop is no longer down.\n");
        end();
}

static GBytes *read_feed(void) {
        _cleanup_(page_data_freep) PageData *data = read_page();
        g_autoptr(GPtrArray) files = page_render(data);

        return g_bytes_ref(page_file_find(files, PAGE_FEED)->bytes);
}

/* The last release has left out the first recovery, so adding it now would deliver the entry again. */
static void test_upgrade_keeps_an_old_entry(void) {
        g_autoptr(GBytes) before = nullptr, after = nullptr;

        begin(LEVEL_MIN);
        for (unsigned i = 0; i < 2; i++) {
                set_shop(CHECK_DOWN);
                set_shop(CHECK_UP);
        }
        g_assert_cmpstr(course(), ==,
                        "investigating Detected: shop is down.\nresolved Ended: shop is no longer down.\n");
        before = read_feed();
        for (unsigned i = 0; i < 3; i++)
                host_upgrade(i);
        cluster_play(MINUTE);
        g_assert_cmpuint(value_level(cluster_value()), ==, LEVEL_OWN);
        after = read_feed();
        g_assert_true(g_bytes_equal(before, after));
        end();
}

static void test_work_that_ends_early(void) {
        constexpr usec_t EIGHT = UINT64_C(1800000000) * SEC;
        const PageMaintenance work = {
                .from = EIGHT, .changed = EIGHT + 10 * MINUTE, .until = EIGHT + 60 * MINUTE
        };
        _cleanup_(page_data_freep) PageData *data = page_data_copy(&(PageData){ .at = work.changed });
        g_autoptr(GPtrArray) files = nullptr;
        const char *html;
        size_t size;

        data->called_off = object_list_new(&page_maintenance_type);
        g_ptr_array_add(data->called_off, page_maintenance_copy(&work));
        files = page_render(data);
        html = g_bytes_get_data(page_file_find(files, PAGE_INDEX)->bytes, &size);
        g_assert_nonnull(g_strstr_len(html, (ssize_t) size, "08:00 to 08:10"));
}

/* The history keeps the seconds before a window was added, and so does the message. */
static void test_window_with_a_past_start(void) {
        g_autofree char *start = nullptr, *json = nullptr;
        uint64_t from;
        Figures figures;
        const Account *account;

        begin(LEVEL_OWN);
        from = cluster_second();
        set_shop(CHECK_DOWN);
        cluster_play(20 * SEC);
        start = usec_to_rfc3339(from * SEC, /* without_fraction= */ true);
        json = g_strdup_printf("{'checks':['shop'],'duration':'1h','start':'%s'}", start);
        assert_done(cluster_change(CHANGE_ADD, "window", nullptr, json));
        cluster_play(10 * SEC);
        set_shop(CHECK_UP);
        cluster_play(MINUTE);
        figures = host_figures(0, "shop", from, host_history(0)->until);
        account = value_incident(cluster_value(), "shop")->account;
        g_assert_cmpuint(figures.seconds.of[TIME_DOWN], >=, 20);
        g_assert_cmpuint(usec_distance(account->down, figures.seconds.of[TIME_DOWN] * SEC), <=, SEC);
        end();
}

/* ---- at random ---- */

typedef struct Play {
        GRand *random;
        GHashTable *published; /* each step that the visitor has read, as text */
        bool disables; /* instead of adding windows; quptime-http(8) has the limit of both together */
        unsigned n_notes;
        unsigned n_kinds[_PAGE_STEP_KIND_MAX];
} Play;

static unsigned pick(const Play *play, unsigned n) {
        return (unsigned) g_rand_int_range(play->random, 0, (int) n);
}

static void add_steps(View *view, const PageIncident *incident, GHashTable *texts) {
        g_autoptr(GArray) steps = view_steps(view, incident);

        for (unsigned i = 0; i < steps->len; i++) {
                const Step *step = &g_array_index(steps, Step, i);

                g_assert_true(g_hash_table_add(
                                texts, g_strdup_printf("%s/%s %" G_GUINT64_FORMAT " %s %s: %s", incident->id,
                                                       step->id, step->at / SEC, step->status, step->heading,
                                                       step->text)));
        }
}

static void print_step(void *text, void *same, void *unused) {
        g_test_message("%s", (const char *) text);
}

static void visit(Play *play) {
        _cleanup_(page_data_freep) PageData *data = read_page();
        GHashTable *texts = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, nullptr);
        GHashTableIter iter;
        void *text;
        View view;

        view_init(&view, data);
        FOREACH (const PageIncident, incident, data->incidents)
                add_steps(&view, incident, texts);
        view_done(&view);
        for (g_hash_table_iter_init(&iter, play->published); g_hash_table_iter_next(&iter, &text, nullptr);)
                if (!g_hash_table_contains(texts, text)) {
                        g_hash_table_foreach(texts, print_step, nullptr);
                        g_error("At %" G_GUINT64_FORMAT ", this step is lost: %s", cluster_second(),
                                        (char *) text);
                }
        g_hash_table_unref(play->published);
        play->published = texts;
}

static void write_note(Play *play) {
        static const char *const impacts[] = { nullptr, nullptr, nullptr, "none", "minor", "major" };
        g_autoptr(GPtrArray) notes = read_notes();
        g_autofree char *text = g_strdup_printf("Note %u.", ++play->n_notes);
        char *checks[] = { (char *) services[pick(play, N_SERVICES)], nullptr };
        StatusNote note = { .checks = checks, .text = text };
        g_autoptr(GPtrArray) threads = nullptr;

        note.status = (NoteStatus) pick(play, NOTE_RESOLVED + 1);
        note.impact = (char *) impacts[pick(play, G_N_ELEMENTS(impacts))];
        note.title = pick(play, 3) == 0 ? text : nullptr;
        note.keeps_others = pick(play, 2);
        threads = sequel_find_threads(/* sequel= */ nullptr, notes, &note);
        if (threads->len > 0)
                note.thread = ((StatusNote *) threads->pdata[0])->thread;
        else if (notes->len > 0 && pick(play, 2))
                note.thread = ((StatusNote *) notes->pdata[notes->len - 1])->thread;
        publish(note, /* has_status= */ pick(play, 3) > 0);
}

static void add_window(Play *play) {
        g_autofree char *json = g_strdup_printf("{'checks':['%s'],'duration':'%um'}",
                        services[pick(play, N_SERVICES)], 1 + pick(play, 2));

        g_test_message("%" G_GUINT64_FORMAT " %s", cluster_second(), json);
        assert_done(cluster_change(CHANGE_ADD, "window", nullptr, json));
}

static void restart_a_node(Play *play) {
        const unsigned i = 1 + pick(play, 2);

        host_stop(i);
        host_start(i);
        host_connect(i);
        for (unsigned n = 0; n < 10; n++) { /* an election, in which no change can be made */
                cluster_play(3 * SEC);
                visit(play);
        }
}

static void watch(Play *play, unsigned seconds) {
        for (unsigned n = 0; n < seconds; n += 2) {
                cluster_play(2 * SEC);
                visit(play);
        }
}

static void disable_for_a_while(Play *play, unsigned i) {
        assert_done(cluster_change(CHANGE_EDIT, "check", services[i], "{'disabled':true}"));
        watch(play, pick(play, 40));
        is_broken[i] = pick(play, 2);
        assert_done(cluster_change(CHANGE_EDIT, "check", services[i], "{'disabled':false}"));
}

static void act(Play *play) {
        const unsigned choice = pick(play, 20), i = pick(play, N_SERVICES);

        if (choice < 11)
                is_broken[i] = !is_broken[i];
        else if (choice < 17)
                write_note(play);
        else if (choice < 19 && play->disables)
                disable_for_a_while(play, i);
        else if (choice < 19)
                add_window(play);
        else
                restart_a_node(play);
}

/* The three files have what the steps say. */
static void read_files(Play *play) {
        _cleanup_(page_data_freep) PageData *data = read_page();
        g_autoptr(GPtrArray) files = page_render(data);
        const char *const paths[] = { PAGE_INDEX, PAGE_FEED, "api/v2/incidents.json" };
        View view;

        view_init(&view, data);
        FOREACH (const PageIncident, incident, data->incidents) {
                g_autoptr(GArray) steps = view_steps(&view, incident);

                FOREACH (const PageStep, step, incident->steps)
                        play->n_kinds[step->kind]++;
                for (unsigned i = 0; i < steps->len * G_N_ELEMENTS(paths); i++) {
                        const char *text = g_array_index(steps, Step, i / G_N_ELEMENTS(paths)).text;
                        const char *last_line = strrchr(text, '\n') ? strrchr(text, '\n') + 1 : text;
                        size_t size;
                        const char *bytes = g_bytes_get_data(
                                        page_file_find(files, paths[i % G_N_ELEMENTS(paths)])->bytes, &size);

                        g_assert_nonnull(g_strstr_len(bytes, (ssize_t) size, last_line));
                }
        }
        view_done(&view);
}

static void test_seeds(void) {
        const unsigned n_seeds = g_getenv("QUPTIME_LONG") ? 300 : 18;
        Play play = {};

        for (unsigned seed = 1; seed <= n_seeds; seed++) {
                g_test_message("seed %u", seed);
                play.random = g_rand_new_with_seed(seed);
                play.disables = seed % 3 == 0;
                play.published = g_hash_table_new(g_str_hash, g_str_equal);
                begin(LEVEL_OWN);
                for (unsigned i = 0; i < N_ACTS; i++) {
                        act(&play);
                        for (unsigned n = pick(&play, 8); n > 0; n--) {
                                visit(&play);
                                cluster_play(pick(&play, 6000) * USEC_PER_MSEC);
                        }
                        visit(&play);
                }
                read_files(&play);
                end();
                g_hash_table_unref(play.published);
                g_rand_free(play.random);
        }
        for (PageStepKind kind = 0; kind <= STEP_UP; kind++)
                g_assert_cmpuint(play.n_kinds[kind], >, 0);
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, nullptr);
        g_test_add_func("/core/published-steps/example-of-the-header", test_example_of_the_header);
        g_test_add_func("/core/published-steps/upgrade-keeps-an-old-entry", test_upgrade_keeps_an_old_entry);
        g_test_add_func("/core/published-steps/work-that-ends-early", test_work_that_ends_early);
        g_test_add_func("/core/published-steps/window-with-a-past-start", test_window_with_a_past_start);
        g_test_add_func("/core/published-steps/disabled-while-down", test_disabled_while_down);
        g_test_add_func("/core/published-steps/seeds", test_seeds);
        return g_test_run();
}
