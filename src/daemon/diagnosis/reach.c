/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "diagnosis/reach.h"

#include <assert.h>

#include "base/limits.h"
#include "model/reason.h"
#include "node/credentials.h"
#include "transport/transport.h"
#include "wire/codec.h"

/* One alert's server. */
typedef struct Try {
        Reach *reach;
        Reached *reached; /* of the result */
        Sending *sending; /* NULL: it ended */
} Try;

/* A remote caller (call) or a local one (done). */
typedef struct Waiting {
        TransportCall *call;
        reach_done_t done;
        void *userdata;
} Waiting;

struct Reach {
        LocalNode *local;
        SenderContext *senders;
        ReachResult *result;
        usec_t done_usec;   /* 0 while the result is incomplete */
        GPtrArray *tries;   /* of Try */
        GPtrArray *waiting; /* of Waiting */
        sd_event_source *timer;
};

static void try_free(void *p) {
        Try *try = p;

        (void) send_cancel(try->sending);
        g_free(try);
}

Reach *reach_new(LocalNode *local, SenderContext *senders) {
        Reach *reach = g_new0(Reach, 1);

        assert(local);

        reach->local = local;
        reach->senders = senders;
        reach->result = reach_result_new();
        reach->tries = g_ptr_array_new_with_free_func(try_free);
        reach->waiting = g_ptr_array_new_with_free_func(g_free);
        return reach;
}

void reach_abort(Reach *reach) {
        if (!reach)
                return;

        for (unsigned i = 0; i < reach->waiting->len; i++) {
                const Waiting *waiting = g_ptr_array_index(reach->waiting, i);

                if (waiting->call)
                        transport_call_fail(waiting->call, "this node is stopping");
        }
        g_ptr_array_set_size(reach->waiting, 0);
}

Reach *reach_free(Reach *reach) {
        if (!reach)
                return NULL;

        sd_event_source_disable_unref(reach->timer);
        g_ptr_array_unref(reach->waiting);
        g_ptr_array_unref(reach->tries);
        (void) reach_result_free(reach->result);
        g_free(reach);
        return NULL;
}

/* ---- completion ---- */

static void answer(const Reach *reach, const Waiting *waiting) {
        g_autofree char *text = NULL;

        if (waiting->done) {
                waiting->done(waiting->userdata, reach->result);
                return;
        }
        text = codec_encode_text(&reach_result_type, reach->result);
        transport_call_reply(waiting->call, text);
}

static int on_timer(sd_event_source *source, uint64_t usec, void *userdata) {
        Reach *reach = userdata;
        g_autoptr(GPtrArray) waiting = reach->waiting;

        reach->waiting = g_ptr_array_new_with_free_func(g_free);
        g_ptr_array_set_size(reach->tries, 0); /* unfinished attempts remain "no answer" */
        if (reach->done_usec == 0)
                reach->done_usec = now_boottime();
        for (unsigned i = 0; i < waiting->len; i++)
                answer(reach, g_ptr_array_index(waiting, i));
        return 0;
}

static void end_at(Reach *reach, usec_t when) {
        (void) timer_arm(reach->local->event, &reach->timer, when, TIMER_EXACT, on_timer, reach);
}

static void on_tried(void *userdata, const AttemptOutcome *outcome) {
        Try *try = userdata;
        Reach *reach = try->reach;

        try->sending = NULL; /* frees itself after this call */
        g_free(try->reached->problem);
        try->reached->problem = g_strdup(outcome->result == ATTEMPT_DELIVERED ? "" : outcome->answer);
        try->reached->reason = reason_copy(outcome->reason);
        for (unsigned i = 0; i < reach->tries->len; i++)
                if (((const Try *) g_ptr_array_index(reach->tries, i))->sending)
                        return;
        end_at(reach, now_boottime());
}

/* ---- requests ---- */

static void try_alert(Reach *reach, const Alert *alert) {
        _cleanup_(alert_freep) Alert *resolved = NULL;
        g_autofree char *error = NULL;
        Try *try;
        int r;

        r = credentials_resolve(alert, &resolved, &error);
        if (r < 0 && alert_kind(alert) != ALERT_SMTP)
                return; /* the credential may be the URL, and "quctl status" reports it as missing */

        try = g_new0(Try, 1);
        try->reach = reach;
        try->reached = reached_new();
        try->reached->alert = g_strdup(alert->id);
        try->reached->problem = g_strdup("no answer");
        g_ptr_array_add(reach->result->servers, try->reached);
        g_ptr_array_add(reach->tries, try);
        r = send_connect(reach->senders, resolved ?: alert, on_tried, try, &try->sending);
        if (r < 0) {
                g_free(try->reached->problem);
                try->reached->problem = g_strdup(g_strerror(-r));
        }
}

static void begin(Reach *reach) {
        LocalNode *local = reach->local;
        size_t n;
        Record *const *alerts = value_slice(local->value, RECORD_ALERT, &n);

        reach->done_usec = 0;
        g_ptr_array_set_size(reach->tries, 0); /* left from a cancelled query */
        (void) reach_result_free(reach->result);
        reach->result = reach_result_new();
        reach->result->servers = object_list_new(&reached_type);
        for (size_t i = 0; i < n && reach->tries->len < REACH_ALERTS_MAX; i++) {
                const Alert *alert = alerts[i]->object;

                if (!alert->disabled && peer_is_among(value_peer(local->value, local_node_id(local)),
                                                        alert->senders))
                        try_alert(reach, alert);
        }
        end_at(reach, now_boottime() + (reach->tries->len > 0 ? REACH_USEC : 0));
}

static void wait_for(Reach *reach, Waiting waiting) {
        bool is_recent = reach->done_usec > 0 && now_boottime() < reach->done_usec + REACH_KEPT_USEC;

        g_ptr_array_add(reach->waiting, g_memdup2(&waiting, sizeof waiting));
        if (reach->waiting->len > 1)
                return; /* already running */
        if (is_recent)
                end_at(reach, now_boottime());
        else
                begin(reach);
}

void reach_query(Reach *reach, reach_done_t done, void *userdata) {
        assert(reach);
        assert(done);
        wait_for(reach, (Waiting){ .done = done, .userdata = userdata });
}

void reach_forget(Reach *reach, void *userdata) {
        assert(reach);

        for (unsigned i = reach->waiting->len; i > 0; i--) {
                const Waiting *waiting = g_ptr_array_index(reach->waiting, i - 1);

                if (waiting->done && waiting->userdata == userdata)
                        g_ptr_array_remove_index(reach->waiting, i - 1);
        }
}

void reach_call(Reach *reach, TransportCall *call) {
        assert(reach);

        if (reach->waiting->len >= PEERS_MAX)
                transport_call_fail(call, "this node is busy");
        else
                wait_for(reach, (Waiting){ .call = call });
}
