/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "archive/loss.h"

#include <glib.h>
#include <inttypes.h>

#include "archive/entry-table.h"
#include "history/numbers.h"

int loss_find(HistoryDb *db, const History *history, uint64_t next, Loss *ret) {
        Loss loss = { .until = (int64_t) history->until };
        g_autoptr(GArray) holes = NULL;
        History past = *history;
        int r;

        past.next = next;
        r = entry_table_find_holes(db, &past, &holes);
        if (r < 0)
                return r;
        for (unsigned i = 0; i < holes->len; i++) {
                const Hole *hole = &g_array_index(holes, Hole, i);

                if (i == 0) {
                        loss.numbers.first = hole->numbers.first;
                        loss.from = hole->at;
                }
                loss.numbers.last = hole->numbers.last;
                loss.numbers.entries += hole->numbers.last - hole->numbers.first + 1;
        }
        if (holes->len > 0)
                (void) history_db_run(db, &loss.until, "SELECT at FROM entry WHERE number = ?", "i",
                                loss.numbers.last + 1);
        numbers_describe(db->held, (HistoryRange){ history->first, history->next - 1 }, &loss.held);
        *ret = loss;
        return 0;
}

/* Expiry and imports make a loss smaller. A further loss makes it wider or larger. */
bool loss_is_accepted(const Loss *loss, const History *history) {
        const HistoryLoss *lost = &loss->numbers, *accepted = history ? history->accepted_loss : NULL;

        return lost->entries == 0 ||
               (accepted && lost->first >= accepted->first && lost->last <= accepted->last &&
                               lost->entries <= accepted->entries);
}

char *loss_text(const Loss *loss) {
        g_autofree char *from =
                        usec_to_rfc3339((usec_t) loss->from * USEC_PER_SEC, /* without_fraction= */ true);
        g_autofree char *until =
                        usec_to_rfc3339((usec_t) loss->until * USEC_PER_SEC, /* without_fraction= */ true);

        if (loss->numbers.entries == 0)
                return NULL;
        return g_strdup_printf("%" PRIu64 " %s between %s and %s", loss->numbers.entries,
                        loss->numbers.entries == 1 ? "entry" : "entries", from, until);
}
