/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "applet/notifications.h"

#include <string.h>

#include "applet/grouped.h"
#include "applet/slots.h"
#include "applet/text.h"
#include "base/limits.h"
#include "base/list.h"

#define ID_DOWN "down" /* for many checks */
#define ID_UP "up"
#define ID_CONNECTION "connection"
#define ID_QUORUM "quorum"
#define CONNECTION_GRACE_USEC (10 * USEC_PER_SEC)

/* What may be said of a check. */
typedef enum Phase {
        PHASE_NOTHING, /* it is unknown, or held */
        PHASE_DOWN,
        PHASE_SAME, /* RECOVERED waits, or the daemon has not judged the outage yet: what was said stays */
        PHASE_UP
} Phase;

/* A check that is down, or of which a notification has spoken. */
typedef struct Entry {
        Phase wanted;
        usec_t due_usec;        /* for `wanted` */
        usec_t same_until_usec; /* an outage that begins later is another one; the cluster's time */
        char *episode;          /* Row.episode, which says it better */
        usec_t worse_usec;      /* the last Row.worse_usec that was not 0 */
        Phase shown;            /* never PHASE_SAME */
        bool awaits_up;         /* it was reported down, and not yet up */
        char *id;
        bool has_news;     /* for a notification that may name it already */
        char *name;        /* in the notification of its slot */
        OutageKind outage; /* in the title of that notification */
} Entry;

/* A notification whose end is announced too. */
typedef enum TroubleState { TROUBLE_NOT_SHOWN, TROUBLE_SHOWN, TROUBLE_SAYS_OVER } TroubleState;

/* A notification for several checks or problems. */
typedef struct Group {
        char *members;     /* from members_of(); NULL: it is not shown */
        usec_t again_usec; /* when it may be sent again */
} Group;

struct Notifications {
        const NotificationSink *sink;
        void *userdata;
        GHashTable *entries; /* ID of a check -> Entry */
        Slots *slots;
        Group problems[_PROBLEM_KIND_MAX];
        Group down;
        TroubleState connection, quorum;
        DaemonAbsence absence;
        usec_t absence_due_usec; /* 0: the daemon answers */
        bool has_started;        /* a current board was seen */

        usec_t window_end_usec;
        unsigned n_in_window;

        GPtrArray *up_ids; /* of the checks that ID_UP counts; empty: it is not shown */
        unsigned n_up;     /* that ID_UP counts in this burst */
        GString *up_names; /* of the first few of them */

        /* of the running update */
        const Board *board;
        usec_t now_usec;
        usec_t next_usec;
};

static void show(Notifications *notifications, Notification notification) {
        g_autofree char *title = shown_notification(notification.title);
        g_autofree char *body = shown_notification(notification.body);

        notification.title = title;
        notification.body = body;
        notifications->sink->show(notifications->userdata, &notification);
}

static void withdraw(Notifications *notifications, const char *id) {
        notifications->sink->withdraw(notifications->userdata, id);
}

/* If the time has not come, the caller is asked to return then. */
static bool is_due(Notifications *notifications, usec_t due_usec) {
        if (due_usec > notifications->now_usec)
                notifications->next_usec = MIN(notifications->next_usec, due_usec);
        return due_usec <= notifications->now_usec;
}

/* ---- the connection and the quorum ---- */

static void forget_trouble(Notifications *notifications, const char *id, TroubleState *state) {
        if (*state != TROUBLE_NOT_SHOWN)
                withdraw(notifications, id);
        *state = TROUBLE_NOT_SHOWN;
}

static void begin_trouble(Notifications *notifications, const char *id, TroubleState *state,
                const Trouble *trouble, Urgency urgency) {
        if (*state != TROUBLE_SHOWN)
                show(notifications, (Notification){ id, trouble->title, trouble->text, urgency });
        *state = TROUBLE_SHOWN;
}

static void end_trouble(
                Notifications *notifications, const char *id, TroubleState *state, const char *title) {
        if (*state != TROUBLE_SHOWN)
                return;
        show(notifications, (Notification){ .id = id, .title = title, .urgency = URGENCY_NORMAL });
        *state = TROUBLE_SAYS_OVER;
}

/* The trouble has no title while the applet connects. */
static void lack_connection(Notifications *notifications) {
        const Summary *summary = &notifications->board->summary;
        const Trouble *trouble = &summary->troubles[TROUBLE_CONNECTION];
        const bool is_new =
                        notifications->absence_due_usec == 0 || notifications->absence != summary->absence;

        /* That this computer has gone offline too is no recovery. */
        if (notifications->connection == TROUBLE_SHOWN && notifications->absence == ABSENCE_NO_ANSWER)
                return;
        if (is_new) {
                forget_trouble(notifications, ID_CONNECTION, &notifications->connection);
                notifications->absence = summary->absence;
                notifications->absence_due_usec = notifications->now_usec + CONNECTION_GRACE_USEC;
        }
        if (!is_due(notifications, notifications->absence_due_usec) || !trouble->title)
                return;
        begin_trouble(notifications, ID_CONNECTION, &notifications->connection, trouble,
                        summary->absence == ABSENCE_NO_ANSWER ? URGENCY_URGENT : URGENCY_QUIET);
        if (notifications->quorum == TROUBLE_SAYS_OVER)
                forget_trouble(notifications, ID_QUORUM, &notifications->quorum);
}

/* A daemon that is back monitors nothing until it has a quorum. So the lost connection counts until then, or
 * until "No quorum" replaces it. */
static void lack_quorum(Notifications *notifications) {
        const Board *board = notifications->board;

        if (board->n_due[PROBLEM_NO_QUORUM] > 0)
                begin_trouble(notifications, ID_QUORUM, &notifications->quorum,
                                &board->summary.troubles[TROUBLE_QUORUM], URGENCY_URGENT);
        if (notifications->quorum == TROUBLE_SHOWN) {
                forget_trouble(notifications, ID_CONNECTION, &notifications->connection);
                notifications->absence_due_usec = 0;
        }
}

static void update_troubles(Notifications *notifications) {
        const Summary *summary = &notifications->board->summary;

        if (!notifications->board->is_current) {
                lack_connection(notifications);
                return;
        }
        if (notifications->absence != ABSENCE_NO_ANSWER) { /* that was quiet, and so is its end */
                forget_trouble(notifications, ID_CONNECTION, &notifications->connection);
                notifications->absence = ABSENCE_NO_ANSWER;
                notifications->absence_due_usec = 0;
        }
        if (summary->troubles[TROUBLE_QUORUM].title) {
                lack_quorum(notifications);
                return;
        }
        notifications->absence_due_usec = 0;
        end_trouble(notifications, ID_CONNECTION, &notifications->connection,
                        summary->is_alone ? "Monitoring has resumed" : "The connection is restored");
        end_trouble(notifications, ID_QUORUM, &notifications->quorum, "The quorum is restored");
}

/* ---- groups ---- */

static int compare_ids(const void *a, const void *b) {
        return strcmp(*(char *const *) a, *(char *const *) b);
}

/* One text for a set of IDs; NULL: the set is empty. */
static char *members_of(const GPtrArray *ids) {
        g_autoptr(GPtrArray) sorted = g_ptr_array_new();

        FOREACH (char, id, ids)
                g_ptr_array_add(sorted, id);
        g_ptr_array_sort(sorted, compare_ids);
        g_ptr_array_add(sorted, NULL);
        return ids->len > 0 ? g_strjoinv("\n", (char **) sorted->pdata) : NULL;
}

/* Withdraws an empty group. Returns true if the caller must show it now. */
static bool update_group(Notifications *notifications, Group *group, const char *id, const GPtrArray *ids) {
        g_autofree char *members = members_of(ids);

        if (g_strcmp0(members, group->members) == 0)
                return false;
        if (members && !is_due(notifications, group->again_usec))
                return false;
        if (members)
                group->again_usec = notifications->now_usec + NOTIFICATIONS_WINDOW_USEC;
        else
                withdraw(notifications, id);
        g_free(group->members);
        group->members = TAKE_PTR(members);
        return group->members;
}

/* ---- problems other than outages ---- */

static void update_problems(Notifications *notifications, ProblemKind kind) {
        _cleanup_(grouped_done) Grouped grouped;
        g_autoptr(GPtrArray) ids = g_ptr_array_new();

        grouped_init(&grouped, notifications->board, kind);
        FOREACH (const Problem, problem, grouped.problems)
                g_ptr_array_add(ids, problem->id);
        if (update_group(notifications, &notifications->problems[kind], grouped_id(kind), ids))
                show(notifications, (Notification){ grouped_id(kind), grouped.title, grouped.body,
                                                    grouped.is_critical ? URGENCY_URGENT : URGENCY_NORMAL,
                                                    grouped.check_id });
}

/* ---- the notification of one incident ---- */

static void on_slot_shown(void *userdata, const Notification *notification) {
        show(userdata, *notification);
}

static void on_slot_withdrawn(void *userdata, const char *id) {
        withdraw(userdata, id);
}

static void remember_title(Entry *entry, const Row *row) {
        g_free(entry->name);
        entry->name = g_strdup(row->name);
        entry->outage = row->outage;
}

/* The check was renamed, or a server has changed between findings and silence. It has neither for a moment
 * before it comes up. A daemon with Row.worse_usec says itself when a silence is due. */
static bool is_title_outdated(const Entry *entry, const Row *row) {
        if (!g_str_equal(entry->name, row->name))
                return true;
        if (entry->outage == OUTAGE_SLOW) /* the site has stopped answering */
                return row->outage == OUTAGE_DOWN;
        if (entry->outage == OUTAGE_FINDINGS)
                return row->outage == OUTAGE_SILENT && row->worse_usec == 0;
        return row->outage == OUTAGE_FINDINGS;
}

/* ---- the notifications of many checks ---- */

static void forget_up(Notifications *notifications) {
        if (notifications->up_ids->len > 0)
                withdraw(notifications, ID_UP);
        g_ptr_array_set_size(notifications->up_ids, 0);
        notifications->n_up = 0;
}

static bool are_still_up(const Notifications *notifications) {
        FOREACH (const char, id, notifications->up_ids) {
                const Row *row = board_find(notifications->board, id);

                if (!row || row->state != ROW_UP)
                        return false;
        }
        return true;
}

static void show_up(Notifications *notifications, const GPtrArray *rows) {
        const bool is_update = notifications->n_up > 0;
        g_autofree char *title = NULL;

        if (!is_update) {
                g_string_truncate(notifications->up_names, 0);
                g_ptr_array_set_size(notifications->up_ids, 0);
        }
        FOREACH (const Row, row, rows) {
                grouped_append_name(notifications->up_names, notifications->n_up++, row->name);
                g_ptr_array_add(notifications->up_ids, g_strdup(row->id));
        }
        title = checks_are(notifications->n_up, "up again");
        show(notifications, (Notification){ .id = ID_UP,
                                            .title = title,
                                            .body = notifications->up_names->str,
                                            .urgency = is_update ? URGENCY_QUIET : URGENCY_NORMAL });
}

static bool is_in_down(const Notifications *notifications, const Entry *entry) {
        return entry->shown == PHASE_DOWN && !slots_have(notifications->slots, entry->id);
}

/* The IDs of the checks that ID_DOWN counts. */
static GPtrArray *list_down(Notifications *notifications) {
        GPtrArray *ids = g_ptr_array_new();
        GHashTableIter iter;
        const Entry *entry;
        char *id;

        g_hash_table_iter_init(&iter, notifications->entries);
        while (g_hash_table_iter_next(&iter, (void **) &id, (void **) &entry))
                if (is_in_down(notifications, entry) && board_find(notifications->board, id))
                        g_ptr_array_add(ids, id);
        return ids;
}

/* is_all: no other notification is about an outage */
static char *down_title(const GPtrArray *rows, bool is_all) {
        const OutageTally tally = rows_tally(rows);

        if (outage_tally_is_plain(tally))
                return checks_are(tally.n, is_all ? "down" : "also down");
        return outage_title(tally, ((const Row *) rows->pdata[0])->name);
}

/* remark: precedes the names; may be NULL */
static void show_down(Notifications *notifications, const GPtrArray *ids, const char *remark) {
        g_autoptr(GPtrArray) rows = g_ptr_array_new(), open = g_ptr_array_new_null_terminated(0, NULL, TRUE);
        g_autoptr(GString) body = g_string_new(remark);
        g_autofree char *title = NULL, *findings = NULL;
        unsigned n = 0;

        FOREACH (const char, id, ids)
                g_ptr_array_add(rows, board_find(notifications->board, id));
        g_ptr_array_sort(rows, row_compare_items);
        if (remark)
                g_string_append_c(body, ' ');
        FOREACH (const Row, row, rows) {
                grouped_append_name(body, n++, row->name);
                if (row->state == ROW_DOWN)
                        g_ptr_array_add(open, row->id);
        }

        findings = rows_findings_text(rows);
        if (*findings)
                g_string_append_printf(body, ". %s", findings);
        title = down_title(rows, /* is_all= */ open->len == notifications->board->down->len);
        show(notifications,
                        (Notification){ ID_DOWN, title, body->str, URGENCY_URGENT,
                                        .acknowledge = open->len > 0 && open->len <= CHANGE_AFFECTED_MAX
                                                                       ? (const char *const *) open->pdata
                                                                       : NULL });
}

static void update_down(Notifications *notifications) {
        g_autoptr(GPtrArray) ids = list_down(notifications);

        if (update_group(notifications, &notifications->down, ID_DOWN, ids))
                show_down(notifications, ids, /* remark= */ NULL);
}

/* ---- checks ---- */

static void entry_free(void *data) {
        Entry *entry = data;

        g_free(entry->name);
        g_free(entry->episode);
        g_free(entry->id);
        g_free(entry);
}

static Phase phase_of(const Row *row) {
        static const Phase of_outage[] = {
                [ROW_NOT_DUE] = PHASE_NOTHING, [ROW_DUE] = PHASE_DOWN, [ROW_NOT_LISTED] = PHASE_SAME
        };

        if (row->state == ROW_DOWN)
                return of_outage[row->due];
        if (row->state == ROW_UP)
                return row_has_hold(row, HOLD_RECOVERING) ? PHASE_SAME : PHASE_UP;
        return PHASE_NOTHING;
}

/* The end of an outage may have passed unseen, for example during sleep. */
static bool is_another_outage(Entry *entry, const Row *row, Phase phase) {
        const usec_t limit_usec = usec_add(entry->same_until_usec, NOTIFICATIONS_SETTLE_USEC);
        g_autofree char *before = NULL;

        if (phase == PHASE_SAME && row->state == ROW_UP)
                entry->same_until_usec = row->recovery_usec;
        if (phase != PHASE_DOWN)
                return false;

        before = entry->episode;
        entry->episode = g_strdup(row->episode);
        entry->same_until_usec = row->since_usec;
        return before && row->episode ? !g_str_equal(before, row->episode) : row->since_usec > limit_usec;
}

static bool has_got_worse(Entry *entry, const Row *row, Phase phase) {
        const usec_t before = entry->worse_usec;

        if (phase != PHASE_DOWN || row->worse_usec == 0)
                return false;
        entry->worse_usec = row->worse_usec;
        return before > 0 && before != row->worse_usec;
}

/* Notes the phase. Returns false if the entry is no longer needed. */
static bool observe(Notifications *notifications, Entry *entry, const Row *row) {
        const Phase phase = row ? phase_of(row) : PHASE_NOTHING;
        /* Without the daemon's word on this outage, the dependency may be found down only later. */
        const bool awaits_cause = phase == PHASE_DOWN && row->has_dependencies && !row->episode;
        const usec_t wait = awaits_cause ? NOTIFICATIONS_DEPENDENT_USEC : NOTIFICATIONS_SETTLE_USEC;
        const bool is_another = row && is_another_outage(entry, row, phase);
        const bool is_worse = row && has_got_worse(entry, row, phase);
        const bool is_news = is_another || is_worse;

        if (phase != entry->wanted || is_news)
                entry->due_usec = notifications->now_usec + (notifications->has_started ? wait : 0);
        entry->wanted = phase;
        if (!row || row->state == ROW_DISABLED)
                entry->awaits_up = false;
        if (phase == PHASE_NOTHING || is_news || (phase == PHASE_DOWN && entry->shown == PHASE_UP)) {
                if (is_news && is_in_down(notifications, entry) &&
                                notifications->down.members) /* the same names need a new banner */
                        *notifications->down.members = '\0';
                slots_remove(notifications->slots, entry->id);
                entry->has_news |= entry->shown == PHASE_DOWN;
                entry->shown = PHASE_NOTHING;
        }
        return phase == PHASE_DOWN || entry->awaits_up || slots_have(notifications->slots, entry->id);
}

/* Returns true if the phase needs a banner now. */
static bool settle(Notifications *notifications, Entry *entry, const Row *row) {
        if (entry->wanted == PHASE_SAME)
                return false;
        if (entry->wanted != entry->shown)
                return is_due(notifications, entry->due_usec);
        if (slots_have(notifications->slots, entry->id) && is_title_outdated(entry, row)) {
                remember_title(entry, row);
                slots_renew(notifications->slots, entry->id);
        }
        return false;
}

/* Returns the rows that need a banner, in order. */
static GPtrArray *find_due(Notifications *notifications) {
        GPtrArray *due = g_ptr_array_new();
        GHashTableIter iter;
        const char *id;
        Entry *entry;

        FOREACH (const Row, row, notifications->board->down)
                if (row->due == ROW_DUE && !g_hash_table_contains(notifications->entries, row->id)) {
                        entry = g_memdup2(&(Entry){ .id = g_strdup(row->id) }, sizeof(Entry));
                        g_hash_table_insert(notifications->entries, entry->id, entry);
                }

        g_hash_table_iter_init(&iter, notifications->entries);
        while (g_hash_table_iter_next(&iter, (void **) &id, (void **) &entry)) {
                Row *row = board_find(notifications->board, id);

                if (!observe(notifications, entry, row))
                        g_hash_table_iter_remove(&iter);
                else if (row && settle(notifications, entry, row))
                        g_ptr_array_add(due, row);
        }
        g_ptr_array_sort(due, row_compare_items);
        return due;
}

/* How many notifications these rows would add. */
static unsigned count_incidents(const Notifications *notifications, const GPtrArray *due) {
        g_autoptr(GHashTable) incidents = g_hash_table_new(g_str_hash, g_str_equal);

        FOREACH (const Row, row, due)
                if (!slots_can_join(notifications->slots, row))
                        (void) g_hash_table_add(incidents, row->incident ?: row->id);
        return g_hash_table_size(incidents);
}

static void announce(Notifications *notifications, const GPtrArray *due) {
        const bool continues = notifications->now_usec < notifications->window_end_usec;
        g_autoptr(GPtrArray) up = g_ptr_array_new();
        bool are_few;

        if (!continues) {
                notifications->window_end_usec = notifications->now_usec + NOTIFICATIONS_WINDOW_USEC;
                notifications->n_in_window = 0;
                notifications->n_up = 0;
        }
        notifications->n_in_window += count_incidents(notifications, due);
        are_few = notifications->n_in_window <= (notifications->has_started ? NOTIFICATIONS_AT_ONCE : 1);
        if (!are_few) /* a burst lasts until there is a pause */
                notifications->window_end_usec = notifications->now_usec + NOTIFICATIONS_WINDOW_USEC;

        FOREACH (Row, row, due) {
                Entry *entry = g_hash_table_lookup(notifications->entries, row->id);
                const bool is_down = entry->wanted == PHASE_DOWN;

                entry->shown = entry->wanted;
                entry->awaits_up = is_down;
                if (is_down)
                        forget_up(notifications);
                if ((are_few || slots_can_join(notifications->slots, row)) &&
                                slots_add(notifications->slots, row)) {
                        remember_title(entry, row);
                        if (entry->has_news)
                                slots_renew(notifications->slots, entry->id);
                        entry->has_news = false;
                        continue;
                }
                slots_remove(notifications->slots, entry->id);
                if (!is_down)
                        g_ptr_array_add(up, row);
        }
        if (up->len > 0)
                show_up(notifications, up);
}

usec_t notifications_update(Notifications *notifications, const Board *board, usec_t now_usec) {
        g_autoptr(GPtrArray) due = NULL;

        notifications->board = board;
        notifications->now_usec = now_usec;
        notifications->next_usec = USEC_INFINITY;
        update_troubles(notifications);
        /* Old rows say nothing new. But a node that was reset has no checks, and that is known. */
        if (!board->is_current && g_hash_table_size(board->by_id) > 0)
                return notifications->next_usec;

        if (!are_still_up(notifications))
                forget_up(notifications);
        due = find_due(notifications);
        if (due->len > 0)
                announce(notifications, due);
        (void) is_due(notifications, slots_update(notifications->slots, board, now_usec));
        update_down(notifications);
        for (ProblemKind kind = 0; kind < _PROBLEM_KIND_MAX; kind++)
                if (kind != PROBLEM_NO_QUORUM)
                        update_problems(notifications, kind);
        if (!notifications->has_started)
                notifications->n_in_window = 0;
        notifications->has_started |= board->is_current;
        return notifications->next_usec;
}

bool notifications_repeat(Notifications *notifications, const char *const *check_ids, const char *text) {
        const bool has_slot = slots_repeat(notifications->slots, notifications->board, check_ids, text);
        bool has_group = false;

        for (const char *const *id = check_ids; *id; id++) {
                const Entry *entry = g_hash_table_lookup(notifications->entries, *id);

                has_group |= entry && board_find(notifications->board, *id) &&
                             is_in_down(notifications, entry);
        }
        if (has_group) {
                g_autoptr(GPtrArray) ids = list_down(notifications);

                show_down(notifications, ids, text);
        }
        return has_slot || has_group;
}

/* ---- lifecycle ---- */

static void withdraw_all(Notifications *notifications) {
        for (ProblemKind kind = 0; kind < _PROBLEM_KIND_MAX; kind++)
                withdraw(notifications, grouped_id(kind));
        withdraw(notifications, ID_CONNECTION);
        withdraw(notifications, ID_QUORUM);
        withdraw(notifications, ID_DOWN);
        withdraw(notifications, ID_UP);
}

Notifications *notifications_new(const NotificationSink *sink, void *userdata) {
        static const NotificationSink of_slots = { on_slot_shown, on_slot_withdrawn };
        Notifications *notifications = g_new0(Notifications, 1);

        notifications->sink = sink;
        notifications->userdata = userdata;
        notifications->entries = g_hash_table_new_full(g_str_hash, g_str_equal, NULL, entry_free);
        notifications->slots = slots_new(&of_slots, notifications);
        notifications->up_ids = g_ptr_array_new_with_free_func(g_free);
        notifications->up_names = g_string_new(NULL);
        withdraw_all(notifications);
        return notifications;
}

Notifications *notifications_free(Notifications *notifications) {
        if (!notifications)
                return NULL;

        withdraw_all(notifications);
        (void) slots_free(notifications->slots);
        g_hash_table_unref(notifications->entries);
        for (ProblemKind kind = 0; kind < _PROBLEM_KIND_MAX; kind++)
                g_free(notifications->problems[kind].members);
        g_ptr_array_unref(notifications->up_ids);
        g_string_free(notifications->up_names, /* free_segment= */ TRUE);
        g_free(notifications->down.members);
        g_free(notifications);
        return NULL;
}
