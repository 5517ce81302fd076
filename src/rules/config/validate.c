/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/validate.h"

#include <assert.h>
#include <errno.h>
#include <string.h>

#include "base/calendar.h"
#include "base/limits.h"
#include "base/text.h"
#include "config/host.h"
#include "config/secrets.h"
#include "config/validate-oauth.h"
#include "config/validate-turn.h"
#include "model/ca-advice.h"
#include "model/credential.h"
#include "model/fingerprint.h"
#include "model/proxy.h"
#include "model/run.h"

static int refuse(Diagnostic **reterr, const char *field, const char *format, ...) G_GNUC_PRINTF(3, 4);
static int refuse(Diagnostic **reterr, const char *field, const char *format, ...) {
        va_list args;

        if (!reterr)
                return -EINVAL;
        va_start(args, format);
        *reterr = diagnostic_new(0, 0, field, g_strdup_vprintf(format, args));
        va_end(args);
        return -EINVAL;
}

int validate_refuse(Diagnostic **reterr, Diagnostic *diagnostic_consumed) {
        if (reterr)
                *reterr = diagnostic_consumed;
        else
                (void) diagnostic_free(diagnostic_consumed);
        return -EINVAL;
}

static int refuse_with_hint(
                Diagnostic **reterr, const char *field, char *fact_consumed, const char *shell_hint) {
        return validate_refuse(reterr,
                        diagnostic_add_shell_hint(diagnostic_new(0, 0, field, fact_consumed), shell_hint));
}

#define REFUSE_ALERT(reterr, field, format)                                                                 \
        validate_refuse(reterr, diagnostic_new_naming(&alert_type, field, format))

static int refuse_text(Diagnostic **reterr, const char *field, char *text_consumed) {
        if (reterr)
                *reterr = diagnostic_new(0, 0, field, text_consumed);
        else
                g_free(text_consumed);
        return -EINVAL;
}

static bool is_empty(const char *text) {
        return !text || !*text;
}

/* rules for all strings */

int proxy_validate(const char *url, Diagnostic **reterr) {
        _cleanup_(proxy_freep) Proxy *proxy = NULL;
        const char *problem = "contains a control character; remove it";

        if (!proxy_is_set(url) || (!text_has_control(url, "") && proxy_new(url, &proxy, &problem) >= 0))
                return 0;
        return refuse(reterr, "proxy", "%s", problem);
}

int probes_validate(const char *probes, Diagnostic **reterr) {
        if (is_empty(probes) || probes_count(probes) > 0 || g_str_equal(probes, PROBES_ALL))
                return 0;
        return refuse(reterr, "probes", "not a number of nodes; use 1 to %d, or \"" PROBES_ALL "\"",
                        PEERS_MAX);
}

static int validate_string(const Field *field, const char *text, Diagnostic **reterr) {
        size_t max = field->max > 0 ? field->max : DETAIL_MAX_BYTES;

        if (is_empty(text))
                return 0;
        if (field->flags & FIELD_SECRET && secret_is_mark(text))
                return refuse(reterr, field->name, "there is no value to keep; enter the secret");
        if (field->flags & FIELD_CREDENTIAL && credential_of(text)) {
                if (credential_name_is_valid(credential_of(text)))
                        return 0;
                return refuse(reterr, field->name,
                                "invalid credential name; use 1 to %d printable ASCII characters without : "
                                "and /",
                                CREDENTIAL_NAME_MAX_BYTES);
        }
        if (strlen(text) > max)
                return refuse(reterr, field->name, "%zu bytes long; at most %zu are allowed%s", strlen(text),
                                max, ca_advice_if_too_long(field->name ?: ""));
        if (!g_utf8_validate(text, -1, NULL))
                return refuse(reterr, field->name, "not valid UTF-8");
        if (!*field_allowed_controls(field) && strpbrk(text, "\r\n"))
                return refuse(reterr, field->name, LINE_BREAK_TEXT);
        if (text_has_control(text, field_allowed_controls(field)))
                return refuse(reterr, field->name, "contains a control character%s; remove it",
                                *field_allowed_controls(field) ? " other than tab and line break" : "");
        return field->flags & FIELD_PROXY ? proxy_validate(text, reterr) : 0;
}

static int validate_strv(const Field *field, char *const *strv, Diagnostic **reterr) {
        static const Field element = { .type = FIELD_STRING, .max = DETAIL_MAX_BYTES };
        size_t n = 0;

        for (; strv && strv[n]; n++) {
                Field named = element;
                int r;

                named.name = field->name;
                named.max = field->entry_max ?: named.max;
                named.entry_max = field->entry_max;
                if (!*strv[n])
                        return refuse(reterr, field->name, "contains an empty entry; remove it");
                r = validate_string(&named, strv[n], reterr);
                if (r < 0)
                        return r;
        }
        if (n > field->max)
                return refuse(reterr, field->name, "%zu entries; at most %zu are allowed", n, field->max);
        return 0;
}

int validate_texts(const ObjectType *type, const void *object, Diagnostic **reterr) {
        for (size_t i = 0; i < type->n_fields; i++) {
                const Field *field = &type->fields[i];
                int r = 0;

                if (field->type == FIELD_STRING)
                        r = validate_string(field, *FIELD_AT(char *const, field, object), reterr);
                else if (field->type == FIELD_STRV)
                        r = validate_strv(field, *FIELD_AT(char **const, field, object), reterr);
                if (r < 0)
                        return r;
        }
        return 0;
}

static int validate_id(const char *field, const char *id, Diagnostic **reterr) {
        if (!is_empty(id) && (g_ascii_isspace(id[0]) || g_ascii_isspace(id[strlen(id) - 1])))
                return refuse(reterr, field, "begins or ends with a space; remove it");
        return 0;
}

int name_validate(const char *name, char **reterr_text) {
        const char *problem = NULL;

        if (is_empty(name))
                problem = "missing; enter a name";
        else if (strlen(name) > NAME_MAX_BYTES)
                problem = "longer than 128 bytes; shorten it";
        else if (!g_utf8_validate(name, -1, NULL))
                problem = "not valid UTF-8";
        else if (text_has_control(name, ""))
                problem = "contains a control character; remove it";
        else if (text_has_blank_end(name))
                problem = "begins or ends with a space; remove it";
        if (!problem)
                return 0;
        if (reterr_text)
                *reterr_text = g_strdup(problem);
        return -EINVAL;
}

static int validate_name(const char *name, Diagnostic **reterr) {
        char *text = NULL;

        if (name_validate(name, &text) < 0)
                return refuse_text(reterr, "name", text);
        return 0;
}

int validate_tags(char *const *tags, Diagnostic **reterr) {
        for (; tags && *tags; tags++)
                if (name_validate(*tags, NULL) < 0 || strpbrk(*tags, ", "))
                        return refuse(reterr, "tags",
                                        "an entry is not a tag; use at most %d bytes without spaces and "
                                        "commas",
                                        NAME_MAX_BYTES);
        return 0;
}

static int validate_reminders(char *const *remind, Diagnostic **reterr) {
        for (usec_t previous = 0, usec; remind && *remind; remind++, previous = usec) {
                if (usec_from_duration(*remind, &usec) < 0)
                        return refuse(reterr, "remind",
                                        "an entry is not a duration; use a list such as 1h,4h,24h");
                if (usec < USEC_PER_MINUTE)
                        return refuse(reterr, "remind", "%s is too short; use at least 1m", *remind);
                if (usec <= previous)
                        return refuse(reterr, "remind",
                                        "%s is not later than %s; list the times since DOWN in ascending "
                                        "order",
                                        *remind, remind[-1]);
        }
        return 0;
}

static int validate_after(usec_t after, Diagnostic **reterr) {
        return after > AFTER_MAX_USEC ? refuse(reterr, "after", "too long; use at most 24h") : 0;
}

/* A field of another kind is probably a mistake, so it is not ignored. */
static int validate_kind(const ObjectType *type, const void *object, Diagnostic **reterr) {
        const Field *kinds = object_field(type, "type");
        const char *kind = object_kind(type, object);

        if (!kind) {
                g_autofree char *known = strtab_to_list(kinds->names);

                return refuse(reterr, "type", "unknown; use %s", known);
        }
        for (size_t i = 0; i < type->n_fields; i++) {
                const Field *field = &type->fields[i];

                if (!object_field_is_empty(field, object) && !field_is_of_kind(field, kind))
                        return refuse(reterr, field->name, "not a field of %s %ss; remove it", kind,
                                        type->name);
        }
        return 0;
}

/* checks */

static int validate_target(const Check *check, Diagnostic **reterr) {
        char *text = NULL;

        if (target_validate(check->type, check->target, &text) < 0)
                return refuse_text(reterr, "target", text);
        return 0;
}

static int validate_times(const Check *check, Diagnostic **reterr) {
        g_autofree char *interval = usec_to_duration(check->interval ?: check_interval(check));
        g_autofree char *timeout = usec_to_duration(check_timeout(check));

        if (check_interval(check) < INTERVAL_MIN_USEC)
                return refuse(reterr, "interval", "%s is too short; use at least 1s", interval);
        if (check->interval > INTERVAL_MAX_USEC)
                return refuse(reterr, "interval", "%s is too long; use at most 24h", interval);
        if (check_timeout(check) < TIMEOUT_MIN_USEC)
                return refuse(reterr, "timeout", "%s is too short; use at least 100ms", timeout);
        if (check_timeout(check) > check_interval(check))
                return refuse(reterr, "timeout",
                                "%s is longer than the interval; use at most %s, or a longer interval",
                                timeout, interval);
        return 0;
}

static int validate_beat(const Check *check, Diagnostic **reterr) {
        _cleanup_(calendar_freep) Calendar *calendar = NULL;
        char *text = NULL;
        int r;

        if (check->every == 0 && is_empty(check->schedule))
                return refuse(reterr, "every", "missing; enter a duration such as 1d, or a schedule");
        if (check->every > 0 && !is_empty(check->schedule))
                return validate_refuse(reterr,
                                diagnostic_new_worded("every",
                                                "cannot be combined with a schedule; set it to 0, or the "
                                                "schedule to \"\"",
                                                "cannot be combined with a schedule; empty one of the two"));
        if (check->every > 0 && check->every < INTERVAL_MIN_USEC)
                return refuse(reterr, "every", "too short; use at least 1s");
        if (check->max_runtime > 0 && check->max_runtime < INTERVAL_MIN_USEC)
                return refuse(reterr, "max_runtime", "too short; use at least 1s");
        if (!is_empty(check->token) && strlen(check->token) < SECRET_MIN_CHARS)
                return refuse(reterr, "token", "too short; use at least %d random characters",
                                SECRET_MIN_CHARS);
        r = check->every == 0 ? calendar_new(check->schedule, &calendar, &text) : 0;
        return r < 0 ? validate_refuse(reterr, schedule_refusal("schedule", r, text)) : 0;
}

int check_validate(const Check *check, Diagnostic **reterr) {
        int r;

        assert(check);

        r = validate_name(check->name, reterr);
        if (r >= 0)
                r = validate_texts(&check_type, check, reterr);
        if (r >= 0)
                r = validate_id("id", check->id, reterr);
        if (r >= 0)
                r = validate_tags(check->tags, reterr);
        if (r >= 0)
                r = validate_after(check->after_usec, reterr);
        if (r >= 0)
                r = validate_kind(&check_type, check, reterr);
        if (r >= 0)
                r = validate_target(check, reterr);
        if (r >= 0)
                r = validate_times(check, reterr);
        if (r >= 0)
                r = probes_validate(check->probes, reterr);
        if (r >= 0 && check->type == CHECK_UNIT && (!check->nodes || g_strv_length(check->nodes) != 1))
                r = refuse_with_hint(reterr, "nodes", g_strdup("name the one node that runs the unit"),
                                "; \"quctl node list\" shows the names");
        if (r >= 0 && check->type == CHECK_BEAT)
                r = validate_beat(check, reterr);
        if (r >= 0)
                r = probe_settings_validate(check, reterr);
        return r;
}

/* alerts */

static int validate_mail_address(const char *field, const char *address, Diagnostic **reterr) {
        char *text = NULL;

        if (mail_address_validate(address, &text) < 0)
                return refuse_text(reterr, field, text);
        return 0;
}

static int validate_oauth(const Alert *alert, Diagnostic **reterr) {
        _cleanup_(diagnostic_freep) Diagnostic *problem =
                        oauth_problem(&(OauthSettings){ .url = alert->oauth_url,
                                        .client = alert->oauth_client,
                                        .scope = alert->oauth_scope,
                                        .secret = alert->oauth_secret,
                                        .proxy = alert->proxy });

        if (problem)
                return validate_refuse(reterr, TAKE_PTR(problem));
        if (is_empty(alert->oauth_url))
                return 0;
        if (is_empty(alert->smtp_user))
                return refuse(reterr, "smtp_user", "missing; OAuth needs the mailbox to log in to");
        if (!is_empty(alert->smtp_password))
                return refuse(reterr, "smtp_password", "cannot be combined with OAuth; set it to \"\"");
        if (!alert_smtp_uses_tls(alert))
                return refuse(reterr, "smtp_starttls",
                                "a token must go only to a verified server; set it to true, or use implicit "
                                "TLS");
        return 0;
}

static int validate_smtp(const Alert *alert, Diagnostic **reterr) {
        int r;

        if (is_empty(alert->smtp_host))
                return refuse(reterr, "smtp_host", "missing; enter the name or address of the mail server");
        if (!text_is_host(alert->smtp_host))
                return REFUSE_ALERT(reterr, "smtp_host",
                                "not a host name or address; set the port in {smtp_port=}");
        if (alert->smtp_port > UINT16_MAX)
                return refuse(reterr, "smtp_port",
                                "%" G_GUINT64_FORMAT " is not a port; use 1 to 65535 (default: 587)",
                                alert->smtp_port);
        r = validate_mail_address("smtp_from", alert->smtp_from, reterr);
        if (r < 0)
                return r;

        if (!alert->smtp_to || !alert->smtp_to[0])
                return refuse(reterr, "smtp_to", "missing; enter at least one address");
        for (char **p = alert->smtp_to; *p; p++) {
                r = validate_mail_address("smtp_to", *p, reterr);
                if (r < 0)
                        return r;
        }
        return validate_oauth(alert, reterr);
}

static int validate_command(const char *command, Diagnostic **reterr) {
        const char *problem;

        return command_split(command, NULL, &problem) < 0 ? refuse(reterr, "command", "%s", problem) : 0;
}

/* The time zones are left to validate-usable.c, because a node that sends may lack them. */
static int validate_hours(const Alert *alert, Diagnostic **reterr) {
        if (is_empty(alert->hours) && alert->hours_for_usec > 0)
                return REFUSE_ALERT(reterr, "hours",
                                "missing; enter when each period starts, such as "
                                "\"Mon..Fri 08:00 UTC\", or remove {hours_for}");
        if (!is_empty(alert->hours) && alert->hours_for_usec == 0)
                return refuse(reterr, "hours_for", "missing; enter the length of each period, such as 10h");
        if (!is_empty(alert->hours) &&
                        (alert->hours_for_usec < USEC_PER_SEC || alert->hours_for_usec > HOURS_FOR_MAX_USEC))
                return refuse(reterr, "hours_for", "out of range; use 1s to 31d");
        return 0;
}

static int validate_ca(const Alert *alert, Diagnostic **reterr) {
        _cleanup_(diagnostic_freep) Diagnostic *problem = certificates_problem("ca", alert->ca);

        if (problem)
                return refuse(reterr, "ca", "%s", problem->text);
        if (!is_empty(alert->ca) && alert_kind(alert) == ALERT_SMTP && !alert_smtp_uses_tls(alert))
                return REFUSE_ALERT(reterr, "ca",
                                "the alert verifies no certificate; set {smtp_starttls} to true, or "
                                "use implicit TLS");
        return 0;
}

int alert_validate(const Alert *alert, Diagnostic **reterr) {
        int r;

        assert(alert);

        if (is_empty(alert->type_name))
                return refuse_with_hint(reterr, "type", g_strdup("missing"),
                                "; \"quctl alert types\" lists the types");
        if (alert->customer && alert->is_default)
                return REFUSE_ALERT(reterr, "customer",
                                "a customer's alert must not apply to all checks; unset {default}, and "
                                "select its checks with {tags}");
        r = validate_name(alert->name, reterr);
        if (r >= 0)
                r = validate_texts(&alert_type, alert, reterr);
        if (r >= 0)
                r = validate_id("id", alert->id, reterr);
        if (r >= 0)
                r = validate_reminders(alert->remind, reterr);
        if (r >= 0)
                r = validate_tags(alert->tags, reterr);
        if (r >= 0)
                r = validate_after(alert->after_usec, reterr);
        if (r >= 0)
                r = validate_hours(alert, reterr);
        if (r >= 0)
                r = validate_turn(alert, reterr);
        if (r >= 0)
                r = validate_ca(alert, reterr);
        if (r >= 0)
                r = validate_kind(&alert_type, alert, reterr);
        for (char **p = alert->senders; r >= 0 && p && *p; p++)
                r = validate_id("senders", *p, reterr);
        if (r >= 0 && alert_kind(alert) == ALERT_SMTP) /* alert_bind() validates settings */
                r = validate_smtp(alert, reterr);
        if (r >= 0 && alert_kind(alert) == ALERT_COMMAND)
                r = validate_command(alert->command, reterr);
        return r;
}

/* peers */

int peer_validate(const Peer *peer, Diagnostic **reterr) {
        Fingerprint fingerprint;
        int r;

        assert(peer);

        r = validate_texts(&peer_type, peer, reterr);
        if (r < 0)
                return r;
        if (is_empty(peer->node_id))
                return refuse(reterr, "node_id", "missing; required for every peer");
        r = validate_id("node_id", peer->node_id, reterr);
        if (r < 0)
                return r;
        if (!is_empty(peer->name) && !node_name_is_valid(peer->name))
                return refuse(reterr, "name", "\"%s\" is not a node name; " NODE_NAME_RULE, peer->name);
        if (!is_empty(peer->advertise) && address_split(peer->advertise, NULL, NULL) < 0)
                return refuse(reterr, "advertise",
                                "\"%s\" is not host:port; for example alpha.example.com:9901 or "
                                "[2001:db8::1]:9901",
                                peer->advertise);
        if (!is_empty(peer->fingerprint) && fingerprint_from_string(peer->fingerprint, &fingerprint) < 0)
                return refuse(reterr, "fingerprint",
                                "not a fingerprint; use sha256: followed by 64 hexadecimal digits");
        return 0;
}

/* maintenance windows */

static int maintenance_validate(const Maintenance *window, Diagnostic **reterr) {
        bool selects = (window->checks && *window->checks) || (window->tags && *window->tags);
        char *text;
        int r;

        r = validate_tags(window->tags, reterr);
        if (r >= 0)
                r = validate_name(window->name, reterr);
        if (r >= 0)
                r = validate_texts(&maintenance_type, window, reterr);
        if (r >= 0)
                r = validate_id("id", window->id, reterr);
        if (r < 0)
                return r;

        if (!selects && !window->all)
                return refuse(reterr, "checks", "missing; set checks, tags or all");
        if (selects && window->all)
                return refuse(reterr, "all", "cannot be combined with checks or tags");
        if (maintenance_duration(window) < USEC_PER_SEC || window->duration > HOLD_MAX_USEC)
                return refuse(reterr, "duration", "out of range; use 1s to 365d");
        if (text_is_set(window->schedule) == (window->start > 0))
                return refuse(reterr, "start",
                                "set either start for a one-off window, or schedule for a recurring one");
        r = window->start == 0
                            ? window_schedule_validate(window->schedule, maintenance_duration(window), &text)
                            : 0;
        return r < 0 ? validate_refuse(reterr, schedule_refusal("schedule", r, text)) : 0;
}

/* any object */

static bool is_a_peer(const GPtrArray *peers, char *id_or_name) {
        for (unsigned i = 0; peers && i < peers->len; i++)
                if (peer_is_among(g_ptr_array_index(peers, i), (char *[]){ id_or_name, NULL }))
                        return true;
        return false;
}

int object_validate_nodes(const ObjectType *type, const void *object, const void *base,
                const GPtrArray *peers, Diagnostic **reterr) {
        for (const Field *field = type->fields; field < type->fields + type->n_fields; field++) {
                const char *const *before;

                if (!(field->flags & FIELD_NODES))
                        continue;
                before = base ? *FIELD_AT(const char *const *const, field, base) : NULL;
                for (char **p = *FIELD_AT(char **const, field, object); p && *p; p++)
                        if (!is_a_peer(peers, *p) && !(before && g_strv_contains(before, *p)))
                                return refuse_with_hint(reterr, field->name,
                                                g_strdup_printf("there is no node \"%s\"", *p),
                                                "; use a name from \"quctl node list\"");
        }
        return 0;
}

int object_validate(const ObjectType *type, const void *object, Diagnostic **reterr) {
        if (type == &page_type)
                return page_validate(object, reterr);
        if (type == &maintenance_type)
                return maintenance_validate(object, reterr);
        if (type == &check_type)
                return check_validate(object, reterr);
        if (type == &alert_type)
                return alert_validate(object, reterr);
        assert(type == &peer_type);
        return peer_validate(object, reterr);
}
