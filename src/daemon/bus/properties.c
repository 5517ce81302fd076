/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "bus/properties.h"

#include <assert.h>
#include <errno.h>
#include <string.h>
#include <time.h>

#include "alerts/incidents.h"
#include "alerts/stand-ins.h"
#include "api/json.h"
#include "base/names.h"
#include "base/text.h"
#include "base/url-login.h"
#include "bus/beat-servers.h"
#include "bus/internal.h"
#include "cluster/periods.h"
#include "config/json-entries.h"
#include "config/secrets.h"
#include "history/late-reports.h"
#include "model/answer-reason.h"
#include "model/credential.h"
#include "model/page.h"
#include "model/problem.h"
#include "model/proxy.h"
#include "model/stored-reasons.h"
#include "model/to-phrase.h"

/* ---- digests for bus/health.h ---- */

static unsigned with_text(unsigned digest, const char *text) {
        return digest * 31 + g_str_hash(text ?: "");
}

static unsigned with_time(unsigned digest, usec_t time) {
        return digest * 31 + g_int64_hash(&time);
}

/* ---- the configuration ---- */

static char *shown_secret(const char *value) {
        return credential_of(value) ? g_strdup(value) : value && *value ? g_strdup(SECRET_KEPT) : NULL;
}

/* info starts with an object of this type. */
static void copy_configuration(const ObjectType *type, void *info, const void *object) {
        for (size_t i = 0; i < type->n_fields; i++) {
                const Field *field = &type->fields[i];

                if (field->flags & FIELD_SECRET)
                        *FIELD_AT(char *, field, info) = shown_secret(*FIELD_AT(char *const, field, object));
                else if (field->flags & FIELD_PROXY)
                        *FIELD_AT(char *, field, info) = proxy_masked(*FIELD_AT(char *const, field, object));
                else
                        object_copy_field(field, info, object);
        }
}

/* ---- checks ---- */

static bool names_alert(char *const *strv, const Alert *alert) {
        for (; strv && *strv; strv++)
                if (g_strcmp0(*strv, alert->id) == 0 || g_strcmp0(*strv, alert->name) == 0)
                        return true;
        return false;
}

static GPtrArray *notified_alerts(Bus *bus, const Check *check) {
        g_autoptr(GPtrArray) applying = snapshot_alerts_of(bus->snapshot, check);
        g_autoptr(GPtrArray) effective = alerts_or_stand_ins(snapshot_value(bus->snapshot), check, applying);
        GPtrArray *list = object_list_new(&notified_alert_type);

        for (unsigned i = 0; i < effective->len; i++) {
                const Alert *alert = g_ptr_array_index(effective, i);
                NotifiedAlert *notified = notified_alert_new();

                notified->name = g_strdup(alert->name);
                notified->is_default = alert_applies_by_default(alert, check) &&
                                       !names_alert(check->alert_ids, alert);
                g_ptr_array_add(list, notified);
        }
        return list;
}

static void show_beat(CheckInfo *info, const Beat *beat) {
        info->check.grace = beat_grace(&info->check);
        info->check.timeout = 0;
        if (!beat)
                return;
        info->last_beat = beat->number > 0 ? beat->at : 0;
        info->beat_duration = beat->duration;
        info->start_delay = beat->start_delay;
        info->beat_message = text_clean(beat->message, SIZE_MAX);
        info->beat_source = g_strdup(beat_source(beat));
        info->beat_failed = beat->failed;
        info->running_since = beat->started_at;
}

/* The texts are borrowed until the next call. A down check always has a reason: if no fresh vote gives one,
 * that of the deciding round. */
static CheckView read_votes(Bus *bus, const Check *check, usec_t *ret_stale_since, usec_t *ret_late_since) {
        const usec_t now = manager_time(bus->manager);
        const CheckStatus *status = value_object(snapshot_value(bus->snapshot), RECORD_STATUS, check->id);
        const CheckView *found;
        CheckView view = manager_check_view(bus->manager, check->id, &found) >= 0 ? *found : (CheckView){};

        if (status && status->state == CHECK_DOWN && !text_is_set(view.detail)) {
                view.detail = status->detail;
                view.reasons = status->reasons;
        }
        *ret_late_since = view.stale ? 0 : late_report_since(snapshot_value(bus->snapshot), check->id, now);
        *ret_stale_since = health_record_check(bus->health, check, &view, *ret_late_since > 0, now);
        return view;
}

void read_check_health(Bus *bus, const Check *check) {
        usec_t stale_since, late_since;

        (void) read_votes(bus, check, &stale_since, &late_since);
}

static GPtrArray *show_reasons(const CheckStatus *status, const CheckView *view) {
        const bool is_of_status = status && view->detail == status->detail; /* see read_votes() */
        g_autoptr(GPtrArray) reasons = is_of_status ? stored_reasons_get(&check_status_type, status)
                                                    : reasons_or_text(view->reasons, view->detail);
        GPtrArray *shown = reasons_new();

        FOREACH (const Reason, reason, reasons) {
                Reason *row = reason_for_clients(reason);

                /* This number changes without a signal, like the property Ok. */
                if (!row->abstains && reasons_count_failures(reasons) == 1)
                        row->votes = 0;
                g_ptr_array_add(shown, row);
        }
        return shown;
}

void show_check_state(Bus *bus, const Check *check, CheckInfo *info) {
        const CheckStatus *status = value_object(snapshot_value(bus->snapshot), RECORD_STATUS, check->id);
        const Certificate *certificate =
                        value_object(snapshot_value(bus->snapshot), RECORD_CERTIFICATE, check->id);
        const CheckView view = read_votes(bus, check, &info->stale_since, &info->late_since);

        info->certificate_expires = certificate ? certificate->expires : 0;
        info->certificate_warning = certificate ? certificate_first_warning(certificate) : 0;
        info->certificate_host = certificate ? g_strdup(certificate->host) : NULL;
        if (status) {
                info->state = status->state;
                info->since = status->since;
                info->instability = status->instability;
                info->unstable_since = status->unstable_since;
                info->unstable_until = check_status_settled_at(status);
        }
        info->worse_at = incident_worse_at(value_incident(snapshot_value(bus->snapshot), check->id));
        info->ok = view.ok;
        info->total = view.total;
        info->detail = g_strdup(view.detail);
        info->reasons = text_is_set(view.detail) ? show_reasons(status, &view) : NULL;
        info->unstable_detail = g_strdup(view.unstable_detail);
        info->dissent = g_strdup(view.dissent);
        info->stale_reason = view.stale ? g_strdup(doubt_to_string(view.doubt)) : NULL;
}

void show_check_holds(Bus *bus, const Check *check, CheckInfo *info) {
        info->holds = manager_check_holds(bus->manager, check);
        info->outage = info->state == CHECK_DOWN ? manager_check_outage(bus->manager, check) : NULL;
}

usec_t show_response_time(Bus *bus, const Check *check) {
        ProbeInfo probe;

        return manager_check_probe(bus->manager, check->id, &probe) && probe.ok ? probe.total : 0;
}

void *show_check(Bus *bus, const void *object) {
        const Check *check = object;
        const RecentCounts recent = manager_check_recent(bus->manager, check->id);
        CheckInfo *info = check_info_new();

        copy_configuration(&check_type, info, check);
        g_free(info->check.target);
        info->check.target = check_target_masked(check);
        info->check.interval = check->interval ?: check_interval(check);
        info->check.timeout = check_timeout(check);
        g_free(info->check.expect_status);
        info->check.expect_status = check->type == CHECK_HTTP ? g_strdup(check_statuses(check)) : NULL;
        g_strfreev(info->check.json);
        info->check.json = json_entries_join(check);
        show_check_state(bus, check, info);
        show_check_holds(bus, check, info);
        info->alerts = notified_alerts(bus, check);
        info->performance = manager_check_readings(bus->manager, check->id);
        info->response_time = show_response_time(bus, check);
        info->recent_probes = recent.probes;
        info->recent_failed = recent.failed;
        if (check->type == CHECK_BEAT)
                show_beat(info, value_object(snapshot_value(bus->snapshot), RECORD_BEAT, check->id));
        return info;
}

/* ---- alerts ---- */

static char *endpoint_of(const Alert *alert) {
        const UrlParts origin = url_split(alert->preset_origin ?: "", LOGIN_STRICT);

        if (origin.has_scheme)
                return g_strdup(origin.host);
        if (!alert->smtp_host || !*alert->smtp_host)
                return g_strdup(alert->command);
        return address_join(alert->smtp_host, (uint16_t) alert_smtp_port(alert));
}

void *show_alert(Bus *bus, const void *object) {
        const Alert *alert = object;
        const AlertState *state = snapshot_alert_state(bus->snapshot, alert->id);
        AlertInfo *info = alert_info_new();
        unsigned digest;

        copy_configuration(&alert_type, info, alert);
        secret_mask(&alert_type, info); /* the settings and the command */
        if (alert_kind(alert) == ALERT_SMTP)
                info->alert.smtp_port = alert_smtp_port(alert);
        info->endpoint = endpoint_of(&info->alert);
        info->lacking = manager_alert_lacking(bus->manager, alert->id ?: "");
        info->pending = state->pending;
        info->failing_since = state->failure.since;
        info->answer = g_strdup(state->failure.answer);
        info->failed_test = failed_test_copy(manager_alert_failed_test(bus->manager, alert->id));
        info->retry_at = state->failure.retry_at;
        info->periods = snapshot_periods_of(bus->snapshot, alert);
        if (info->failing_since > 0)
                info->reason = answer_reason(alert, info->answer, state->failure.reason);
        if (info->failed_test) {
                _cleanup_(reason_freep) Reason *brief = info->failed_test->reason;

                info->failed_test->reason = answer_reason(alert, info->failed_test->answer, brief);
        }

        digest = with_text(with_time(0, info->failing_since), info->answer);
        digest = with_time(digest, info->failed_test ? info->failed_test->at : 0);
        digest = with_time(digest, info->retry_at);
        FOREACH (const AlertPeriod, period, info->periods)
                digest = with_time(with_time(digest, period->from), period->active);
        for (char **node = info->lacking; *node; node++)
                digest = with_text(digest, *node);
        health_record(bus->health, RECORD_ALERT, alert->id, digest);
        return info;
}

/* ---- windows and pages ---- */

void *show_window(Bus *bus, const void *object) {
        MaintenanceInfo *info =
                        periods_of_window(snapshot_value(bus->snapshot), object, manager_time(bus->manager));

        health_record(bus->health, RECORD_WINDOW, info->window.id,
                        with_time(with_time(info->active, info->from), info->until));
        return info;
}

static const Field page_info_fields[] = {
        FIELD(Page, id, FIELD_STRING, .flags = FIELD_FIXED),
        FIELD(Page, name, FIELD_STRING),
        FIELD(Page, title, FIELD_STRING),
        FIELD(Page, url, FIELD_STRING),
        FIELD(Page, time_zone, FIELD_STRING),
        FIELD(Page, checks, FIELD_STRV),
        FIELD(Page, tags, FIELD_STRV),
        FIELD(Page, groups, FIELD_LIST, .object = &page_group_type),
        FIELD(Page, revision, FIELD_UINT),
        FIELD(Page, description, FIELD_STRING),
        FIELD(Page, links, FIELD_LIST, .object = &page_link_type),
        FIELD_AS("after", Page, after_usec, FIELD_DURATION),
        FIELD(Page, language, FIELD_STRING),
        FIELD(Page, folded, FIELD_STRV),
        FIELD(Page, only_by_name, FIELD_BOOL),
        FIELD(Page, noindex, FIELD_BOOL),
};
const ObjectType page_info_type = OBJECT_TYPE(Page, "page", page_info_fields);

void *show_page(Bus *bus, const void *object) {
        return object_copy(&page_info_type, object);
}

/* ---- nodes ---- */

void *show_peer(Bus *bus, const void *object) {
        const Peer *peer = object;
        PeerInfo *info = peer_info_new();
        ManagerStatus status = {};
        PeerView view;

        if (manager_peer_view(bus->manager, peer->node_id, &view) < 0)
                view = (PeerView){ .peer = peer };
        info->peer.node_id = g_strdup(peer->node_id);
        info->peer.name = g_strdup(peer_name(peer));
        info->peer.advertise = g_strdup(peer->advertise);
        info->peer.fingerprint = g_strdup(peer->fingerprint);
        info->peer.joining = peer->joining;
        info->peer.revision = peer->revision;
        info->self = view.self;
        info->live = view.live;
        info->last_seen = view.last_seen;
        if (view.problem || view.rejection) /* only their remedies depend on the quorum */
                manager_status(bus->manager, &status);
        if (view.rejection)
                rejection_explain(view.rejection, peer, status.quorum, &info->problem, &info->remedy);
        else
                peer_problem_explain(view.problem, peer, view.hosts, status.quorum, &info->problem,
                                &info->remedy);
        health_record(bus->health, RECORD_PEER, peer->node_id,
                        with_text(with_text(info->live, info->problem), info->remedy));
        return info;
}

NodeInfo *show_node(Bus *bus) {
        const Value *value = manager_value(bus->manager);
        const ClusterMeta *meta = value ? value_meta(value) : NULL;
        ManagerStatus status;
        NodeInfo info, *shown;

        manager_status(bus->manager, &status);
        info = (NodeInfo){
                .version = (char *) QUPTIME_VERSION,
                .directory = (char *) status.directory,
                .initialized = status.initialized,
                .node_id = (char *) status.node_id,
                .name = (char *) value_node_name(value, status.node_id),
                .cluster_id = (char *) status.cluster_id,
                .fingerprint = (char *) status.fingerprint,
                .advertise = (char *) status.advertise,
                .master = (char *) status.master,
                .master_via = (char *) status.master_via,
                .master_name = (char *) value_node_name(value, status.master),
                .master_via_name = (char *) value_node_name(value, status.master_via),
                .term = status.term,
                .quorum = status.quorum,
                .quorum_live = status.live,
                .quorum_need = status.need,
                .config_version = status.version,
                .notes_version = status.notes_version,
                .join_bytes = status.join_bytes,
                .beat_url = meta ? meta->beat_url : NULL,
                .cockpit_url = meta ? meta->cockpit_url : NULL,
                .settings_revision = meta ? cluster_meta_revision(meta) : 0,
                .hint = (char *) status.hint,
                .plain_hint = (char *) status.plain_hint,
                .problems = status.problems,
                .takes_beats = beat_servers_take_beats(bus->beat_servers),
                .time = manager_time(bus->manager),
        };
        shown = node_info_copy(&info);
        FOREACH (Problem, problem, shown->problems)
                problem->kind = local_problem_kind(problem->kind);
        return shown;
}

/* ---- properties ---- */

void shown_done(Shown *shown) {
        if (shown->object)
                shown->object = object_free(shown->type, shown->object);
}

static bool is_property(const Field *field) {
        return !(field->flags & (FIELD_SETTINGS | FIELD_SECRET | FIELD_TEXT | FIELD_FILE)) &&
               (field->flags & FIELD_SHOWN || !(field->flags & FIELD_INTERNAL));
}

/* "stale_since" -> "StaleSince" */
static char *property_name(const Field *field) {
        char *name = g_malloc0(strlen(field->name) + 1), *to = name;

        for (const char *p = field->name; *p; p++)
                if (*p != '_')
                        *to++ = p == field->name || p[-1] == '_' ? g_ascii_toupper(*p) : *p;
        return name;
}

static bool is_named(const Field *field, const char *property) {
        for (const char *p = field->name; *p; p++)
                if (*p != '_' && *p != g_ascii_tolower(*property++))
                        return false;
        return !*property;
}

/* sd-bus asks for all properties in the order of the fields, so the search begins at the last one. */
static int append_property(sd_bus_message *reply, Shown *shown, const char *property) {
        const ObjectType *type = shown->type;

        for (size_t n = 0; n < type->n_fields; n++) {
                const Field *field = &type->fields[shown->position];

                if (is_property(field) && is_named(field, property))
                        return message_append_field(reply, field, shown->object);
                shown->position = (shown->position + 1) % type->n_fields;
        }
        return -ENOENT;
}

static int get_property(sd_bus *sd, const char *path, const char *interface, const char *property,
                sd_bus_message *reply, void *userdata, sd_bus_error *reterr) {
        Shown *shown = userdata;

        if (shown->type == &check_info_type && g_str_equal(property, "Reasons"))
                FOREACH (Reason, reason, ((CheckInfo *) shown->object)->reasons)
                        reason->kind = reason_kind_in_property(reason->kind);
        return append_property(reply, shown, property);
}

/* The manager object has no find() callback to prepare a Shown. */
static int get_node_property(sd_bus *sd, const char *path, const char *interface, const char *property,
                sd_bus_message *reply, void *userdata, sd_bus_error *reterr) {
        Bus *bus = ((Connection *) userdata)->bus;
        _cleanup_(shown_done) Shown shown = { .type = &node_info_type, .object = show_node(bus) };
        const int r = append_property(reply, &shown, property);

        /* The client needs a signal even if the value changes back before the next comparison. */
        if (!object_field_equal(&node_info_type.fields[shown.position], shown.object, bus->announced))
                bus->read_ahead |= UINT32_C(1) << shown.position;
        return r;
}

void add_properties(GArray *vtable, const ObjectType *type) {
        for (size_t i = 0; i < type->n_fields; i++) {
                const Field *field = &type->fields[i];
                unsigned flags = field->flags & FIELD_FIXED  ? SD_BUS_VTABLE_PROPERTY_CONST
                                 : field->flags & FIELD_LIVE ? 0
                                                             : SD_BUS_VTABLE_PROPERTY_EMITS_CHANGE;

                if (is_property(field)) {
                        sd_bus_vtable row = SD_BUS_PROPERTY(property_name(field), field_signature(field),
                                        type == &node_info_type ? get_node_property : get_property, 0,
                                        flags);

                        g_array_append_val(vtable, row);
                }
        }
}

/* ---- changes of the manager's properties ---- */

uint32_t node_properties_changed(Bus *bus) {
        NodeInfo *now = show_node(bus);
        uint32_t changed = 0;

        assert(node_info_type.n_fields <= 32);

        for (size_t i = 0; i < node_info_type.n_fields; i++) {
                const Field *field = &node_info_type.fields[i];

                if (!(field->flags & (FIELD_FIXED | FIELD_LIVE)) &&
                                (!bus->announced || bus->read_ahead & UINT32_C(1) << i ||
                                                !object_field_equal(field, now, bus->announced)))
                        changed |= UINT32_C(1) << i;
        }
        (void) node_info_free(bus->announced);
        bus->announced = now;
        bus->read_ahead = 0;
        return changed;
}

int node_properties_emit(sd_bus *sd, uint32_t changed) {
        g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func(g_free);

        for (size_t i = 0; i < node_info_type.n_fields; i++)
                if (changed & UINT32_C(1) << i)
                        g_ptr_array_add(names, property_name(&node_info_type.fields[i]));
        g_ptr_array_add(names, NULL);
        return sd_bus_emit_properties_changed_strv(
                        sd, BUS_PATH, BUS_INTERFACE_MANAGER, (char **) names->pdata);
}
