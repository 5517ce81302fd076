/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/warnings-survey.h"

#include "base/list.h"
#include "base/text.h"
#include "base/zone.h"
#include "model/document-list.h"
#include "model/form-words.h"

#define ATTACH_ADVICE "run \"quctl alert default ALERT on\" or \"quctl check edit CHECK --alerts ALERT\""
#define ZONE_ADVICE(option)                                                                                 \
        "install tzdata on this node, for an old name also tzdata-legacy, and restart quptime; or name "    \
        "another zone in " option

typedef struct KindInfo {
        const char *topic; /* NULL: the warning is named after its object */
        const char *field;
        const char *value; /* that mends the field; see remedy_of_edit() */
        const char *advice;
        bool is_failure, is_transient;
} KindInfo;

static const KindInfo kinds[_WARNING_KIND_MAX] = {
        [WARNING_NO_ALERT] = { .field = "alert_ids", .topic = "checks", .advice = ATTACH_ADVICE },
        [WARNING_NO_ALERT_AT_ALL] = { .topic = "checks",
                        .advice = "run \"quctl alert add\" with --default" },
        [WARNING_UNUSED_ALERT] = { .field = "default",
                        .value = "true",
                        .topic = "unused alert",
                        .advice = ATTACH_ADVICE },
        [WARNING_SUPPRESSED_ALERT] = { .field = "suppress_alert_ids",
                        .advice = "remove the alert from --alerts or from --suppress-alerts" },
        [WARNING_UNCOVERED_HOURS] = { .field = "hours",
                        .topic = "hours",
                        .advice = "add an alert without --hours, or one for the other times" },
        [WARNING_PAST_HOURS] = { .field = "hours", .is_failure = true, .advice = "correct --hours" },
        [WARNING_ENDING_HOURS] = { .field = "hours",
                        .advice = "if that is not intended, remove the year from --hours; to alternate "
                                  "weeks, use --turn" },
        [WARNING_UNREADABLE_HOURS] = { .field = "hours", .advice = ZONE_ADVICE("--hours") },
        [WARNING_UNPLANNED_WINDOW] = { .field = "schedule", .advice = ZONE_ADVICE("--schedule") },
        [WARNING_UNREADABLE_SCHEDULE] = { .field = "schedule", .advice = ZONE_ADVICE("--schedule") },
        [WARNING_UNKNOWN_ZONE] = { .field = "time_zone", .advice = ZONE_ADVICE("--time-zone") },
        [WARNING_HOURS_AS_DATE] = { .field = "hours",
                        .advice = "enter the start and the length, as in --hours '09:00 UTC' --hours-for "
                                  "8h" },
        [WARNING_WINDOW_AS_DATE] = { .field = "schedule",
                        .advice = "enter the start and the length, as in --schedule '02:00 UTC' --for 2h" },
        [WARNING_NEEDLESS_TAGS] = { .field = "tags",
                        .value = "",
                        .advice = "remove the tags, or run \"quctl alert default ALERT off\"" },
        [WARNING_NEEDLESS_CA] = { .field = "ca", .value = "", .advice = "use an https URL, or remove --ca" },
        [WARNING_REPORT_BESIDE_TEMPLATE] = { .field = "report",
                        .advice = "if its readers must not see these, use --report off" },
        [WARNING_TOPIC_IN_SERVER] = { .field = "server", .advice = "remove the topic from --server" },
        [WARNING_LOOPBACK_LINK] = { .topic = "links",
                        .is_transient = true, /* it is right for a user with an SSH tunnel */
                        .advice = "use an address that your other devices can reach" },
        [WARNING_TEMPLATE_LACKS_UNSTABLE] = { .field = "body_template",
                        .advice = "give it a text for {{if eq .Verb \"UNSTABLE\"}}, or add {{/* UNSTABLE "
                                  "*/}} if it fits already" },
        [WARNING_PRESET_LACKS_UNSTABLE] = { .advice = "add \"unstable\" to the events of its file, then "
                                                      "edit the alert with --reload-preset" },
        [WARNING_TOO_MANY_PAIRS] = { .topic = "size",
                        .advice = "use fewer default alerts, or a large outage takes much time and memory" },
        [WARNING_NO_PROBER] = { .field = "nodes",
                        .is_failure = true,
                        .advice = "add the node again, or choose other nodes with \"quctl check edit "
                                  "--nodes\"" },
        [WARNING_FEW_PROBES] = { .field = "probes", .value = "3", .advice = "set --probes to 3 or more" },
        [WARNING_NO_SENDER] = { .field = "senders",
                        .is_failure = true,
                        .advice = "add the node again, or choose other nodes with \"quctl alert edit "
                                  "--senders\"" },
        [WARNING_UNKNOWN_NODE] = { .advice = "add the node again, or remove it from --nodes or --senders" },
        [WARNING_DISABLED_DEPENDENCY] = { .field = "depends_on",
                        .advice = "enable that check, or remove it from --depends-on" },
        [WARNING_DELAYED_DEPENDENCY] = { .field = "after",
                        .advice = "give both checks the same --after, or remove it from the "
                                  "dependency" },
        [WARNING_STAR_KEY] = { .field = "json",
                        .advice = "for every element of an array write [*], and for the key write \\*" },
        [WARNING_SEVERAL_HOSTS] = { .field = "nodes" },
        [WARNING_DATABASE_PORT] = { .field = "target",
                        .advice = "use a check of the type mysql, or raise max_connect_errors "
                                  "on the server to 4294967295 and name that setting in "
                                  "--description" },
        /* Without a field, a form does not open again for it. */
        [WARNING_NO_LOGIN] = { .is_transient = true, .advice = "to log in, use --user and --password" },
        [WARNING_ADMINISTRATOR] = { .is_transient = true,
                        .advice = "give the check an account without privileges" },
        [WARNING_SERVERLESS] = { .field = "interval",
                        .is_transient = true, /* the database may be meant to stay awake */
                        .advice = "if it should sleep, use an --interval of several hours" },
        [WARNING_WITHHELD_PASSWORD] = { .field = "insecure",
                        .is_failure = true,
                        .advice = "use --tls, or on a trusted network --insecure, and enter the password "
                                  "again" },
        [WARNING_UNCLEAR_LOGIN] = { .field = "target",
                        .is_transient = true,
                        .advice = "if it ends a password, use --user and --password" },
        [WARNING_HOST_IN_LOGIN] = { .field = "target",
                        .advice = "use --user and --password, or write an @ after the host as %40" },
        [WARNING_NEAR_TAG] = { .field = "tags", .advice = "correct --tags" },
        [WARNING_NEAR_JSON] = { .field = "json",
                        .advice = "write it as JSON does, or put the text in quotes after == or !=" },
        [WARNING_PASTED] = { .is_transient = true, .advice = "if you pasted the value, type it again" },
        [WARNING_BEAT_NEVER_DUE] = { .is_failure = true,
                        .advice = "correct --schedule, --every or --grace" },
        [WARNING_BEAT_INTERVAL] = { .field = "interval",
                        .value = "",
                        .advice = "remove it, and set how often the job runs with --every" },
        [WARNING_UNUSED_TAG] = { .field = "tags",
                        .advice = "correct the tag, or run \"quctl check edit CHECK --tags TAG\"" },
        [WARNING_UNUSED_PAGE_TAG] = { .is_transient = true,
                        .advice = "correct the tag, unless it is meant for future checks" },
        [WARNING_IDLE_WINDOW] = { .advice = "enable the checks, or remove the window" },
        [WARNING_PAST_WINDOW] = { .is_transient = true, .advice = "correct its date" },
        [WARNING_ENDLESS_WINDOWS] = { .topic = "maintenance",
                        .advice = "shorten or remove one of the windows" },
};

/* ---- reporting ---- */

void warning_free_item(void *p) {
        ConfigWarning *warning = p;

        g_free(warning->topic);
        g_free(warning->fact);
        g_free(warning->form_fact);
        g_free(warning->advice);
        remedy_free(warning->remedy);
        g_free(warning);
}

static char *advice_of(WarningKind kind, const char *name) {
        GString *advice = g_string_new(kinds[kind].advice);
        g_autofree char *word = text_shell_word(name ?: "");

        if (kind == WARNING_UNUSED_ALERT || kind == WARNING_NEEDLESS_TAGS)
                (void) g_string_replace(advice, "ALERT", word, /* limit= */ 0);
        return g_string_free(advice, /* free_segment= */ FALSE);
}

static Remedy *edit_of(WarningKind kind, const char *noun, const char *name) {
        if (!noun)
                return NULL;
        if (g_str_equal(noun, "cluster"))
                return remedy_of_edit(REMEDY_EDIT_CLUSTER, /* subject= */ NULL, kinds[kind].field,
                                kinds[kind].value);
        return remedy_of_edit(remedy_action_to_edit(noun), name, kinds[kind].field, kinds[kind].value);
}

bool survey_is_new(Survey *survey, WarningKind kind, const char *id, const char *detail) {
        char *key = g_strconcat((char[]){ (char) ('a' + kind), '\0' }, id ?: "", "\n", detail, NULL);

        return g_hash_table_add(survey->known, key) && !survey->learns;
}

ConfigWarning *survey_report(Survey *survey, WarningKind kind, const char *noun, const char *name,
                const char *format, ...) {
        const KindInfo *info = &kinds[kind];
        ConfigWarning *warning;
        va_list args;

        if (++survey->n[kind] > WARNINGS_SHOWN_MAX)
                return NULL;

        warning = survey->last[kind] = g_new(ConfigWarning, 1);
        *warning = (ConfigWarning){
                .kind = kind,
                .topic = info->topic ? g_strdup(info->topic) : g_strconcat(noun, " ", name, NULL),
                .advice = advice_of(kind, name),
                .remedy = edit_of(kind, noun, name),
                .field = info->field,
                .is_failure = info->is_failure,
                .is_transient = info->is_transient,
        };
        va_start(args, format);
        warning->fact = g_strdup_vprintf(format, args);
        va_end(args);
        g_ptr_array_add(survey->warnings, warning);
        return warning;
}

void warning_set_remedy(ConfigWarning *warning, Remedy *remedy_consumed) {
        if (!warning) {
                remedy_free(remedy_consumed);
                return;
        }
        remedy_free(warning->remedy);
        warning->remedy = remedy_consumed;
}

void warning_set_field(ConfigWarning *warning, const char *field) {
        if (!warning)
                return;
        warning->field = field;
        warning_set_remedy(warning, remedy_of_edit(warning->remedy->action, warning->remedy->subject, field,
                                                    /* value= */ NULL));
}

void warning_set_advice(ConfigWarning *warning, const char *advice) {
        if (!warning)
                return;
        g_free(warning->advice);
        warning->advice = g_strdup(advice);
}

void warning_advise_command(ConfigWarning *warning, const char *lead, Remedy *remedy_consumed) {
        g_autofree char *command = remedy_to_command(remedy_consumed);
        g_autofree char *advice = g_strdup_printf("%s \"%s\"", lead, command);

        warning_set_advice(warning, advice);
        warning_set_remedy(warning, remedy_consumed);
}

/* ---- looking up ---- */

GHashTable *survey_index(const Document *document, size_t list_index) {
        const DocumentList *list = &document_lists[list_index];
        const GPtrArray *objects = document_list_get(list, document);
        GHashTable *index = document_list_index(list, document);

        FOREACH (void, object, objects)
                (void) g_hash_table_insert(index, (char *) document_list_label(list, object), object);
        return index;
}

/* Most configurations refer to no check, and need no index of them. */
const Check *survey_find_check(Survey *survey, const char *id_or_name) {
        if (!survey->checks)
                survey->checks = survey_index(survey->document, DOCUMENT_CHECKS);
        return g_hash_table_lookup(survey->checks, id_or_name);
}

const Calendar *survey_calendar(Survey *survey, const char *schedule) {
        Calendar *calendar = NULL;

        if (text_is_set(schedule) && !g_hash_table_lookup_extended(survey->calendars, schedule, NULL,
                                                     (void **) &calendar)) {
                (void) calendar_new(schedule, &calendar, /* reterr_message= */ NULL);
                (void) g_hash_table_insert(survey->calendars, (char *) schedule, calendar);
        }
        return calendar;
}

/* ---- for objects of several types ---- */

void survey_zone(Survey *survey, const char *noun, const char *id, const char *name, const char *zone_name,
                const char *users) {
        g_autoptr(GTimeZone) zone = NULL;

        if (!text_is_set(zone_name) || !survey_is_new(survey, WARNING_UNKNOWN_ZONE, id, zone_name))
                return;
        zone = zone_from_name(zone_name);
        if (!zone)
                survey_report(survey, WARNING_UNKNOWN_ZONE, noun, name,
                                "this node lacks the time zone %s of %s %s, so it uses UTC for %s",
                                zone_name, noun, name, users);
}

void survey_paste(Survey *survey, const char *noun, const char *id, const char *name, Paste paste) {
        g_autofree char *claim = paste.text,
                        *text = claim ? g_strconcat(claim, " in ", paste.field, NULL) : NULL;
        const ObjectType *type = g_str_equal(noun, "check") ? &check_type : &alert_type;
        g_autofree char *label = claim ? form_label(type, paste.field) : NULL;
        ConfigWarning *warning;

        if (!text || !survey_is_new(survey, WARNING_PASTED, id, text))
                return;
        warning = survey_report(survey, WARNING_PASTED, noun, name, "%s %s %s", noun, name, text);
        warning_set_field(warning, paste.field);
        if (warning)
                warning->form_fact = g_strdup_printf("%s %s %s in \"%s\"", noun, name, claim, label);
}

void survey_tags(Survey *survey, const char *noun, const char *id, const char *name, char *const *tags) {
        for (; survey->document->checks && tags && *tags; tags++)
                if (!g_hash_table_contains(survey->tags, *tags) &&
                                survey_is_new(survey, WARNING_UNUSED_TAG, id, *tags))
                        survey_report(survey, WARNING_UNUSED_TAG, noun, name,
                                        "%s %s selects the tag %s, which no enabled check has", noun, name,
                                        *tags);
}

static bool has_peer(const Document *document, char *const *nodes) {
        FOREACH (const Peer, peer, document->peers)
                if (peer_is_among(peer, nodes))
                        return true;
        return false;
}

void survey_nodes(Survey *survey, WarningKind kind, const char *id, const char *name, char **nodes) {
        const char *noun = kind == WARNING_NO_PROBER ? "check" : "alert";

        if (list_length(survey->document->peers) == 0)
                return;
        if (!has_peer(survey->document, nodes)) {
                if (survey_is_new(survey, kind, id, NULL))
                        survey_report(survey, kind, noun, name,
                                        "%s %s is not %s: none of its nodes is in the cluster", noun, name,
                                        kind == WARNING_NO_PROBER ? "probed" : "sent");
                return;
        }
        for (; nodes && *nodes; nodes++)
                if (!has_peer(survey->document, (char *[]){ *nodes, NULL }) &&
                                survey_is_new(survey, WARNING_UNKNOWN_NODE, id, *nodes)) {
                        ConfigWarning *warning = survey_report(survey, WARNING_UNKNOWN_NODE, noun, name,
                                        "%s %s names node %s, which is not in the cluster", noun, name,
                                        *nodes);

                        warning_set_field(warning, kind == WARNING_NO_PROBER ? "nodes" : "senders");
                }
}
