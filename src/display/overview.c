/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "display/overview.h"

#include "base/text.h"
#include "client/failing-alerts.h"
#include "display/cells.h"
#include "display/words.h"
#include "model/node-check.h"

/* ---- groups and order ---- */

static const struct {
        const char *name, *title;
} groups[GROUP_COUNT] = {
        [GROUP_DOWN] = { "down", "Down" },
        [GROUP_STALE] = { "stale", "No current state" },
        [GROUP_UNSTABLE] = { "unstable", "Unstable" },
        [GROUP_UP] = { "up", "Up" },
        [GROUP_WAITING] = { "waiting", "Waiting for the first result" },
        [GROUP_DISABLED] = { "disabled", "Disabled" },
};

CheckGroup check_group(const CheckInfo *check) {
        if (check->check.disabled)
                return GROUP_DISABLED;
        if (check_is(check, CHECK_DOWN))
                return GROUP_DOWN;
        if (check_is(check, CHECK_UP))
                return check_is_unstable(check) ? GROUP_UNSTABLE : GROUP_UP;
        return check->stale_since > 0 ? GROUP_STALE : GROUP_WAITING;
}

const char *check_group_name(CheckGroup group) {
        return groups[group].name;
}

const char *check_group_title(CheckGroup group) {
        return groups[group].title;
}

static bool is_explained(const CheckInfo *check) {
        FOREACH (const HoldInfo, hold, check->holds)
                if (hold->kind == HOLD_BEHIND || hold->kind == HOLD_MAINTENANCE ||
                                hold->kind == HOLD_ACKNOWLEDGED)
                        return true;
        return false;
}

/* Up, but a node fails or cannot probe. */
static bool is_disputed(const CheckInfo *check) {
        return check_group(check) == GROUP_UP && (text_is_set(check->detail) || check_dissent(check));
}

/* Outages that need a person come first, and among them the newest. */
int check_compare_urgency(const void *a, const void *b) {
        const CheckInfo *x = a, *y = b;
        const int by_group = (int) check_group(x) - (int) check_group(y);

        if (by_group != 0 || check_group(x) != GROUP_DOWN)
                return by_group ?: is_disputed(y) - is_disputed(x);
        if (is_explained(x) != is_explained(y))
                return is_explained(x) ? 1 : -1;
        return (x->since < y->since) - (x->since > y->since);
}

static int compare_items(const void *a, const void *b) {
        return check_compare_urgency(*(CheckInfo *const *) a, *(CheckInfo *const *) b);
}

/* ---- statements ---- */

/* The first statement is the headline, and sets the state. */
static void say(Overview *overview, CheckState state, char *statement_consumed) {
        g_autofree char *statement = statement_consumed;

        if (overview->headline) {
                g_string_append_printf(overview->more, " %s.", statement);
                return;
        }
        overview->headline = TAKE_PTR(statement);
        overview->state = state;
}

/* "2 nodes are offline", or "Node charlie is offline" if there is one with a name. */
static void say_count(Overview *overview, CheckState state, unsigned n, const char *noun, const char *name,
                const char *predicate) {
        if (n == 1 && name)
                say(overview, state,
                                g_strdup_printf("%c%s %s is %s", g_ascii_toupper(*noun), noun + 1, name,
                                                predicate));
        else if (n > 0)
                say(overview, state,
                                g_strdup_printf("%u %s%s %s", n, noun, n == 1 ? " is" : "s are", predicate));
}

/* Why this node knows nothing current, or NULL. */
static const char *find_blindness(const ClusterReading *reading) {
        if (!reading->node->quorum)
                return "no quorum";

        FOREACH (const CheckInfo, check, reading->checks) {
                const int doubt = doubt_from_string(check->stale_reason ?: "");

                if (doubt == DOUBT_NO_MASTER || doubt == DOUBT_LAGGING)
                        return check_info_stale_words(check);
        }
        return NULL;
}

static bool is_of_lost_node(const Check *check, const GPtrArray *peers) {
        FOREACH (const PeerInfo, peer, peers)
                if (peer_is_lost(peer) && g_strcmp0(peer->peer.node_id, check->id) == 0)
                        return true;
        return false;
}

/* A check stays down while no node can probe it, as behind a challenge for bots. */
static bool sees_an_outage(const Overview *overview) {
        for (unsigned i = 0; i < overview->counts[GROUP_DOWN]; i++)
                if (((const CheckInfo *) overview->checks->pdata[i])->stale_since == 0)
                        return true;
        return false;
}

static void say_outages(Overview *overview, const ClusterReading *reading, bool is_blind) {
        const unsigned n = overview->counts[GROUP_DOWN];
        const Check *first = n > 0 ? overview->checks->pdata[0] : NULL;
        const bool is_past = is_blind || !sees_an_outage(overview);
        const char *down = is_past && !is_blind ? "last seen down" : "down";

        if (n > 1)
                say(overview, CHECK_DOWN,
                                g_strdup_printf("%u of %u checks %s %s", n, overview->checks->len,
                                                is_past ? "were" : "are", down));
        else if (first && !is_of_lost_node(first, reading->peers)) /* that gets its own statement */
                say(overview, CHECK_DOWN,
                                g_strdup_printf("%s %s %s", first->name ?: "", is_past ? "was" : "is", down));
}

static void say_nodes(Overview *overview, const ClusterReading *reading) {
        const char *offline = NULL, *uncounted = NULL;

        FOREACH (const PeerInfo, peer, reading->peers)
                if (!peer->live) {
                        overview->n_offline++;
                        offline = peer_name(&peer->peer);
                } else if (peer_is_lost(peer)) {
                        overview->n_uncounted++;
                        uncounted = peer_name(&peer->peer);
                }
        say_count(overview, CHECK_DOWN, overview->n_offline, "node", offline, "offline");
        say_count(overview, CHECK_DOWN, overview->n_uncounted, "node", uncounted, "not counted");
}

static void say_alerts(Overview *overview, const ClusterReading *reading) {
        const char *name = NULL;

        FOREACH (const AlertInfo, alert, reading->alerts)
                if (alert_is_failing(alert, reading->peers)) {
                        overview->n_failing++;
                        name = alert->alert.name;
                }
        say_count(overview, CHECK_DOWN, overview->n_failing, "alert", name, "failing");
}

static void say_group(Overview *overview, CheckState state, CheckGroup group, const char *predicate) {
        say_count(overview, state, overview->counts[group], "check", /* name= */ NULL, predicate);
}

static void say_unstable(Overview *overview) {
        const unsigned n = overview->counts[GROUP_UNSTABLE];
        const unsigned first = overview->counts[GROUP_DOWN] + overview->counts[GROUP_STALE];
        const Check *only = n == 1 ? overview->checks->pdata[first] : NULL;

        overview->is_unstable = n > 0 && !overview->headline;
        if (only)
                say(overview, CHECK_UP, g_strdup_printf("%s is up, but unstable", only->name ?: ""));
        else
                say_group(overview, CHECK_UP, GROUP_UNSTABLE, "up, but unstable");
}

static void say_other_checks(Overview *overview) {
        const unsigned n_up = overview->counts[GROUP_UP];

        if (n_up > 1 && n_up == overview->checks->len)
                say(overview, CHECK_UP, g_strdup_printf("All %u checks are up", n_up));
        else if (overview->counts[GROUP_UNSTABLE] > 0)
                say_count(overview, CHECK_UP, n_up, "other check", /* name= */ NULL, "up");
        else
                say_group(overview, CHECK_UP, GROUP_UP, "up");
        say_group(overview, CHECK_UNKNOWN, GROUP_WAITING, "waiting for the first result");
        if (!overview->headline)
                say(overview, CHECK_UNKNOWN, g_strdup("Nothing is monitored"));
        say_group(overview, CHECK_UNKNOWN, GROUP_DISABLED, "disabled");
}

/* ---- lifecycle ---- */

void overview_init(Overview *overview, const ClusterReading *reading) {
        const char *blindness = find_blindness(reading);

        *overview = (Overview){ .more = g_string_new(NULL), .checks = g_ptr_array_new() };
        FOREACH (CheckInfo, check, reading->checks)
                if (reading->shows_node_checks || !node_check_is_hidden(check)) {
                        g_ptr_array_add(overview->checks, check);
                        overview->counts[check_group(check)]++;
                }
        g_ptr_array_sort(overview->checks, compare_items);

        if (blindness)
                say(overview, CHECK_UNKNOWN, g_strconcat("Status unknown: ", blindness, NULL));
        say_outages(overview, reading, blindness);
        say_nodes(overview, reading);
        say_alerts(overview, reading);
        if (!blindness) {
                say_group(overview, CHECK_UNKNOWN, GROUP_STALE, "without a current state");
                say_unstable(overview);
        }
        if (!blindness && overview->counts[GROUP_DOWN] == 0)
                say_other_checks(overview);
        overview->text = g_strconcat(overview->headline, ".", overview->more->str, NULL);
}

void overview_done(Overview *overview) {
        g_free(overview->headline);
        g_free(overview->text);
        if (overview->more)
                (void) g_string_free(overview->more, /* free_segment= */ TRUE);
        g_clear_pointer(&overview->checks, g_ptr_array_unref);
        *overview = (Overview){};
}
