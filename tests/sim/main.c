/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include "scripts.h"

#define JOBS_MAX 64
#define CPU_MAX_SEC 300 /* of one seed: one that never ends is a failed one */
#define TAIL_LINES 40
#define SHORT_SEEDS 350
#define LONG_SEEDS 2000
#define NEW_SEEDS 10000

typedef struct Job {
        pid_t pid;
        uint64_t seed;
} Job;

/* Each seed in a process of its own: a crash is a failed seed, and none disturbs another. */
static pid_t start(uint64_t seed, const Script *script, bool tell) {
        g_autofree char *summary = NULL;
        bool good;
        pid_t pid;

        (void) fflush(NULL);
        pid = fork();
        if (pid < 0) {
                perror("fork");
                exit(EXIT_FAILURE);
        }
        if (pid > 0)
                return pid;

        (void) setrlimit(RLIMIT_CPU, &(struct rlimit){ CPU_MAX_SEC, CPU_MAX_SEC });
        good = sim_one(seed, script, SIM_SILENT, &summary) != SIM_FAILED;
        if (!good) {
                g_autofree char *again = NULL;

                (void) sim_one(seed, script, TAIL_LINES, &again);
        }
        if (!good || tell)
                printf("seed %" G_GUINT64_FORMAT ": %s: %s\n", seed, good ? "ok" : "FAILED", summary);
        (void) fflush(NULL);
        g_clear_pointer(&summary, g_free);
        _exit(good ? EXIT_SUCCESS : EXIT_FAILURE);
}

/* waits for one of them; returns whether it was good */
static bool reap(Job *jobs, unsigned *n_jobs) {
        uint64_t seed = 0;
        int status = 0;
        pid_t pid = waitpid(-1, &status, 0);

        for (unsigned i = 0; i < *n_jobs; i++)
                if (jobs[i].pid == pid) {
                        seed = jobs[i].seed;
                        jobs[i] = jobs[--*n_jobs];
                        break;
                }
        if (WIFSIGNALED(status))
                printf("seed %" G_GUINT64_FORMAT ": FAILED: killed by signal %d\n", seed, WTERMSIG(status));
        return WIFEXITED(status) && WEXITSTATUS(status) == EXIT_SUCCESS;
}

static int run_seeds(uint64_t first, uint64_t last, const Script *script, unsigned n_at_once,
                uint64_t n_enough, bool tell) {
        uint64_t n_failed = 0, n_done = 0, seed = first;
        Job jobs[JOBS_MAX];
        unsigned n_jobs = 0;
        bool has_read_all;

        findings_begin();
        while (seed <= last || n_jobs > 0) {
                if (seed <= last && n_failed >= n_enough)
                        last = seed - 1;
                if (seed <= last && n_jobs < n_at_once) {
                        jobs[n_jobs++] = (Job){ .pid = start(seed, script, tell), .seed = seed };
                        seed++;
                        continue;
                }
                n_failed += !reap(jobs, &n_jobs);
                if (++n_done % 500 == 0 && n_done < last - first + 1)
                        printf("%" G_GUINT64_FORMAT " seeds so far, %" G_GUINT64_FORMAT " failed\n", n_done,
                                        n_failed);
        }
        if (n_failed > 0)
                printf("to see one again as a play: tools/sim --seed N%s%s\n", script ? " --scene " : "",
                                script ? script->name : "");
        has_read_all = n_done < FINDINGS_SEEDS_MIN || findings_are_complete(tell);
        printf("%" G_GUINT64_FORMAT " passed, %" G_GUINT64_FORMAT " failed\n", n_done - n_failed, n_failed);
        return n_failed || !has_read_all ? EXIT_FAILURE : EXIT_SUCCESS;
}

static int run_one(uint64_t seed, const Script *script) {
        g_autofree char *summary = NULL;
        bool good = sim_one(seed, script, SIM_ALL, &summary) != SIM_FAILED;

        printf("seed %" G_GUINT64_FORMAT ": %s: %s\n", seed, good ? "ok" : "FAILED", summary);
        return good ? EXIT_SUCCESS : EXIT_FAILURE;
}

/* Tells the first seed whose faults leave a cluster that suits the scene. */
static int run_scene(const Script *script) {
        for (uint64_t seed = 1; seed <= SHORT_SEEDS; seed++) {
                g_autofree char *summary = NULL;

                if (sim_one(seed, script, SIM_SILENT, &summary) != SIM_PASSED_WITHOUT_SCENE)
                        return run_one(seed, script);
        }
        fprintf(stderr, "No fixed seed suits the scene %s.\n", script->name);
        return EXIT_FAILURE;
}

static uint64_t last_fixed_seed(void) {
        return g_getenv("QUPTIME_LONG") ? LONG_SEEDS : SHORT_SEEDS;
}

/* "A.." ends with the last fixed seed. */
static bool read_range(const char *text, uint64_t *ret_first, uint64_t *ret_last) {
        char *end = NULL;

        *ret_first = *ret_last = strtoull(text, &end, 10);
        if (strcmp(end, "..") == 0) {
                *ret_last = last_fixed_seed();
                end += 2;
        } else if (strncmp(end, "..", 2) == 0)
                *ret_last = strtoull(end + 2, &end, 10);
        return end > text && !*end && *ret_first > 0 && *ret_first <= *ret_last;
}

/* New seeds start from the clock, so no two runs explore the same ones. */
static void choose_range(bool explore, uint64_t *ret_first, uint64_t *ret_last) {
        *ret_first = explore ? (uint64_t) (g_get_real_time() / G_USEC_PER_SEC) * NEW_SEEDS + 1 : 1;
        *ret_last = *ret_first - 1 + (explore ? NEW_SEEDS : last_fixed_seed());
        printf("seeds %" G_GUINT64_FORMAT "..%" G_GUINT64_FORMAT "\n", *ret_first, *ret_last);
}

int main(int argc, char **argv) {
        g_autofree char *seeds = NULL, *scene = NULL;
        const Script *script = NULL;
        gint64 seed = 0;
        gint jobs = (gint) g_get_num_processors();
        gint64 enough = G_MAXINT64;
        gboolean tell = FALSE, list = FALSE, explore = FALSE;
        GOptionEntry options[] = {
                { "seed", 0, 0, G_OPTION_ARG_INT64, &seed, "Play this seed and tell all that happens", "N" },
                { "seeds", 0, 0, G_OPTION_ARG_STRING, &seeds, "Play these seeds (default: 1..350)", "A..B" },
                { "explore", 0, 0, G_OPTION_ARG_NONE, &explore, "Play 10,000 new seeds", NULL },
                { "scene", 0, 0, G_OPTION_ARG_STRING, &scene, "End each play with this scene", "NAME" },
                { "scenes", 0, 0, G_OPTION_ARG_NONE, &list, "List the scenes", NULL },
                { "jobs", 0, 0, G_OPTION_ARG_INT, &jobs, "How many at once (default: processors)", "N" },
                { "enough", 0, 0, G_OPTION_ARG_INT64, &enough, "End when so many have failed", "N" },
                { "tell", 0, 0, G_OPTION_ARG_NONE, &tell, "A line for every seed", NULL },
                { NULL },
        };
        g_autoptr(GOptionContext) context = g_option_context_new("- simulate clusters");
        g_autoptr(GError) error = NULL;
        uint64_t first, last;

        (void) setvbuf(stdout, NULL, _IOLBF, 0);
        g_option_context_add_main_entries(context, options, NULL);
        if (!g_option_context_parse(context, &argc, &argv, &error)) {
                fprintf(stderr, "%s\n", error->message);
                return 2;
        }
        if (argc > 1) {
                fprintf(stderr, "Unknown argument %s\n", argv[1]);
                return 2;
        }
        if (list) {
                scripts_print();
                return EXIT_SUCCESS;
        }
        script = scene ? script_find(scene) : NULL;
        if (scene && !script) {
                fprintf(stderr, "There is no scene \"%s\". List them with --scenes.\n", scene);
                return 2;
        }
        if (seed > 0)
                return run_one((uint64_t) seed, script);
        if (script && !seeds && !explore)
                return run_scene(script);
        if (!seeds)
                choose_range(explore, &first, &last);
        else if (!read_range(seeds, &first, &last)) {
                fprintf(stderr, "--seeds takes N or A..B, from 1 on\n");
                return 2;
        }
        return run_seeds(first, last, script, (unsigned) CLAMP(jobs, 1, JOBS_MAX), (uint64_t) enough, tell);
}
