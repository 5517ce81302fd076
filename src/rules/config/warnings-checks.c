/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Warnings about the settings of a check. */

#include <string.h>

#include "base/list.h"
#include "base/text.h"
#include "base/url-login.h"
#include "config/json-entries.h"
#include "config/own-host.h"
#include "config/warnings-survey.h"
#include "model/beat.h"
#include "model/kinds.h"
#include "model/path.h"
#include "wire/json-path.h"

#define BEAT_HORIZON_USEC (5 * 366 * USEC_PER_DAY) /* a job may run on leap days only */

/* Calendars are slow, so a change examines only the checks whose times it changes. */
static void survey_beat(Survey *survey, const Check *check) {
        g_autofree char *times = g_strdup_printf("%" G_GUINT64_FORMAT " %" G_GUINT64_FORMAT " %s",
                        check->every, check->grace, check->schedule ?: "");
        const Calendar *calendar;
        usec_t due;

        if (!survey_is_new(survey, WARNING_BEAT_NEVER_DUE, check->id, times))
                return;
        calendar = survey_calendar(survey, check->schedule);
        if (!calendar && text_is_set(check->schedule))
                survey_report(survey, WARNING_UNREADABLE_SCHEDULE, "check", check->name,
                                "this node lacks the time zone of the schedule \"%s\", so it cannot judge "
                                "whether check %s is late",
                                check->schedule, check->name);
        due = usec_add(beat_expected(check, calendar, survey->now), beat_grace(check));
        if ((calendar || check->every > 0) && due > usec_add(survey->now, BEAT_HORIZON_USEC)) {
                ConfigWarning *warning = survey_report(survey, WARNING_BEAT_NEVER_DUE, "check", check->name,
                                "check %s expects no beat within the next 5 years", check->name);

                warning_set_field(warning, calendar ? "schedule" : "every");
        }
}

static void survey_beat_interval(Survey *survey, const Check *check) {
        g_autofree char *interval = usec_to_duration(check->interval);

        if (check->interval > 0 && survey_is_new(survey, WARNING_BEAT_INTERVAL, check->id, interval))
                survey_report(survey, WARNING_BEAT_INTERVAL, "check", check->name,
                                "the interval of check %s has no effect, because a job is late when its "
                                "deadline passes",
                                check->name);
}

/* id: of the check; NULL: the cluster */
static void survey_probes(
                Survey *survey, const char *id, const char *noun, const char *name, const char *probes) {
        const size_t n = probes_count(probes);

        if (n == 0 || n > 2 || !survey_is_new(survey, WARNING_FEW_PROBES, id, probes))
                return;
        survey_report(survey, WARNING_FEW_PROBES, noun, name, "%s %s is probed by %s", id ? "check" : "each",
                        id ? name : "check",
                        n == 1 ? "only 1 node, whose bad network can cause a false DOWN"
                               : "only 2 nodes, so one bad network can prevent a verdict");
}

/* The oldest node is the one that the check meant before the cluster grew. */
static const char *oldest_node(const GPtrArray *peers, const Check *check) {
        FOREACH (const Peer, peer, peers)
                if (peer_is_among(peer, check->nodes))
                        return peer_name(peer);
        return NULL;
}

/* Another list of nodes is a new attempt to mend the check, so it gets the warning again. */
static void survey_hosts(Survey *survey, const Check *check) {
        const GPtrArray *peers = survey->document->peers;
        g_autofree char *nodes = check->nodes ? g_strjoinv(",", check->nodes) : NULL;
        ConfigWarning *warning;

        if (!check_means_several_hosts(check, peers) || checks_name_path(survey->document->checks, check) ||
                        !survey_is_new(survey, WARNING_SEVERAL_HOSTS, check->id, nodes))
                return;
        warning = survey_report(survey, WARNING_SEVERAL_HOSTS, "check", check->name,
                        "each node probes its own host for check %s, so the votes are about different "
                        "services",
                        check->name);
        warning_advise_command(warning,
                        check->type == CHECK_EXEC ? "watch the disks and units of each host with "
                                                    "\"quptime-beat host\", "
                                                    "name the host in the command, or choose one node, as in"
                                                  : "choose the node, as in",
                        remedy_of_edit(REMEDY_EDIT_CHECK, check->name, "nodes", oldest_node(peers, check)));
}

static void report_near_miss(Survey *survey, WarningKind kind, const Check *check, char *text_consumed) {
        g_autofree char *text = text_consumed;

        if (text && survey_is_new(survey, kind, check->id, text))
                survey_report(survey, kind, "check", check->name, "check %s %s", check->name, text);
}

static void survey_near_misses(Survey *survey, const Check *check) {
        g_auto(GStrv) entries = json_entries_join(check);

        for (char **entry = entries; entry && *entry; entry++)
                report_near_miss(survey, WARNING_NEAR_JSON, check, near_miss_of_json(*entry));
        survey_paste(survey, "check", check->id, check->name, near_miss_of_paste(check));
}

static void survey_json(Survey *survey, const Check *check) {
        g_auto(GStrv) entries = json_entries_join(check);

        for (char **entry = entries; entry && *entry; entry++)
                if (strchr(*entry, '*') && json_entry_has_star_key(*entry) &&
                                survey_is_new(survey, WARNING_STAR_KEY, check->id, *entry))
                        survey_report(survey, WARNING_STAR_KEY, "check", check->name,
                                        "check %s looks for a key named * in '%s'", check->name, *entry);
}

/* These servers count each connection that ends before a login. */
static bool may_be_mysql(const Check *check) {
        g_autofree char *words = g_strjoin(" ", check->target ?: "", check->name ?: "", check->match, NULL);
        g_autofree char *lower = g_ascii_strdown(words, -1);

        return strstr(lower, ":3306 ") || strstr(lower, ":3307 ") || strstr(lower, "mysql") ||
               strstr(lower, "mariadb");
}

/* A node cannot read the server's setting, so the description ends the warning. */
static bool risks_lockout(const Check *check) {
        return (check->type == CHECK_TCP || check->type == CHECK_TLS) && !check->invert &&
               may_be_mysql(check) && !strstr(check->description ?: "", "max_connect_errors");
}

/* The other databases say only during the probe whether they have TLS. */
static bool withholds_password(const Check *check) {
        return check_kind_has(check->type, KIND_LOGIN | KIND_TLS_FIRST) && text_is_set(check->password) &&
               !check_begins_with_tls(check) && !check->insecure;
}

/* A guess: these are the administrators that the servers and their images create. */
static bool logs_in_as_administrator(const Check *check) {
        const char *administrator = check->type == CHECK_POSTGRES ? "postgres" : "root";

        return check_needs_program(check) && text_is_set(check->password) &&
               g_strcmp0(check->user, administrator) == 0;
}

/* A guess. Neon sleeps five minutes after a query, so three nodes that probe hourly keep it awake for at
 * most a quarter of the time. Other providers have the same host names for servers that never sleep. */
static bool keeps_neon_awake(const Check *check) {
        return check->type == CHECK_POSTGRES && text_is_set(check->password) &&
               check_interval(check) < USEC_PER_HOUR &&
               g_regex_match_simple("\\.neon\\.tech\\.?(:\\d+)?$", check->target ?: "",
                               G_REGEX_RAW | G_REGEX_CASELESS, 0);
}

static void survey_login(Survey *survey, const Check *check) {
        const char *unseen =
                        text_is_set(check->password) ? NULL : check_kinds[check->type].unseen_without_login;

        if (unseen && survey_is_new(survey, WARNING_NO_LOGIN, check->id, /* detail= */ NULL))
                warning_set_remedy(survey_report(survey, WARNING_NO_LOGIN, "check", check->name,
                                                   "check %s has no password, so %s", check->name, unseen),
                                /* remedy_consumed= */ NULL);
        if (logs_in_as_administrator(check) &&
                        survey_is_new(survey, WARNING_ADMINISTRATOR, check->id, /* detail= */ NULL))
                warning_set_remedy(survey_report(survey, WARNING_ADMINISTRATOR, "check", check->name,
                                                   "check %s logs in as %s, so it stays up if only the "
                                                   "connections for administrators are left",
                                                   check->name, check->user),
                                /* remedy_consumed= */ NULL);
        if (keeps_neon_awake(check) &&
                        survey_is_new(survey, WARNING_SERVERLESS, check->id, /* detail= */ NULL))
                survey_report(survey, WARNING_SERVERLESS, "check", check->name,
                                "check %s keeps its database at Neon awake, which costs money or uses up "
                                "the hours of the free plan",
                                check->name);
        if (withholds_password(check) &&
                        survey_is_new(survey, WARNING_WITHHELD_PASSWORD, check->id, /* detail= */ NULL))
                survey_report(survey, WARNING_WITHHELD_PASSWORD, "check", check->name,
                                "check %s connects without TLS, so its password is not sent, and it cannot "
                                "be up",
                                check->name);
}

static bool has_unclear_login(const char *url) {
        const UrlParts likely = url_split(url, LOGIN_LIKELY);

        return likely.has_scheme && likely.host != url_split(url, LOGIN_POSSIBLE).host;
}

static void survey_target(Survey *survey, const Check *check) {
        if (risks_lockout(check) && survey_is_new(survey, WARNING_DATABASE_PORT, check->id, check->target))
                survey_report(survey, WARNING_DATABASE_PORT, "check", check->name,
                                "check %s does not log in, so MariaDB or MySQL blocks a node's host after "
                                "100 probes",
                                check->name);
        if (check->type == CHECK_HTTP && has_unclear_login(check->target ?: "") &&
                        survey_is_new(survey, WARNING_UNCLEAR_LOGIN, check->id, check->target))
                survey_report(survey, WARNING_UNCLEAR_LOGIN, "check", check->name,
                                "the URL of check %s has an @ in its path or query, which messages show",
                                check->name);
        if (check->type == CHECK_HTTP && url_hides_host(check->target ?: "") &&
                        survey_is_new(survey, WARNING_HOST_IN_LOGIN, check->id, check->target))
                survey_report(survey, WARNING_HOST_IN_LOGIN, "check", check->name,
                                "the password in the URL of check %s seems to contain #, ? or /, so probes "
                                "take "
                                "a part of the login for the host",
                                check->name);
}

/* other may be NULL. It holds the check back as soon as it is down, not only after its delay. */
static void survey_dependency(Survey *survey, const Check *check, const Check *other) {
        ConfigWarning *warning;

        if (!other)
                return;
        if (other->disabled && survey_is_new(survey, WARNING_DISABLED_DEPENDENCY, check->id, other->id)) {
                warning = survey_report(survey, WARNING_DISABLED_DEPENDENCY, "check", check->name,
                                "check %s depends on check %s, which is disabled", check->name, other->name);
                if (check_names_path(check, other)) {
                        warning_set_field(warning, "via");
                        warning_set_advice(warning, "enable that check, or remove --via");
                }
                warning_set_remedy(warning, remedy_of(REMEDY_ENABLE_CHECK, other->name));
        }
        if (!other->disabled && other->after_usec > check->after_usec &&
                        survey_is_new(survey, WARNING_DELAYED_DEPENDENCY, check->id, other->id)) {
                g_autofree char *delay = usec_to_duration(other->after_usec);

                warning = survey_report(survey, WARNING_DELAYED_DEPENDENCY, "check", check->name,
                                "check %s depends on check %s, whose DOWN waits longer, so an outage of "
                                "both is reported late",
                                check->name, other->name);
                warning_set_remedy(warning, remedy_of_edit(REMEDY_EDIT_CHECK, check->name, "after", delay));
        }
}

/* These warnings depend on nothing but the check and the nodes. */
static void survey_settings(Survey *survey, const Check *check) {
        survey_nodes(survey, WARNING_NO_PROBER, check->id, check->name, check->nodes);
        survey_probes(survey, check->id, "check", check->name, check->probes);
        survey_json(survey, check);
        survey_hosts(survey, check);
        survey_near_misses(survey, check);
        survey_target(survey, check);
        survey_login(survey, check);
        if (check->type == CHECK_BEAT) {
                survey_beat(survey, check);
                survey_beat_interval(survey, check);
        }
}

void survey_checks(Survey *survey) {
        survey_probes(survey, /* id= */ NULL, "cluster", "probes", survey->document->probes);
        FOREACH (const Check, check, survey->document->checks) {
                if (check->disabled)
                        continue;
                if (!survey->has_same_peers || !g_hash_table_contains(survey->unchanged, check))
                        survey_settings(survey, check);
                for (char **tag = check->tags; tag && *tag; tag++)
                        report_near_miss(survey, WARNING_NEAR_TAG, check,
                                        near_miss_of_tag(check, *tag, survey->selected));
                for (unsigned i = 0; check_dependency_at(check, i); i++)
                        survey_dependency(survey, check,
                                        survey_find_check(survey, check_dependency_at(check, i)));
        }
}
