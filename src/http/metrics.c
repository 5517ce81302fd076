/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "http/metrics.h"

#include <assert.h>

#include "model/node-check.h"
#include "model/plugin-output.h"

/* ---- the format ---- */

/* All samples of a metric follow its head. */
static void append_head(GString *text, const char *name, const char *help) {
        g_string_append_printf(text, "# HELP quptime_%s %s\n# TYPE quptime_%s gauge\n", name, help, name);
}

/* Builds `{NAME="VALUE",…}` from NULL-terminated pairs. Caller frees. */
static char *labels(const char *name, ...) G_GNUC_NULL_TERMINATED;
static char *labels(const char *name, ...) {
        GString *text = g_string_new("{");
        va_list ap;

        va_start(ap, name);
        for (; name; name = va_arg(ap, const char *)) {
                g_string_append_printf(text, "%s%s=\"", text->len > 1 ? "," : "", name);
                for (const char *p = va_arg(ap, const char *) ?: ""; *p; p++)
                        if (*p == '\n')
                                g_string_append(text, "\\n");
                        else {
                                if (*p == '"' || *p == '\\')
                                        g_string_append_c(text, '\\');
                                g_string_append_c(text, *p);
                        }
                g_string_append_c(text, '"');
        }
        va_end(ap);
        g_string_append_c(text, '}');
        return g_string_free(text, /* free_segment= */ FALSE);
}

static void append_sample(GString *text, const char *name, const char *labelled, uint64_t value) {
        g_string_append_printf(text, "quptime_%s%s %" G_GUINT64_FORMAT "\n", name, labelled, value);
}

/* A time of 0 means "never" and has no sample. */
static void append_instant(GString *text, const char *name, const char *labelled, usec_t instant) {
        if (instant > 0)
                g_string_append_printf(text, "quptime_%s%s %" G_GUINT64_FORMAT ".%03" G_GUINT64_FORMAT "\n",
                                name, labelled, instant / USEC_PER_SEC,
                                instant % USEC_PER_SEC / USEC_PER_MSEC);
}

static void append_single(GString *text, const char *name, const char *help, uint64_t value) {
        append_head(text, name, help);
        append_sample(text, name, "", value);
}

/* ---- metrics of one kind of object ---- */

typedef struct ObjectMetric {
        const char *name, *help;
        void (*append)(GString *text, const char *name, const char *labelled, const void *object);
} ObjectMetric;

static void append_objects(GString *text, const GPtrArray *objects, char *(*label)(const void *object),
                const ObjectMetric *metrics, size_t n_metrics) {
        g_autoptr(GPtrArray) labelled = g_ptr_array_new_with_free_func(g_free);

        for (unsigned i = 0; objects && i < objects->len; i++)
                g_ptr_array_add(labelled, label(g_ptr_array_index(objects, i)));
        for (size_t m = 0; m < n_metrics; m++) {
                append_head(text, metrics[m].name, metrics[m].help);
                for (unsigned i = 0; i < labelled->len; i++)
                        metrics[m].append(text, metrics[m].name, g_ptr_array_index(labelled, i),
                                        g_ptr_array_index(objects, i));
        }
}

static char *label_peer(const void *object) {
        const PeerInfo *peer = object;

        return labels("node_id", peer->peer.node_id, "address", peer->peer.advertise, NULL);
}

static void peer_live(GString *text, const char *name, const char *labelled, const void *object) {
        append_sample(text, name, labelled, ((const PeerInfo *) object)->live);
}

static void peer_counted(GString *text, const char *name, const char *labelled, const void *object) {
        const PeerInfo *peer = object;

        append_sample(text, name, labelled, peer->live && !(peer->problem && *peer->problem));
}

static void peer_last_seen(GString *text, const char *name, const char *labelled, const void *object) {
        append_instant(text, name, labelled, ((const PeerInfo *) object)->last_seen);
}

static const ObjectMetric peer_metrics[] = {
        { "peer_live", "Whether the node was seen in the last few seconds.", peer_live },
        { "peer_counted", "Whether the node counts towards the quorum.", peer_counted },
        { "peer_last_seen_timestamp_seconds", "When the node was last seen.", peer_last_seen },
};

static char *label_check(const void *object) {
        const Check *check = object;

        return labels("id", check->id, "name", check->name, "type", check_type_name(check), NULL);
}

/* An unknown state has no sample, so that alerting rules cannot mistake it for up or down. */
static void check_up(GString *text, const char *name, const char *labelled, const void *object) {
        const CheckInfo *check = object;

        if (!check->check.disabled && (check->state == CHECK_UP || check->state == CHECK_DOWN))
                append_sample(text, name, labelled, check->state == CHECK_UP);
}

static void check_stale(GString *text, const char *name, const char *labelled, const void *object) {
        const CheckInfo *check = object;

        append_sample(text, name, labelled, !check->check.disabled && check->stale_since > 0);
}

static void check_held(GString *text, const char *name, const char *labelled, const void *object) {
        const CheckInfo *check = object;

        FOREACH (const HoldInfo, hold, check->holds) {
                g_autofree char *more = g_strdup_printf("%.*s,reason=\"%s\"}", (int) strlen(labelled) - 1,
                                labelled, hold_kind_to_string(hold->kind) ?: "");

                append_sample(text, name, more, 1);
        }
}

static void check_since(GString *text, const char *name, const char *labelled, const void *object) {
        append_instant(text, name, labelled, ((const CheckInfo *) object)->since);
}

static void check_certificate(GString *text, const char *name, const char *labelled, const void *object) {
        append_instant(text, name, labelled, ((const CheckInfo *) object)->certificate_expires);
}

static void check_last_beat(GString *text, const char *name, const char *labelled, const void *object) {
        append_instant(text, name, labelled, ((const CheckInfo *) object)->last_beat);
}

static void check_beat_duration(GString *text, const char *name, const char *labelled, const void *object) {
        append_instant(text, name, labelled, ((const CheckInfo *) object)->beat_duration);
}

static void check_performance(GString *text, const char *name, const char *labelled, const void *object) {
        for (char **p = ((const CheckInfo *) object)->performance; p && *p; p++) {
                g_autofree char *reading = g_strdup(*p), *more = NULL;
                const char *value, *unit, *label = reading_split(reading, &value, &unit);

                if (!label)
                        continue;
                more = labels("label", label, "unit", unit, NULL);
                g_string_append_printf(text, "quptime_%s%.*s,%s %s\n", name, (int) strlen(labelled) - 1,
                                labelled, more + 1, value);
        }
}

static const ObjectMetric check_metrics[] = {
        { "check_up", "Whether the check is up (1) or down (0). No sample: unknown or disabled.", check_up },
        { "check_held", "Why notifications of the check are held back. No sample: they are not.",
                        check_held },
        { "check_stale", "Whether too few nodes have a recent result.", check_stale },
        { "check_last_change_timestamp_seconds", "When the state of the check last changed.", check_since },
        { "check_certificate_expiry_timestamp_seconds", "When the certificate expires.", check_certificate },
        { "check_last_beat_timestamp_seconds", "When the job last reported.", check_last_beat },
        { "check_beat_duration_seconds", "How long the last run of the job took.", check_beat_duration },
        { "check_performance", "Performance data from the last run of the plug-in on this node.",
                        check_performance },
};

static char *label_alert(const void *object) {
        const Alert *alert = object;

        return labels("id", alert->id, "name", alert->name, "type", alert->type_name, NULL);
}

static void alert_pending(GString *text, const char *name, const char *labelled, const void *object) {
        append_sample(text, name, labelled, ((const AlertInfo *) object)->pending);
}

static void alert_failing(GString *text, const char *name, const char *labelled, const void *object) {
        append_sample(text, name, labelled, ((const AlertInfo *) object)->failing_since > 0);
}

static const ObjectMetric alert_metrics[] = {
        { "alert_pending_notifications", "Number of pending notifications.", alert_pending },
        { "alert_failing", "Whether the mail server or webhook rejects notifications or does not respond.",
                        alert_failing },
};

/* ---- all ---- */

static void append_node(GString *text, const NodeInfo *node) {
        g_autofree char *info = labels("version", node->version, "node_id", node->node_id, NULL);

        append_head(text, "info", "Version and node ID of the daemon.");
        append_sample(text, "info", info, 1);
        append_single(text, "initialized", "Whether the node is initialized.", node->initialized);
        append_single(text, "master", "Whether the node is the master.",
                        node->master && *node->master && g_strcmp0(node->master, node->node_id) == 0);
        append_single(text, "quorum", "Whether enough nodes are live and one of them is the master.",
                        node->quorum);
        append_single(text, "quorum_live", "Voting nodes that are live.", node->quorum_live);
        append_single(text, "quorum_need", "Voting nodes that must be live.", node->quorum_need);
        append_single(text, "term", "Term of the last election.", node->term);
        append_single(text, "config_version", "Version of the cluster configuration.", node->config_version);
}

static void append_counts(GString *text, const GPtrArray *checks) {
        uint64_t n_disabled = 0, n_in[CHECK_DOWN + 1] = { 0 };

        for (unsigned i = 0; checks && i < checks->len; i++) {
                const CheckInfo *check = g_ptr_array_index(checks, i);

                if (node_check_is_hidden(check))
                        continue;
                if (check->check.disabled)
                        n_disabled++;
                else
                        n_in[check->state == CHECK_UP || check->state == CHECK_DOWN ? check->state
                                                                                    : CHECK_UNKNOWN]++;
        }
        append_head(text, "checks", "Checks in each state.");
        for (CheckState state = CHECK_UNKNOWN; state <= CHECK_DOWN; state++) {
                g_autofree char *labelled = labels("state", check_state_to_string(state), NULL);

                append_sample(text, "checks", labelled, n_in[state]);
        }
        append_sample(text, "checks", "{state=\"disabled\"}", n_disabled);
}

char *metrics_text(const Metrics *metrics) {
        GString *text = g_string_new(NULL);

        assert(metrics);
        assert(metrics->node);

        append_node(text, metrics->node);
        append_counts(text, metrics->checks);
        append_objects(text, metrics->peers, label_peer, peer_metrics, G_N_ELEMENTS(peer_metrics));
        append_objects(text, metrics->checks, label_check, check_metrics, G_N_ELEMENTS(check_metrics));
        append_objects(text, metrics->alerts, label_alert, alert_metrics, G_N_ELEMENTS(alert_metrics));
        return g_string_free(text, /* free_segment= */ FALSE);
}
