/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "schedule/throttle.h"

#include <assert.h>
#include <string.h>

#include "base/list.h"
#include "base/text.h"
#include "cluster/changed-checks.h"
#include "model/proxy.h"
#include "schedule/destination.h"
#include "schedule/schedule.h"

/* After a late wake-up, shorter distances are given up. An overloaded node could not keep them. */
#define STRICT_DISTANCE_USEC (100 * USEC_PER_MSEC)
/* Shorter ones hold only on average. The probes of a tick begin together, because a wake-up costs more than
 * a probe. */
#define EXACT_DISTANCE_USEC (50 * USEC_PER_MSEC)

/* The checks of a port, of a host as they spell it, or of a server. It exists while it has checks. */
typedef struct Group {
        Destination key;
        GHashTable *table; /* that owns it */
        size_t n_checks;
        uint64_t per_day;  /* their scheduled probes */
        usec_t free_at;    /* its next reservation, at the earliest */
        usec_t started_at; /* its last probe */
        /* Only of a host: */
        struct Group *port;
        struct Group *server; /* NULL: the address is not known yet */
} Group;

typedef struct Wait {
        GSequenceIter *place;
        usec_t at;
        usec_t due;
        uint64_t round;
} Wait;

typedef struct Member {
        Record *record;
        Group *host;
        Wait *wait; /* NULL: no probe is waiting */
} Member;

struct Throttle {
        Value *value;                        /* NULL before the first one */
        GHashTable *members;                 /* check ID -> Member */
        GHashTable *ports, *hosts, *servers; /* Destination -> Group */
        GSequence *queue;                    /* of Member, by Wait.at */
        usec_t longest_wait;
};

/* ---- groups ---- */

static void group_destroy(gpointer data) {
        Group *group = data;

        destination_done(&group->key);
        g_free(group);
}

static GHashTable *groups_new(void) {
        return g_hash_table_new_full(destination_hash, destination_equal, NULL, group_destroy);
}

/* Creates the group if it does not exist. */
static Group *group_join(
                GHashTable *table, const char *host, uint16_t port, size_t n_checks, uint64_t per_day) {
        Group *group = g_hash_table_lookup(table, &(Destination){ (char *) host, port });

        if (!group) {
                group = g_new(Group, 1);
                *group = (Group){ .key = { g_strdup(host), port }, .table = table };
                (void) g_hash_table_insert(table, &group->key, group);
        }
        group->n_checks += n_checks;
        group->per_day += per_day;
        return group;
}

/* group may be NULL. */
static void group_leave(Group *group, size_t n_checks, uint64_t per_day) {
        if (!group)
                return;
        group->n_checks -= n_checks;
        group->per_day -= per_day;
        if (group->n_checks == 0)
                (void) g_hash_table_remove(group->table, &group->key);
}

/* The scheduled probes may fill three quarters of the time, so that a queue also drains. */
static usec_t group_distance(const Group *group) {
        const usec_t for_pass = THROTTLE_WAIT_MAX_USEC / group->n_checks;
        const usec_t for_intervals = USEC_PER_DAY / 4 * 3 / group->per_day;

        return MIN(THROTTLE_DISTANCE_USEC, MIN(for_pass, for_intervals));
}

static Group *server_of(const Group *host) {
        return host->server ?: host->port;
}

static void host_move(Throttle *throttle, Group *host, const char *address) {
        Group *before = host->server;

        host->server = group_join(throttle->servers, address, host->key.port, host->n_checks, host->per_day);
        group_leave(before, host->n_checks, host->per_day);
}

/* ---- members ---- */

static uint64_t probes_per_day(const Check *check) {
        return MAX(USEC_PER_DAY / check_interval(check), 1);
}

/* Two offices may both have a 192.168.1.20, so the proxy is a part of each key. This node never learns the
 * address of a name there, so all names behind one proxy count as one server. Returns that server's key. */
static char *move_behind_proxy(Destination *to, const char *url) {
        g_autofree char *proxy = proxy_masked(url), *host = TAKE_PTR(to->host);

        to->host = g_strjoin(" ", proxy, host, NULL);
        return g_strdup(g_hostname_is_ip_address(host) ? to->host : proxy);
}

/* NULL: the check has no server. */
static Member *member_new(Throttle *throttle, Record *record) {
        const Check *check = record->object;
        _cleanup_(destination_done) Destination to = {};
        const uint64_t per_day = probes_per_day(check);
        g_autofree char *server = NULL;
        Member *member;
        Group *host;

        if (check->disabled || !destination_of_check(check, &to))
                return NULL;

        if (proxy_is_set(check->proxy))
                server = move_behind_proxy(&to, check->proxy);
        else if (g_hostname_is_ip_address(to.host))
                server = g_strdup(to.host);

        host = group_join(throttle->hosts, to.host, to.port, 1, per_day);
        host->port = group_join(throttle->ports, "", to.port, 1, per_day);
        if (host->server)
                (void) group_join(throttle->servers, host->server->key.host, to.port, 1, per_day);
        else if (server)
                host_move(throttle, host, server);

        member = g_new(Member, 1);
        *member = (Member){ .record = record_ref(record), .host = host };
        return member;
}

static void member_end_wait(Member *member) {
        if (member->wait)
                g_sequence_remove(member->wait->place);
        g_clear_pointer(&member->wait, g_free);
}

static void member_destroy(gpointer data) {
        Member *member = data;
        const uint64_t per_day = probes_per_day(member->record->object);

        member_end_wait(member);
        group_leave(member->host->server, 1, per_day);
        group_leave(member->host->port, 1, per_day);
        group_leave(member->host, 1, per_day);
        (void) record_unref(member->record);
        g_free(member);
}

/* A dropped reservation would stay a gap in the queue. So after two edits in a row, the probes of the second
 * would not fit. */
static void member_inherit_wait(Member *member, Member *old) {
        if (!old || !old->wait || old->host != member->host)
                return;
        member->wait = TAKE_PTR(old->wait);
        if (check_probes_differently(old->record->object, member->record->object))
                member->wait->round = 0;
        g_sequence_set(member->wait->place, member);
}

static int compare_at(gconstpointer a, gconstpointer b, gpointer userdata) {
        const Member *x = a, *y = b;

        if (x->wait->at != y->wait->at)
                return x->wait->at < y->wait->at ? -1 : 1;
        return strcmp(x->record->id, y->record->id);
}

/* ---- the throttle ---- */

Throttle *throttle_new(void) {
        Throttle *throttle = g_new0(Throttle, 1);

        throttle->members = g_hash_table_new_full(g_str_hash, g_str_equal, NULL, member_destroy);
        throttle->ports = groups_new();
        throttle->hosts = groups_new();
        throttle->servers = groups_new();
        throttle->queue = g_sequence_new(NULL);
        return throttle;
}

Throttle *throttle_free(Throttle *throttle) {
        if (!throttle)
                return NULL;

        g_hash_table_unref(throttle->members);
        g_hash_table_unref(throttle->ports);
        g_hash_table_unref(throttle->hosts);
        g_hash_table_unref(throttle->servers);
        g_sequence_free(throttle->queue);
        (void) value_unref(throttle->value);
        g_free(throttle);
        return NULL;
}

/* The new member joins before the old one leaves, so that its host keeps the address. */
static void follow_check(Throttle *throttle, const Value *value, const char *check_id) {
        Record *record = (Record *) value_find(value, RECORD_CHECK, check_id);
        Member *member = record ? member_new(throttle, record) : NULL;

        if (!member) {
                (void) g_hash_table_remove(throttle->members, check_id);
                return;
        }
        member_inherit_wait(member, g_hash_table_lookup(throttle->members, check_id));
        (void) g_hash_table_replace(throttle->members, (char *) record->id, member);
}

/* All names of a port may lead to one address. */
static usec_t find_longest_wait(const Throttle *throttle) {
        size_t most = 1;
        GHashTableIter iter;
        gpointer port;

        g_hash_table_iter_init(&iter, throttle->ports);
        while (g_hash_table_iter_next(&iter, NULL, &port))
                most = MAX(most, ((const Group *) port)->n_checks);
        return MIN((most - 1) * THROTTLE_DISTANCE_USEC, THROTTLE_WAIT_MAX_USEC);
}

void throttle_configure(Throttle *throttle, const Value *value) {
        _cleanup_(value_unrefp) Value *before = throttle->value;
        g_autoptr(GPtrArray) ids = checks_with_changed_records(before, value, RECORD_BIT(RECORD_CHECK));

        throttle->value = value_ref((Value *) value);
        FOREACH (const char, id, ids)
                follow_check(throttle, value, id);
        if (list_length(ids) > 0)
                throttle->longest_wait = find_longest_wait(throttle);
}

/* The host has a reservation of its own, because a name may alternate between several addresses. */
static usec_t reserve(Group *host, usec_t now_usec) {
        Group *server = server_of(host);
        const usec_t distance = group_distance(server);
        const usec_t free_at = MAX(host->port->free_at, MAX(host->free_at, server->free_at));
        const usec_t at = CLAMP(free_at, now_usec, now_usec + THROTTLE_WAIT_MAX_USEC);

        host->free_at = server->free_at = at + distance;
        return distance >= EXACT_DISTANCE_USEC ? at : MAX(at - at % SCHEDULE_TICK_USEC, now_usec);
}

bool throttle_add(
                Throttle *throttle, const char *check_id, uint64_t round, usec_t due_usec, usec_t now_usec) {
        Member *member = g_hash_table_lookup(throttle->members, check_id);

        if (!member)
                return false;
        if (member->wait) {
                member->wait->round = round ?: member->wait->round;
                return true;
        }
        member->wait = g_new(Wait, 1);
        member->wait->at = reserve(member->host, now_usec);
        member->wait->due = due_usec + (member->wait->at - now_usec);
        member->wait->round = round;
        member->wait->place = g_sequence_insert_sorted(throttle->queue, member, compare_at, NULL);
        return true;
}

/* If this node wakes up late, several reservations have passed. Their probes catch up at a slightly shorter
 * distance, and not all at once. */
static usec_t earliest_start(const Group *server) {
        const usec_t distance = group_distance(server);

        return distance >= STRICT_DISTANCE_USEC && server->started_at > 0
                               ? server->started_at + distance / 4 * 3
                               : 0;
}

bool throttle_take(Throttle *throttle, usec_t now_usec, ThrottledProbe *ret) {
        const usec_t until = now_usec + THROTTLE_GRAIN_USEC;

        assert(ret);

        while (throttle_next_deadline(throttle) <= until) {
                Member *member = g_sequence_get(g_sequence_get_begin_iter(throttle->queue));
                Group *server = server_of(member->host);
                const usec_t earliest = earliest_start(server);

                if (earliest > until) {
                        member->wait->due += earliest - member->wait->at;
                        member->wait->at = earliest;
                        g_sequence_sort_changed(member->wait->place, compare_at, NULL);
                        continue;
                }
                server->started_at = now_usec;
                *ret = (ThrottledProbe){ member->record, member->wait->round,
                        MIN(member->wait->due, now_usec) };
                member_end_wait(member);
                return true;
        }
        return false;
}

void throttle_note_address(Throttle *throttle, const char *check_id, const char *address) {
        const Member *member = g_hash_table_lookup(throttle->members, check_id);
        const Group *server = member ? member->host->server : NULL;

        if (!member || proxy_is_set(((const Check *) member->record->object)->proxy)) /* it is the proxy's */
                return;
        if (text_is_set(address) && !(server && g_str_equal(server->key.host, address)))
                host_move(throttle, member->host, address);
}

usec_t throttle_next_deadline(const Throttle *throttle) {
        GSequenceIter *first = g_sequence_get_begin_iter(throttle->queue);

        return g_sequence_iter_is_end(first) ? USEC_INFINITY
                                             : ((const Member *) g_sequence_get(first))->wait->at;
}

usec_t throttle_longest_wait(const Throttle *throttle) {
        return throttle->longest_wait;
}
