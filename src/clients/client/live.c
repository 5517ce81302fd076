/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The live copy. A refresh reads the node, the peers, the alerts and then the checks, in pages so that the
 * event loop stays responsive. A frugal client reads the summary last, or an excerpt with it. So does
 * a reading of one tag, which keeps its checks apart from the others. A signal is
 * applied immediately to the visible rows and to those of a running refresh, and schedules another
 * refresh. */

#include <assert.h>
#include <errno.h>
#include <string.h>

#include "base/limits.h"
#include "base/list.h"
#include "base/names.h"
#include "client/cards.h"
#include "client/excerpt.h"
#include "client/internal.h"
#include "client/summary.h"

#define INTERFACE_PROPERTIES "org.freedesktop.DBus.Properties"
#define INTERFACE_LOCAL "org.freedesktop.DBus.Local"
#define DAEMON_IS_GONE "The daemon is not reachable."
#define LIVE_USEC (2 * USEC_PER_SEC)      /* between two readings of values without signals */
#define RETRY_MIN_USEC (USEC_PER_SEC / 4) /* doubled with each failure … */
#define RETRY_MAX_USEC (4 * USEC_PER_SEC)
#define PAGE_ROWS 250 /* small enough to decode without a visible pause */
/* Refreshing takes at most 1/COST_FACTOR of the time, so large lists are read less often. */
#define COST_FACTOR 5
#define SSH_RETRY_MAX_USEC (30 * USEC_PER_SEC)
#define SSH_DENIED_USEC (15 * USEC_PER_MINUTE) /* servers ban clients that repeat a failed login */
/* See ClientObserver.frugal. */
#define PULSE_USEC (30 * USEC_PER_SEC)
#define FRUGAL_COST_FACTOR 50

typedef enum Step {
        READ_NODE,
        READ_PEERS,
        READ_ALERTS,
        READ_EXCERPT,
        READ_TAGGED,
        READ_CHECKS,
        READ_SUMMARY,
        READ_CARDS
} Step;

/* the checks in their order and by id */
typedef struct Checks {
        GPtrArray *list;   /* of CheckInfo */
        GHashTable *by_id; /* borrows from the list */
} Checks;

struct Live {
        Client *client;
        const ClientObserver *observer;
        void *userdata;

        sd_bus_slot *slots[3];
        sd_bus_slot *asking; /* the call that a reading waits for */
        sd_event_source *timer;
        usec_t retry_usec;

        NodeInfo *node;
        GPtrArray *peers;
        GPtrArray *alerts;
        Checks checks;
        Checks fresh; /* collected by the running refresh */
        Overview *summary;
        GPtrArray *cards;
        Excerpt *excerpt; /* NULL: readings take all checks */
        bool has_excerpt; /* in `checks` */
        char *tag; /* the next or running reading takes only its checks; NULL: all */
        GPtrArray *tagged; /* of CheckInfo, from the last reading; NULL: that took all checks */
        bool needs_all_checks; /* client_refresh() was called, so no reading may take only a tag */
        usec_t read_at;
        char *problem;

        bool lost;   /* the connection is lost; the timer reconnects */
        bool denied; /* by a rejected login: only client_refresh() ends the wait early */
        bool paused; /* no periodic reads */
        bool reading;
        bool again; /* another reading is wanted after this one */
        Step step;
        usec_t began_usec;
        usec_t took_usec;
        usec_t ended_usec;
        usec_t checks_due_usec; /* a frugal reading omits the checks until then; 0: they are outdated */
        bool with_checks;       /* of the running reading */
};

static void begin(Live *live);
static void connection_lost(Live *live);

/* ---- checks ---- */

static void checks_init(Checks *checks) {
        checks->list = g_ptr_array_new_with_free_func(check_info_free_item);
        checks->by_id = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
}

static void checks_done(Checks *checks) {
        g_clear_pointer(&checks->by_id, g_hash_table_unref);
        g_clear_pointer(&checks->list, g_ptr_array_unref);
}

/* Applies PropertiesChanged. Unknown checks are ignored. */
static void checks_apply(Checks *checks, sd_bus_message *message) {
        g_autofree char *id = NULL;
        CheckInfo *check;

        if (!checks->by_id || sd_bus_path_decode(sd_bus_message_get_path(message), BUS_PATH_CHECK, &id) <= 0)
                return;
        check = g_hash_table_lookup(checks->by_id, id);
        if (!check || sd_bus_message_rewind(message, /* complete= */ 1) < 0 ||
                        sd_bus_message_skip(message, "s") < 0)
                return;
        (void) properties_read(message, &check_info_type, check);
}

/* ---- what is wrong ---- */

static void notify_observer(Live *live) {
        live->observer->changed(live->userdata);
}

static void notify_refreshed(Live *live, int error) {
        if (live->observer->refreshed)
                live->observer->refreshed(live->userdata, error);
}

static void set_problem(Live *live, const char *problem) {
        if (g_strcmp0(problem, live->problem) == 0)
                return;
        g_free(live->problem);
        live->problem = g_strdup(problem);
        notify_observer(live);
}

/* ---- time ---- */

static usec_t now_usec(void) {
        return (usec_t) g_get_monotonic_time();
}

static int on_timer(sd_event_source *source, uint64_t usec, void *userdata);

/* the earliest wins */
static void set_timer(Live *live, usec_t delay) {
        usec_t at = now_usec() + delay, set;
        int enabled = SD_EVENT_OFF;

        if (!live->timer) {
                (void) sd_event_add_time(
                                live->client->event, &live->timer, CLOCK_MONOTONIC, at, 1, on_timer, live);
                return;
        }
        (void) sd_event_source_get_enabled(live->timer, &enabled);
        if (enabled != SD_EVENT_OFF && sd_event_source_get_time(live->timer, &set) >= 0 && set <= at)
                return;
        (void) sd_event_source_set_time(live->timer, at);
        (void) sd_event_source_set_enabled(live->timer, SD_EVENT_ONESHOT);
}

static void clear_timer(Live *live) {
        if (live->timer)
                (void) sd_event_source_set_enabled(live->timer, SD_EVENT_OFF);
}

static void retry(Live *live) {
        const bool runs_ssh = live->lost && live->client->connection.options.way == CLIENT_HOST;

        set_timer(live, live->retry_usec);
        live->retry_usec = MIN(live->retry_usec * 2, runs_ssh ? SSH_RETRY_MAX_USEC : RETRY_MAX_USEC);
}

static bool trusts_signals(const Live *live) {
        return live->observer->frugal && live->node;
}

/* No signal says that a problem has become due. */
static void wait_until_due(Live *live) {
        if (!live->summary)
                return;
        FOREACH (const Problem, problem, live->summary->problems)
                if (problem->due_at > live->summary->at)
                        set_timer(live, CLAMP(problem->due_at - live->summary->at, RETRY_MIN_USEC,
                                                        PULSE_USEC));
}

/* After a frugal reading. */
static void set_pulse(Live *live) {
        if (live->with_checks && live->checks_due_usec > 0 && !(live->paused && trusts_signals(live)))
                live->checks_due_usec =
                                live->ended_usec + MAX(live->paused ? PULSE_USEC : LIVE_USEC,
                                                                   live->took_usec * FRUGAL_COST_FACTOR);
        set_timer(live, MIN(usec_sub(live->checks_due_usec, live->ended_usec), PULSE_USEC));
        wait_until_due(live);
}

/* ---- a reading ---- */

static const Method *step_method(Step step) {
        static const char *const names[] = {
                [READ_PEERS] = "ListPeers",
                [READ_ALERTS] = "ListAlerts",
                [READ_EXCERPT] = "QueryChecks",
                [READ_TAGGED] = "ListTaggedChecks",
                [READ_CHECKS] = "ListChecks",
                [READ_SUMMARY] = "GetSummary",
                [READ_CARDS] = "ListIncidentCards",
        };

        return method_find(names[step]);
}

static void drop_reading(Live *live) {
        if (live->reading && live->with_checks)
                live->checks_due_usec = 0;
        live->asking = sd_bus_slot_unref(live->asking);
        live->reading = false;
        checks_done(&live->fresh);
}

static void fail(Live *live, int error, const char *problem) {
        drop_reading(live);
        g_clear_pointer(&live->tag, g_free);
        live->checks_due_usec = 0;
        set_problem(live, problem);
        retry(live);
        calls_settle(live->client);
        notify_refreshed(live, error);
}

static int on_reply(sd_bus_message *reply, void *userdata, sd_bus_error *reterr);

/* what is read next */
static int new_request(Live *live, sd_bus_message **ret, ClientError *reterr) {
        g_autofree char *page = NULL;

        if (live->step == READ_NODE)
                return properties_request(live->client, "GetAll", ret);
        if (live->step == READ_CHECKS)
                page = page_arguments(/* tags= */ NULL, live->fresh.list->len, PAGE_ROWS);
        else if (live->step == READ_TAGGED)
                page = page_arguments((char *[]){ live->tag, NULL }, /* offset= */ 0, BUS_LIST_MAX);
        else if (live->step == READ_EXCERPT)
                page = excerpt_arguments(live->excerpt);
        else if (live->step == READ_CARDS)
                page = g_strdup("{\"filter\":{}}");
        return request_new(
                        live->client, step_method(live->step), page, /* interactive= */ false, ret, reterr);
}

static void ask(Live *live) {
        _cleanup_(sd_bus_message_unrefp) sd_bus_message *request = NULL;
        _cleanup_(client_error_done) ClientError error = {};
        Client *client = live->client;
        int r;

        r = new_request(live, &request, &error);
        /* following a stopped daemon must not start it */
        if (r >= 0)
                r = sd_bus_message_set_auto_start(request, /* b= */ 0);
        live->asking = sd_bus_slot_unref(live->asking);
        if (r >= 0)
                r = sd_bus_call_async(client->connection.bus, &live->asking, request, on_reply, live,
                                client_timeout(client, /* method= */ NULL));
        if (r >= 0)
                return;
        if (!sd_bus_is_open(client->connection.bus))
                connection_lost(live);
        else
                fail(live, r, error.text ?: g_strerror(-r));
}

/* The bus is there, but no daemon on it. */
static bool is_without_daemon(sd_bus_message *reply) {
        const sd_bus_error *error = sd_bus_message_get_error(reply);

        return sd_bus_error_has_name(error, SD_BUS_ERROR_SERVICE_UNKNOWN) ||
               sd_bus_error_has_name(error, SD_BUS_ERROR_NAME_HAS_NO_OWNER);
}

/* true: the reading is over for now */
static bool is_failure(Live *live, sd_bus_message *reply) {
        const usec_t timeout = client_timeout(live->client, /* method= */ NULL);
        ClientError error = {};

        if (client_error_from_reply(live->client, &error, reply, /* method= */ NULL, timeout) == 0)
                return false;
        if (!sd_bus_is_open(live->client->connection.bus) ||
                        (live->client->connection.ssh && error.code == -ETIMEDOUT))
                connection_lost(live);
        else
                fail(live, error.code, is_without_daemon(reply) ? DAEMON_IS_GONE : error.text);
        client_error_done(&error);
        return true;
}

static void finish(Live *live) {
        const usec_t now = now_usec();
        usec_t pause;

        live->reading = false;
        live->retry_usec = RETRY_MIN_USEC;
        live->took_usec = usec_sub(now, live->began_usec);
        live->ended_usec = now;
        live->read_at = client_time(live->client);
        g_clear_pointer(&live->problem, g_free);
        g_clear_pointer(&live->tag, g_free);

        pause = live->took_usec * (COST_FACTOR - 1);
        if (live->again)
                set_timer(live, pause);
        else if (live->observer->frugal)
                set_pulse(live);
        else if (!live->observer->node_only && !live->observer->on_demand && !live->paused)
                set_timer(live, MAX(usec_sub(LIVE_USEC, live->took_usec), pause));
        notify_observer(live);
        calls_settle(live->client);
        notify_refreshed(live, /* error= */ 0);
}

static void read_next(Live *live, Step step) {
        live->step = step;
        if (step == READ_CHECKS || step == READ_EXCERPT) {
                /* all that a call changes is read, except checks, whose changes are announced */
                notify_observer(live);
                calls_settle(live->client);
                checks_done(&live->fresh);
                checks_init(&live->fresh);
        }
        ask(live);
}

static void take_cards(Live *live, GPtrArray *cards_consumed) {
        g_clear_pointer(&live->cards, g_ptr_array_unref);
        live->cards = cards_consumed;
        finish(live);
}

static void read_cards_if_needed(Live *live) {
        unsigned n_down = 0;

        FOREACH (const CheckInfo, check, live->checks.list)
                n_down += check_is(check, CHECK_DOWN);
        if (live->observer->with_cards && n_down > 1)
                read_next(live, READ_CARDS);
        else
                take_cards(live, /* cards_consumed= */ NULL);
}

static void end_lists(Live *live) {
        if (live->observer->frugal)
                read_next(live, READ_SUMMARY);
        else
                read_cards_if_needed(live);
}

static void take_summary(Live *live, Overview *summary_consumed) {
        (void) overview_free(live->summary);
        live->summary = summary_consumed;
        read_cards_if_needed(live);
}

static void take_node(Live *live, NodeInfo *node) {
        (void) node_info_free(live->node);
        live->node = node;
        client_note_time(live->client, node);
        if (live->observer->node_only)
                finish(live);
        else if (!node->initialized)
                fail(live, /* error= */ 0, NOT_INITIALIZED_TEXT);
        else
                read_next(live, READ_PEERS);
}

static void take_list(GPtrArray **to, GPtrArray *list) {
        g_ptr_array_unref(*to);
        *to = list;
}

/* If checks moved between pages, an ID can appear twice. The last row wins. */
static void add_fresh(Live *live, GPtrArray *page) {
        Checks *fresh = &live->fresh;

        for (unsigned i = 0; i < page->len; i++) {
                CheckInfo *check = g_ptr_array_index(page, i);

                if (live->observer->frugal) /* it has no signal, and would become wrong */
                        check->outage = outage_info_free(check->outage);
                if (check->check.id)
                        (void) g_hash_table_insert(fresh->by_id, g_strdup(check->check.id), check);
        }
        g_ptr_array_extend_and_steal(fresh->list, page);
}

static void publish_fresh(Live *live) {
        checks_done(&live->checks);
        live->checks = live->fresh;
        live->fresh = (Checks){};
        live->has_excerpt = live->step == READ_EXCERPT;
        live->needs_all_checks = false;
        g_clear_pointer(&live->tagged, g_ptr_array_unref);
}

static void take_checks(Live *live, GPtrArray *page, uint64_t total) {
        const bool is_empty = page->len == 0;

        add_fresh(live, page);
        if (!is_empty && live->fresh.list->len < MIN(total, CHECKS_MAX + PEERS_MAX)) {
                ask(live);
                return;
        }
        publish_fresh(live);
        end_lists(live);
}

static void take_excerpt(Live *live, Answer *answer) {
        if (live->excerpt && excerpt_suffices(live->excerpt, answer)) {
                add_fresh(live, answer_take(&answer->checks, check_info_free_item));
                publish_fresh(live);
                take_summary(live, TAKE_PTR(answer->summary));
                return;
        }
        live->excerpt = excerpt_free(live->excerpt);
        live->with_checks = true;
        live->checks_due_usec = USEC_INFINITY;
        read_next(live, READ_CHECKS);
}

/* answer: NULL if the daemon has no filter, as at LEVEL_MIN. */
static void take_tagged(Live *live, Answer *answer) {
        const bool fits_one_page = answer && answer->total <= list_length(answer->checks);

        if (!fits_one_page) {
                g_clear_pointer(&live->tag, g_free);
                return read_next(live, READ_CHECKS);
        }
        g_clear_pointer(&live->tagged, g_ptr_array_unref);
        live->tagged = answer_take(&answer->checks, check_info_free_item);
        read_next(live, READ_SUMMARY);
}

static int on_reply(sd_bus_message *reply, void *userdata, sd_bus_error *reterr) {
        _cleanup_(client_error_done) ClientError error = {};
        _cleanup_(answer_freep) Answer *answer = NULL;
        _cleanup_(node_info_freep) NodeInfo *node = NULL;
        Live *live = userdata;
        int r;

        if (live->step == READ_TAGGED && sd_bus_message_get_errno(reply) == EBADR) {
                take_tagged(live, /* answer= */ NULL);
                return 0;
        }
        if (is_failure(live, reply))
                return 0;
        if (live->step == READ_NODE) {
                node = node_info_new();
                r = properties_read(reply, &node_info_type, node);
                if (r < 0)
                        (void) client_error_not_understood(&error, g_strerror(-r));
                else
                        r = version_accept(live->client, node->version, &error);
        } else
                r = answer_read(step_method(live->step), reply, &answer, &error);
        if (r < 0) {
                fail(live, error.code, error.text);
                return 0;
        }

        switch (live->step) {
        case READ_NODE:
                take_node(live, TAKE_PTR(node));
                break;
        case READ_PEERS:
                take_list(&live->peers, answer_take(&answer->peers, peer_info_free_item));
                read_next(live, READ_ALERTS);
                break;
        case READ_ALERTS:
                take_list(&live->alerts, answer_take(&answer->alerts, alert_info_free_item));
                if (live->excerpt)
                        read_next(live, READ_EXCERPT);
                else if (live->tag)
                        read_next(live, READ_TAGGED);
                else if (live->with_checks)
                        read_next(live, READ_CHECKS);
                else
                        end_lists(live);
                break;
        case READ_EXCERPT:
                take_excerpt(live, answer);
                break;
        case READ_TAGGED:
                take_tagged(live, answer);
                break;
        case READ_CHECKS:
                take_checks(live, answer_take(&answer->checks, check_info_free_item), answer->total);
                break;
        case READ_CARDS:
                take_cards(live, answer_take(&answer->cards, card_free_item));
                break;
        case READ_SUMMARY:
                take_summary(live, TAKE_PTR(answer->summary));
                break;
        }
        return 0;
}

static void begin(Live *live) {
        drop_reading(live);
        clear_timer(live);
        live->reading = true;
        live->again = false;
        live->began_usec = now_usec();
        live->with_checks = !live->observer->frugal || live->began_usec >= live->checks_due_usec;
        if (live->with_checks)
                live->checks_due_usec = USEC_INFINITY;
        read_next(live, READ_NODE);
}

/* Refreshes as soon as COST_FACTOR allows. */
static void want_reading(Live *live) {
        if (live->reading)
                live->again = true;
        else if (!live->denied)
                set_timer(live, usec_sub(live->ended_usec + live->took_usec * (COST_FACTOR - 1),
                                                now_usec()));
}

bool live_settle(Live *live) {
        if (live->lost || !sd_bus_is_open(live->client->connection.bus))
                return false;
        begin(live);
        return true;
}

/* ---- signals ---- */

static void on_changed(Live *live, sd_bus_message *message) {
        const char *interface;

        if (sd_bus_message_read_basic(message, 's', &interface) < 0)
                return;
        if (g_str_equal(interface, BUS_INTERFACE_MANAGER) && live->node) {
                (void) properties_read(message, &node_info_type, live->node);
        } else if (g_str_equal(interface, BUS_INTERFACE_CHECK)) {
                checks_apply(&live->checks, message);
                checks_apply(&live->fresh, message);
        }
        notify_observer(live);
}

static void on_transition(Live *live, sd_bus_message *message,
                void (*notify)(void *userdata, const ClientTransition *transition)) {
        ClientTransition t;

        if (notify && sd_bus_message_read(message, "ssssss", &t.check_id, &t.check, &t.from, &t.to, &t.when,
                                      &t.detail) >= 0)
                notify(live->userdata, &t);
}

static void on_worse(Live *live, sd_bus_message *message) {
        ClientWorse w;

        if (live->observer->worse && sd_bus_message_read(message, "sssss", &w.check_id, &w.check, &w.cause,
                                                     &w.when, &w.detail) >= 0)
                live->observer->worse(live->userdata, &w);
}

static void on_delivery(Live *live, sd_bus_message *message) {
        ClientDelivery d;

        if (live->observer->delivery &&
                        sd_bus_message_read(message, "sssssss", &d.notice, &d.alert, &d.check, &d.event,
                                        &d.recipient, &d.result, &d.answer) >= 0)
                live->observer->delivery(live->userdata, &d);
}

/* Any client of the bus can address a signal to this connection. The bus applies match rules only to
 * broadcasts, and sd-bus lets every sender match a well-known name. Genuine signals are broadcasts. */
static bool is_forged(sd_bus_message *message) {
        return sd_bus_message_get_destination(message) != NULL;
}

/* Whether a frugal client must read after this signal. Also notes whether it must read the checks. */
static bool outdates_copy(Live *live, sd_bus_message *message) {
        const char *path = sd_bus_message_get_path(message);
        const bool of_properties = sd_bus_message_is_signal(message, INTERFACE_PROPERTIES, NULL);

        if (trusts_signals(live)) {
                if (sd_bus_message_is_signal(message, BUS_INTERFACE_MANAGER, NULL))
                        return false;
                if (of_properties && !g_str_equal(path, BUS_PATH))
                        return live->summary || !g_str_has_prefix(path, BUS_PATH_CHECK "/");
        }
        live->checks_due_usec = 0;
        return true;
}

static int on_signal(sd_bus_message *message, void *userdata, sd_bus_error *reterr) {
        Live *live = userdata;

        if (is_forged(message))
                return 0;
        if (sd_bus_message_is_signal(message, INTERFACE_PROPERTIES, "PropertiesChanged"))
                on_changed(live, message);
        else if (sd_bus_message_is_signal(message, BUS_INTERFACE_MANAGER, "CheckStateChanged"))
                on_transition(live, message, live->observer->transition);
        else if (sd_bus_message_is_signal(message, BUS_INTERFACE_MANAGER, "CheckStabilityChanged"))
                on_transition(live, message, live->observer->stability);
        else if (sd_bus_message_is_signal(message, BUS_INTERFACE_MANAGER, "CheckWorsened"))
                on_worse(live, message);
        else if (sd_bus_message_is_signal(message, BUS_INTERFACE_MANAGER, "AlertDelivered"))
                on_delivery(live, message);
        if (!live->observer->node_only && !live->observer->on_demand && outdates_copy(live, message))
                want_reading(live);
        return 0;
}

static int on_owner(sd_bus_message *message, void *userdata, sd_bus_error *reterr) {
        const char *name, *before, *after;
        Live *live = userdata;

        if (is_forged(message) || sd_bus_message_read(message, "sss", &name, &before, &after) < 0)
                return 0;
        clear_timer(live);
        if (*before)
                fail(live, -ENOTCONN, DAEMON_IS_GONE);
        if (*after) {
                live->retry_usec = RETRY_MIN_USEC;
                begin(live);
        }
        return 0;
}

static int on_disconnected(sd_bus_message *message, void *userdata, sd_bus_error *reterr) {
        connection_lost(userdata);
        return 0;
}

/* ---- the connection ---- */

static int listen_to(Live *live) {
        sd_bus *bus = live->client->connection.bus;
        const bool is_bus = live->client->connection.destination != NULL;
        int r;

        r = sd_bus_match_signal_async(bus, &live->slots[0], INTERFACE_LOCAL, "/org/freedesktop/DBus/Local",
                        INTERFACE_LOCAL, "Disconnected", on_disconnected, NULL, live);
        if (r < 0)
                return r;
        r = sd_bus_add_match_async(bus, &live->slots[1],
                        is_bus ? "type='signal',sender='" BUS_NAME "',path_namespace='" BUS_PATH "'"
                               : "type='signal',path_namespace='" BUS_PATH "'",
                        on_signal, NULL, live);
        if (r < 0 || !is_bus)
                return r;
        return sd_bus_add_match_async(bus, &live->slots[2],
                        "type='signal',sender='" BUS_NAME_DRIVER "',path='" BUS_PATH_DRIVER
                        "',interface='" BUS_NAME_DRIVER "',member='NameOwnerChanged',arg0='" BUS_NAME "'",
                        on_owner, NULL, live);
}

static void start(Live *live) {
        live->checks_due_usec = 0;
        if (listen_to(live) < 0)
                connection_lost(live);
        else
                begin(live);
}

static void drop_slots(Live *live) {
        for (size_t i = 0; i < G_N_ELEMENTS(live->slots); i++)
                live->slots[i] = sd_bus_slot_unref(live->slots[i]);
        drop_reading(live);
}

/* May be called from within the connection's own callbacks: the timer drops it. */
static void connection_lost(Live *live) {
        Ssh *ssh = live->client->connection.ssh;
        g_autofree char *reason = NULL, *text = NULL;

        if (live->lost)
                return;
        live->lost = true;
        drop_reading(live);
        reason = ssh ? ssh_read_error(ssh) : NULL;
        live->denied = reason && ssh_is_rejection(reason);
        if (live->denied)
                live->retry_usec = SSH_DENIED_USEC;
        text = reason ? ssh_explain(reason, live->client->connection.options.where) : NULL;
        set_problem(live, text ?: DAEMON_IS_GONE);
        clear_timer(live);
        retry(live);
        notify_refreshed(live, -ENOTCONN);
}

static void reconnect(Live *live) {
        Connection *connection = &live->client->connection;
        int r;

        calls_end(live->client, "The daemon is not reachable. The change may have been applied; check with "
                                "\"quctl status\".");
        drop_slots(live);
        live->denied = false;
        connection_disconnect(connection);
        r = connection_open_again(connection);
        if (r >= 0)
                r = sd_bus_attach_event(connection->bus, live->client->event, SD_EVENT_PRIORITY_NORMAL);
        if (r < 0) {
                retry(live);
                notify_refreshed(live, -ENOTCONN);
                return;
        }
        live->lost = false;
        start(live);
}

static int on_timer(sd_event_source *source, uint64_t usec, void *userdata) {
        Live *live = userdata;

        if (live->lost)
                reconnect(live);
        else
                begin(live);
        return 0;
}

/* ---- lifecycle ---- */

void client_follow(Client *client, const ClientObserver *observer, void *userdata) {
        Live *live = g_new0(Live, 1);

        assert(client);
        assert(client->event);
        assert(!client->live);
        assert(observer);

        *live = (Live){
                .client = client,
                .observer = observer,
                .userdata = userdata,
                .retry_usec = RETRY_MIN_USEC,
                .peers = g_ptr_array_new(),
                .alerts = g_ptr_array_new(),
                .excerpt = observer->frugal ? excerpt_new() : NULL,
        };
        checks_init(&live->checks);
        client->live = live;
        start(live);
}

Live *live_free(Live *live) {
        if (!live)
                return NULL;

        drop_slots(live);
        (void) sd_event_source_disable_unref(live->timer);
        (void) node_info_free(live->node);
        g_ptr_array_unref(live->peers);
        g_ptr_array_unref(live->alerts);
        checks_done(&live->checks);
        g_clear_pointer(&live->cards, g_ptr_array_unref);
        (void) overview_free(live->summary);
        (void) excerpt_free(live->excerpt);
        g_clear_pointer(&live->tagged, g_ptr_array_unref);
        g_free(live->tag);
        g_free(live->problem);
        g_free(live);
        return NULL;
}

/* ---- questions ---- */

const NodeInfo *client_node(const Client *client) {
        return client->live->node;
}

GPtrArray *client_peers(const Client *client) {
        return client->live->peers;
}

GPtrArray *client_checks(const Client *client) {
        return client->live->checks.list;
}

GPtrArray *client_alerts(const Client *client) {
        return client->live->alerts;
}

const GPtrArray *client_cards(const Client *client) {
        return client->live->cards;
}

const Overview *client_summary(const Client *client) {
        return client->live->summary;
}

bool client_has_excerpt(const Client *client) {
        return client->live->has_excerpt;
}

const char *client_problem(const Client *client) {
        return client->live->problem;
}

bool client_is_denied(const Client *client) {
        return client->live->denied;
}

usec_t client_read_at(const Client *client) {
        return client->live->read_at;
}

void client_set_polling(Client *client, bool polling) {
        if (polling && client->live->paused) {
                client->live->checks_due_usec = 0;
                want_reading(client->live);
        }
        client->live->paused = !polling;
}

void client_follow_all_checks(Client *client) {
        if (!client->live->excerpt)
                return;
        client->live->excerpt = excerpt_free(client->live->excerpt);
        client->live->checks_due_usec = 0;
        if (!client->live->denied)
                set_timer(client->live, 0);
}

GPtrArray *client_tagged_checks(const Client *client) {
        return client->live->tagged;
}

static void refresh(Live *live, const char *tag) {
        if (live->tag)
                drop_reading(live); /* its end must not look like that of this refresh */
        g_free(live->tag);
        live->tag = g_strdup(tag);
        live->checks_due_usec = 0;
        live->retry_usec = RETRY_MIN_USEC;
        set_timer(live, 0);
}

void client_refresh(Client *client) {
        client->live->needs_all_checks = true;
        refresh(client->live, /* tag= */ NULL);
}

void client_refresh_tag(Client *client, const char *tag) {
        const bool reads_all_anyway = client->live->needs_all_checks || client->live->reading;

        refresh(client->live, reads_all_anyway ? NULL : tag);
}

void client_reconnect(Client *client) {
        if (client->live->lost)
                reconnect(client->live);
}
