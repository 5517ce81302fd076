/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Prints src/cockpit/daemon.d.ts: the daemon's rows, properties and methods, and the objects that quctl
 * prints from a table, as types for tsc.
 *
 * A new field or method needs no edit here. A table needs a line as soon as the page uses it. Until then,
 * its rows are "unknown" and its arguments are "never", so tsc accepts no use of them. */

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>

#include "api/acknowledge.h"
#include "api/answer.h"
#include "api/form-fields.h"
#include "api/methods.h"
#include "api/tag-filter.h"
#include "bus/changes.h"
#include "bus/lists.h"
#include "bus/methods.h"
#include "cluster/checks-edit.h"
#include "cluster/edited-fields.h"
#include "cluster/public-checks.h"
#include "ctl/beat-job.h"
#include "ctl/beat-token.h"
#include "ctl/verbs.h"
#include "history/cards.h"
#include "model/document.h"
#include "model/error-parts.h"
#include "model/evidence.h"
#include "model/findings.h"
#include "model/reason.h"
#include "model/remedy.h"
#include "model/vantage.h"
#include "model/wait.h"
#include "page/preview.h"
#include "problems/overview.h"
#include "problems/query.h"

#define WORDS(...) ((const char *const[]){ __VA_ARGS__, NULL })

typedef struct Table {
        const char *name; /* in TypeScript */
        const ObjectType *type;
        const char *const *argument_of; /* the methods that take it as their dictionary */
        const char *result;             /* its name among the results, if answer_type lacks that */
} Table;

static const Table tables[] = {
        { "AcknowledgeRequest", &acknowledge_request_type, WORDS("Acknowledge", "Unacknowledge") },
        { "AlertInfo", &alert_info_type },
        { "AlertPeriod", &alert_period_type },
        { "AlertSettings", &alert_type, WORDS("AddAlert", "EditAlert", "TryAlert") },
        { "Card", &card_type },
        { "CardCheck", &card_check_type },
        { "CardFilter", &card_filter_type, WORDS("ListIncidentCards") },
        { "ChangeDraft", &change_draft_type, WORDS("PreviewChange", "PreviewWarnings") },
        { "CheckInfo", &check_info_type },
        { "CheckName", &check_name_type, .result = "check_names" },
        { "CheckQuery", &check_query_type, WORDS("QueryChecks") },
        { "CheckSelection", &check_selection_type, WORDS("EnableChecks", "DisableChecks", "RemoveChecks") },
        { "CheckSettings", &check_type, WORDS("AddCheck", "EditCheck", "PutCheck", "TryCheck") },
        { "ChecksEdit", &checks_edit_type, WORDS("EditChecks") },
        { "ClusterSettings", &document_type, WORDS("EditCluster") },
        { "DeliveryReport", &delivery_report_type },
        { "DocumentChange", &document_change_type },
        { "DocumentOptions", &document_options_type, WORDS("CheckDocument", "ApplyDocument") },
        { "DocumentWarning", &document_warning_type },
        { "EditedField", &edited_field_type },
        { "ErrorParts", &error_parts_type },
        { "ExplainedVote", &explained_vote_type },
        { "Explanation", &explanation_type },
        { "FailedProbe", &failed_probe_type },
        { "Finding", &finding_type },
        { "FormField", &form_field_type, .result = "fields" },
        { "HistoryFilter", &history_filter_type, WORDS("GetReport", "ListIncidents") },
        { "HoldInfo", &hold_info_type },
        { "IncidentEvent", &incident_event_type },
        { "IncidentRow", &incident_row_type },
        { "Invitation", &invitation_type },
        { "JobLines", &job_lines_type },
        { "JoinOptions", &join_options_type, WORDS("Join") },
        { "Maintenance", &maintenance_type, WORDS("AddWindow", "EditWindow", "PutWindow") },
        { "LadderStep", &ladder_step_type },
        { "SharedIncident", &shared_incident_type },
        { "MaintenanceInfo", &maintenance_info_type },
        { "NewNodeOptions", &new_node_options_type, WORDS("AddNodeByToken") },
        { "NewToken", &new_token_type },
        { "NodeTokenOptions", &node_token_options_type, WORDS("MakeNodeToken") },
        { "NoteIncident", &note_incident_type },
        { "NoteInfo", &note_info_type },
        { "NotUp", &not_up_type },
        { "OutageRequest", &outage_request_type, WORDS("WithdrawOutage", "ReinstateOutage") },
        { "Overview", &overview_type },
        { "Page", &page_type, WORDS("AddPage", "EditPage", "PreviewPage") },
        { "PageDegrader", &page_degrader_type },
        { "PageGroup", &page_group_type },
        { "PageLabel", &page_label_type },
        { "PageLink", &page_link_type },
        { "PagePreview", &page_preview_type },
        { "Peer", &peer_type, WORDS("EditNode") },
        { "PeerInfo", &peer_info_type },
        { "Preset", &preset_type },
        { "Problem", &problem_type },
        { "PrivateCheck", &private_check_type },
        { "PublicCheck", &public_check_type },
        { "QueryCounts", &query_counts_type },
        { "QuerySection", &query_section_type },
        { "Reason", &reason_type },
        { "RecentFilter", &recent_filter_type, WORDS("ListRecentProbes") },
        { "RecentProbe", &recent_probe_type },
        { "RecentResults", &recent_results_type, .result = "recent_probes" },
        { "Remedy", &remedy_type },
        { "ReportRange", &report_range_type },
        { "ReportRow", &report_row_type },
        { "ResponseRange", &response_range_type, WORDS("GetResponseTimes") },
        { "ResponseTime", &response_time_type },
        { "RestoreSummary", &restore_summary_type },
        { "SeenHeader", &seen_header_type },
        { "ShownFinding", &shown_finding_type },
        { "StatusNote", &status_note_type, WORDS("AddNote", "FindThreads", "PreviewNote") },
        { "TagFilter", &tag_filter_type, WORDS("ListTaggedChecks") },
        { "TestResult", &test_result_type },
        { "TokenInfo", &token_info_type },
        { "TokenReply", &token_reply_type },
        { "TokenRequest", &token_request_type, WORDS("AddToken") },
        { "Trial", &trial_type },
        { "WaitRequest", &wait_request_type, WORDS("WaitForChecks") },
        {},
};

static const char preamble[] =
                "// SPDX-License-Identifier: LGPL-2.1-or-later\n"
                "// Generated from the tables in C. To renew it, run: ninja -C build cockpit-declarations\n"
                "// If the page needs an \"unknown\" or a \"never\", add its table to "
                "tests/cockpit/declarations.c.\n"
                "\n"
                "/** RFC 3339. A missing time is \"\" on the bus, and null in the output of quctl. */\n"
                "type Time = string;\n"
                "/** Such as \"1m30s\". A missing duration is \"0s\". */\n"
                "type Duration = string;\n"
                "type Secret = string | { kept: true } | { credential: string };\n"
                "/** A missing object is {} on the bus, and null in the output of quctl. */\n"
                "type Nested<T> = Partial<T> | null;\n";

/* ---- rows and properties ---- */

static const char *name_of(const ObjectType *type) {
        for (const Table *table = tables; table->name; table++)
                if (table->type == type)
                        return table->name;
        return "unknown";
}

static void print_choices(const StrTab *names) {
        for (size_t i = 0; i < names->n; i++)
                printf("\n        | \"%s\"", strtab_to_string(names, (int) i));
}

static void print_type(const Field *field) {
        switch (field->type) {
        case FIELD_STRING:
                printf(field->flags & FIELD_SECRET ? " Secret" : " string");
                break;
        case FIELD_BOOL:
                printf(" boolean");
                break;
        case FIELD_UINT:
        case FIELD_INT:
        case FIELD_USEC:
                printf(" number");
                break;
        case FIELD_DURATION:
                printf(" Duration");
                break;
        case FIELD_TIME:
                printf(" Time");
                break;
        case FIELD_ENUM:
                print_choices(field->names);
                break;
        case FIELD_STRV:
                printf(" string[]");
                break;
        case FIELD_OBJECT:
                printf(" Nested<%s>", name_of(field->object));
                break;
        case FIELD_LIST:
                printf(" %s[]", name_of(field->object));
                break;
        case FIELD_JSON:
                printf(" unknown");
                break;
        }
}

/* The settings of an alert have the names that its preset gives them, so they have no type. */
static bool is_member(const Field *field) {
        if (field->flags & FIELD_SETTINGS)
                return false;
        return !(field->flags & FIELD_INTERNAL) || field->flags & FIELD_SHOWN;
}

/* "node_id" becomes "NodeId". */
static void print_property_name(const char *name) {
        for (const char *p = name; *p; p++)
                if (*p != '_')
                        printf("%c", p == name || p[-1] == '_' ? g_ascii_toupper(*p) : *p);
}

/* An alias, because an interface would silently merge with one of the browser that has the same name. */
static void print_table(const char *name, const ObjectType *type, bool as_properties) {
        printf("\ntype %s = {\n", name);
        for (const Field *field = type->fields; field < type->fields + type->n_fields; field++) {
                if (!is_member(field))
                        continue;
                printf("    ");
                if (as_properties)
                        print_property_name(field->name);
                else
                        printf("%s", field->name);
                printf(":");
                print_type(field);
                printf(";\n");
        }
        printf("};\n");
}

/* ---- methods ---- */

/* NULL: it is a dictionary, or a list of them. */
static const char *plain_type(const Argument *argument) {
        if (g_str_equal(argument->type, "s") || g_str_equal(argument->type, "o"))
                return "string";
        if (g_str_equal(argument->type, "as"))
                return "string[]";
        if (g_str_equal(argument->type, "t"))
                return "number";
        if (g_str_equal(argument->type, "b"))
                return "boolean";
        assert(g_str_has_suffix(argument->type, "a{sv}"));
        return NULL;
}

static char *dictionary_of(const Method *method) {
        if (g_str_equal(method->name, BUS_METHOD_READ_JSON))
                return g_strdup("object"); /* the arguments of another method, by their names */
        for (const Table *table = tables; table->name; table++)
                if (table->argument_of && g_strv_contains(table->argument_of, method->name))
                        return g_strdup_printf("Partial<%s>", table->name);
        return g_strdup("never");
}

static const char *row_of(const Argument *result) {
        const Field *field = object_field(&answer_type, result->name);

        for (const Table *table = tables; table->name; table++)
                if (g_strcmp0(table->result, result->name) == 0)
                        return table->name;
        return field ? name_of(field->object) : "unknown";
}

static void print_method(const Method *method) {
        g_autofree char *dictionary = dictionary_of(method);
        const char *arguments = method->arguments;
        const char *results = method->results;
        Argument next;

        printf("    %s(", method->name);
        while (argument_next(&arguments, &next))
                printf("%s: %s%s", next.name, plain_type(&next) ?: dictionary, *arguments ? ", " : "");
        printf("): [");
        while (argument_next(&results, &next))
                printf("%s: %s%s%s", next.name, plain_type(&next) ?: row_of(&next),
                                g_str_equal(next.type, "aa{sv}") ? "[]" : "", *results ? ", " : "");
        printf("];\n");
}

int main(void) {
        printf("%s", preamble);
        for (const Table *table = tables; table->name; table++)
                print_table(table->name, table->type, /* as_properties= */ false);
        print_table("Properties", &node_info_type, /* as_properties= */ true);

        printf("\ninterface Methods {\n");
        for (const Method *method = methods; method->name; method++)
                if (!(method->flags & METHOD_ONLY_TOKEN))
                        print_method(method);
        printf("}\n");
        return fflush(stdout) == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
