/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* quctl monitor: one line for each event. Each line is flushed, so that pipes work. */

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "client/hold-text.h"
#include "ctl/call.h"
#include "ctl/check-list.h"
#include "ctl/json.h"
#include "ctl/output.h"
#include "ctl/verbs.h"
#include "display/cells.h"
#include "display/text.h"
#include "wire/codec.h"

typedef struct Monitor {
        const Context *context;
        Client *client;
        sd_event *event;
        GPtrArray *checks; /* of CheckInfo: only about these; NULL: about all */
        NodeInfo *known;   /* as it was printed; NULL: the daemon is gone, or has not answered yet */
        bool gone;
} Monitor;

/* ---- an event ---- */

static char *time_text(const Monitor *monitor, usec_t when) {
        if (monitor->context->json == JSON_OFF)
                return listed_time(when);
        return usec_to_rfc3339(when, /* without_fraction= */ true);
}

static char *now_text(const Monitor *monitor) {
        return time_text(monitor, (usec_t) g_get_real_time());
}

/* Always prints one line, even with --json=pretty. members: empty, or starts with a comma. */
static void print_json(const char *time, const char *event, const char *members) {
        g_autofree char *json =
                        g_strdup_printf("{\"time\":\"%s\",\"event\":\"%s\"%s}", time, event, members);

        json_print(json, JSON_SHORT);
}

static void print_colored(Color color, const char *text) {
        g_autofree char *escaped = text_escape(text);
        bool wanted = color_wanted();

        (void) printf("%s%s%s", color_start(color, wanted), escaped, color_end(color, wanted));
}

/* TIME  EVENT  WORDS MARKED: MORE */
static void print_text(const char *time, const char *event, const char *words, Color color,
                const char *marked, const char *more) {
        (void) printf("%s  %-10s  ", time, event);
        print_colored(COLOR_NONE, words);
        print_colored(color, marked);
        if (more && *more) {
                (void) printf(": ");
                print_colored(COLOR_NONE, more);
        }
        (void) putchar('\n');
}

/* `,"NAME":"VALUE",…`; caller frees */
static char *members_of(const char *object) {
        char *members = g_strdup(object);

        members[0] = ',';
        members[strlen(members) - 1] = '\0';
        return members;
}

static void printed(const Monitor *monitor) {
        (void) fflush(stdout);
        if (ferror(stdout)) /* quctl_run() says that it cannot write */
                (void) sd_event_exit(monitor->event, 0);
}

/* ---- checks and deliveries ---- */

static bool is_wanted(const Monitor *monitor, const char *id, const char *name) {
        for (guint i = 0; monitor->checks && i < monitor->checks->len; i++) {
                const Check *check = g_ptr_array_index(monitor->checks, i);

                if (id ? g_strcmp0(check->id, id) == 0 : g_strcmp0(check->name, name) == 0)
                        return true;
        }
        return !monitor->checks;
}

static void print_transition(const char *time, const char *event, const ClientTransition *t) {
        g_autofree char *words = g_strdup_printf("%s: %s -> ", t->check, t->from);
        Color color = g_str_equal(t->to, "up")     ? COLOR_GOOD
                      : g_str_equal(t->to, "down") ? COLOR_BAD
                                                   : COLOR_DIM;

        print_text(time, event, words, color, t->to, t->detail);
}

static void print_stability(const char *time, const char *event, const ClientTransition *t) {
        const Instability mark = (Instability) instability_from_string(t->to);
        g_autofree char *words = g_strconcat(t->check, ": ", NULL);
        g_autofree char *reason = instability_reason(mark, t->detail, /* last_failure= */ NULL);

        if (mark == INSTABILITY_NONE)
                print_text(time, event, words, COLOR_GOOD, "no longer unstable", /* more= */ NULL);
        else
                print_text(time, event, words, COLOR_NOTICE, "unstable", reason);
}

static void print_check_event(const Monitor *monitor, const char *event, const ClientTransition *t,
                void (*as_text)(const char *time, const char *event, const ClientTransition *t)) {
        g_autofree char *time = NULL;
        usec_t when;

        if (!is_wanted(monitor, t->check_id, NULL) || usec_from_rfc3339(t->when, &when) < 0)
                return;
        time = time_text(monitor, when);
        if (monitor->context->json != JSON_OFF) {
                g_autofree char *json = client_arguments("check_id", t->check_id, "check", t->check, "from",
                                t->from, "to", t->to, "detail", t->detail, NULL);
                g_autofree char *members = members_of(json);

                print_json(time, event, members);
        } else
                as_text(time, event, t);
        printed(monitor);
}

static void on_transition(void *userdata, const ClientTransition *t) {
        print_check_event(userdata, "transition", t, print_transition);
}

static void on_stability(void *userdata, const ClientTransition *t) {
        print_check_event(userdata, "stability", t, print_stability);
}

static void on_worse(void *userdata, const ClientWorse *w) {
        const Monitor *monitor = userdata;
        g_autofree char *time = NULL;
        usec_t when;

        if (!is_wanted(monitor, w->check_id, NULL) || usec_from_rfc3339(w->when, &when) < 0)
                return;
        time = time_text(monitor, when);
        if (monitor->context->json != JSON_OFF) {
                g_autofree char *json = client_arguments("check_id", w->check_id, "check", w->check, "cause",
                                w->cause, "detail", w->detail, NULL);
                g_autofree char *members = members_of(json);

                print_json(time, "worse", members);
        } else {
                g_autofree char *words = g_strconcat(w->check, ": ", NULL);

                print_text(time, "worse", words, COLOR_BAD, w->cause, w->detail);
        }
        printed(monitor);
}

static void on_delivery(void *userdata, const ClientDelivery *d) {
        const Monitor *monitor = userdata;
        g_autofree char *time = now_text(monitor);

        if (!is_wanted(monitor, NULL, d->check))
                return;
        if (monitor->context->json != JSON_OFF) {
                g_autofree char *json = client_arguments("notification_id", d->notice, "check", d->check,
                                "what", d->event, "alert", d->alert, "recipient", d->recipient, "result",
                                d->result, "answer", d->answer, NULL);
                g_autofree char *members = members_of(json);

                print_json(time, "delivery", members);
        } else {
                g_autofree char *words = g_strdup_printf("%s of %s through %s to %s: ",
                                event_word(d->event, is_for_people(monitor->context)), d->check, d->alert,
                                d->recipient);
                Color color = g_str_equal(d->result, "delivered") ? COLOR_GOOD
                              : g_str_equal(d->result, "pending") ? COLOR_NOTICE
                                                                  : COLOR_BAD;

                print_text(time, "delivery", words, color, d->result, d->answer);
        }
        printed(monitor);
}

/* ---- the daemon ---- */

/* Scripts rely on these keys. */
static const Field node_event_fields[] = {
        FIELD(NodeInfo, node_id, FIELD_STRING),
        FIELD(NodeInfo, master, FIELD_STRING),
        FIELD(NodeInfo, term, FIELD_UINT),
        FIELD(NodeInfo, quorum, FIELD_BOOL),
        FIELD_AS("version", NodeInfo, config_version, FIELD_UINT),
};
static const ObjectType node_event_type = OBJECT_TYPE(NodeInfo, "node", node_event_fields);

/* names: the members; NULL: all */
static void print_node(const Monitor *monitor, const char *event, const char *const *names, Color color,
                const char *words) {
        g_autofree char *time = now_text(monitor);

        if (monitor->context->json != JSON_OFF) {
                g_autoptr(GString) json = g_string_new(NULL);
                g_autofree char *members = NULL;

                json_append_object(json, &node_event_type, monitor->known, names);
                members = members_of(json->str);
                print_json(time, event, members);
        } else
                print_text(time, event, "", color, words, NULL);
        printed(monitor);
}

static const char *text_or(const char *text, const char *otherwise) {
        return text && *text ? text : otherwise;
}

static void print_connected(const Monitor *monitor) {
        const NodeInfo *node = monitor->known;
        g_autofree char *words = g_strdup_printf("to node %s: master %s in term %" G_GUINT64_FORMAT
                                                 ", quorum %s, config version %" G_GUINT64_FORMAT,
                        text_or(node->name, "(not initialized)"), text_or(node->master_name, "none"),
                        node->term, node->quorum ? "met" : "lost", node->config_version);

        print_node(monitor, "connected", /* names= */ NULL, COLOR_NONE, words);
}

static void print_gone(Monitor *monitor) {
        g_autofree char *time = now_text(monitor);

        if (monitor->context->json != JSON_OFF)
                print_json(time, "gone", "");
        else
                print_text(time, "gone", "", COLOR_NOTICE, "lost the connection to the daemon; reconnecting",
                                NULL);
        printed(monitor);
}

static void print_changes(const Monitor *monitor, const NodeInfo *before) {
        static const char *const master[] = { "master", "term", NULL };
        static const char *const quorum[] = { "quorum", NULL };
        static const char *const version[] = { "version", NULL };
        const NodeInfo *now = monitor->known;
        const bool has_master = now->master && *now->master;

        if (g_strcmp0(before->master, now->master) != 0 || before->term != now->term) {
                g_autofree char *words = g_strdup_printf("%s in term %" G_GUINT64_FORMAT,
                                text_or(now->master_name, "none"), now->term);

                print_node(monitor, "master", master, has_master ? COLOR_NONE : COLOR_BAD, words);
        }
        if (before->quorum != now->quorum)
                print_node(monitor, "quorum", quorum, now->quorum ? COLOR_GOOD : COLOR_BAD,
                                now->quorum ? "met" : "lost");
        if (before->config_version != now->config_version) {
                g_autofree char *words = g_strdup_printf("version %" G_GUINT64_FORMAT, now->config_version);

                print_node(monitor, "config", version, COLOR_NONE, words);
        }
}

static void on_changed(void *userdata) {
        Monitor *monitor = userdata;
        _cleanup_(node_info_freep) NodeInfo *before = TAKE_PTR(monitor->known);

        if (client_problem(monitor->client)) {
                if (!monitor->gone)
                        print_gone(monitor);
                monitor->gone = true;
                return;
        }
        monitor->gone = false;
        monitor->known = node_info_copy(client_node(monitor->client));
        if (!before)
                print_connected(monitor);
        else if (!monitor->checks)
                print_changes(monitor, before);
}

static const ClientObserver observer = {
        .node_only = true,
        .changed = on_changed,
        .transition = on_transition,
        .stability = on_stability,
        .worse = on_worse,
        .delivery = on_delivery,
};

/* ---- the verb ---- */

/* Runs until a signal arrives or standard output is closed. */
static ExitStatus follow(Monitor *monitor) {
        const ClientOptions options = client_options(monitor->context);
        ClientError error;
        int r;

        r = sd_event_new(&monitor->event);
        if (r < 0)
                return fail(STATUS_FAILED, "Cannot wait for events: %s.", g_strerror(-r));
        r = client_new(&options, monitor->event, &monitor->client, &error);
        if (r < 0)
                return error_print(&error);
        client_follow(monitor->client, &observer, monitor);
        r = sd_event_loop(monitor->event);
        return r < 0 ? fail(STATUS_FAILED, "Cannot wait for events: %s.", g_strerror(-r)) : STATUS_DONE;
}

static ExitStatus run_monitor(Context *context, const Arguments *arguments) {
        _cleanup_(check_list_done) CheckList checks = {};
        Monitor monitor = { .context = context };
        ExitStatus status;

        status = check_list_init(&checks, context, arguments);
        if (status != STATUS_DONE)
                return status;
        monitor.checks = checks.named;
        status = follow(&monitor);
        (void) client_free(monitor.client);
        (void) sd_event_unref(monitor.event);
        (void) node_info_free(monitor.known);
        return status;
}

const Verb verb_monitor = {
        .name = "monitor",
        .args = "[ID|NAME]",
        .help = "Show events as they happen",
        .more = "Events are notifications, and changes of state, stability, master, quorum or "
                "configuration.\n"
                "A further failure of a server that is down is an event too.\n"
                "If you name checks, only their events are shown. Press Ctrl-C to stop.\n",
        .listed_by = "ListChecks",
        .run = run_monitor,
};
