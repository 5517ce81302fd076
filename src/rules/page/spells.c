/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "page/spells.h"

#include <assert.h>

#include "page/sources.h"

int moment_compare(Moment a, Moment b) {
        if (a.second != b.second)
                return a.second < b.second ? -1 : 1;
        return (a.entry > b.entry) - (a.entry < b.entry);
}

Moment moment_of_note(const NoteInfo *info) {
        return (Moment){ (int64_t) (info->at / USEC_PER_SEC), info->entry };
}

/* ---- from the history ---- */

/* The first second of that time which neither a window nor a withdrawal hides. TIME_OPEN: there is none. */
static int64_t first_public_second(const GArray *segments, unsigned from, Interval time) {
        const int64_t end = MAX(time.end, time.start + 1); /* it can last less than a second */

        for (unsigned i = from; i < segments->len; i++) {
                const Segment *segment = &g_array_index(segments, Segment, i);

                if (segment->start >= end)
                        break;
                if (segment->kind != TIME_MAINTENANCE && !segment->is_withdrawn)
                        return MAX(segment->start, time.start);
        }
        return TIME_OPEN;
}

static void add_spell(Outage *outage, const PastOutage *past, int64_t start) {
        const DownSpell spell = {
                .time = { start, past->time.end },
                .began = start > past->found ? (Moment){ start, 0 }
                                             : (Moment){ past->found, past->found_in },
                .ended = past->time.end == TIME_OPEN ? MOMENT_NEVER
                                                     : (Moment){ past->time.end, past->ended_in },
                .has_recovered = past->has_recovered,
        };

        g_array_append_val(outage->spells, spell);
}

/* A window does not excuse an outage that began before it. That includes its relapses, until the service has
 * been up outside a window. */
void spells_read(Outage *outage, const PastIncident *incident, const GArray *segments, unsigned first) {
        const int64_t public_from = g_array_index(segments, Segment, first).start;
        bool was_seen_up = false;
        unsigned i = first;

        assert(outage->spells->len == 0);

        FOREACH (const PastOutage, past, incident->outages) {
                int64_t start = past->time.start;

                if (past->time.end <= public_from)
                        continue;
                for (; i < segments->len && g_array_index(segments, Segment, i).end <= start; i++)
                        was_seen_up |= g_array_index(segments, Segment, i).kind == TIME_UP;
                if (outage->spells->len == 0)
                        start = outage->starts_in_gap ? outage->start : public_from;
                else if (was_seen_up || past->withdrawal > 0)
                        start = first_public_second(segments, i, past->time);
                if (start == TIME_OPEN)
                        continue;
                add_spell(outage, past, start);
                was_seen_up = false;
        }
}

static DownSpell *last_spell(const Outage *outage) {
        return &g_array_index(outage->spells, DownSpell, outage->spells->len - 1);
}

static bool begins_after(const DownSpell *spell, int64_t end) {
        return spell->time.start > end || (spell->time.start == end && spell->time.end > end);
}

void spells_finish(Outage *outage) {
        const int64_t start = outage->time.start - outage->lead, end = outage->time.end;
        DownSpell *last;

        if (outage->spells->len == 0) /* only the cluster state has it */
                add_spell(outage,
                                &(PastOutage){ .time.end = TIME_OPEN,
                                                .found = start,
                                                .found_in = outage->source->open_in ?: UINT64_MAX },
                                start);
        while (outage->spells->len > 1 && begins_after(last_spell(outage), end))
                (void) g_array_set_size(outage->spells, outage->spells->len - 1);

        last = last_spell(outage);
        if (end == TIME_OPEN || (last->time.end != TIME_OPEN && !outage->unobserved))
                return;
        if (last->time.end == TIME_OPEN) /* this node's history lacks the end */
                last->ended = (Moment){ end, UINT64_MAX };
        last->time.end = end;
        last->has_recovered = !outage->unobserved;
}

/* ---- what was known ---- */

int64_t spell_known_end(const DownSpell *spell) {
        return spell->has_recovered ? spell->time.end : MAX(spell->time.end, spell->ended.second);
}

Interval spells_known_time(const Outage *outage) {
        if (!outage->keeps_steps || !outage->unobserved || outage->spells->len == 0)
                return outage->time;
        return (Interval){ outage->time.start, MAX(outage->time.end, spell_known_end(last_spell(outage))) };
}

const DownSpell *spell_known_at(const Outage *outage, Moment moment) {
        for (unsigned i = outage->spells->len; i-- > 0;)
                if (moment_compare(g_array_index(outage->spells, DownSpell, i).began, moment) <= 0)
                        return &g_array_index(outage->spells, DownSpell, i);
        return nullptr;
}

bool spells_show_down(const Outage *outage, Moment moment) {
        const DownSpell *spell = spell_known_at(outage, moment);

        return spell && moment_compare(spell->ended, moment) > 0;
}

Moment spells_recovery_after(const Source *source, Moment moment) {
        const Interval second = { moment.second, moment.second };

        for (unsigned i = source->outages->len; spans_previous(source->spans, second, &i);) {
                const GArray *spells = ((const Outage *) source->outages->pdata[i])->spells;

                for (unsigned k = 0; k < spells->len; k++) {
                        const DownSpell *spell = &g_array_index(spells, DownSpell, k);

                        if (spell->time.start <= moment.second && moment_compare(spell->ended, moment) > 0)
                                return spell->has_recovered ? spell->ended : MOMENT_NEVER;
                }
        }
        return MOMENT_NEVER;
}
