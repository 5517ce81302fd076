/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A change of one check costs the same among many checks as among a few. The test counts messages, bytes,
 * written records, and the other checks that the cores read. To see the last, it moves each check to a
 * protected page of its own. */

#include <signal.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "alerts/change-warnings.h"
#include "cluster.h"

#define N_NODES 3
#define STEP_USEC (100 * USEC_PER_MSEC)
#define FEW 2
#define MANY 200

typedef struct Cost {
        size_t n_messages, n_bytes, n_writes, n_records, n_checks_read;
} Cost;

static Cost cost;

static struct {
        char *pages;
        size_t page_size;
        Record *records[N_NODES * MANY];
        void *objects[N_NODES * MANY];
        size_t n;
} trap;

static void on_fault(int signal_number, siginfo_t *info, void *context) {
        size_t i = (size_t) ((char *) info->si_addr - trap.pages) / trap.page_size;

        if (i >= trap.n)
                abort();
        cost.n_checks_read++;
        (void) mprotect(trap.pages + i * trap.page_size, trap.page_size, PROT_READ);
}

/* Before the cores have seen the record, because they keep pointers to its object. */
static void move_to_page(Record *record) {
        void *page = trap.pages + trap.n * trap.page_size;

        g_assert_cmpuint(trap.n, <, G_N_ELEMENTS(trap.records));
        trap.records[trap.n] = record_ref(record);
        trap.objects[trap.n++] = record->object;
        record->object = memcpy(page, record->object, sizeof(Check));
}

static void trap_open(void) {
        const struct sigaction action = { .sa_sigaction = on_fault, .sa_flags = SA_SIGINFO };

        trap.n = 0;
        trap.page_size = (size_t) sysconf(_SC_PAGESIZE);
        trap.pages = mmap(NULL, G_N_ELEMENTS(trap.records) * trap.page_size, PROT_READ | PROT_WRITE,
                        MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
        g_assert_true(trap.pages != MAP_FAILED);
        g_assert_cmpint(sigaction(SIGSEGV, &action, NULL), ==, 0);
}

static void trap_protect(int protection) {
        g_assert_cmpint(mprotect(trap.pages, trap.n * trap.page_size, protection), ==, 0);
}

static void trap_close(void) {
        for (size_t i = 0; i < trap.n; i++) {
                trap.records[i]->object = trap.objects[i];
                (void) record_unref(trap.records[i]);
        }
        g_assert_cmpint(munmap(trap.pages, G_N_ELEMENTS(trap.records) * trap.page_size), ==, 0);
}

static bool count(Host *host, const CoreEffect *effect) {
        const bool carries_change = effect->kind == CORE_SEND && strstr(effect->send.params, "subject");

        if (carries_change) {
                cost.n_messages++;
                cost.n_bytes += strlen(effect->send.params);
        }
        if (effect->kind != CORE_WRITE || !effect->write->delta)
                return false;

        cost.n_writes++;
        cost.n_records += effect->write->delta->ops->len;
        FOREACH (const DeltaOp, op, effect->write->delta->ops)
                if (op->kind == RECORD_CHECK && op->record && g_str_has_prefix(op->record->name, "other"))
                        move_to_page(op->record);
        return false;
}

static void add_others(unsigned n) {
        g_autoptr(GString) text = g_string_new("checks:\n");

        for (unsigned i = 0; i < n; i++)
                g_string_append_printf(text,
                                "  - {name: other-%u, type: tcp, target: 'db:1', interval: 1h, tags: [a]}\n",
                                i);
        assert_done(cluster_edit("checks: []\n", text->str));
}

static const struct {
        ChangeKind kind;
        const char *object_kind, *target, *body;
} steps[] = {
        { CHANGE_ADD, "check", NULL, "{'name':'subject','type':'tcp','target':'web:1','interval':'1h'}" },
        { CHANGE_EDIT, "check", "subject", "{'timeout':'3s'}" },
        { CHANGE_EDIT, "check", "subject", "{'disabled':true}" },
        { CHANGE_EDIT, "check", "subject", "{'disabled':false}" },
        { CHANGE_EDIT, "check", "subject", "{'name':'subject-2'}" },
        { CHANGE_ADD, "check", NULL, "{'name':'subject-job','type':'beat','every':'1h'}" },
        { CHANGE_EDIT, "check", "subject-job", "{'depends_on':['subject-2']}" },
        { CHANGE_ADD, "window", NULL, "{'name':'work','checks':['subject-2'],'duration':'1h'}" },
        { CHANGE_REMOVE, "check", "subject-2", NULL },
};

/* Once a second, the master looks for stale votes in all checks. That does not depend on changes. */
static void play_past_sweep(void) {
        cluster_play(5 * SEC);
        cost = (Cost){};
        trap_protect(PROT_NONE);
        for (usec_t played = 0; played < SEC && cost.n_checks_read == 0; played += STEP_USEC)
                cluster_play(STEP_USEC);
}

static Cost measure_step(size_t i) {
        _cleanup_(value_unrefp) Value *before = NULL;
        g_autoptr(GPtrArray) warnings = diagnostic_list_new();
        Change *change = change_new();

        change->id = g_strdup_printf("step-%zu", i);
        change->kind = steps[i].kind;
        change->object_kind = g_strdup(steps[i].object_kind);
        change->target = g_strdup(steps[i].target);
        change->body = g_strdelimit(g_strdup(steps[i].body ?: ""), "'", '"');
        play_past_sweep();
        before = value_ref((Value *) cluster_value());

        cost = (Cost){};
        trap_protect(PROT_NONE);
        core_submit(cluster.hosts[0].core, cluster_now(), change, cluster.now + SEC);
        cluster_play(STEP_USEC);
        change_warn_committed(before, (Value *) cluster_value(), cluster_now().realtime, warnings);
        trap_protect(PROT_READ);
        assert_done(cluster.outcome);
        g_assert_cmpuint(value_meta(cluster_value())->version, ==, value_meta(before)->version + 1);
        return cost;
}

static void measure(unsigned n_others, Cost *ret) {
        trap_open();
        cluster_options.intercept = count;
        cluster_begin(N_NODES);
        add_others(n_others);
        cluster_play(20 * SEC);
        g_assert_cmpuint(trap.n, ==, N_NODES * n_others);
        for (size_t i = 0; i < G_N_ELEMENTS(steps); i++)
                ret[i] = measure_step(i);
        cluster_end();
        trap_close();
}

static void test_one_check(void) {
        Cost few[G_N_ELEMENTS(steps)], many[G_N_ELEMENTS(steps)];

        measure(FEW, few);
        measure(MANY, many);
        for (size_t i = 0; i < G_N_ELEMENTS(steps); i++) {
                g_test_message("step %zu: %zu messages, %zu bytes, %zu writes, %zu records, %zu checks read",
                                i, many[i].n_messages, many[i].n_bytes, many[i].n_writes, many[i].n_records,
                                many[i].n_checks_read);
                g_assert_cmpuint(few[i].n_messages, >=, N_NODES - 1);
                g_assert_cmpuint(many[i].n_messages, ==, few[i].n_messages);
                g_assert_cmpuint(many[i].n_writes, ==, few[i].n_writes);
                g_assert_cmpuint(many[i].n_records, ==, few[i].n_records);
                g_assert_cmpuint(many[i].n_checks_read, ==, 0);
                /* Some numbers have more digits. */
                g_assert_cmpuint(many[i].n_bytes, <=, few[i].n_bytes + 16 * few[i].n_messages);
        }
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/cost/one-check", test_one_check);
        return g_test_run();
}
