/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Whether the history is recorded, and which nodes have all of it. */

#include <errno.h>

#include "base/names.h"
#include "core/history.h"
#include "diagnosis/diagnosis.h"
#include "node/identity-files.h"

#define NAME "history"
#define RESTORE_REMEDY                                                                                      \
        "run \"quctl restore\" with a backup, or \"quctl history import\" with an export; that time is "    \
        "not observed until then; if you have neither, run \"quctl history accept-loss\""
/* A shorter wait costs less than the recorded time that a rewind discards. */
#define REWIND_USEC (10 * USEC_PER_MINUTE)

static void check_file(const LocalNode *local, int error, GPtrArray *findings) {
        const char *remedy = error == -ENOSPC    ? "free some space on that disk"
                             : error == -ENOTSUP ? "upgrade quptime on this node, or delete the file"
                                                 : "check the disk, and the owner of the file";

        if (error < 0)
                finding_add(findings, NAME, GRADE_WARN, remedy,
                                "cannot store the history in %s/" FILE_HISTORY ": %s",
                                local->files->paths->state_dir, archive_error_text(error));
}

static void check_clock(const LocalNode *local, const History *history, GPtrArray *findings) {
        const usec_t clock = core_history_clock(local->core, instant_now()),
                     until = history->until * USEC_PER_SEC;
        g_autofree char *end = usec_to_rfc3339(until, /* without_fraction= */ true);

        if (clock > 0 && until > usec_add(clock, REWIND_USEC))
                finding_add(findings, NAME, GRADE_WARN,
                                finding_change(local, "check the clocks with \"timedatectl\"; if they are "
                                                      "right now, run \"quctl "
                                                      "history rewind\""),
                                "the history ends in the future, at %s; until then, its dates are wrong, "
                                "and time up is not recorded",
                                end);
}

/* Whether the node lacks the same entries as this one, and an administrator has accepted that. */
static bool has_accepted_loss(
                const LocalNode *local, const Archive *archive, const char *node_id, uint64_t due) {
        const HistoryStanding *peer = archive_peer_standing(archive, node_id);
        const Loss *loss = archive_loss(archive);

        if (loss->numbers.entries == 0 || !loss_is_accepted(loss, value_history(local->value)))
                return false;
        return !peer || (peer->first == loss->held.first && peer->earlier == loss->held.earlier &&
                                        peer->last + 1 >= due);
}

/* A heartbeat cannot name the entries that were written after it. */
static HistoryCopy copy_of(
                const LocalNode *local, const Archive *archive, const char *node_id, uint64_t due) {
        const HistoryCopy copy = core_history_copy(local->core, instant_now(), node_id);
        const HistoryStanding *held =
                        archive_peer_standing(archive, node_id) ?: &archive_loss(archive)->held;

        if (copy != HISTORY_COPY_PARTIAL)
                return copy;
        if (held->first <= value_history(local->value)->first && held->last + 1 >= due)
                return HISTORY_COPY_COMPLETE;
        return has_accepted_loss(local, archive, node_id, due) ? HISTORY_COPY_COMPLETE : copy;
}

bool diagnosis_history_is_copied(const LocalNode *local, const Archive *archive, uint64_t due) {
        g_autoptr(GPtrArray) peers = value_in_order(local->value, RECORD_PEER);
        bool has_source = false, has_partial = false;

        FOREACH (const Peer, peer, peers) {
                const HistoryCopy copy = copy_of(local, archive, peer->node_id, due);

                has_source = has_source || copy == HISTORY_COPY_COMPLETE;
                has_partial = has_partial || copy == HISTORY_COPY_PARTIAL;
        }
        return has_source && has_partial;
}

/* Returns how many live nodes have all entries. */
static unsigned check_copies(
                const LocalNode *local, const Archive *archive, uint64_t due, GPtrArray *findings) {
        g_autoptr(GPtrArray) peers = value_in_order(local->value, RECORD_PEER);
        g_autoptr(GString) partial = g_string_new(NULL);
        g_autofree char *lost = loss_text(archive_loss(archive));
        unsigned n_complete = 0, n_away = 0;
        const char *remedy;

        FOREACH (const Peer, peer, peers) {
                const HistoryCopy copy = copy_of(local, archive, peer->node_id, due);

                n_complete += copy == HISTORY_COPY_COMPLETE;
                n_away += copy == HISTORY_COPY_UNKNOWN;
                if (copy == HISTORY_COPY_PARTIAL)
                        g_string_append_printf(partial, "%s%s", partial->len > 0 ? ", " : "",
                                        value_node_name(local->value, peer->node_id));
        }
        if (partial->len == 0)
                return n_complete;

        if (n_complete > 0)
                remedy = "wait until it is copied before you remove or replace another node";
        else if (n_away > 0)
                remedy = finding_change(local, "start a node that has the missing part, or " RESTORE_REMEDY);
        else
                remedy = finding_change(local, RESTORE_REMEDY);
        finding_add(findings, NAME, GRADE_WARN, remedy, "incomplete on %s%s%s", partial->str,
                        lost ? "; this node lacks " : "", lost ?: "");
        return n_complete;
}

void diagnosis_check_history(
                const LocalNode *local, const Archive *archive, uint64_t due, GPtrArray *findings) {
        const History *history = value_history(local->value);
        const unsigned n_before = findings->len;
        g_autofree char *lost = loss_text(archive_loss(archive));
        unsigned n_complete;

        check_file(local, archive_error(archive), findings);
        if (!history)
                return;
        check_clock(local, history, findings);
        n_complete = check_copies(local, archive, due, findings);
        if (findings->len == n_before)
                finding_add(findings, NAME, GRADE_OK, NULL, "complete on %u node%s%s%s", n_complete,
                                n_complete == 1 ? "" : "s", lost ? ", except for the accepted loss of " : "",
                                lost ?: "");
}
