/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "verdict/recent.h"

#include <assert.h>

#define WINDOW_MASK ((UINT64_C(1) << UNSTABLE_WINDOW) - 1)
#define REASONS_MAX 4

/* A probe takes 16 bits: 2 for its result, and a floating-point number of 14 for its duration. */
#define MANTISSA_BITS 10
#define MANTISSA_MAX ((1u << MANTISSA_BITS) - 1)
#define EXPONENT_MAX 15u
#define RESULT_SHIFT 14
#define DURATION_UNIT_USEC 10

/* A set of the probes in the window. Bit 0 is the latest probe. */
typedef uint64_t ProbeSet;

typedef struct Reason {
        char *text;
        ProbeSet probes; /* empty: the place is free */
} Reason;

struct Recent {
        ProbeSet failed, drops, timeouts;
        Reason *reasons;                   /* REASONS_MAX of them; NULL while `failed` is empty */
        uint32_t drop_sec[UNSTABLE_DROPS]; /* of the last drops, the latest first */
        uint32_t failed_sec;               /* of the last failed probe, or else of recent_new() */
        uint16_t ring[RECENT_PROBES_MAX];
        uint8_t next, n_in_ring, n_in_window;
        uint8_t n_good; /* in a row, at most STEADY_PROBES */
};
G_STATIC_ASSERT(sizeof(Recent) <= 200); /* a node may have 10,000 checks */

Recent *recent_new(usec_t now_usec) {
        Recent *recent = g_new0(Recent, 1);

        recent->failed_sec = (uint32_t) (now_usec / USEC_PER_SEC);
        return recent;
}

static void forget_reasons(Recent *recent) {
        for (size_t i = 0; recent->reasons && i < REASONS_MAX; i++)
                g_free(recent->reasons[i].text);
        g_clear_pointer(&recent->reasons, g_free);
}

Recent *recent_free(Recent *recent) {
        if (recent)
                forget_reasons(recent);
        g_free(recent);
        return NULL;
}

/* ---- adding ---- */

static unsigned size_of(ProbeSet set) {
        unsigned n = 0;

        for (; set != 0; set &= set - 1)
                n++;
        return n;
}

static ProbeSet with_next(ProbeSet set, bool is_member) {
        return (set << 1 | is_member) & WINDOW_MASK;
}

static uint16_t pack(const Observation *observation) {
        uint64_t mantissa = observation->total / DURATION_UNIT_USEC;
        unsigned exponent = 0;

        for (; mantissa > MANTISSA_MAX && exponent < EXPONENT_MAX; exponent++)
                mantissa /= 2;
        return (uint16_t) ((unsigned) observation->result << RESULT_SHIFT | exponent << MANTISSA_BITS |
                           MIN(mantissa, MANTISSA_MAX));
}

static RecentProbe unpack(uint16_t packed) {
        const unsigned exponent = (unsigned) packed >> MANTISSA_BITS & EXPONENT_MAX;

        return (RecentProbe){
                .result = (ObservationResult) (packed >> RESULT_SHIFT),
                .total = ((usec_t) (packed & MANTISSA_MAX) << exponent) * DURATION_UNIT_USEC,
        };
}

/* If all places are taken, the rarest reason gives way. */
static void note_reason(Recent *recent, const char *text) {
        Reason *rarest;

        recent->reasons = recent->reasons ?: g_new0(Reason, REASONS_MAX);
        rarest = recent->reasons;
        for (Reason *reason = recent->reasons; reason < recent->reasons + REASONS_MAX; reason++) {
                if (g_strcmp0(reason->text, text) == 0) {
                        reason->probes |= 1;
                        return;
                }
                if (size_of(reason->probes) < size_of(rarest->probes))
                        rarest = reason;
        }
        g_free(rarest->text);
        *rarest = (Reason){ g_strdup(text), 1 };
}

bool recent_would_drop(const Recent *recent) {
        return recent->n_good > 0;
}

bool recent_add(Recent *recent, const Observation *observation, FailureFlags flags, usec_t now_usec) {
        const bool has_failed = observation->result == OBSERVATION_FAILED;
        const bool is_drop = has_failed && recent_would_drop(recent) && !(flags & FAILURE_EXCUSED);

        assert(has_failed || flags == 0);

        recent->ring[recent->next] = pack(observation);
        recent->next = (recent->next + 1) % RECENT_PROBES_MAX;
        recent->n_in_ring = MIN(recent->n_in_ring + 1, RECENT_PROBES_MAX);
        if (observation->result == OBSERVATION_ABSTAINED)
                return false;

        recent->n_good = has_failed ? 0 : MIN(recent->n_good + 1, STEADY_PROBES);
        recent->n_in_window = MIN(recent->n_in_window + 1, UNSTABLE_WINDOW);
        recent->failed = with_next(recent->failed, has_failed);
        recent->drops = with_next(recent->drops, is_drop);
        recent->timeouts = with_next(recent->timeouts, is_drop && (flags & FAILURE_TIMEOUT));
        for (size_t i = 0; recent->reasons && i < REASONS_MAX; i++)
                recent->reasons[i].probes = with_next(recent->reasons[i].probes, /* is_member= */ false);
        if (recent->failed == 0)
                forget_reasons(recent);
        if (!has_failed)
                return false;

        recent->failed_sec = (uint32_t) (now_usec / USEC_PER_SEC);
        note_reason(recent, observation->detail ?: "");
        if (is_drop) {
                for (size_t i = UNSTABLE_DROPS - 1; i > 0; i--)
                        recent->drop_sec[i] = recent->drop_sec[i - 1];
                recent->drop_sec[0] = recent->failed_sec;
        }
        return is_drop;
}

/* ---- questions ---- */

static usec_t time_since(uint32_t sec, usec_t now_usec) {
        return usec_sub(now_usec, sec * USEC_PER_SEC);
}

static bool is_quiet(const Recent *recent, usec_t now_usec) {
        return recent->n_good >= QUIET_PROBES && time_since(recent->failed_sec, now_usec) >= QUIET_USEC;
}

bool recent_is_unstable(const Recent *recent, usec_t now_usec) {
        return size_of(recent->drops) >= UNSTABLE_DROPS && !is_quiet(recent, now_usec) &&
               time_since(recent->drop_sec[UNSTABLE_DROPS - 1], now_usec) < UNSTABLE_MEMORY_USEC;
}

bool recent_is_calm(const Recent *recent, usec_t now_usec) {
        return recent->n_good >= QUIET_PROBES && !recent_is_unstable(recent, now_usec);
}

bool recent_is_steady(const Recent *recent, usec_t calm, usec_t now_usec) {
        const usec_t without_failure = time_since(recent->failed_sec, now_usec);

        if (recent->n_good == 0)
                return false;
        if (without_failure >= UNSTABLE_MEMORY_USEC)
                return true;
        return recent->n_good >= STEADY_PROBES && without_failure >= calm;
}

RecentCounts recent_count(const Recent *recent) {
        return (RecentCounts){
                .probes = recent->n_in_window,
                .failed = size_of(recent->failed),
                .drops = size_of(recent->drops),
                .timeouts = size_of(recent->timeouts),
        };
}

const char *recent_reason(const Recent *recent) {
        const Reason *most = recent->reasons;

        if (!most)
                return NULL;
        for (size_t i = 1; i < REASONS_MAX; i++)
                if (size_of(recent->reasons[i].probes) > size_of(most->probes))
                        most = &recent->reasons[i];
        return most->text;
}

/* place: in the window, where 0 is the latest probe */
static char *reason_at(const Recent *recent, unsigned place) {
        for (size_t i = 0; recent->reasons && place < UNSTABLE_WINDOW && i < REASONS_MAX; i++)
                if (recent->reasons[i].probes >> place & 1)
                        return recent->reasons[i].text;
        return NULL;
}

GPtrArray *recent_list(const Recent *recent) {
        GPtrArray *list = object_list_new(&recent_probe_type);
        unsigned place = 0;

        for (unsigned age = 1; recent && age <= recent->n_in_ring; age++) {
                RecentProbe probe = unpack(
                                recent->ring[(recent->next + RECENT_PROBES_MAX - age) % RECENT_PROBES_MAX]);

                if (probe.result != OBSERVATION_ABSTAINED)
                        probe.detail = reason_at(recent, place++);
                g_ptr_array_insert(list, 0, recent_probe_copy(&probe));
        }
        return list;
}
