/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "problems/hints.h"

#include <assert.h>

#include "base/names.h"
#include "model/remedy.h"

#define SEE_DOCTOR ": see \"quctl doctor\""
#define WORDS(fact, advice) fact, fact, fact advice
#define PLAIN_WORDS(fact, rest) fact, fact rest, fact rest

static const struct {
        const char *fact;
        const char *plain; /* the fact, and what a reader without a shell can use */
        const char *text;  /* the fact, and advice for a terminal */
        ProblemKind kind;
        Severity severity; /* SEVERITY_OK: problems/of-nodes.c finds this problem */
        RemedyAction action;
        const char *field; /* that the action edits */
} hints[_HINT_MAX] = {
        [HINT_REMOVED] = { WORDS("this node was removed from its cluster and no longer probes",
                                           "; to reuse the host, run \"quctl node reset\""),
                        PROBLEM_NODE_REMOVED, SEVERITY_CRITICAL, REMEDY_RESET_NODE },
        /* The claim may be false, so the remedy must destroy nothing. */
        [HINT_REMOVAL_CLAIMED] = { WORDS("another node reports that this node was removed",
                                                   "; if that is correct, run \"quctl node reset\""),
                        PROBLEM_NODE_REMOVED, SEVERITY_CRITICAL, REMEDY_DIAGNOSE },
        [HINT_DISK_FAILED] = { PLAIN_WORDS("cannot write to disk",
                        ": this node probes, but does not count towards the quorum") },
        /* Any client can make this claim, so it only explains a lost quorum. */
        [HINT_UNKNOWN_NODE] = { WORDS("without a quorum, no outages are reported, and this node rejects an "
                                      "unknown node that names this cluster",
                        SEE_DOCTOR) },
        [HINT_NO_QUORUM] = { WORDS(
                        "without a quorum, no outages are reported", "; see \"man quptime-recovery\"") },
        [HINT_SECOND_CLUSTER] = { WORDS("a removed node still runs, so two clusters may send notifications",
                                                  "; run \"quctl node reset\" on each host that \"quctl "
                                                  "doctor\" names"),
                        PROBLEM_SECOND_CLUSTER, SEVERITY_WARNING, REMEDY_DIAGNOSE },
        [HINT_CLOCKS_DISAGREE] = { WORDS("the clocks of the nodes disagree, so maintenance and "
                                         "acknowledgements "
                                         "may not hold notifications back",
                                                   "; check them with \"quctl doctor\""),
                        PROBLEM_CLOCK_WRONG, SEVERITY_WARNING, REMEDY_DIAGNOSE },
        [HINT_CLOCK_WRONG] = { WORDS("this node's clock is wrong, so it uses the time of the other nodes",
                                               "; check it with \"timedatectl\""),
                        PROBLEM_CLOCK_WRONG, SEVERITY_WARNING, REMEDY_DIAGNOSE },
        [HINT_UNCOUNTED] = { WORDS("a live node does not count", SEE_DOCTOR) },
        [HINT_HEARTBEAT_STOPPED] = { WORDS("the calls of the heartbeat URL have stopped, because "
                                           "notifications do not arrive",
                                                     "; they resume when the failing alert delivers again"),
                        PROBLEM_HEARTBEAT_FAILING, SEVERITY_WARNING, REMEDY_DIAGNOSE },
        [HINT_HEARTBEAT_FAILS] = { WORDS("no node can call the heartbeat URL", SEE_DOCTOR),
                        PROBLEM_HEARTBEAT_FAILING, SEVERITY_WARNING, REMEDY_DIAGNOSE },
        [HINT_OVERLOADED] = { WORDS("this node cannot keep up with its checks", SEE_DOCTOR),
                        PROBLEM_NODE_OVERLOADED, SEVERITY_WARNING, REMEDY_DIAGNOSE },
        [HINT_OTHER_PORT] = { WORDS("this node does not listen on its advertised port",
                                              "; unless that port is "
                                              "forwarded, correct the address with \"quctl node edit\""),
                        PROBLEM_PORT_DIFFERS, SEVERITY_INFO, REMEDY_EDIT_NODE, "advertise" },
        [HINT_NO_SPARE_NODE] = { WORDS("no further node may fail", "; start the dead node, or remove it "
                                                                   "with \"quctl node remove\""),
                        PROBLEM_FEW_NODES, SEVERITY_INFO, REMEDY_DIAGNOSE },
        [HINT_TWO_NODES] = { PLAIN_WORDS("two nodes tolerate no failure", "; add a third"),
                        PROBLEM_FEW_NODES, SEVERITY_INFO, REMEDY_INVITE_NODE },
        [HINT_FOUR_NODES] = { PLAIN_WORDS("four nodes tolerate only one failure, like three",
                                              "; add or remove a node"),
                        PROBLEM_FEW_NODES, SEVERITY_INFO, REMEDY_INVITE_NODE },
        [HINT_EDIT_REJECTED] = { WORDS("an edit of " FILE_CLUSTER " was rejected", SEE_DOCTOR),
                        PROBLEM_EDIT_REJECTED, SEVERITY_WARNING, REMEDY_PREVIEW_CONFIG },
};

const char *hint_text(Hint hint) {
        assert(hint < _HINT_MAX);
        return hints[hint].text;
}

const char *hint_plain_text(Hint hint) {
        assert(hint < _HINT_MAX);
        return hints[hint].plain;
}

void hint_add_problem(Hint hint, const char *directory, GPtrArray *problems) {
        g_autofree char *file = NULL;
        char *fact;
        Remedy *remedy;

        if (hints[hint].severity == SEVERITY_OK)
                return;
        if (hint == HINT_EDIT_REJECTED)
                file = g_strconcat(directory ?: ".", "/" FILE_CLUSTER_REJECTED, NULL);
        remedy = remedy_of(hints[hint].action, file);
        remedy->field = g_strdup(hints[hint].field);
        fact = g_strdup(hints[hint].fact);
        *fact = g_ascii_toupper(*fact);
        problem_add(problems, hints[hint].kind, hints[hint].severity, /* subject= */ NULL,
                        /* subject_id= */ NULL, fact)
                        ->remedy = remedy;
}

void problems_of_this_node(const NodeInfo *node, usec_t now, GPtrArray *problems) {
        const unsigned first = problems->len;

        FOREACH (const Problem, problem, node->problems)
                if (problem->severity > SEVERITY_OK && problem->severity < _SEVERITY_MAX)
                        g_ptr_array_add(problems, problem_from_local(problem));
        for (unsigned i = first; i < problems->len; i++) /* none of them has a delay */
                ((Problem *) problems->pdata[i])->due_at = now;
}
