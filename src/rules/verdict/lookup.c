/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "verdict/lookup.h"

#include <assert.h>

static bool is_denial(LookupReply reply) {
        return reply == LOOKUP_NO_NAME || reply == LOOKUP_NO_DATA || reply == LOOKUP_DECLINED;
}

static bool is_answer(LookupReply reply) {
        return reply == LOOKUP_FOUND || is_denial(reply);
}

static bool awaits_reply(const LookupEvidence *evidence) {
        for (size_t i = 0; i < evidence->n_servers; i++)
                for (size_t question = 0; question < _LOOKUP_QUESTION_MAX; question++)
                        if (evidence->servers[i].replies[question] == LOOKUP_SILENT)
                                return true;
        return false;
}

bool lookup_reach_is_known(LookupReach reach) {
        return reach == LOOKUP_REACH_INTERNET || reach == LOOKUP_REACH_CLOSED;
}

LookupReach lookup_server_reach(const LookupServer *server) {
        assert(server);

        if (server->replies[LOOKUP_KNOWN] == LOOKUP_FOUND)
                return LOOKUP_REACH_INTERNET;
        if (!lookup_reach_is_known(server->reach) && server->replies[LOOKUP_NAME] == LOOKUP_FOUND &&
                        is_denial(server->replies[LOOKUP_KNOWN]))
                return LOOKUP_REACH_CLOSED;
        return server->reach;
}

bool lookup_server_works(const LookupServer *server) {
        assert(server);

        if (is_answer(server->replies[LOOKUP_FRESH]))
                return true;
        /* A forwarder that has lost the internet still serves its own zones, whose aliases may lead
         * there. */
        if (server->reach == LOOKUP_REACH_INTERNET)
                return false;
        for (size_t question = LOOKUP_SIBLING; question <= LOOKUP_SIBLING_LAST; question++)
                if (is_answer(server->replies[question]))
                        return true;
        return false;
}

bool lookup_server_is_unheard(const LookupServer *server) {
        const LookupReply name = server->replies[LOOKUP_NAME];

        return name == LOOKUP_SILENT || name == LOOKUP_SERVFAIL || name == LOOKUP_REFUSED;
}

bool lookup_uplink_is_dead(const LookupEvidence *evidence) {
        bool is_dead = false;

        assert(evidence);

        for (size_t i = 0; i < evidence->n_servers; i++) {
                const LookupServer *server = &evidence->servers[i];
                const bool had_internet = server->reach == LOOKUP_REACH_INTERNET ||
                                          server->reach == LOOKUP_REACH_REMEMBERED;
                LookupReply fresh = server->replies[LOOKUP_FRESH];

                if (server->reach != LOOKUP_REACH_CLOSED && is_answer(fresh))
                        return false;
                if (had_internet && (fresh == LOOKUP_SILENT || fresh == LOOKUP_SERVFAIL ||
                                                    fresh == LOOKUP_REFUSED))
                        is_dead = true;
        }
        return is_dead;
}

/* A failure counts if a resolver that works has it, too. */
static LookupBlame blame_failure(const LookupEvidence *evidence, bool is_final) {
        bool is_confirmed = false;

        for (size_t i = 0; i < evidence->n_servers; i++) {
                const LookupServer *server = &evidence->servers[i];
                LookupReply name = server->replies[LOOKUP_NAME];

                if (name == LOOKUP_FOUND || name == LOOKUP_NO_DATA)
                        return LOOKUP_BLAME_RESOLVER;
                if (name != LOOKUP_REFUSED && (name != LOOKUP_SILENT || is_final))
                        is_confirmed = is_confirmed || lookup_server_works(server);
        }
        if (is_confirmed)
                return LOOKUP_BLAME_NAME;
        return is_final ? LOOKUP_BLAME_RESOLVER : LOOKUP_BLAME_OPEN;
}

/* Whether a resolver that denies the name treats any other name differently. */
static bool is_credible(const LookupServer *server, bool is_final) {
        const LookupReply *replies = server->replies;

        if (replies[LOOKUP_ROOT] == LOOKUP_FOUND || replies[LOOKUP_OTHER] == LOOKUP_FOUND)
                return true;
        if (replies[LOOKUP_NAME] == LOOKUP_DECLINED)
                return replies[LOOKUP_KNOWN] == LOOKUP_FOUND ||
                       (server->reach == LOOKUP_REACH_CLOSED && is_denial(replies[LOOKUP_KNOWN]));
        if (server->reach == LOOKUP_REACH_CLOSED && replies[LOOKUP_OTHER] == LOOKUP_NOT_ASKED)
                return true;
        if (replies[LOOKUP_KNOWN] == LOOKUP_SILENT)
                return is_final;
        return replies[LOOKUP_KNOWN] != replies[LOOKUP_NAME] && replies[LOOKUP_KNOWN] != LOOKUP_GARBAGE;
}

/* A denial is an answer, so it counts unless the control questions discredit it. An earlier server that
 * is slow or dead may know names that the later ones do not. */
static LookupBlame blame_denial(const LookupEvidence *evidence, bool is_final) {
        LookupBlame blame = LOOKUP_BLAME_NAME;
        bool is_discredited = false;

        for (size_t i = 0; i < evidence->n_servers; i++) {
                const LookupServer *server = &evidence->servers[i];
                LookupReply name = server->replies[LOOKUP_NAME];

                if (is_denial(name) && is_credible(server, is_final))
                        return blame;
                if (name == LOOKUP_SILENT && !is_final)
                        blame = LOOKUP_BLAME_OPEN;
                else if (name == LOOKUP_FOUND || (lookup_server_is_unheard(server) && !evidence->is_shared))
                        blame = LOOKUP_BLAME_RESOLVER;
                is_discredited = is_discredited || is_answer(name) || name == LOOKUP_GARBAGE;
        }
        if (!is_final)
                return LOOKUP_BLAME_OPEN;
        return is_discredited ? LOOKUP_BLAME_RESOLVER : LOOKUP_BLAME_NAME;
}

LookupBlame lookup_blame(const LookupEvidence *evidence, LookupSymptom symptom, bool is_final) {
        assert(evidence);

        is_final = is_final || !awaits_reply(evidence);
        return symptom == LOOKUP_DENIED ? blame_denial(evidence, is_final)
                                        : blame_failure(evidence, is_final);
}
