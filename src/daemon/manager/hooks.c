/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The ways in which the parts call the manager. */

#include "manager/core-loop.h"
#include "manager/internal.h"
#include "manager/parts.h"

static void on_run(void *userdata) {
        core_loop_run(userdata);
}

static void on_defer(void *userdata) {
        core_loop_defer(userdata);
}

static void on_submit(void *userdata, Change *change, usec_t deadline_usec, Call *call) {
        verbs_submit(userdata, change, deadline_usec, call);
}

static void on_status(void *userdata, ManagerStatus *ret) {
        manager_status(userdata, ret);
}

static void on_touch_status(void *userdata) {
        manager_touch_status(userdata);
}

static int on_initialize(void *userdata, const InitOptions *options, char **reterr_text) {
        bool made_secret;

        return manager_initialize(userdata, options, &made_secret, reterr_text);
}

static void on_stop_parts(void *userdata) {
        manager_stop_parts(userdata);
}

static int on_start_parts(void *userdata, Store *store, const Durable *durable, char **reterr_text) {
        return manager_start_parts(userdata, store, durable, reterr_text);
}

static void on_join_ended(void *userdata, bool undo) {
        Manager *m = userdata;

        m->invitee = invitee_free(m->invitee);
        rotation_offer_secret(&m->local);
        if (undo) /* closes the port, and allows other options next time */
                manager_forget_identity(m, call_new(m->local.calls, /* done= */ NULL, NULL));
}

void manager_set_hooks(Manager *m) {
        static const LocalHooks hooks = {
                .run = on_run,
                .defer = on_defer,
                .submit = on_submit,
                .status = on_status,
                .touch_status = on_touch_status,
        };

        m->local.hooks = &hooks;
        m->local.hooks_userdata = m;
        m->lifecycle = (Lifecycle){
                .initialize = on_initialize,
                .stop_parts = on_stop_parts,
                .start_parts = on_start_parts,
                .join_ended = on_join_ended,
                .userdata = m,
        };
}
