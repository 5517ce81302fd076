/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "effects/drop-journal.h"

#include <inttypes.h>

#include "base/names.h"
#include "base/text.h"
#include "loop/journal.h"

/* `burst` entries at once, and then one in each `period`. */
typedef struct Budget {
        unsigned burst;
        usec_t period;
        const char *notice; /* for the entry that uses it up */
} Budget;

static const Budget of_one_check = { 20, 5 * USEC_PER_MINUTE,
        " (this check fails often, so now only one failure in 5 minutes is logged)" };
static const Budget of_all = { 500, 2 * USEC_PER_SEC,
        " (many checks fail, so now only one failure in 2 seconds is logged)" };

/* A budget's state is the instant at which it is full again. */
struct DropJournal {
        usec_t full_at;
        GHashTable *checks; /* ID -> usec_t; only those that were logged */
};

DropJournal *drop_journal_new(void) {
        DropJournal *journal = g_new0(DropJournal, 1);

        journal->checks = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
        return journal;
}

DropJournal *drop_journal_free(DropJournal *journal) {
        if (journal)
                g_hash_table_unref(journal->checks);
        g_free(journal);
        return NULL;
}

void drop_journal_forget(DropJournal *journal, const char *check_id) {
        (void) g_hash_table_remove(journal->checks, check_id);
}

static bool has_room(const Budget *budget, usec_t full_at, usec_t now_usec) {
        return usec_sub(full_at, now_usec) <= (budget->burst - 1) * budget->period;
}

/* Returns the notice, or NULL if room is left. */
static const char *spend(const Budget *budget, usec_t *full_at, usec_t now_usec) {
        *full_at = MAX(*full_at, now_usec) + budget->period;
        return has_room(budget, *full_at, now_usec) ? NULL : budget->notice;
}

static void log_drop(const Check *check, const Observation *failed, const char *notice) {
        const ServerFacts *seen = failed->facts ?: &(ServerFacts){};
        const char *redirect = route_redirect(seen->route);
        g_autofree char *headers = seen->headers ? g_strjoinv("\n", seen->headers) : NULL;
        g_autofree char *status =
                        failed->http_status > 0 ? g_strdup_printf("%" PRIu64, failed->http_status) : NULL;
        g_autofree char *phases = g_strdup_printf("resolve=%" PRIu64 " connect=%" PRIu64 " tls=%" PRIu64
                                                  " first_byte=%" PRIu64 " total=%" PRIu64,
                        failed->resolve, failed->connect, failed->tls, failed->first_byte, failed->total);
        g_autoptr(GString) where = g_string_new(NULL);

        if (text_is_set(failed->address))
                g_string_append_printf(where, " at %s", failed->address);
        g_string_append_printf(where, ": %s", failed->detail ?: "");
        for (char **header = seen->headers; header && *header; header++)
                g_string_append_printf(where, "; %s", *header);
        journal_event(EVENT_PROBE_FAILED,
                        JOURNAL_FIELDS({ JOURNAL_CHECK, check->id }, { JOURNAL_CHECK_NAME, check->name },
                                        { JOURNAL_DETAIL, failed->detail },
                                        { JOURNAL_TARGET_ADDRESS, text_is_set(failed->address)
                                                                                  ? failed->address
                                                                                  : NULL },
                                        { JOURNAL_REDIRECT, *redirect ? redirect : NULL },
                                        { JOURNAL_HTTP_STATUS, status }, { JOURNAL_HEADERS, headers },
                                        { JOURNAL_PHASES, phases }),
                        "Check %s: a probe has failed%s%s", check->name, where->str, notice ?: "");
}

void drop_journal_add(DropJournal *journal, const Check *check, const Observation *failed, usec_t now_usec) {
        usec_t *full_at = g_hash_table_lookup(journal->checks, check->id);
        const char *own_notice, *common_notice;

        if (!has_room(&of_all, journal->full_at, now_usec) ||
                        (full_at && !has_room(&of_one_check, *full_at, now_usec)))
                return;
        if (!full_at) {
                full_at = g_new0(usec_t, 1);
                (void) g_hash_table_insert(journal->checks, g_strdup(check->id), full_at);
        }
        own_notice = spend(&of_one_check, full_at, now_usec);
        common_notice = spend(&of_all, &journal->full_at, now_usec);
        log_drop(check, failed, common_notice ?: own_notice);
}
