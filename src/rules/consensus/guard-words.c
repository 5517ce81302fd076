/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The guard's refusals and warnings. A refusal names one node, and a step that the guard accepts. */

#include <assert.h>

#include "base/text.h"
#include "consensus/guard.h"
#include "model/error-parts.h"
#include "model/reason.h"
#include "model/remedy.h"

#define ADVISED_ROUND_TRIPS 8 /* as in quptime-cluster.yaml(5) */
/* The warning is remembered with the answer. */
#define WARNING_MAX_BYTES (CHANGE_TEXT_MAX_BYTES / 4)

typedef struct Words {
        char *cause;
        char *advice; /* names no command: the remedy follows it */
        Remedy *remedy;
} Words;

static unsigned in_msec(usec_t usec) {
        return (unsigned) (usec / USEC_PER_MSEC);
}

static char *advised_timeout(const Peering *peering) {
        const usec_t needed = MAX(ADVISED_ROUND_TRIPS * peering->round_trip, 2 * peering->commit_time);

        return usec_to_duration(MIN((needed / USEC_PER_SEC + 1) * USEC_PER_SEC, ELECTION_MAX_USEC));
}

static char *describe_slowness(const Consensus *c, const Guard *guard, const Peer *peer) {
        const Peering *peering = peering_find(c, peer->node_id);
        g_autofree char *timeout = usec_to_duration(value_election_timeout(c, guard->after));

        return g_strdup_printf(
                        "an election timeout of %s is too short for %s, which needs %u ms for a round "
                        "trip and %u ms to store a change",
                        timeout, peer_name(peer), in_msec(peering->round_trip),
                        in_msec(peering->commit_time));
}

static Words words_of_slow(const Consensus *c, const Guard *guard, const Peer *peer) {
        g_autofree char *timeout = advised_timeout(peering_find(c, peer->node_id));

        return (Words){
                describe_slowness(c, guard, peer),
                g_strdup_printf(guard->shortens ? "Use %s or more" : "First raise the timeout to %s",
                                timeout),
                remedy_of_edit(REMEDY_EDIT_CLUSTER, /* subject= */ NULL, "election_timeout", timeout),
        };
}

static char *describe_dial(const Peer *peer, const DialResult *result) {
        if (peer_is_outbound_only(peer))
                return g_strdup_printf("%s is outbound-only", peer_name(peer));
        return g_strdup_printf("%s cannot be reached at %s (%s)", peer_name(peer), peer->advertise,
                        result->problem ?: "no answer");
}

static Words words_of_unreachable(const Consensus *c, const Guard *guard, const Route *route) {
        const Peer *self = value_peer(guard->after, c->node_id);
        const bool blames_self = route->back.problem && !guard_failed_move(c, guard, route);
        const char *name = peer_name(blames_self ? self : route->peer);
        g_autofree char *out = describe_dial(route->peer, &route->out),
                        *back = describe_dial(self, &route->back);

        return (Words){
                g_strdup_printf("%s, and %s", back, out),
                g_strdup_printf("First make %s reachable at that address, or give it one that works", name),
                remedy_of_edit(REMEDY_EDIT_NODE, name, "advertise", /* value= */ NULL),
        };
}

static Words words_of_absent(const Consensus *c, const Peer *peer, Standing standing) {
        const char *name = peer_name(peer);
        Words words = {
                .advice = g_strdup_printf("First bring %s back, or remove it if it is lost", name),
                .remedy = remedy_of(REMEDY_REMOVE_NODE, name),
        };

        if (standing == STANDING_UNCOUNTED) {
                _cleanup_(reason_freep) Reason *reason =
                                peer_problem_reason(view_problem(c, c->now, peer->node_id));

                words.cause = g_strdup_printf("%s does not count%s", name, reason->addition);
        } else if (standing == STANDING_DEAD)
                words.cause = g_strdup_printf("the master gets no answer from %s", name);
        else
                words.cause = g_strdup_printf("%s did not store a test change in time", name);
        return words;
}

static Words find_words(const Consensus *c, const Guard *guard) {
        const Route *blamed = NULL;
        Standing worst = STANDING_COUNTS;

        for (const Route *route = guard->routes; route < guard->routes + guard->n_routes; route++) {
                const Standing standing = guard_standing(c, guard, route);

                if (route->peer->joining || standing <= worst)
                        continue;
                blamed = route;
                worst = standing;
        }
        assert(blamed);

        if (worst == STANDING_UNREACHABLE)
                return words_of_unreachable(c, guard, blamed);
        if (worst == STANDING_SLOW)
                return words_of_slow(c, guard, blamed->peer);
        return words_of_absent(c, blamed->peer, worst);
}

void guard_refuse(const Consensus *c, const Guard *guard, ChangeAnswer *answer) {
        const Words words = find_words(c, guard);
        g_autofree char *command = remedy_to_command(words.remedy);
        g_autofree char *fact = g_strdup_printf("%s %s, the cluster would have no quorum: %s. %s.",
                        guard->removed ? "Without" : "With",
                        guard->removed ? peer_name(guard->removed) : "this change", words.cause,
                        words.advice);

        answer->outcome = CHANGE_REFUSED;
        answer->text = g_strdup_printf("%s For that, run \"%s\".", fact, command);
        answer->error = error_parts_of(&(Diagnostic){ .text = fact, .remedy = words.remedy });
        g_free(words.cause);
        g_free(words.advice);
        (void) remedy_free(words.remedy);
}

static char *describe_weakness(const Consensus *c, const Guard *guard, const Route *route) {
        const DialResult *failed = guard_failed_move(c, guard, route);

        if (failed)
                return describe_dial(route->peer, failed);
        if (guard->shortens && guard_is_far(c, guard, route->peer->node_id))
                return describe_slowness(c, guard, route->peer);
        return NULL;
}

char *guard_warning(const Consensus *c, const Guard *guard) {
        g_autoptr(GString) text = g_string_new(NULL);

        for (const Route *route = guard->routes; route < guard->routes + guard->n_routes; route++) {
                g_autofree char *weakness = describe_weakness(c, guard, route);

                if (weakness)
                        g_string_append_printf(text, "%s; ", weakness);
        }
        if (text->len == 0)
                return NULL;
        g_string_append(text, value_n_voters(guard->after) == 1
                                              ? "if that stays so, no other node can join"
                                              : "if that stays so, one more fault can cost the quorum");
        return text_clean(text->str, WARNING_MAX_BYTES);
}
