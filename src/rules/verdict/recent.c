/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "verdict/recent.h"

#include <assert.h>

#include "model/reason.h"

#define WINDOW_MASK ((UINT64_C(1) << UNSTABLE_WINDOW) - 1)
#define REASONS_MAX 4
#define BLIP_PROBES_MAX 2 /* an outage has a failed probe and two failed rounds */
#define GAP_UNITS 64      /* in one probe */
#define GAPS_MEAN_MAX 16  /* the gap is the mean of about so many */

/* A probe takes 16 bits: 2 for its result, and a floating-point number of 14 for its duration. */
#define MANTISSA_BITS 10
#define MANTISSA_MAX ((1u << MANTISSA_BITS) - 1)
#define EXPONENT_MAX 15u
#define RESULT_SHIFT 14
#define DURATION_UNIT_USEC 10

/* The pause before a probe takes 8 more bits, also as a floating-point number. The codes up to 31 are
 * seconds, 32 is 32 s, 33 is 34 s, and 255 is nearly 6 days. */
#define PAUSE_STEPS 16u
#define PAUSE_MAX_SEC (31u << 14)

/* A set of the probes in the window. Bit 0 is the latest probe. */
typedef uint64_t ProbeSet;

typedef struct FailureCount {
        char *text;
        ProbeSet probes; /* empty: the place is free */
} FailureCount;

/* The failed probes since the last good one. Only the next good probe shows what they were. */
typedef struct Run {
        uint32_t first_sec, last_sec;
        uint8_t length; /* 0: the last probe was good; it stops at BLIP_PROBES_MAX + 1 */
        bool began_down, may_drop;
} Run;

struct Recent {
        ProbeSet failed, drops;
        FailureCount *reasons; /* REASONS_MAX of them; NULL while `failed` is empty */
        uint32_t blips;        /* like a ProbeSet, of ERRATIC_WINDOW */
        Run run;
        uint32_t drop_sec[UNSTABLE_DROPS]; /* when the last drops began, the latest first */
        uint32_t since_sec;  /* the first counted drop; 0: it has not been unstable since it was steady */
        uint32_t failed_sec; /* of the last failed probe outside an outage, or else of recent_new() */
        uint32_t latest_sec; /* of the latest probe, as the pauses add up */
        uint16_t ring[RECENT_PROBES_MAX];
        uint8_t pauses[RECENT_PROBES_MAX]; /* before each probe of the ring */
        uint16_t calm_sec;
        uint16_t gap; /* in GAP_UNITS */
        uint8_t n_gaps;
        uint8_t next, n_in_ring, n_in_window;
        uint8_t n_good; /* since failed_sec, at most STEADY_PROBES */
        bool has_failed;
};
G_STATIC_ASSERT(sizeof(Recent) <= 264); /* a node may have 10,000 checks */

static uint32_t seconds_of(usec_t usec) {
        return (uint32_t) (usec / USEC_PER_SEC);
}

Recent *recent_new(usec_t calm, usec_t now_usec) {
        Recent *recent = g_new0(Recent, 1);

        recent->calm_sec = (uint16_t) MIN(seconds_of(calm), UINT16_MAX);
        recent->failed_sec = seconds_of(now_usec);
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

static uint8_t pack_pause(uint32_t sec) {
        unsigned shift = 0;

        while (sec >> shift >= 2 * PAUSE_STEPS)
                shift++;
        return (uint8_t) (shift * PAUSE_STEPS + (sec >> shift));
}

static uint32_t unpack_pause(uint8_t packed) {
        const unsigned shift = MAX(packed / PAUSE_STEPS, 1) - 1;

        return (packed - shift * PAUSE_STEPS) << shift;
}

/* What the rounding takes from a pause is part of the next one, so the errors do not add up. */
static void add_to_ring(Recent *recent, const Observation *observation, uint32_t now_sec) {
        if (recent->n_in_ring == 0 || now_sec - recent->latest_sec > PAUSE_MAX_SEC) {
                recent->n_in_ring = 0;
                recent->latest_sec = now_sec;
        }
        recent->ring[recent->next] = pack(observation);
        recent->pauses[recent->next] = pack_pause(now_sec - recent->latest_sec);
        recent->latest_sec += unpack_pause(recent->pauses[recent->next]);
        recent->next = (recent->next + 1) % RECENT_PROBES_MAX;
        recent->n_in_ring = MIN(recent->n_in_ring + 1, RECENT_PROBES_MAX);
}

/* If all places are taken, the rarest reason gives way. */
static void note_reason(Recent *recent, const char *text) {
        FailureCount *rarest;

        recent->reasons = recent->reasons ?: g_new0(FailureCount, REASONS_MAX);
        rarest = recent->reasons;
        for (FailureCount *reason = recent->reasons; reason < recent->reasons + REASONS_MAX; reason++) {
                if (g_strcmp0(reason->text, text) == 0) {
                        reason->probes |= 1;
                        return;
                }
                if (size_of(reason->probes) < size_of(rarest->probes))
                        rarest = reason;
        }
        g_free(rarest->text);
        *rarest = (FailureCount){ g_strdup(text), 1 };
}

static usec_t time_since(uint32_t sec, usec_t now_usec) {
        return usec_sub(now_usec, sec * USEC_PER_SEC);
}

/* Whether the part 1/n of the wait for steadiness has passed. */
static bool has_waited(const Recent *recent, unsigned n, usec_t now_usec) {
        const usec_t without_failure = time_since(recent->failed_sec, now_usec);
        const bool knows_gap = recent->n_gaps >= UNSTABLE_DROPS - 1;
        const unsigned needed = knows_gap ? STEADY_GAPS * recent->gap / GAP_UNITS : STEADY_PROBES;

        if (recent->n_good > 0 && without_failure >= UNSTABLE_MEMORY_USEC)
                return true;
        return recent->n_good >= CLAMP(needed, STEADY_PROBES_MIN, STEADY_PROBES) / n &&
               without_failure >= recent->calm_sec * USEC_PER_SEC / n;
}

static bool is_steady(const Recent *recent, usec_t now_usec) {
        return recent->run.length == 0 && has_waited(recent, 1, now_usec);
}

static bool has_enough_drops(const Recent *recent, usec_t now_usec) {
        return size_of(recent->drops) >= UNSTABLE_DROPS &&
               time_since(recent->drop_sec[UNSTABLE_DROPS - 1], now_usec) < UNSTABLE_MEMORY_USEC;
}

/* The good probes before the first drop of an episode are no gap. */
static void note_gap(Recent *recent) {
        if (recent->drops == 0 && recent->since_sec == 0) {
                recent->n_gaps = 0;
                return;
        }
        recent->n_gaps = MIN(recent->n_gaps + 1, GAPS_MEAN_MAX);
        recent->gap = (uint16_t) (recent->gap + (recent->n_good * GAP_UNITS - recent->gap) / recent->n_gaps);
}

/* The last probe of the run is the latest one in the sets. */
static void note_drop(Recent *recent, usec_t now_usec) {
        note_gap(recent);
        recent->drops |= 1;
        recent->blips |= recent->run.length <= BLIP_PROBES_MAX;
        for (size_t i = UNSTABLE_DROPS - 1; i > 0; i--)
                recent->drop_sec[i] = recent->drop_sec[i - 1];
        recent->drop_sec[0] = recent->run.first_sec;
        if (recent->since_sec == 0 && has_enough_drops(recent, now_usec))
                recent->since_sec = MAX(recent->drop_sec[UNSTABLE_DROPS - 1], 1);
}

/* A run that begins while the check is down is no outage of its own: the target has answered in between. */
static void end_run(Recent *recent, RecentFlags flags, usec_t now_usec) {
        const bool was_outage = !recent->run.began_down && (flags & RECENT_DOWN);

        if (!was_outage) {
                if (recent->run.may_drop)
                        note_drop(recent, now_usec);
                recent->has_failed = true;
                recent->failed_sec = recent->run.last_sec;
                recent->n_good = 0;
        }
        recent->run = (Run){};
}

static void extend_run(Recent *recent, RecentFlags flags, usec_t now_usec) {
        if (recent_would_drop(recent))
                recent->run = (Run){
                        .first_sec = seconds_of(now_usec),
                        .began_down = flags & RECENT_DOWN,
                        .may_drop = !(flags & RECENT_EXCUSED),
                };
        recent->run.last_sec = seconds_of(now_usec);
        recent->run.length = MIN(recent->run.length + 1, BLIP_PROBES_MAX + 1);
}

static void shift_sets(Recent *recent, bool has_failed) {
        recent->n_in_window = MIN(recent->n_in_window + 1, UNSTABLE_WINDOW);
        recent->failed = with_next(recent->failed, has_failed);
        recent->drops = with_next(recent->drops, /* is_member= */ false);
        recent->blips = recent->blips << 1 & ((UINT32_C(1) << ERRATIC_WINDOW) - 1);
        for (size_t i = 0; recent->reasons && i < REASONS_MAX; i++)
                recent->reasons[i].probes = with_next(recent->reasons[i].probes, /* is_member= */ false);
        if (recent->failed == 0)
                forget_reasons(recent);
}

bool recent_would_drop(const Recent *recent) {
        return recent->n_in_window > 0 && recent->run.length == 0;
}

bool recent_is_failing(const Recent *recent) {
        return recent && recent->run.length > 0;
}

void recent_add(Recent *recent, const Observation *observation, RecentFlags flags, usec_t now_usec) {
        assert(recent);

        add_to_ring(recent, observation, seconds_of(now_usec));
        if (observation->result == OBSERVATION_ABSTAINED)
                return;

        if (observation->result == OBSERVATION_FAILED) {
                extend_run(recent, flags, now_usec);
                shift_sets(recent, /* has_failed= */ true);
                /* The ring has the time of each probe. In the text, it would make each a reason of its
                 * own. */
                note_reason(recent, reason_measures_time(observation->reason) ? "too slow" : observation->detail ?: "");
                return;
        }

        if (recent->run.length > 0)
                end_run(recent, flags, now_usec);
        shift_sets(recent, /* has_failed= */ false);
        recent->n_good = MIN(recent->n_good + 1, STEADY_PROBES);
        /* The window may still have the drops, and one more must not bring the mark back. */
        if (recent->since_sec > 0 && is_steady(recent, now_usec)) {
                recent->since_sec = 0;
                recent->drops = recent->blips = 0;
        }
}

/* ---- questions ---- */

TrackRecord recent_track(const Recent *recent, usec_t now_usec) {
        TrackRecord track = {
                .is_erratic = size_of(recent->blips) >= ERRATIC_BLIPS,
                .is_calm = has_waited(recent, 2, now_usec),
                .is_steady = is_steady(recent, now_usec),
                .has_failed = recent->has_failed,
                .calm_for = time_since(recent->failed_sec, now_usec),
        };

        if (track.is_calm)
                return track;
        track.is_unstable = has_enough_drops(recent, now_usec);
        track.drops_for = track.is_unstable ? time_since(recent->since_sec, now_usec) : 0;
        track.probes = recent->n_in_window;
        track.failed = size_of(recent->failed);
        track.reason = (char *) recent_reason(recent);
        return track;
}

RecentCounts recent_count(const Recent *recent) {
        return (RecentCounts){
                .probes = recent->n_in_window,
                .failed = size_of(recent->failed),
                .drops = size_of(recent->drops),
        };
}

const char *recent_reason(const Recent *recent) {
        const FailureCount *most = recent->reasons;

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

GPtrArray *recent_list(const Recent *recent, usec_t booted_at) {
        GPtrArray *list = object_list_new(&recent_probe_type);
        uint32_t sec = recent ? recent->latest_sec : 0;
        unsigned place = 0;

        for (unsigned age = 1; recent && age <= recent->n_in_ring; age++) {
                const unsigned i = (recent->next + RECENT_PROBES_MAX - age) % RECENT_PROBES_MAX;
                RecentProbe probe = unpack(recent->ring[i]);

                probe.at = booted_at + sec * USEC_PER_SEC;
                sec -= unpack_pause(recent->pauses[i]);
                if (probe.result != OBSERVATION_ABSTAINED)
                        probe.detail = reason_at(recent, place++);
                g_ptr_array_insert(list, 0, recent_probe_copy(&probe));
        }
        return list;
}
