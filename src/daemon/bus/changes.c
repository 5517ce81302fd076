/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Here only types and limits are checked. The cluster compares the change with what it has: it restores kept
 * secrets, and refuses what cannot be edited. */

#include "bus/changes.h"
#include "api/acknowledge.h"

#include <assert.h>
#include <json-glib/json-glib.h>
#include <string.h>

#include "base/limits.h"
#include "base/names.h"
#include "base/text.h"
#include "bus/access.h"
#include "bus/audit.h"
#include "bus/error.h"
#include "bus/internal.h"
#include "bus/recent-errors.h"
#include "bus/user-name.h"
#include "cluster/beat-url.h"
#include "cluster/checks-edit.h"
#include "config/validate.h"
#include "loop/journal.h"
#include "model/findings.h"
#include "model/level.h"
#include "wire/codec.h"

#define ENABLED_JSON "{\"disabled\":false}"
#define DISABLED_JSON "{\"disabled\":true}"

static ChangeKind kind_for_page(ChangeKind kind) {
        if (kind == CHANGE_ADD)
                return CHANGE_ADD_PAGE;
        return kind == CHANGE_EDIT ? CHANGE_EDIT_PAGE : CHANGE_REMOVE_PAGE;
}

static Change *new_change(const ChangeArguments *a, ChangeKind kind) {
        Change *change = change_new();
        ManagerStatus status;

        manager_status(a->connection->bus->manager, &status);
        change->id = g_uuid_string_random();
        change->kind = a->type == &page_type ? kind_for_page(kind) : kind;
        change->object_kind = g_strdup(a->type->name);
        change->target = g_strdup(a->target);
        change->base_revision = a->revision;
        change->origin = g_strdup(status.node_id);
        change->cause = access_cause(a->connection);
        if (a->connection->token_caller)
                change->token = g_strdup(a->connection->token_caller->token->id);
        return change;
}

static int check_target(const ChangeArguments *a, sd_bus_error *reterr) {
        if (a->type == &document_type || (*a->target && strlen(a->target) <= NAME_MAX_BYTES))
                return 0;
        return bus_error_setf(
                        reterr, BUS_ERROR_NOT_FOUND, "No %s named \"%.128s\".", a->type->name, a->target);
}

int read_add(const ChangeArguments *arguments, Change **ret, sd_bus_error *reterr) {
        const char *json = arguments->json;
        void *object;
        int r;

        r = bus_decode(arguments->connection->bus, arguments->type, json, &object, reterr);
        if (r < 0)
                return r;
        (void) object_free(arguments->type, object);
        *ret = new_change(arguments, CHANGE_ADD);
        (*ret)->body = g_strdup(json);
        return 0;
}

int read_note(const ChangeArguments *arguments, Change **ret, sd_bus_error *reterr) {
        int r;

        r = read_add(arguments, ret, reterr);
        if (r >= 0)
                (*ret)->kind = CHANGE_NOTE;
        return r;
}

int read_put(const ChangeArguments *arguments, Change **ret, sd_bus_error *reterr) {
        g_autofree char *problem = NULL;
        int r;

        if (name_validate(arguments->target, &problem) < 0)
                return bus_error_of_field(arguments->connection->bus, reterr, "name", problem);
        r = read_add(arguments, ret, reterr);
        if (r >= 0)
                (*ret)->kind = CHANGE_PUT;
        return r;
}

static int read_fields(const ChangeArguments *a, const char *json, Change **ret, sd_bus_error *reterr) {
        int r;

        r = bus_check_edit(a->connection->bus, a->type, json, reterr);
        if (r < 0)
                return r;
        r = check_target(a, reterr);
        if (r < 0)
                return r;
        *ret = new_change(a, CHANGE_EDIT);
        (*ret)->body = g_strdup(json);
        return 0;
}

/* The revision is no field to set, so it travels beside the fields. */
int read_edit(const ChangeArguments *arguments, Change **ret, sd_bus_error *reterr) {
        g_autoptr(JsonNode) root = strstr(arguments->json, "\"revision\"")
                                                   ? json_from_string(arguments->json, /* error= */ nullptr)
                                                   : nullptr;
        JsonObject *fields = root && JSON_NODE_HOLDS_OBJECT(root) ? json_node_get_object(root) : nullptr;
        JsonNode *revision = fields ? json_object_get_member(fields, "revision") : nullptr;
        ChangeArguments lifted = *arguments;
        g_autofree char *json = nullptr;

        if (!revision || json_node_get_value_type(revision) != G_TYPE_INT64)
                return read_fields(arguments, arguments->json, ret, reterr);
        lifted.revision = (uint64_t) json_node_get_int(revision);
        json_object_remove_member(fields, "revision");
        json = json_to_string(root, /* pretty= */ false);
        return read_fields(&lifted, json, ret, reterr);
}

int read_enable(const ChangeArguments *arguments, Change **ret, sd_bus_error *reterr) {
        return read_fields(arguments, ENABLED_JSON, ret, reterr);
}

int read_disable(const ChangeArguments *arguments, Change **ret, sd_bus_error *reterr) {
        return read_fields(arguments, DISABLED_JSON, ret, reterr);
}

int read_edit_checks(const ChangeArguments *a, Change **ret, sd_bus_error *reterr) {
        _cleanup_(checks_edit_freep) ChecksEdit *edit = NULL;
        int r;

        r = bus_decode(a->connection->bus, &checks_edit_type, a->json, (void **) &edit, reterr);
        if (r < 0)
                return r;
        *ret = new_change(a, CHANGE_EDIT_CHECKS);
        (*ret)->body = g_strdup(a->json);
        return 0;
}

/* A user who may only pause checks sets nothing else, because tags steer alerts, windows and pages. */
static const Field selection_fields[] = {
        FIELD(ChecksEdit, checks, FIELD_STRV, .max = CHECKS_MAX + PEERS_MAX),
};
const ObjectType check_selection_type = OBJECT_TYPE(ChecksEdit, "request", selection_fields);

static int read_selection(const ChangeArguments *a, ChangeKind kind, const char *fields, Change **ret,
                sd_bus_error *reterr) {
        _cleanup_(checks_edit_freep) ChecksEdit *edit = NULL;
        int r;

        r = bus_decode(a->connection->bus, &check_selection_type, a->json, (void **) &edit, reterr);
        if (r < 0)
                return r;
        edit->fields = g_strdup(fields);
        *ret = new_change(a, kind);
        (*ret)->body = codec_encode_text(&checks_edit_type, edit);
        return 0;
}

int read_enable_checks(const ChangeArguments *arguments, Change **ret, sd_bus_error *reterr) {
        return read_selection(arguments, CHANGE_EDIT_CHECKS, ENABLED_JSON, ret, reterr);
}

int read_disable_checks(const ChangeArguments *arguments, Change **ret, sd_bus_error *reterr) {
        return read_selection(arguments, CHANGE_EDIT_CHECKS, DISABLED_JSON, ret, reterr);
}

int read_remove_checks(const ChangeArguments *arguments, Change **ret, sd_bus_error *reterr) {
        return read_selection(arguments, CHANGE_REMOVE_CHECKS, /* fields= */ NULL, ret, reterr);
}

int read_remove(const ChangeArguments *arguments, Change **ret, sd_bus_error *reterr) {
        int r;

        r = check_target(arguments, reterr);
        if (r >= 0)
                *ret = new_change(arguments, CHANGE_REMOVE);
        return r;
}

int read_remove_token(const ChangeArguments *arguments, Change **ret, sd_bus_error *reterr) {
        int r;

        r = check_target(arguments, reterr);
        if (r >= 0)
                *ret = new_change(arguments, CHANGE_REMOVE_TOKEN);
        return r;
}

int read_end(const ChangeArguments *arguments, Change **ret, sd_bus_error *reterr) {
        int r;

        r = check_target(arguments, reterr);
        if (r >= 0)
                *ret = new_change(arguments, CHANGE_END);
        return r;
}

int read_extend(const ChangeArguments *arguments, Change **ret, sd_bus_error *reterr) {
        int r;

        if (strlen(arguments->duration) > NAME_MAX_BYTES)
                return sd_bus_error_set(reterr, BUS_ERROR_INVALID, "An argument is too long.");
        r = check_target(arguments, reterr);
        if (r < 0)
                return r;
        *ret = new_change(arguments, CHANGE_EXTEND);
        (*ret)->body = g_strdup(arguments->duration);
        return 0;
}

static int read_acknowledgement(const ChangeArguments *a, bool begins, Change **ret, sd_bus_error *reterr) {
        _cleanup_(acknowledgement_freep) Acknowledgement *request = NULL;
        int r;

        r = bus_decode(a->connection->bus, &acknowledge_request_type, a->json, (void **) &request, reterr);
        if (r < 0)
                return r;
        if (request->all == ((request->checks && *request->checks) || (request->tags && *request->tags))) {
                r = sd_bus_error_set(reterr, BUS_ERROR_INVALID,
                                "Either name checks or tags, or select all checks.");
                bus_error_blame(a->connection->bus, reterr, "checks");
                return r;
        }
        if (request->by && a->connection->token_caller) {
                r = sd_bus_error_set(reterr, BUS_ERROR_FORBIDDEN, "A token cannot name a user.");
                bus_error_blame(a->connection->bus, reterr, "user");
                return r;
        }
        if (request->by && a->connection->uid != 0)
                return sd_bus_error_set(reterr, BUS_ERROR_INVALID, "user: only root can name a user");
        if (request->by && !*request->by)
                return sd_bus_error_set(reterr, BUS_ERROR_INVALID, "user: must not be empty");
        if (request->until > HOLD_MAX_USEC)
                return bus_error_of_field(
                                a->connection->bus, reterr, "duration", "too long; use at most 365d");

        request->until = begins ? manager_time(a->connection->bus->manager) +
                                                         (request->until ?: ACKNOWLEDGE_DEFAULT_USEC)
                                : 0;
        if (!request->by)
                request->by = a->connection->token_caller
                                              ? access_cause(a->connection)
                                              : user_name_of_caller(a->connection->uid, a->connection->pid);
        *ret = new_change(a, CHANGE_ACKNOWLEDGE);
        (*ret)->body = codec_encode_text(&acknowledgement_type, request);
        return 0;
}

int read_acknowledge(const ChangeArguments *arguments, Change **ret, sd_bus_error *reterr) {
        return read_acknowledgement(arguments, /* begins= */ true, ret, reterr);
}

int read_unacknowledge(const ChangeArguments *arguments, Change **ret, sd_bus_error *reterr) {
        return read_acknowledgement(arguments, /* begins= */ false, ret, reterr);
}

/* ---- beats ---- */

typedef struct BeatOptions {
        bool start;
        bool fail;
        bool log;
        bool findings;
        bool http;
        char *message;
        char *all_findings;
        uint64_t exit_status;
        uint64_t known_nodes;
        char *run;
        usec_t at; /* of a beat from a backup */
        usec_t duration;
        char *start_delay; /* a text, because 0 differs from none */
} BeatOptions;
DECLARE_OBJECT(BeatOptions, beat_options);

static const Field beat_options_fields[] = {
        FIELD(BeatOptions, start, FIELD_BOOL),
        FIELD(BeatOptions, fail, FIELD_BOOL),
        FIELD(BeatOptions, log, FIELD_BOOL),
        FIELD(BeatOptions, findings, FIELD_BOOL),
        FIELD(BeatOptions, http, FIELD_BOOL),
        FIELD(BeatOptions, known_nodes, FIELD_UINT),
        FIELD(BeatOptions, message, FIELD_STRING, .max = BEAT_MESSAGE_MAX_BYTES),
        FIELD(BeatOptions, all_findings, FIELD_STRING, .max = FINDINGS_LISTED_MAX_BYTES),
        FIELD(BeatOptions, exit_status, FIELD_UINT),
        FIELD(BeatOptions, run, FIELD_STRING, .max = BEAT_RUN_MAX_BYTES),
        FIELD(BeatOptions, at, FIELD_TIME),
        FIELD(BeatOptions, duration, FIELD_DURATION),
        FIELD(BeatOptions, start_delay, FIELD_STRING, .max = NAME_MAX_BYTES),
};
const ObjectType beat_options_type = OBJECT_TYPE(BeatOptions, "beat", beat_options_fields);

/* Until the level has risen, the master would refuse the whole beat. */
static void state_start_delay(Beat *beat, const ChangeArguments *a, const BeatOptions *options) {
        if (options->start_delay && value_level(snapshot_value(a->connection->bus->snapshot)) >= LEVEL_2_1)
                beat->states_start_delay = usec_from_duration(options->start_delay, &beat->start_delay) >= 0;
}

static int read_past_beat(const ChangeArguments *a, const Check *check, const BeatOptions *options,
                Change **ret, sd_bus_error *reterr) {
        const usec_t now = manager_time(a->connection->bus->manager), at = MIN(options->at, now - 1);
        Beat beat = {
                .check_id = check->id,
                .at = at,
                .delay = now - at,
                .started_at = options->duration > 0 ? usec_sub(at, options->duration) : 0,
                .failed = options->fail,
                .message = options->message,
                .lists_findings = options->findings,
        };

        if (at == 0 || a->token || options->start || options->log)
                return sd_bus_error_set(reterr, BUS_ERROR_INVALID,
                                "A past beat needs at, and cannot be combined with a token, start or log.");
        state_start_delay(&beat, a, options);
        *ret = new_change(a, CHANGE_BEAT);
        (*ret)->body = codec_encode_text(&beat_type, &beat);
        return 0;
}

/* A message is no beat. But it can state the delay, as a restore does for a job whose last beat is too old.
 * As with a past beat, Beat.delay keeps the change from being merged with the job's own reports. */
static Change *change_of_log(const ChangeArguments *a, const Check *check, const BeatOptions *options) {
        Beat beat = { .check_id = check->id, .delay = 1 };
        Change *change;

        state_start_delay(&beat, a, options);
        if (!beat.states_start_delay || a->token)
                return nullptr;
        change = new_change(a, CHANGE_BEAT);
        change->body = codec_encode_text(&beat_type, &beat);
        return change;
}

static char *encode_beat(
                const ChangeArguments *a, const Check *check, const BeatOptions *options, usec_t now) {
        _cleanup_(beat_freep) Beat *beat = beat_copy(&(Beat){
                        .check_id = check->id,
                        .at = options->start ? 0 : now,
                        .started_at = options->start ? now : 0,
                        .failed = options->fail,
                        .message = options->message,
                        .over_http = options->http,
                        .known_nodes = options->known_nodes,
                        .exit_status = options->exit_status,
                        .run = options->start ? options->run : NULL,
                        .ended_run = options->start ? NULL : options->run,
        });

        state_start_delay(beat, a, options);
        if (options->findings)
                beat_set_findings(beat, text_is_set(options->all_findings) ? options->all_findings
                                                                           : options->message);
        return codec_encode_text(&beat_type, beat);
}

int read_beat(const ChangeArguments *a, Change **ret, sd_bus_error *reterr) {
        const Check *check =
                        beat_url_check(snapshot_value(a->connection->bus->snapshot), a->target, a->token);
        _cleanup_(beat_options_freep) BeatOptions *options = NULL;
        usec_t now = manager_time(a->connection->bus->manager);
        g_autofree char *text = NULL;

        if (!check)
                return bus_error_setf(reterr, BUS_ERROR_NOT_FOUND,
                                "There is no check \"%.128s\". Run \"quctl check list\" to list the checks.",
                                a->target);
        if (a->token && !beat_token_matches(check, a->token)) {
                audit_refused(a->connection->bus, (uid_t) -1, "BeatWithToken", "wrong token");
                return bus_error_setf(reterr, BUS_ERROR_REFUSED,
                                "This is not the token of check \"%s\". To set a token, use \"quctl check "
                                "edit\".",
                                check->name);
        }
        if (codec_decode_as(&beat_options_type, a->json, strlen(a->json), CODEC_PEOPLE, (void **) &options,
                            &text) < 0)
                return bus_error_setf(reterr, BUS_ERROR_INVALID, "%s", text);
        if (options->start_delay && usec_from_duration(options->start_delay, &(usec_t){ 0 }) < 0)
                return sd_bus_error_set(reterr, BUS_ERROR_INVALID, "start_delay is not a duration.");
        if (options->at > 0 || options->duration > 0)
                return read_past_beat(a, check, options, ret, reterr);
        if (options->start && (options->fail || text_is_set(options->message)))
                return sd_bus_error_set(reterr, BUS_ERROR_INVALID,
                                "A start cannot be combined with fail or message.");
        if (options->log && (options->start || options->fail))
                return sd_bus_error_set(
                                reterr, BUS_ERROR_INVALID, "log cannot be combined with start or fail.");
        if (options->exit_status != 0 && !options->fail)
                return sd_bus_error_set(reterr, BUS_ERROR_INVALID, "exit_status needs fail.");
        if (text_is_set(options->all_findings) && !(options->findings && options->fail))
                return sd_bus_error_set(reterr, BUS_ERROR_INVALID, "all_findings needs findings and fail.");
        if (options->log) {
                /* At a higher priority, a job could use up the journal's rate limit for the daemon. */
                journal_debug("The job of check %s logged: %s", check->name, options->message ?: "");
                *ret = change_of_log(a, check, options);
                return 0;
        }

        *ret = new_change(a, CHANGE_BEAT);
        (*ret)->body = encode_beat(a, check, options, now);
        return 0;
}
