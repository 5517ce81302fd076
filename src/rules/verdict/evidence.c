/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "verdict/evidence.h"

#include <assert.h>
#include <string.h>

#include "base/list.h"
#include "base/text.h"
#include "verdict/recent.h"

/* No text of a probe has a line end, so these are kept as lines. The headers follow. */
enum { LINE_ADDRESS, LINE_DETAIL, LINE_REDIRECT, LINE_HEADERS };

typedef struct KeptFailure {
        usec_t at;
        uint64_t good_elsewhere; /* a bit for each probe of UNSTABLE_WINDOW that passed at another address */
        uint32_t total, resolve, connect, tls, first_byte;
        uint16_t status;
        uint8_t n_at_address; /* the last failed probes that have failed only at this address */
        char lines[];
} KeptFailure;

void evidence_clear(Evidence *evidence) {
        g_free(evidence->usual);
        g_free(evidence->failure);
        *evidence = (Evidence){};
}

/* ---- what has changed ---- */

static void note_usual(Evidence *evidence, const ServerFacts *seen) {
        const char *values[_ASPECT_MAX + 1] = {
                [ASPECT_REDIRECT] = seen->route ?: "",
                [ASPECT_ADDRESS] = seen->addresses ?: "",
                [ASPECT_CERTIFICATE] = seen->certificate ?: "",
        };
        g_auto(GStrv) usual = evidence->usual ? g_strsplit(evidence->usual, "\n", _ASPECT_MAX) : NULL;
        bool is_all_usual = true;

        for (Aspect aspect = 0; aspect < _ASPECT_MAX; aspect++) {
                const bool is_usual = usual && g_str_equal(usual[aspect], values[aspect]);

                evidence->n_seen[aspect] = is_usual ? MIN(evidence->n_seen[aspect] + 1, USUAL_PROBES) : 1;
                is_all_usual = is_all_usual && is_usual;
        }
        if (is_all_usual)
                return;
        g_free(evidence->usual);
        evidence->usual = g_strjoinv("\n", (char **) values);
}

static bool list_has(const char *list, const char *separator, const char *member) {
        g_auto(GStrv) members = g_strsplit(list ?: "", separator, -1);

        return strv_has(members, member ?: "");
}

static bool can_be_named(const char *value) {
        return text_is_set(value) && strlen(value) <= EVIDENCE_VALUE_MAX_BYTES;
}

static void add_change(const Evidence *evidence, Observation *failed, Aspect aspect, const char *from,
                const char *to) {
        if (evidence->n_seen[aspect] < USUAL_PROBES || !can_be_named(from) || !can_be_named(to) ||
                        g_str_equal(from, to))
                return;
        failed->changes = failed->changes ?: object_list_new(&target_change_type);
        g_ptr_array_add(failed->changes,
                        target_change_copy(&(TargetChange){ aspect, (char *) from, (char *) to }));
}

/* Addresses and certificates are compared only for the same server. Say that a redirects to b, as always:
 *
 *   a fails itself, and does not redirect    nothing has changed
 *   a redirects to c, which fails            the redirect; c has another address, of course
 *   b fails                                  its address and its certificate are compared
 *
 * In an outage a probe tries each address of the name. So the address has changed only if the one that has
 * failed is new to the name. With a proxy, it is none of the name's at all. */
static void find_changes(const Evidence *evidence, const ServerFacts *seen, Observation *failed) {
        g_auto(GStrv) usual = g_strsplit(evidence->usual, "\n", _ASPECT_MAX);
        const char *route = usual[ASPECT_REDIRECT], *end = route_last_origin(seen->route);

        if (!g_str_equal(end, route_last_origin(route))) {
                if (!list_has(route, " ", end))
                        add_change(evidence, failed, ASPECT_REDIRECT, route_last_origin(route), end);
                return;
        }
        if (list_has(seen->addresses, ", ", failed->address) &&
                        !list_has(usual[ASPECT_ADDRESS], ", ", failed->address))
                add_change(evidence, failed, ASPECT_ADDRESS, usual[ASPECT_ADDRESS], seen->addresses);
        add_change(evidence, failed, ASPECT_CERTIFICATE, usual[ASPECT_CERTIFICATE], seen->certificate);
}

static bool reports_change(const Ballot *ballot, size_t i, usec_t fresh_after, const TargetChange *change) {
        if (!ballot_is_fresh(ballot, i, fresh_after) ||
                        ballot->slots[i].observation->result != OBSERVATION_FAILED)
                return false;
        FOREACH (const TargetChange, own, ballot->slots[i].observation->changes)
                if (target_change_equal(own, change))
                        return true;
        return false;
}

size_t ballot_count_change(const Ballot *ballot, usec_t fresh_after, const TargetChange *change) {
        size_t n = 0;

        for (size_t i = 0; i < ballot->n; i++)
                n += reports_change(ballot, i, fresh_after, change);
        return n;
}

/* Two majorities share a voter, so the voter with the most agreed changes nearly always has them all. */
GPtrArray *ballot_agreed_changes(const Ballot *ballot, usec_t fresh_after) {
        GPtrArray *most = NULL;

        for (size_t i = 0; i < ballot->n; i++) {
                const Observation *vote = ballot->slots[i].observation;
                GPtrArray *agreed;

                if (!vote || list_length(vote->changes) <= list_length(most))
                        continue;
                agreed = g_ptr_array_new_with_free_func(target_change_free_item);
                FOREACH (const TargetChange, change, vote->changes)
                        if (ballot_count_change(ballot, fresh_after, change) >=
                                        ballot_needs(ballot, CHECK_DOWN))
                                g_ptr_array_add(agreed, target_change_copy(change));
                if (agreed->len > list_length(most)) {
                        g_clear_pointer(&most, g_ptr_array_unref);
                        most = g_ptr_array_ref(agreed);
                }
                g_ptr_array_unref(agreed);
        }
        return most;
}

/* ---- the last failed probe ---- */

static bool failed_at(const KeptFailure *failure, const char *address) {
        const size_t n = strlen(address);

        return strncmp(failure->lines, address, n) == 0 && failure->lines[n] == '\n';
}

static uint64_t with_next(uint64_t probes, bool is_member) {
        return (probes << 1 | is_member) & ((UINT64_C(1) << UNSTABLE_WINDOW) - 1);
}

static uint32_t short_usec(usec_t usec) {
        return (uint32_t) MIN(usec, UINT32_MAX);
}

/* A probe that reaches no server has failed at each address of the name, although it keeps only the last
 * one. Say that a server with ::1 and 127.0.0.1 restarts often. All good probes have ::1, and all failed
 * ones 127.0.0.1, but that address is no worse than the other. */
static bool blames_its_address(const Observation *failed, const ServerFacts *seen) {
        return seen->was_connected || g_strcmp0(seen->addresses, failed->address) == 0;
}

static void keep_failure(Evidence *evidence, const Observation *failed, const ServerFacts *seen, usec_t at) {
        const char *address = failed->address ?: "";
        g_autofree KeptFailure *old = evidence->failure;
        const bool is_same_server = old && failed_at(old, address);
        g_autofree char *headers = seen->headers ? g_strjoinv("\n", seen->headers) : NULL;
        g_autofree char *lines = g_strjoin(
                        "\n", address, failed->detail ?: "", route_redirect(seen->route), headers, NULL);
        const size_t size = strlen(lines) + 1;
        const unsigned n_before = is_same_server ? old->n_at_address : 0;

        evidence->failure = g_malloc(sizeof(KeptFailure) + size);
        *evidence->failure = (KeptFailure){
                .at = at,
                .good_elsewhere =
                                is_same_server ? with_next(old->good_elsewhere, /* is_member= */ false) : 0,
                .total = short_usec(failed->total),
                .resolve = short_usec(failed->resolve),
                .connect = short_usec(failed->connect),
                .tls = short_usec(failed->tls),
                .first_byte = short_usec(failed->first_byte),
                .status = (uint16_t) failed->http_status,
                .n_at_address = blames_its_address(failed, seen) ? MIN(n_before + 1, UNSTABLE_WINDOW) : 0,
        };
        (void) g_strlcpy(evidence->failure->lines, lines, size);
}

void evidence_add(Evidence *evidence, Observation *observation, usec_t realtime_usec) {
        _cleanup_(server_facts_freep) ServerFacts *taken = TAKE_PTR(observation->facts);
        const ServerFacts *seen = taken ?: &(ServerFacts){};
        KeptFailure *failure = evidence->failure;

        assert(!observation->changes);

        if (observation->result == OBSERVATION_FAILED) {
                if (evidence->usual)
                        find_changes(evidence, seen, observation);
                keep_failure(evidence, observation, seen, realtime_usec);
        } else if (observation->result == OBSERVATION_OK) {
                if (taken || evidence->usual)
                        note_usual(evidence, seen);
                if (failure)
                        failure->good_elsewhere = with_next(failure->good_elsewhere,
                                        !failed_at(failure, observation->address ?: ""));
        }
}

FailedProbe *evidence_last_failure(const Evidence *evidence) {
        const KeptFailure *kept = evidence->failure;
        g_auto(GStrv) lines = kept ? g_strsplit(kept->lines, "\n", -1) : NULL;
        FailedProbe *failure;

        if (!kept)
                return NULL;
        failure = failed_probe_copy(&(FailedProbe){
                        .at = kept->at,
                        .detail = lines[LINE_DETAIL],
                        .address = lines[LINE_ADDRESS],
                        .origin = lines[LINE_REDIRECT],
                        .status = kept->status,
                        .total = kept->total,
                        .resolve = kept->resolve,
                        .connect = kept->connect,
                        .tls = kept->tls,
                        .first_byte = kept->first_byte,
        });
        failure->headers = object_list_new(&seen_header_type);
        for (char **line = lines + LINE_HEADERS; *line; line++) {
                g_auto(GStrv) parts = g_strsplit(*line, ": ", 2);

                if (g_strv_length(parts) == 2)
                        g_ptr_array_add(failure->headers,
                                        seen_header_copy(&(SeenHeader){ parts[0], parts[1] }));
        }
        return failure;
}

/* Between the drops that make a check unstable lie at least so many good probes. */
char *evidence_bad_server(const Evidence *evidence, unsigned n_failed) {
        const KeptFailure *failure = evidence->failure;
        unsigned n_elsewhere = 0;

        if (!failure || n_failed == 0 || failure->n_at_address < n_failed || failed_at(failure, ""))
                return NULL;
        for (uint64_t probes = failure->good_elsewhere; probes != 0; probes >>= 1)
                n_elsewhere += probes & 1;
        return n_elsewhere >= UNSTABLE_DROPS - 1 ? g_strndup(failure->lines, strcspn(failure->lines, "\n"))
                                                 : NULL;
}
