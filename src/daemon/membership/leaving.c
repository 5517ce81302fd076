/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "membership/leaving.h"

#include <assert.h>

#define LOOK_USEC (100 * USEC_PER_MSEC)
/* A master hands over in order to leave. If its successor is being reset too, it would hand back, again and
 * again. So the master lets the others leave first. */
#define MASTER_WAITS_USEC USEC_PER_SEC

struct Leaving {
        LocalNode *local;
        bool is_original;
        usec_t asked_at; /* CLOCK_BOOTTIME */
        sd_event_source *timer;
        leaving_done_t done;
        void *userdata;
};

static Departure decide(const Leaving *leaving) {
        return departure_decide(core_consensus(leaving->local->core), now_boottime(), leaving->asked_at,
                        leaving->is_original);
}

static bool needs_removal(Departure departure) {
        return departure == DEPARTURE_WAIT || departure == DEPARTURE_LEAVE ||
               departure == DEPARTURE_UNSTEADY;
}

/* If all nodes are reset at once, the last one cannot be removed, and a removed node may get no reply. So a
 * failed removal is an error only if the cluster still exists. */
static void on_removed(void *userdata, const ManagerAnswer *answer) {
        const Leaving *leaving = userdata;
        g_autofree char *text =
                        g_strconcat("This node was not reset, because it must leave its cluster first. ",
                                        answer->text, NULL);
        const ManagerAnswer refusal = { .outcome = answer->outcome, .text = text };
        const Departure departure = decide(leaving);

        if (answer->outcome == CHANGE_DONE || core_is_removed(leaving->local->core))
                leaving->done(leaving->userdata, DEPARTURE_LEAVE, /* refusal= */ NULL);
        else
                leaving->done(leaving->userdata, departure, needs_removal(departure) ? &refusal : NULL);
}

static void remove_self(Leaving *leaving) {
        Change *change = change_new();

        change->kind = CHANGE_REMOVE;
        change->object_kind = g_strdup(peer_type.name);
        change->target = g_strdup(local_node_id(leaving->local));
        change->cause = g_strdup("node reset");
        leaving->asked_at = now_boottime(); /* an election during the removal gets its full time */
        local_change(leaving->local, change, /* deadline_usec= */ 0, on_removed, leaving);
}

static int on_look(sd_event_source *source, uint64_t usec, void *userdata) {
        static const ManagerAnswer unsteady = {
                .outcome = CHANGE_REFUSED,
                .text = "This node was not reset, because it must leave its cluster first, and its "
                        "connection to the master keeps breaking. Try again, or remove the node with "
                        "\"quctl node remove\" first.",
        };
        Leaving *leaving = userdata;
        const Departure departure = decide(leaving);

        if (departure == DEPARTURE_WAIT)
                return timer_arm(leaving->local->event, &leaving->timer, now_boottime() + LOOK_USEC,
                                TIMER_RELAXED, on_look, leaving);
        if (departure == DEPARTURE_LEAVE)
                remove_self(leaving);
        else
                leaving->done(leaving->userdata, departure,
                                departure == DEPARTURE_UNSTEADY ? &unsteady : NULL);
        return 0;
}

Leaving *leaving_start(LocalNode *local, bool is_original, leaving_done_t done, void *userdata) {
        Leaving *leaving = g_new0(Leaving, 1);
        const usec_t pause =
                        local_is_master(local) && value_n_voters(local->value) > 1 ? MASTER_WAITS_USEC : 0;

        assert(local->core);

        *leaving = (Leaving){
                .local = local,
                .is_original = is_original,
                .asked_at = now_boottime(),
                .done = done,
                .userdata = userdata,
        };
        (void) timer_arm(local->event, &leaving->timer, leaving->asked_at + pause, TIMER_EXACT, on_look,
                        leaving);
        return leaving;
}

Leaving *leaving_free(Leaving *leaving) {
        if (!leaving)
                return NULL;

        calls_forget(leaving->local->calls, leaving);
        sd_event_source_disable_unref(leaving->timer);
        g_free(leaving);
        return NULL;
}

/* By its ID, because the name may belong to a replacement by now. */
static char *still_listed(const char *why, const char *node_id) {
        return g_strdup_printf("this node has not left its cluster, because %s; unless this host was a "
                               "copy, run \"quctl node remove %s\" on a node that has a quorum; if none has "
                               "one, see \"man quptime-recovery\"",
                        why, node_id ?: "NAME");
}

char *leaving_hint(Departure departure, const char *node_id) {
        switch (departure) {
        case DEPARTURE_LEAVE:
                return g_strdup("this node has left its cluster, which continues without it");
        case DEPARTURE_REMOVED:
                return g_strdup("this node was already removed from its cluster");
        case DEPARTURE_COPY:
                return g_strdup("another host uses the identity of this node, and remains in the cluster");
        case DEPARTURE_DAMAGED:
                return still_listed("its files were damaged or old", node_id);
        case DEPARTURE_CUT_OFF:
                return still_listed("it did not reach a master", node_id);
        default:
                return NULL;
        }
}
