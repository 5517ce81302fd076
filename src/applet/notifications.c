/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "applet/notifications.h"

#include <string.h>

#include "applet/text.h"
#include "base/limits.h"
#include "base/list.h"

#define ID_DOWN "down" /* for many checks */
#define ID_UP "up"
#define NAMES_MAX 10                               /* in the body of one notification */
#define CORRECTION_MAX_USEC (10 * USEC_PER_MINUTE) /* until a changed detail is shown */

/* What may be said of a check. */
typedef enum Phase {
        PHASE_NOTHING, /* it is unknown, or held */
        PHASE_DOWN,
        PHASE_RECOVERING, /* it is up, and RECOVERED waits */
        PHASE_UP
} Phase;

/* A check that is down, or of which a notification has spoken. */
typedef struct Entry {
        Phase wanted;
        usec_t due_usec;        /* for `wanted` */
        usec_t same_until_usec; /* an outage that begins later is another one; the cluster's time */
        Phase shown;
        bool awaits_up; /* it was reported down, and not yet up */
        int slot;       /* of its own notification; -1: none */
        char *name;     /* in that notification */
        char *detail;   /* likewise */
        usec_t shown_usec;
        usec_t pause_usec; /* from shown_usec until a new detail is shown; doubled each time */
        bool is_in_down;   /* ID_DOWN counts it */
} Entry;

typedef struct TroubleState {
        usec_t due_usec;      /* 0: there is no such trouble */
        char *shown;          /* title and text; NULL: none */
        GHashTable *subjects; /* ID -> usec_t: when it gets a banner; USEC_INFINITY: it has had one */
        bool says_over;
} TroubleState;

static const struct {
        const char *id;
        usec_t grace;
        Urgency urgency;
        const char *over;     /* the title when it ends; NULL: it is only withdrawn */
        usec_t grace_of_more; /* for a subject that is added while the trouble is shown */
} trouble_rules[_TROUBLE_KIND_MAX] = {
        [TROUBLE_CONNECTION] = { "connection", 10 * USEC_PER_SEC, URGENCY_URGENT,
                        "The connection is restored" },
        [TROUBLE_QUORUM] = { "quorum", 15 * USEC_PER_SEC, URGENCY_URGENT, "The quorum is restored" },
        [TROUBLE_STALE] = { "stale", 10 * USEC_PER_MINUTE, URGENCY_NORMAL, NULL, 10 * USEC_PER_MINUTE },
        [TROUBLE_ALERTS] = { "alerts", 10 * USEC_PER_MINUTE, URGENCY_NORMAL, NULL },
};

struct Notifications {
        const NotificationSink *sink;
        void *userdata;
        GHashTable *entries; /* ID of a check -> Entry */
        Entry *slots[NOTIFICATIONS_SLOTS];
        TroubleState troubles[_TROUBLE_KIND_MAX];
        bool has_started; /* a current board was seen */

        usec_t window_end_usec;
        unsigned n_in_window;

        char *down_text;        /* title and names in ID_DOWN; NULL: it is not shown */
        usec_t down_loud_usec;  /* when ID_DOWN may show a banner again */
        usec_t down_quiet_usec; /* when it may be corrected again */
        bool down_has_grown;    /* since its last banner */
        GPtrArray *up_ids;      /* of the checks that ID_UP counts; empty: it is not shown */
        unsigned n_up;          /* that ID_UP counts in this burst */
        GString *up_names;      /* of the first few of them */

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

/* ---- troubles ---- */

static void forget_trouble(Notifications *notifications, TroubleKind kind) {
        TroubleState *state = &notifications->troubles[kind];

        if (state->shown || state->says_over)
                withdraw(notifications, trouble_rules[kind].id);
        g_free(state->shown);
        g_clear_pointer(&state->subjects, g_hash_table_unref);
        *state = (TroubleState){};
}

static void end_trouble(Notifications *notifications, TroubleKind kind) {
        TroubleState *state = &notifications->troubles[kind];
        const char *over = kind == TROUBLE_CONNECTION && notifications->board->summary.is_alone
                                           ? "Monitoring has resumed"
                                           : trouble_rules[kind].over;

        if (state->shown && over) {
                show(notifications, (Notification){ .id = trouble_rules[kind].id,
                                                    .title = over,
                                                    .urgency = URGENCY_NORMAL });
                state->says_over = true;
        } else if (state->shown)
                withdraw(notifications, trouble_rules[kind].id);
        g_clear_pointer(&state->shown, g_free);
        g_clear_pointer(&state->subjects, g_hash_table_unref);
        state->due_usec = 0;
}

/* Returns true if one of them needs a banner now. The first banner covers all that exist then. */
static bool update_subjects(Notifications *notifications, TroubleKind kind, const Trouble *trouble) {
        TroubleState *state = &notifications->troubles[kind];
        g_autoptr(GHashTable) before = state->subjects;
        const usec_t grace = state->shown ? trouble_rules[kind].grace_of_more : 0;
        bool has_grown = false;

        state->subjects = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
        FOREACH (const char, id, trouble->subjects) {
                const usec_t *known = before ? g_hash_table_lookup(before, id) : NULL;
                usec_t due_usec = known ? *known : notifications->now_usec + grace;

                if (is_due(notifications, due_usec)) {
                        has_grown = true;
                        due_usec = USEC_INFINITY;
                }
                g_hash_table_insert(state->subjects, g_strdup(id), g_memdup2(&due_usec, sizeof(due_usec)));
        }
        return has_grown;
}

/* trouble->title may be NULL only while the applet connects. */
static void continue_trouble(Notifications *notifications, TroubleKind kind, const Trouble *trouble) {
        TroubleState *state = &notifications->troubles[kind];
        g_autofree char *words = NULL;
        bool is_loud;

        if (state->due_usec == 0)
                state->due_usec = notifications->now_usec + trouble_rules[kind].grace;
        if (state->says_over)
                withdraw(notifications, trouble_rules[kind].id);
        state->says_over = false;
        if (!is_due(notifications, state->due_usec) || !trouble->title)
                return;

        words = g_strconcat(trouble->title, "\n", trouble->text, NULL);
        is_loud = update_subjects(notifications, kind, trouble) || !state->shown;
        if (!is_loud && g_str_equal(state->shown, words))
                return;
        show(notifications,
                        (Notification){ .id = trouble_rules[kind].id,
                                        .title = trouble->title,
                                        .body = trouble->text,
                                        .urgency = is_loud ? trouble_rules[kind].urgency : URGENCY_QUIET });
        g_free(state->shown);
        state->shown = TAKE_PTR(words);
}

/* Without a connection, nothing is known of the other troubles. A daemon that is back monitors nothing until
 * it has a quorum, so the lost connection counts until then, or until "No quorum" replaces it. */
static void update_troubles(Notifications *notifications) {
        const Board *board = notifications->board;
        const bool lacks_quorum = board->summary.troubles[TROUBLE_QUORUM].title;

        if (!board->is_current) {
                continue_trouble(notifications, TROUBLE_CONNECTION,
                                &board->summary.troubles[TROUBLE_CONNECTION]);
                for (TroubleKind kind = TROUBLE_QUORUM; kind < _TROUBLE_KIND_MAX; kind++)
                        if (!notifications->troubles[kind].shown)
                                notifications->troubles[kind].due_usec = 0;
                if (notifications->troubles[TROUBLE_CONNECTION].shown &&
                                notifications->troubles[TROUBLE_QUORUM].says_over)
                        forget_trouble(notifications, TROUBLE_QUORUM);
                return;
        }
        for (TroubleKind kind = 0; kind < _TROUBLE_KIND_MAX; kind++)
                if (board->summary.troubles[kind].title)
                        continue_trouble(notifications, kind, &board->summary.troubles[kind]);
                else if (kind != TROUBLE_CONNECTION || !lacks_quorum)
                        end_trouble(notifications, kind);
        if (notifications->troubles[TROUBLE_QUORUM].shown)
                forget_trouble(notifications, TROUBLE_CONNECTION);
}

/* ---- the notification of one check ---- */

static char *slot_id(int slot) {
        return g_strdup_printf("check-%d", slot);
}

static void retract(Notifications *notifications, Entry *entry) {
        if (entry->slot >= 0) {
                g_autofree char *id = slot_id(entry->slot);

                withdraw(notifications, id);
                notifications->slots[entry->slot] = NULL;
        }
        entry->slot = -1;
        entry->is_in_down = false;
}

/* A recovery yields its slot if no other is free. */
static bool take_slot(Notifications *notifications, Entry *entry) {
        for (int i = 0; entry->slot < 0 && i < 2 * NOTIFICATIONS_SLOTS; i++) {
                Entry **slot = &notifications->slots[i % NOTIFICATIONS_SLOTS];

                if (*slot && i >= NOTIFICATIONS_SLOTS && (*slot)->shown == PHASE_UP)
                        retract(notifications, *slot);
                if (!*slot) {
                        *slot = entry;
                        entry->slot = i % NOTIFICATIONS_SLOTS;
                }
        }
        return entry->slot >= 0;
}

static void show_single(Notifications *notifications, Entry *entry, const Row *row, Urgency urgency) {
        static const char *const endings[] = { [PHASE_DOWN] = " is down",
                [PHASE_RECOVERING] = " is up, but not yet stable",
                [PHASE_UP] = " is up again" };
        g_autofree char *id = slot_id(entry->slot),
                        *title = g_strconcat(row->name, endings[entry->shown], NULL);
        const char *const ids[] = { row->id, NULL };
        const bool is_down = entry->shown == PHASE_DOWN;

        show(notifications, (Notification){ id, title, is_down ? row->detail : "", urgency, row->id,
                                            is_down ? ids : NULL });
        g_free(entry->name);
        entry->name = g_strdup(row->name);
        g_free(entry->detail);
        entry->detail = g_strdup(row->detail);
        entry->shown_usec = notifications->now_usec;
        entry->pause_usec = urgency == URGENCY_QUIET ? MIN(2 * entry->pause_usec, CORRECTION_MAX_USEC)
                                                     : NOTIFICATIONS_SETTLE_USEC;
}

static bool differs_in_words(const char *a, const char *b) {
        for (;; a++, b++) {
                a += strspn(a, G_CSET_DIGITS ".");
                b += strspn(b, G_CSET_DIGITS ".");
                if (*a != *b || !*a)
                        return *a != *b;
        }
}

/* A correction ends the banner, and returns a dismissed notification to the list. So a detail that keeps
 * changing, such as a measured time, is corrected rarely. */
static bool needs_correction(Notifications *notifications, const Entry *entry, const Row *row) {
        if (!g_str_equal(entry->name, row->name))
                return true;
        if (entry->shown != PHASE_DOWN || !*row->detail || g_str_equal(entry->detail, row->detail))
                return false;

        const usec_t pause = differs_in_words(entry->detail, row->detail) ? entry->pause_usec
                                                                          : CORRECTION_MAX_USEC;

        return is_due(notifications, entry->shown_usec + pause);
}

/* ---- the notifications of many checks ---- */

/* n: how many names came before it */
static void append_name(GString *names, unsigned n, const char *name) {
        if (n <= NAMES_MAX)
                g_string_append_printf(names, "%s%s", n > 0 ? ", " : "", n < NAMES_MAX ? name : "…");
}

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
                append_name(notifications->up_names, notifications->n_up++, row->name);
                g_ptr_array_add(notifications->up_ids, g_strdup(row->id));
        }
        title = checks_are(notifications->n_up, "up again");
        show(notifications, (Notification){ .id = ID_UP,
                                            .title = title,
                                            .body = notifications->up_names->str,
                                            .urgency = is_update ? URGENCY_QUIET : URGENCY_NORMAL });
}

/* names: receives the first few */
static GPtrArray *list_down(Notifications *notifications, GString *names) {
        GPtrArray *ids = g_ptr_array_new_null_terminated(0, NULL, TRUE);

        FOREACH (const Row, row, notifications->board->down) {
                const Entry *entry = g_hash_table_lookup(notifications->entries, row->id);

                if (!entry || !entry->is_in_down)
                        continue;
                append_name(names, ids->len, row->name);
                g_ptr_array_add(ids, row->id);
        }
        return ids;
}

static void show_down(
                Notifications *notifications, const GPtrArray *ids, const char *title, const char *names) {
        Notification notification = { ID_DOWN, title, names, URGENCY_QUIET };

        if (ids->len <= CHANGE_AFFECTED_MAX)
                notification.acknowledge = (const char *const *) ids->pdata;
        if (notifications->down_has_grown) {
                notification.urgency = URGENCY_URGENT;
                notifications->down_loud_usec = notifications->now_usec + NOTIFICATIONS_WINDOW_USEC;
        }
        notifications->down_quiet_usec = notifications->now_usec + NOTIFICATIONS_SETTLE_USEC;
        show(notifications, notification);
}

static void update_down(Notifications *notifications) {
        g_autoptr(GString) names = g_string_new(NULL);
        g_autoptr(GPtrArray) ids = list_down(notifications, names);
        const bool has_all = ids->len == notifications->board->down->len;
        g_autofree char *title = checks_are(ids->len, has_all ? "down" : "also down");
        g_autofree char *text = ids->len > 0 ? g_strconcat(title, "\n", names->str, NULL) : NULL;
        const bool is_loud = notifications->down_has_grown;

        if (text && (is_loud || g_strcmp0(text, notifications->down_text) != 0)) {
                if (!is_due(notifications, is_loud ? notifications->down_loud_usec
                                                   : notifications->down_quiet_usec))
                        return;
                show_down(notifications, ids, title, names->str);
        } else if (!text && notifications->down_text)
                withdraw(notifications, ID_DOWN);
        notifications->down_has_grown = false;
        g_free(notifications->down_text);
        notifications->down_text = TAKE_PTR(text);
}

/* ---- checks ---- */

static void entry_free(void *data) {
        Entry *entry = data;

        g_free(entry->name);
        g_free(entry->detail);
        g_free(entry);
}

static Phase phase_of(const Row *row) {
        if (row->state == ROW_DOWN)
                return row_is_held(row) ? PHASE_NOTHING : PHASE_DOWN;
        if (row->state == ROW_UP)
                return row_has_hold(row, HOLD_RECOVERING) ? PHASE_RECOVERING : PHASE_UP;
        return PHASE_NOTHING;
}

/* The end of an outage may have passed unseen, for example during sleep. */
static bool is_another_outage(Entry *entry, const Row *row, Phase phase) {
        const usec_t limit_usec = usec_add(entry->same_until_usec, NOTIFICATIONS_SETTLE_USEC);

        if (phase == PHASE_DOWN || phase == PHASE_RECOVERING)
                entry->same_until_usec = phase == PHASE_DOWN ? row->since_usec : row->recovery_usec;
        return phase == PHASE_DOWN && row->since_usec > limit_usec;
}

/* Notes the phase. Returns false if the entry is no longer needed. */
static bool observe(Notifications *notifications, Entry *entry, const Row *row) {
        const Phase phase = row ? phase_of(row) : PHASE_NOTHING;
        const usec_t wait = phase == PHASE_DOWN && row->has_dependencies ? NOTIFICATIONS_DEPENDENT_USEC
                                                                         : NOTIFICATIONS_SETTLE_USEC;
        const bool is_another = row && is_another_outage(entry, row, phase);

        if (phase != entry->wanted || is_another)
                entry->due_usec = notifications->now_usec + (notifications->has_started ? wait : 0);
        entry->wanted = phase;
        if (!row || row->state == ROW_DISABLED)
                entry->awaits_up = false;
        if (phase == PHASE_NOTHING || is_another || (phase == PHASE_DOWN && entry->shown == PHASE_UP)) {
                retract(notifications, entry);
                entry->shown = PHASE_NOTHING;
        }
        if (phase != PHASE_DOWN)
                entry->is_in_down = false;
        return phase == PHASE_DOWN || entry->awaits_up || entry->slot >= 0;
}

/* Applies the changes that need no banner. Returns true if this one needs a banner now. */
static bool settle(Notifications *notifications, Entry *entry, const Row *row) {
        /* Like the alerts, report a check that flaps only once. */
        const bool flaps = entry->wanted == PHASE_RECOVERING ||
                           (entry->wanted == PHASE_DOWN && entry->shown == PHASE_RECOVERING);

        if (entry->wanted == entry->shown) {
                entry->is_in_down = entry->shown == PHASE_DOWN && entry->slot < 0;
                if (entry->slot >= 0 && needs_correction(notifications, entry, row))
                        show_single(notifications, entry, row, URGENCY_QUIET);
                return false;
        }
        if (!is_due(notifications, entry->due_usec))
                return false;
        if (!flaps)
                return true;

        entry->shown = entry->wanted;
        if (entry->slot >= 0)
                show_single(notifications, entry, row, URGENCY_QUIET);
        else
                entry->is_in_down = entry->shown == PHASE_DOWN;
        return false;
}

/* Returns the rows that need a banner, in order. */
static GPtrArray *find_due(Notifications *notifications) {
        GPtrArray *due = g_ptr_array_new();
        GHashTableIter iter;
        const char *id;
        Entry *entry;

        FOREACH (const Row, row, notifications->board->down)
                if (!row_is_held(row) && !g_hash_table_contains(notifications->entries, row->id))
                        g_hash_table_insert(notifications->entries, g_strdup(row->id),
                                        g_memdup2(&(Entry){ .slot = -1 }, sizeof(Entry)));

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

static void announce(Notifications *notifications, const GPtrArray *due) {
        const bool continues = notifications->now_usec < notifications->window_end_usec;
        g_autoptr(GPtrArray) up = g_ptr_array_new();
        bool are_few;

        if (!continues) {
                notifications->window_end_usec = notifications->now_usec + NOTIFICATIONS_WINDOW_USEC;
                notifications->n_in_window = 0;
                notifications->n_up = 0;
        }
        notifications->n_in_window += due->len;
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
                if (are_few && take_slot(notifications, entry)) {
                        show_single(notifications, entry, row, is_down ? URGENCY_URGENT : URGENCY_NORMAL);
                        continue;
                }
                retract(notifications, entry);
                entry->is_in_down = is_down;
                notifications->down_has_grown |= is_down;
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
        update_down(notifications);
        if (!notifications->has_started)
                notifications->n_in_window = 0;
        notifications->has_started |= board->is_current;
        return notifications->next_usec;
}

/* ---- lifecycle ---- */

static void withdraw_all(Notifications *notifications) {
        for (int slot = 0; slot < NOTIFICATIONS_SLOTS; slot++) {
                g_autofree char *id = slot_id(slot);

                withdraw(notifications, id);
        }
        for (TroubleKind kind = 0; kind < _TROUBLE_KIND_MAX; kind++)
                withdraw(notifications, trouble_rules[kind].id);
        withdraw(notifications, ID_DOWN);
        withdraw(notifications, ID_UP);
}

Notifications *notifications_new(const NotificationSink *sink, void *userdata) {
        Notifications *notifications = g_new0(Notifications, 1);

        notifications->sink = sink;
        notifications->userdata = userdata;
        notifications->entries = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, entry_free);
        notifications->up_ids = g_ptr_array_new_with_free_func(g_free);
        notifications->up_names = g_string_new(NULL);
        withdraw_all(notifications);
        return notifications;
}

Notifications *notifications_free(Notifications *notifications) {
        if (!notifications)
                return NULL;

        withdraw_all(notifications);
        g_hash_table_unref(notifications->entries);
        for (TroubleKind kind = 0; kind < _TROUBLE_KIND_MAX; kind++) {
                g_free(notifications->troubles[kind].shown);
                g_clear_pointer(&notifications->troubles[kind].subjects, g_hash_table_unref);
        }
        g_ptr_array_unref(notifications->up_ids);
        g_string_free(notifications->up_names, /* free_segment= */ TRUE);
        g_free(notifications->down_text);
        g_free(notifications);
        return NULL;
}
