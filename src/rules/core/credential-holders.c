/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Which nodes can send an alert. A node must be live, be allowed to send, and have the alert's credentials,
 * if any. Each node announces its credentials. */

#include <assert.h>
#include <string.h>

#include "core/state.h"
#include "model/credential.h"
#include "wire/codec.h"

/* systemd may refresh the directory at a reload */
#define LOOK_AGAIN_USEC (10 * USEC_PER_SEC)
/* After a new credential is named, a node may take this long to announce it. One message may be lost. */
#define ANNOUNCED_WITHIN_USEC (2 * LOOK_AGAIN_USEC)

static bool holds(const Core *core, const char *node_id, const char *name) {
        char *const *names = g_hash_table_lookup(core->holders, node_id);

        return names && g_strv_contains((const char *const *) names, name);
}

static bool holds_all(const Core *core, const char *node_id, const Alert *alert) {
        g_auto(GStrv) names = alert_credentials(alert);

        for (char **name = names; name && *name; name++)
                if (!holds(core, node_id, *name))
                        return false;
        return true;
}

/* Copies the names (NULL: none). Returns whether they changed. */
static bool set_held(Core *core, const char *node_id, char *const *names) {
        static char *const none[] = { NULL };
        char *const *before = g_hash_table_lookup(core->holders, node_id);

        if (before && g_strv_equal((const char *const *) before, (const char *const *) (names ?: none)))
                return false;
        g_hash_table_replace(core->holders, g_strdup(node_id), g_strdupv((char **) (names ?: none)));
        (void) core_emit(core, CORE_HOLDERS);
        return true;
}

/* ---- this node's credentials ---- */

static int compare_names(const void *a, const void *b) {
        return strcmp(*(char *const *) a, *(char *const *) b);
}

/* sorted; the caller frees */
static char **names_in(const Value *value) {
        g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func(g_free);
        size_t n;
        Record *const *alerts = value_slice(value, RECORD_ALERT, &n);

        for (size_t i = 0; i < n; i++) {
                g_auto(GStrv) needed = alert_credentials(alerts[i]->object);

                for (char **name = needed; name && *name; name++)
                        if (!g_ptr_array_find_with_equal_func(names, *name, g_str_equal, NULL))
                                g_ptr_array_add(names, g_strdup(*name));
        }
        g_ptr_array_sort(names, compare_names);
        g_ptr_array_add(names, NULL);
        return (char **) g_ptr_array_free(g_steal_pointer(&names), /* free_segment= */ FALSE);
}

void holders_configure(Core *core, Instant now) {
        g_auto(GStrv) names = names_in(core->value);

        if (g_strv_equal((const char *const *) names, (const char *const *) core->wanted))
                return;
        g_strfreev(core->wanted);
        core->wanted = g_steal_pointer(&names);
        core->look_at = now.boottime;
        core->announced_by = now.boottime + ANNOUNCED_WITHIN_USEC;
}

bool holders_look(Core *core, Instant now) {
        if (now.boottime < core->look_at)
                return false;
        core_emit(core, CORE_CREDENTIALS)->names = g_strdupv(core->wanted);
        core->look_at = *core->wanted ? now.boottime + LOOK_AGAIN_USEC : USEC_INFINITY;
        return true;
}

void holders_announce(Core *core, const char *node_id) {
        g_autoptr(GStrvBuilder) builder = g_strv_builder_new();
        g_auto(GStrv) held = NULL;

        for (char **name = core->wanted; *name; name++)
                if (holds(core, core->node_id, *name))
                        g_strv_builder_add(builder, *name);
        held = g_strv_builder_end(builder);
        (void) core_send(core, node_id, METHOD_CREDENTIALS, &credentials_held_type,
                        &(CredentialsHeld){ .names = held });
}

void core_holds(Core *core, Instant now, char *const *names) {
        bool is_new = set_held(core, core->node_id, names);
        size_t n;
        Record *const *peers = value_slice(core->value, RECORD_PEER, &n);

        core_happened(core, now);
        for (size_t i = 0; i < n && (is_new || *core->wanted); i++)
                if (strcmp(peers[i]->id, core->node_id) != 0)
                        holders_announce(core, peers[i]->id);
}

/* ---- other nodes' credentials ---- */

int holders_receive(Core *core, const char *from, const char *params, size_t size, char **reterr) {
        _cleanup_(credentials_held_freep) CredentialsHeld *held = NULL;
        int r = codec_decode(&credentials_held_type, params, size, (void **) &held, reterr);

        if (r < 0)
                return r;
        (void) set_held(core, from, held->names);
        return r;
}

/* ---- senders ---- */

static bool is_live(const Core *core, Instant now, const char *node_id) {
        PeerLife life;

        consensus_peer_life(core->consensus, now.boottime, node_id, &life);
        return life.live;
}

static bool is_live_sender(const Core *core, Instant now, const char *node_id, const Alert *alert) {
        return peer_is_among(value_peer(core->value, node_id), alert->senders) &&
               is_live(core, now, node_id);
}

/* A disconnected node is assumed to keep its credentials. */
char **holders_able(const Core *core, Instant now, const Alert *alert, bool *ret_has_others) {
        g_autoptr(GStrvBuilder) able = g_strv_builder_new();
        bool has_others = false;
        size_t n;
        Record *const *peers = value_slice(core->value, RECORD_PEER, &n);

        for (size_t i = 0; i < n; i++) {
                const char *id = peers[i]->id;
                bool is_self = strcmp(id, core->node_id) == 0;

                if (!is_live_sender(core, now, id, alert))
                        continue;
                if (!holds_all(core, id, alert))
                        has_others |= !is_self && now.boottime < core->announced_by;
                else if (is_self || g_hash_table_contains(core->connected, id))
                        g_strv_builder_add(able, id);
                else
                        has_others = true;
        }
        if (ret_has_others)
                *ret_has_others = has_others;
        return g_strv_builder_end(able);
}

char **core_able(const Core *core, Instant now, const Alert *alert) {
        assert(core);
        assert(alert);
        return holders_able(core, now, alert, NULL);
}

char **core_lacking(const Core *core, Instant now, const Alert *alert, unsigned *ret_n_live) {
        g_autoptr(GStrvBuilder) lacking = g_strv_builder_new();
        unsigned n_live = 0;
        size_t n;
        Record *const *peers = value_slice(core->value, RECORD_PEER, &n);

        assert(core);

        for (size_t i = 0; i < n; i++) {
                if (!is_live_sender(core, now, peers[i]->id, alert))
                        continue;
                n_live++;
                if (!holds_all(core, peers[i]->id, alert))
                        g_strv_builder_add(lacking, peers[i]->id);
        }
        if (ret_n_live)
                *ret_n_live = n_live;
        return g_strv_builder_end(lacking);
}

char *holders_lack(const Alert *alert) {
        g_auto(GStrv) names = alert_credentials(alert);
        g_autofree char *name = names ? g_strjoinv("\" and \"", names) : NULL;

        return name ? g_strdup_printf("no live node has the credential \"%s\"", name)
                    : g_strdup("none of the alert's senders is live");
}

typedef struct Wake {
        Core *core;
        Instant now;
} Wake;

static gboolean wake(gpointer alert_id, gpointer value, gpointer userdata) {
        const Wake *wake = userdata;
        const Alert *alert = value_object(wake->core->value, RECORD_ALERT, alert_id);
        g_auto(GStrv) able = alert ? holders_able(wake->core, wake->now, alert, NULL) : NULL;

        if (able && *able)
                outbox_wake(wake->core->outbox, alert_id, wake->now.boottime);
        /* Keep the entry until an attempt starts: the last failure may not be committed yet. */
        return !alert;
}

void holders_wake(Core *core, Instant now) {
        if (core_is_master(core, now))
                (void) g_hash_table_foreach_remove(core->starved, wake, &(Wake){ core, now });
}
