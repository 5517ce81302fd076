/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "effects/targets.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>

#include "base/names.h"
#include "cluster/changed-checks.h"
#include "core/target-plan.h"
#include "loop/journal.h"
#include "loop/timing.h"
#include "net/systemd.h"
#include "node/identity-files.h"

#define LIST_DELAY_USEC (2 * USEC_PER_SEC)
#define REVIEW_USEC (2 * USEC_PER_SEC) /* a state becomes stale without a commit */
#define STOP_USEC (MASTER_TARGET_DELAY_USEC / 3)

struct Targets {
        LocalNode *local;
        Systemd *systemd;
        char *directory; /* a target asserts that this contains a file of its name */
        sd_event_source *timer, *turn;

        Tenure tenure;
        usec_t master_at; /* from then on, the master's target is wanted */
        usec_t states_at; /* and those of the checks */
        Value *value;     /* that `wanted` was made of; NULL: no checks */
        GHashTable *wanted;
        usec_t review_at;

        GHashTable *active; /* as listed, plus the requests since */
        usec_t list_at;
        GQueue changes; /* names that are in only one of both sets */
        char *unit;     /* of the pending call */
        usec_t stop_by; /* for the master's target */
        bool may_be_master, failed;
        char *problem;
};

static void step(Targets *t);

/* ---- permits ---- */

static int permit(const Targets *t, const char *unit, bool allowed) {
        g_autofree char *path = g_build_filename(t->directory, unit, NULL);
        _cleanup_(closep) int fd = -1;

        if (!allowed) {
                (void) unlink(path);
                return 0;
        }
        (void) g_mkdir_with_parents(t->directory, 0700);
        fd = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
        return fd < 0 ? -errno : 0;
}

static void permit_none(const Targets *t) {
        g_autoptr(GDir) directory = g_dir_open(t->directory, 0, NULL);
        const char *unit;

        while (directory && (unit = g_dir_read_name(directory)))
                (void) permit(t, unit, /* allowed= */ false);
}

/* ---- what is to do ---- */

static void queue_difference(Targets *t, GHashTable *set, GHashTable *other) {
        GHashTableIter all;
        void *unit;

        for (g_hash_table_iter_init(&all, set); g_hash_table_iter_next(&all, &unit, NULL);)
                if (!g_hash_table_contains(other, unit) && !g_str_equal(unit, UNIT_MASTER))
                        g_queue_push_tail(&t->changes, g_strdup(unit));
}

/* Stops come first, so that a check is never both up and down. */
static void queue_changes(Targets *t) {
        g_queue_clear_full(&t->changes, g_free);
        queue_difference(t, t->active, t->wanted);
        queue_difference(t, t->wanted, t->active);
}

/* NULL: none */
static char *unit_of(const Value *value, const char *check_id) {
        const Check *check = value ? value_object(value, RECORD_CHECK, check_id) : NULL;

        return check ? target_of_check(check, value_object(value, RECORD_STATUS, check_id)) : NULL;
}

/* The end of knowledge is no recovery, so only the target of "up" needs a current state. */
static bool may_be_active(const Targets *t, const char *check_id) {
        const KnowledgeNow now = local_knowledge(t->local);
        const Knowledge known = knowledge_of_check(&now, check_id, /* ret_view= */ NULL);

        return known.state == CHECK_DOWN || known.doubt == DOUBT_NONE;
}

static void review_checks(Targets *t) {
        bool has_changed = false;
        size_t n;
        Record *const *checks = value_slice(t->value, RECORD_CHECK, &n);

        for (size_t i = 0; i < n; i++) {
                g_autofree char *unit = unit_of(t->value, checks[i]->id);

                if (unit && may_be_active(t, checks[i]->id))
                        has_changed |= g_hash_table_add(t->wanted, TAKE_PTR(unit));
                else if (unit)
                        has_changed |= g_hash_table_remove(t->wanted, unit);
        }
        if (has_changed)
                queue_changes(t);
}

/* Returns whether Targets.wanted has changed. All removals come first, because checks can swap names. */
static bool want_changed_checks(Targets *t, const Value *before) {
        g_autoptr(GPtrArray) added = g_ptr_array_new();
        g_autoptr(GPtrArray) ids = checks_with_changed_records(
                        before, t->value, RECORD_BIT(RECORD_CHECK) | RECORD_BIT(RECORD_STATUS));
        bool has_changed = false;

        FOREACH (const char, id, ids) {
                g_autofree char *old = unit_of(before, id), *unit = unit_of(t->value, id);

                if (g_strcmp0(old, unit) == 0)
                        continue;
                has_changed = true;
                if (old)
                        (void) g_hash_table_remove(t->wanted, old);
                if (unit && may_be_active(t, id))
                        g_ptr_array_add(added, TAKE_PTR(unit));
        }
        FOREACH (char, unit, added)
                (void) g_hash_table_add(t->wanted, unit);
        return has_changed;
}

static void want_checks(Targets *t, Value *value) {
        _cleanup_(value_unrefp) Value *before = t->value;

        t->value = value ? value_ref(value) : NULL;
        if (!value)
                g_hash_table_remove_all(t->wanted);
        if (!value || want_changed_checks(t, before) || !before)
                queue_changes(t);
}

static void plan(Targets *t, usec_t now) {
        LocalNode *local = t->local;
        const bool enabled = local->core && local->files->config->targets; /* a reset replaces node.yaml */
        Value *value;

        /* The states on disk may be weeks old. The node gets time to fetch the master's. */
        if (!enabled || core_is_removed(local->core))
                t->states_at = USEC_INFINITY;
        else if (*local_master(local))
                t->states_at = MIN(t->states_at, now + 2 * timing()->cluster.fetch_again);
        value = now >= t->states_at ? local->value : NULL;
        if (value != t->value)
                want_checks(t, value);
        if (value && now >= t->review_at) {
                t->review_at = now + REVIEW_USEC;
                review_checks(t);
        }

        t->master_at = tenure_update(&t->tenure, enabled && local_is_master(local), local_term(local), now,
                        timing()->master_target);
        t->stop_by = t->may_be_master && now < t->master_at ? MIN(t->stop_by, now + STOP_USEC)
                                                            : USEC_INFINITY;
}

/* ---- calls ---- */

static void list_soon(Targets *t) {
        t->list_at = MIN(t->list_at, now_boottime() + LIST_DELAY_USEC);
}

static void report(Targets *t, const char *reason) {
        list_soon(t);
        t->failed = true;
        if (t->problem)
                return;
        t->problem = g_strdup_printf("%s: %.*s", t->unit ?: "cannot ask systemd",
                        (int) strlen(reason) - g_str_has_suffix(reason, "."), reason);
        journal_event(EVENT_WARNING, NULL, "Cannot update the systemd targets: %s. Retrying.", t->problem);
}

static void on_listed(void *userdata, sd_bus_message *reply, const sd_bus_error *error) {
        Targets *t = userdata;
        const char *unit;

        if (error)
                report(t, error->message ?: error->name);
        else if (sd_bus_message_enter_container(reply, 'a', "(ssssssouso)") >= 0) {
                g_hash_table_remove_all(t->active);
                while (sd_bus_message_read(reply, "(ssssssouso)", &unit, NULL, NULL, NULL, NULL, NULL, NULL,
                                       NULL, NULL, NULL) > 0)
                        (void) g_hash_table_add(t->active, g_strdup(unit));
                t->may_be_master &=
                                g_hash_table_contains(t->active, UNIT_MASTER) || t->stop_by == USEC_INFINITY;
                t->failed = false;
                queue_changes(t);
        }
        step(t);
}

static void on_requested(void *userdata, sd_bus_message *reply, const sd_bus_error *error) {
        Targets *t = userdata;

        if (sd_bus_error_has_name(error, SYSTEMD_NAME ".TransactionIsDestructive"))
                list_soon(t);
        else if (error)
                report(t, error->message ?: error->name);
        else if (g_str_equal(t->unit, UNIT_MASTER) && !g_hash_table_contains(t->active, UNIT_MASTER))
                t->may_be_master = false;
        step(t);
}

static int request(Targets *t, char *unit_consumed) {
        bool start = !g_hash_table_remove(t->active, unit_consumed);
        int r;

        t->unit = unit_consumed;
        if (start)
                (void) g_hash_table_add(t->active, g_strdup(t->unit));
        r = permit(t, t->unit, start);
        if (r < 0)
                return r;

        /* With "replace", a start would cancel a pending stop of quptime.service. */
        r = systemd_call(t->systemd, NULL, start ? "StartUnit" : "StopUnit", on_requested, "ss", t->unit,
                        start ? "fail" : "replace");
        t->may_be_master |= r >= 0 && start && g_str_equal(t->unit, UNIT_MASTER);
        return r;
}

static int call_next(Targets *t, usec_t now) {
        g_clear_pointer(&t->unit, g_free);
        if ((now >= t->master_at) != g_hash_table_contains(t->active, UNIT_MASTER))
                return request(t, g_strdup(UNIT_MASTER));
        if (t->changes.head)
                return request(t, g_queue_pop_head(&t->changes));
        if (!t->failed)
                g_clear_pointer(&t->problem, g_free);
        if (now < t->list_at)
                return 0;

        t->list_at = USEC_INFINITY;
        return systemd_call(t->systemd, NULL, "ListUnitsByPatterns", on_listed, "asas", 1, "active", 3,
                        UNIT_MASTER, UNIT_UP_PREFIX "*.target", UNIT_DOWN_PREFIX "*.target");
}

/* ---- events ---- */

static int on_timer(sd_event_source *source, uint64_t usec, void *userdata) {
        step(userdata);
        return 0;
}

static int on_turn(sd_event_source *source, void *userdata) {
        return on_timer(source, 0, userdata);
}

static usec_t earlier(usec_t deadline, usec_t other, usec_t now) {
        return other > now ? MIN(deadline, other) : deadline;
}

static void step(Targets *t) {
        usec_t now = now_boottime(), deadline;
        int r;

        plan(t, now);
        if (now >= t->stop_by) {
                journal_event(EVENT_WARNING, NULL,
                                "Cannot stop " UNIT_MASTER ". Exiting, so that systemd stops it.");
                loop_quit(t->local->loop, EXIT_FAILURE);
                return;
        }
        r = systemd_is_busy(t->systemd) ? 0 : call_next(t, now);
        if (r < 0) {
                g_queue_clear_full(&t->changes, g_free); /* the next list restores them */
                report(t, g_strerror(-r));
        }

        deadline = systemd_is_busy(t->systemd) ? t->stop_by : MIN(t->stop_by, t->list_at);
        deadline = earlier(earlier(deadline, t->master_at, now), t->states_at, now);
        deadline = earlier(deadline, t->review_at, now);
        (void) timer_arm(t->local->event, &t->timer, deadline, TIMER_RELAXED, on_timer, t);
}

void targets_update(Targets *t) {
        if (t)
                (void) end_of_turn(t->local->event, &t->turn, on_turn, t);
}

static void on_outdated(void *userdata) {
        list_soon(userdata);
        targets_update(userdata);
}

/* A job may have failed, or an administrator may have stopped the target. */
static void on_changed(void *userdata, const char *unit, sd_bus_message *properties) {
        if (g_str_has_prefix(unit, "quptime-") && g_str_has_suffix(unit, ".target"))
                on_outdated(userdata);
}

/* ---- lifecycle ---- */

Targets *targets_new(LocalNode *local) {
        static const SystemdCallbacks callbacks = { .outdated = on_outdated, .changed = on_changed };
        Targets *t;

        if (!local->files->config->targets)
                return NULL;

        t = g_new(Targets, 1);
        *t = (Targets){
                .local = local,
                .systemd = systemd_new(local->event, &callbacks, t),
                .directory = g_build_filename(local->files->paths->runtime_dir, DIR_TARGETS, NULL),
                .wanted = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL),
                .active = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL),
                .states_at = USEC_INFINITY,
                .stop_by = USEC_INFINITY,
        };
        permit_none(t); /* left by a crash */
        targets_update(t);
        return t;
}

Targets *targets_free(Targets *t) {
        if (!t)
                return NULL;

        permit_none(t);
        (void) systemd_free(t->systemd);
        (void) sd_event_source_disable_unref(t->timer);
        (void) sd_event_source_disable_unref(t->turn);
        (void) value_unref(t->value);
        g_hash_table_unref(t->wanted);
        g_hash_table_unref(t->active);
        g_queue_clear_full(&t->changes, g_free);
        g_free(t->directory);
        g_free(t->unit);
        g_free(t->problem);
        g_free(t);
        return NULL;
}

void targets_restart(Targets *t) {
        if (!t)
                return;

        t->tenure = (Tenure){};
        t->states_at = USEC_INFINITY;
        targets_update(t);
}

const char *targets_problem(const Targets *t) {
        return t ? t->problem : NULL;
}
