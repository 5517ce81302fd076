/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The status of the node and its objects, from local data. */

#include <assert.h>
#include <errno.h>
#include <string.h>
#include <systemd/sd-daemon.h>

#include <unistd.h>

#include "alerts/open-notes.h"
#include "base/limits.h"
#include "base/names.h"
#include "cluster/voters.h"
#include "effects/prober.h"
#include "manager/core-loop.h"
#include "manager/internal.h"
#include "model/credential.h"
#include "model/phrases.h"
#include "node/identity-files.h"
#include "transport/identity.h"

#define HINT_ALERTS_MAX 3

/* ---- the node ---- */

static bool advertises_other_port(const Manager *m) {
        const Peer *self = value_peer(m->local.value, local_node_id(&m->local));
        uint16_t port;

        return self && address_split(self->advertise ?: "", NULL, &port) >= 0 &&
               port != identity_files_bind_port(m->local.files);
}

/* Returns the most important warning, or "". */
static const char *find_hint(const Manager *m, const ManagerStatus *status, bool uncounted) {
        if (core_is_removed(m->local.core))
                return "this node was removed from its cluster and no longer probes; to reuse the host, run "
                       "\"quctl node reset\"";
        if (m->removal_claimed && !*status->master)
                return "another node reports that this node was removed; if that is correct, run \"quctl "
                       "node reset\"";
        if (consensus_disk_failed(core_consensus(m->local.core)))
                return "cannot write to disk: this node probes, but does not count towards the quorum";
        if (status->live < status->need)
                return "without a quorum, no outages are reported; see \"man quptime-operations\"";
        if (clock_problem(core_clock(m->local.core)))
                return clock_problem(core_clock(m->local.core));
        if (uncounted)
                return "a live node does not count" PHRASE_SEE "\"quctl doctor\"";
        if (core_heartbeat_problem(m->local.core))
                return "no node can call heartbeat_url" PHRASE_SEE "\"quctl doctor\"";
        for (RecordKind kind = 0; kind < _RECORD_KIND_MAX; kind++)
                if (value_first_newer(m->local.value, kind, NULL))
                        return "the cluster uses features of a newer version; upgrade this node, and see "
                               "\"quctl doctor\"";
        if (prober_is_overloaded(m->prober))
                return "this node cannot keep up with its checks" PHRASE_SEE "\"quctl doctor\"";
        if (status->n_voters == 1 && advertises_other_port(m))
                return "this node does not listen on its advertised port; unless that port is forwarded, "
                       "correct the address with \"quctl node edit\"";
        if (status->n_voters == 4 && status->live < 4)
                return "no further node may fail; start the dead node, or remove it with \"quctl node "
                       "remove\"";
        if (status->n_voters == 2)
                return "two nodes tolerate no failure; add a third";
        if (status->n_voters == 4)
                return "four nodes tolerate only one failure, like three; add or remove a node";
        return "";
}

static bool has_rejected_edit(const Manager *m) {
        g_autofree char *path = paths_config(m->local.files->paths, FILE_CLUSTER_REJECTED);

        return access(path, F_OK) >= 0;
}

/* Appends the alerts that lack a credential or a live sender, a rejected edit, and an open note. */
static const char *add_hints(Manager *m, const char *hint, size_t *ret_cluster_length) {
        g_autofree char *note = open_notes_reminder(
                        core_open_notes(m->local.core), m->local.value, /* check_id= */ NULL);
        g_autoptr(GString) text = g_string_new(hint);
        unsigned n_hints = 0, n_live = 0;
        size_t n;
        Record *const *alerts = value_slice(m->local.value, RECORD_ALERT, &n);

        for (size_t i = 0; !core_is_removed(m->local.core) && i < n; i++) {
                const Alert *alert = alerts[i]->object;
                g_auto(GStrv) names = alert_credentials(alert);
                g_autofree char *name = names ? g_strjoinv(" + ", names) : NULL;
                const bool has_senders = !alert->disabled && alert->senders && *alert->senders;
                g_auto(GStrv) lacking = name || has_senders ? core_lacking(m->local.core, instant_now(),
                                                                              alert, &n_live)
                                                            : NULL;
                g_autofree char *ids = lacking ? g_strjoinv(", ", lacking) : NULL;
                g_autofree char *nodes = value_name_nodes(m->local.value, ids);

                if (!nodes || (!*nodes && n_live > 0) || ++n_hints > HINT_ALERTS_MAX)
                        continue;
                g_string_append(text, text->len > 0 ? "; " : "");
                if (n_live == 0)
                        g_string_append_printf(text,
                                        "alert %s: none of its senders is live, so notifications remain "
                                        "pending",
                                        alert->name);
                else if (g_strv_length(lacking) == n_live)
                        g_string_append_printf(text,
                                        "alert %s: no live node has the credential %s, so notifications "
                                        "remain pending",
                                        alert->name, name);
                else
                        g_string_append_printf(text, "alert %s: the credential %s is missing on %s",
                                        alert->name, name, nodes);
        }
        if (n_hints > HINT_ALERTS_MAX)
                g_string_append_printf(text, "; and %u more alerts", n_hints - HINT_ALERTS_MAX);
        *ret_cluster_length = text->len;
        if (has_rejected_edit(m))
                g_string_append_printf(text,
                                "%san edit of " FILE_CLUSTER " was rejected" PHRASE_SEE "\"quctl doctor\"",
                                text->len > 0 ? "; " : "");
        if (note && text->len + strlen(note) + 2 <= DETAIL_MAX_BYTES)
                g_string_append_printf(text, "%s%s", text->len > 0 ? "; " : "", note);
        if (g_strcmp0(m->hint, text->str) != 0) {
                g_free(m->old_hint);
                m->old_hint = m->hint;
                m->hint = g_string_free(g_steal_pointer(&text), /* free_segment= */ FALSE);
        }
        return m->hint;
}

static uint64_t join_bytes(const Manager *m) {
        size_t n;
        Record *const *peers = value_slice(m->local.value, RECORD_PEER, &n);

        for (size_t i = 0; i < n; i++)
                if (((const Peer *) peers[i]->object)->joining)
                        return consensus_join_progress(core_consensus(m->local.core), peers[i]->id);
        return 0;
}

static void add_cluster(Manager *m, ManagerStatus *status) {
        const Consensus *consensus = core_consensus(m->local.core);
        const ClusterMeta *meta = value_meta(m->local.value);
        const Peer *self = value_peer(m->local.value, local_node_id(&m->local));
        bool uncounted = false;

        status->cluster_id = meta ? meta->cluster_id : "";
        status->version = meta ? meta->version : 0;
        status->notes_version = m->archive ? archive_notes_version(m->archive) : 0;
        status->join_bytes = join_bytes(m);
        status->fingerprint = identity_fingerprint_text(m->local.files->identity);
        status->advertise = (self ? self->advertise : m->local.files->config->advertise) ?: "";
        status->term = consensus_term(consensus);
        status->n_voters = (unsigned) value_n_voters(m->local.value);
        status->need = status->n_voters / 2 + 1;
        for (unsigned i = 0; i < status->n_voters; i++) {
                PeerLife life;

                consensus_peer_life(consensus, now_boottime(), value_voter(m->local.value, i), &life);
                status->live += life.live && !life.problem;
                uncounted |= life.live && life.problem;
        }
        status->master = consensus_leader(consensus);
        status->master_via = consensus_via(consensus);
        if (strcmp(status->master, status->node_id) == 0 && !local_is_master(&m->local))
                status->master = ""; /* it leads, but has no lease now */
        status->quorum = status->live >= status->need && *status->master;
        status->hint = add_hints(m, find_hint(m, status, uncounted), &status->cluster_hint_length);
}

void manager_status(Manager *m, ManagerStatus *ret) {
        *ret = (ManagerStatus){
                .initialized = m->local.core,
                .node_id = local_node_id(&m->local),
                .cluster_id = "",
                .fingerprint = "",
                .directory = m->local.files->paths->config_dir,
                .advertise = "",
                .master = "",
                .master_via = "",
                .hint = "waiting for quctl init",
        };
        if (m->local.core)
                add_cluster(m, ret);
}

static int on_status(sd_event_source *source, void *userdata) {
        Manager *m = userdata;
        ManagerStatus status;
        size_t n_down = value_index_weight(m->local.value, RECORD_STATUS, VALUE_DOWN);

        manager_status(m, &status);
        if (!status.initialized)
                (void) sd_notify(0, "STATUS=waiting for quctl init");
        else
                (void) sd_notifyf(0,
                                "STATUS=master %s, quorum %s (%u of %u live, need %u), %zu check%s down%s",
                                *status.master ? value_node_name(m->local.value, status.master) : "none",
                                status.quorum ? "yes" : "no", status.live, status.n_voters, status.need,
                                n_down, n_down == 1 ? "" : "s", status.quorum ? "" : " when last known");
        if (m->window_timer)
                window_timer_update(m->window_timer);
        if (m->local.observer)
                m->local.observer->node_changed(m->local.observer_userdata);
        return 0;
}

void manager_touch_status(Manager *m) {
        (void) end_of_turn(m->local.event, &m->status_source, on_status, m);
}

/* ---- objects ---- */

usec_t manager_time(Manager *m) {
        return local_time(&m->local);
}

const Value *manager_value(Manager *m) {
        assert(m);
        return m->local.value;
}

int manager_peer_view(Manager *m, const char *node_id, PeerView *ret) {
        return local_peer_view(&m->local, node_id, ret);
}

int manager_check_view(Manager *m, const char *check_id, const CheckView **ret) {
        KnowledgeNow now;

        if (!m->local.core)
                return -ENOENT;

        now = local_knowledge(&m->local);
        (void) check_view_free(m->shown);
        (void) knowledge_of_check(&now, check_id, &m->shown);
        if (!m->shown)
                return -ENOENT;

        *ret = m->shown;
        return 0;
}

GPtrArray *manager_check_holds(Manager *m, const Check *check) {
        return m->hold_watch ? hold_watch_list(m->hold_watch, check) : NULL;
}

/* The last probe of a check that has moved to other nodes would stay for ever. */
const ProbeInfo *manager_check_probe(Manager *m, const char *check_id) {
        const ProbeInfo *probe = m->measurements ? measurements_probe(m->measurements, check_id) : NULL;
        const Value *value = probe && m->local.core ? verdict_value(core_verdict(m->local.core)) : NULL;
        const Check *check = value ? value_object(value, RECORD_CHECK, check_id) : NULL;

        return check && votes_on_check(value, check, local_node_id(&m->local)) ? probe : NULL;
}

RecentCounts manager_check_recent(Manager *m, const char *check_id) {
        const Recent *recent = m->local.core ? verdict_recent(core_verdict(m->local.core), check_id) : NULL;

        return recent ? recent_count(recent) : (RecentCounts){};
}

Counters *manager_counters(Manager *m) {
        Counters *counters = measurements_counters(m->measurements, m->local.value);

        counters->probes_late = prober_n_late(m->prober);
        return counters;
}

char **manager_check_readings(Manager *m, const char *check_id) {
        return m->prober ? prober_readings(m->prober, check_id) : NULL;
}

char **manager_alert_lacking(Manager *m, const char *alert_id) {
        const Alert *alert = value_object(m->local.value, RECORD_ALERT, alert_id);

        return alert && m->local.core ? core_lacking(m->local.core, instant_now(), alert, NULL)
                                      : g_new0(char *, 1);
}

const TrustFile *manager_trust(Manager *m) {
        assert(m);
        return m->local.files->trust;
}
