/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A daemon for quctl's tests: the interface with canned answers, over a socket of its own or on a bus. It
 * writes each call as one line of JSON to a file, and can refuse, stall, answer something else, or die when
 * a member is called. What it says is meant to be awkward: escapes, wide characters, names that lie. */

#include <errno.h>
#include <fcntl.h>
#include <glib.h>
#include <json-glib/json-glib.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <systemd/sd-bus.h>
#include <systemd/sd-event.h>
#include <unistd.h>

#include "../client/read-json.h"
#include "api/answer.h"
#include "api/json.h"
#include "api/methods.h"
#include "api/rows.h"
#include "base/cleanup.h"
#include "base/names.h"
#include "base/usec.h"
#include "problems/overview.h"
#include "problems/query.h"
#include "wire/codec.h"

#define SELF "11111111-1111-4111-8111-111111111111"
#define OTHER "22222222-2222-4222-8222-222222222222"
#define FINGERPRINT "sha256:00112233445566778899aabbccddeeff00112233445566778899aabbccddeeff"
#define SEEN "2026-05-12T15:01:32Z"
#define RANGE                                                                                               \
        "{\"from\":\"" SEEN "\",\"to\":\"" SEEN "\",\"until\":\"9000-01-01T00:00:00Z\",\"complete\":true}"

static char *opt_socket, *opt_bus, *opt_log, *opt_hint, *opt_via, *opt_time, *opt_cause, *opt_reasons;
static char **opt_fail, **opt_stall, *opt_die, *opt_wrong;
static gint opt_cannot_probe;
static gboolean opt_chatter, opt_no_quorum, opt_uninitialized, opt_given_secret, opt_evil, opt_stale,
                opt_held, opt_disabled;
static int opt_checks = 2;
static const char *opt_version = QUPTIME_VERSION;

static const GOptionEntry entries[] = {
        { "socket", 0, 0, G_OPTION_ARG_FILENAME, &opt_socket, "listen there", "PATH" },
        { "bus", 0, 0, G_OPTION_ARG_STRING, &opt_bus, "own the name on that bus", "ADDRESS" },
        { "log", 0, 0, G_OPTION_ARG_FILENAME, &opt_log, "write calls there", "FILE" },
        { "fail", 0, 0, G_OPTION_ARG_STRING_ARRAY, &opt_fail, "answer with an error", "MEMBER=NAME=TEXT" },
        { "stall", 0, 0, G_OPTION_ARG_STRING_ARRAY, &opt_stall, "never answer", "MEMBER" },
        { "die", 0, 0, G_OPTION_ARG_STRING, &opt_die, "exit instead of an answer", "MEMBER" },
        { "wrong", 0, 0, G_OPTION_ARG_STRING, &opt_wrong, "answer in another form", "MEMBER" },
        { "no-quorum", 0, 0, G_OPTION_ARG_NONE, &opt_no_quorum, "", NULL },
        { "uninitialized", 0, 0, G_OPTION_ARG_NONE, &opt_uninitialized, "", NULL },
        { "given-secret", 0, 0, G_OPTION_ARG_NONE, &opt_given_secret, "Init makes no secret", NULL },
        { "evil", 0, 0, G_OPTION_ARG_NONE, &opt_evil, "texts that want to harm a terminal", NULL },
        { "held", 0, 0, G_OPTION_ARG_NONE, &opt_held, "the checks that are down have holds", NULL },
        { "cannot-probe", 0, 0, G_OPTION_ARG_INT, &opt_cannot_probe, "the delay of CANNOT PROBE",
                        "SECONDS" },
        { "stale", 0, 0, G_OPTION_ARG_NONE, &opt_stale, "the first check is stale", NULL },
        { "disabled", 0, 0, G_OPTION_ARG_NONE, &opt_disabled, "the first check and alert are", NULL },
        { "version", 0, 0, G_OPTION_ARG_STRING, &opt_version, "of the daemon", "VERSION" },
        { "hint", 0, 0, G_OPTION_ARG_STRING, &opt_hint, "", "TEXT" },
        { "chatter", 0, 0, G_OPTION_ARG_NONE, &opt_chatter, "signals after the properties", NULL },
        { "via", 0, 0, G_OPTION_ARG_STRING, &opt_via, "", "NODE-ID" },
        { "time", 0, 0, G_OPTION_ARG_STRING, &opt_time, "the cluster's clock", "TIME" },
        { "cause", 0, 0, G_OPTION_ARG_STRING, &opt_cause, "of the first vote, and of an incident", "TEXT" },
        { "reasons", 0, 0, G_OPTION_ARG_STRING, &opt_reasons, "of the checks that are down", "JSON" },
        { "checks", 0, 0, G_OPTION_ARG_INT, &opt_checks, "how many", "N" },
        {},
};

/* ---- the record of calls ---- */

static void dump(sd_bus_message *m, JsonBuilder *builder);

static void dump_container(sd_bus_message *m, JsonBuilder *builder, char type, const char *contents) {
        bool is_dictionary = type == 'a' && contents[0] == '{';

        g_assert_cmpint(sd_bus_message_enter_container(m, type, contents), >, 0);
        if (type == 'e') {
                const char *key;

                g_assert_cmpint(sd_bus_message_read_basic(m, 's', &key), >, 0);
                json_builder_set_member_name(builder, key);
                dump(m, builder);
        } else if (type == 'v') { /* {"TYPE": value}, so that tests see the type */
                json_builder_begin_object(builder);
                json_builder_set_member_name(builder, contents);
                dump(m, builder);
                json_builder_end_object(builder);
        } else if (is_dictionary) {
                json_builder_begin_object(builder);
                dump(m, builder);
                json_builder_end_object(builder);
        } else {
                json_builder_begin_array(builder);
                dump(m, builder);
                json_builder_end_array(builder);
        }
        g_assert_cmpint(sd_bus_message_exit_container(m), >, 0);
}

/* all that is left in the current container */
static void dump(sd_bus_message *m, JsonBuilder *builder) {
        const char *contents;
        char type;

        while (sd_bus_message_peek_type(m, &type, &contents) > 0)
                switch (type) {
                case 's': {
                        const char *text;

                        g_assert_cmpint(sd_bus_message_read_basic(m, type, &text), >, 0);
                        json_builder_add_string_value(builder, text);
                        break;
                }
                case 'b': {
                        int truth;

                        g_assert_cmpint(sd_bus_message_read_basic(m, type, &truth), >, 0);
                        json_builder_add_boolean_value(builder, truth);
                        break;
                }
                case 'u': {
                        uint32_t number;

                        g_assert_cmpint(sd_bus_message_read_basic(m, type, &number), >, 0);
                        json_builder_add_int_value(builder, number);
                        break;
                }
                case 't': {
                        uint64_t number;

                        g_assert_cmpint(sd_bus_message_read_basic(m, type, &number), >, 0);
                        json_builder_add_int_value(builder, (gint64) number);
                        break;
                }
                default:
                        dump_container(m, builder, type, contents);
                }
}

static void record(sd_bus_message *m, const char *member) {
        g_autoptr(JsonBuilder) builder = json_builder_new();
        g_autoptr(JsonNode) root = NULL;
        g_autofree char *line = NULL;
        FILE *file;

        json_builder_begin_object(builder);
        json_builder_set_member_name(builder, "member");
        json_builder_add_string_value(builder, member);
        json_builder_set_member_name(builder, "args");
        json_builder_begin_array(builder);
        dump(m, builder);
        json_builder_end_array(builder);
        json_builder_end_object(builder);
        g_assert_cmpint(sd_bus_message_rewind(m, /* complete= */ 1), >=, 0);

        root = json_builder_get_root(builder);
        line = json_to_string(root, /* pretty= */ FALSE);
        file = fopen(opt_log, "ae");
        g_assert_nonnull(file);
        (void) fprintf(file, "%s\n", line);
        (void) fclose(file);
}

/* ---- canned answers: JSON, by the names of api/methods.h ---- */

static const char *evil(const char *text, const char *harm) {
        return opt_evil ? harm : text;
}

static const char *truth(bool value) {
        return value ? "true" : "false";
}

static char *answer_init(void) {
        return g_strdup_printf("{\"node_id\":\"" SELF "\",\"fingerprint\":\"" FINGERPRINT
                               "\",\"directory\":\"/etc/"
                               "quptime\",\"advertise\":\"192.0.2.1:9901\",\"secret\":\"%s\"}",
                        opt_given_secret ? "" : "made-secret-made-secret");
}

static char *answer_list_peers(void) {
        return g_strdup_printf("{\"peers\":[{\"name\":\"alpha\",\"node_id\":\"" SELF
                               "\",\"advertise\":\"alpha.example.com:9901\",\"fingerprint\":\"" FINGERPRINT
                               "\",\"live\":true,\"last_seen\":\"" SEEN
                               "\",\"self\":true,\"joining\":false,\"from_the_future\":[{\"x\":7}]},"
                               "{\"node_id\":\"" OTHER
                               "\",\"name\":\"bravo\",\"advertise\":\"%s\",\"live\":false}]}",
                        evil("bravo:9901", "\\u001b]0;owned\\u0007"));
}

static void append_check(GString *json, unsigned i) {
        const bool up = i == 0;
        g_autofree char *name = up ? g_strdup(evil("homepage", "home\\npage\\u001b[2J"))
                                   : g_strdup_printf("db%u", i);
        g_autofree char *stale =
                        opt_stale && up ? usec_to_rfc3339((usec_t) g_get_real_time() - UINT64_C(250000000),
                                                          /* without_fraction= */ false)
                                        : g_strdup("");

        g_string_append_printf(json,
                        "{\"id\":\"%08x-0000-4000-8000-000000000000\",\"name\":\"%s\",\"type\":\"%s\","
                        "\"target\":\"https://example.com\",\"interval\":\"30s\",\"timeout\":\"10s\","
                        "\"expect_status\":200,\"state\":\"%s\",\"ok\":%d,\"total\":3,\"alert_ids\":[%s],"
                        "\"disabled\":%s,\"since\":\"" SEEN "\",\"detail\":\"%s\",\"stale_since\":\"%s\"",
                        i, name, up ? "http" : "tcp", up ? "up" : "down", up ? 3 : 1, up ? "\"oncall\"" : "",
                        truth(opt_disabled && up),
                        up ? ""
                           : evil("dial timeout", "503 \xc2\x9b"
                                                  "2J\xe2\x80\xae"),
                        stale);
        if (opt_reasons && !up)
                g_string_append_printf(json, ",\"reasons\":%s", opt_reasons);
        if (opt_held && !up)
                g_string_append(json, ",\"holds\":[{\"kind\":\"acknowledged\"},{\"kind\":\"behind\"}]");
        g_string_append(json, up ? ",\"alerts\":[{\"name\":\"oncall\",\"default\":false},"
                                   "{\"name\":\"ops\",\"default\":true}]}"
                                 : "}");
}

static char *answer_list_checks(sd_bus_message *call) {
        GString *json = g_string_new("{\"checks\":[");
        uint64_t offset, limit;

        g_assert_cmpint(sd_bus_message_read(call, "tt", &offset, &limit), >, 0);
        for (uint64_t i = offset; i < (uint64_t) opt_checks && i < offset + limit; i++) {
                g_string_append(json, i > offset ? "," : "");
                append_check(json, (unsigned) i);
        }
        g_string_append_printf(json, "],\"total\":%d}", opt_checks);
        return g_string_free(json, /* free_segment= */ FALSE);
}

/* The client must choose among the rows, so any superset will do. */
static char *answer_find_checks(void) {
        GString *json = g_string_new("{\"checks\":[");

        for (int i = 0; i < opt_checks; i++) {
                g_string_append(json, i > 0 ? "," : "");
                append_check(json, (unsigned) i);
        }
        return g_string_free(g_string_append(json, "]}"), /* free_segment= */ FALSE);
}

/* The two hours before the running one. */
static char *answer_get_response_times(void) {
        const usec_t now = (usec_t) g_get_real_time();
        g_autofree char *earlier = usec_to_rfc3339(now - 2 * USEC_PER_HOUR, /* without_fraction= */ true);
        g_autofree char *last = usec_to_rfc3339(now - USEC_PER_HOUR, /* without_fraction= */ true);

        return g_strdup_printf(
                        "{\"response_times\":["
                        "{\"start\":\"%s\",\"count\":3,\"sum\":30000,\"minimum\":5000,\"maximum\":20000},"
                        "{\"start\":\"%s\",\"count\":1,\"sum\":70000,\"minimum\":70000,\"maximum\":70000}]}",
                        earlier, last);
}

static char *answer_list_alerts(void) {
        return g_strdup_printf(
                        "{\"alerts\":[{\"disabled\":%s,\"id\":\"aaaa\",\"name\":\"ops\",\"type\":\"smtp\","
                        "\"default\":true,\"smtp_to\":[\"a@example.com\",\"b@example.com\"],"
                        "\"smtp_password\":{\"kept\":true}},"
                        "{\"id\":\"bbbb\",\"name\":\"oncall\",\"type\":\"discord\",\"pending\":3,"
                        "\"endpoint\":\"discord.com\",\"failing_since\":\"" SEEN "\",\"answer\":\"%s\"}]}",
                        truth(opt_disabled), evil("status 404 Not Found", "\\u001b[2J"));
}

/* a vote, a silent node, an open round, a delivery and what is from a newer daemon */
static char *answer_explain(void) {
        return g_strdup_printf(
                        "{\"explanation\":{\"id\":\"00000000-0000-4000-8000-000000000000\",\"name\":\"%s\","
                        "\"type\":\"http\",\"target\":\"https://***@example.com\",\"alerts\":[\"oncall\","
                        "\"ops\"],\"state\":\"down\",\"since\":\"" SEEN "\",\"transitions\":4,"
                        "\"decided_by\":\"" SELF "\",\"decided_by_name\":\"alpha\",\"master_name\":"
                        "\"alpha\",\"decided_not_ok\":2,\"node_id\":\"" SELF "\","
                        "\"source\":\"%s\",\"master\":\"%s\",\"asked\":1,\"interval\":\"30s\","
                        "\"fresh_for\":\"1m30s\",\"rounds_needed\":2,\"voters\":2,\"majority\":2,\"ok\":1,"
                        "\"phase\":\"%s\",\"due_in\":\"1.5s\",\"from_the_future\":{\"x\":[\"y\"]},"
                        "\"votes\":[{\"name\":\"alpha\",\"node_id\":\"" SELF
                        "\",\"result\":\"ok\",\"counts\":true,\"detail\":\"%s\","
                        "\"age\":\"4s\",\"connect\":\"12.345ms\"},{\"name\":\"bravo\",\"node_id\":\"" OTHER
                        "\",\"result\":\"silent\"}],\"rounds\":[{\"number\":12884901894,\"open\":true}],"
                        "\"withheld\":[{\"alert\":\"oncall\",\"event\":\"DOWN\",\"reason\":\"down "
                        "unconfirmed\"},"
                        "{\"alert\":\"ops\",\"reason\":\"of the future\"}],"
                        "\"deliveries\":[{\"event\":\"DOWN\",\"alert\":\"ops\",\"recipient\":"
                        "\"ops@example.com\",\"result\":\"refused\",\"attempts\":1,\"answer\":\"%s\"}]}}",
                        evil("homepage", "home\\npage\\u001b[2J"), opt_no_quorum ? "nodes" : "master",
                        opt_no_quorum ? "" : SELF, opt_no_quorum ? "" : "round", opt_cause ?: "",
                        evil("550 no", "550\\n\\u001b[2J"));
}

static char *answer_list_incidents(void) {
        return g_strdup_printf("{\"range\":" RANGE
                               ",\"incidents\":[{\"check\":\"homepage\",\"start\":\"" SEEN
                               "\",\"down\":60,\"cause\":\"%s\",\"later_causes\":[\"status 503\"]}]}",
                        opt_cause);
}

#define DOCUMENT                                                                                            \
        "version: 4\n"                                                                                      \
        "peers: []\n"                                                                                       \
        "checks:\n"                                                                                         \
        "  - {id: c1, name: db, type: tcp, target: 'db:1', interval: 30s}\n"                                \
        "alerts:\n"                                                                                         \
        "  - {id: a1, name: ops, type: discord, url: {kept: true}} # \342\200\256\n"

static char *answer_get_document(void) {
        GString *json = g_string_new("{\"text\":");

        codec_append_text(json, DOCUMENT);
        g_string_append(json, ",\"version\":4}");
        return g_string_free(json, /* free_segment= */ FALSE);
}

/* An empty text changes nothing; "checks: []" removes; "peers: []" alone, too; all others change. */
static char *answer_check_document(sd_bus_message *call) {
        const char *text;

        g_assert_cmpint(sd_bus_message_read(call, "s", &text), >, 0);
        if (!*text || g_str_equal(text, DOCUMENT))
                return g_strdup("{}");
        if (g_str_has_prefix(text, "checks: []") || g_str_has_prefix(text, "peers: []"))
                return g_strdup_printf(
                                "{\"differences\":[{\"kind\":\"removed\",\"object\":\"%s\",\"id\":\"" OTHER
                                "\",\"name\":\"db\\u001b\"}]}",
                                g_str_has_prefix(text, "peers") ? "peer" : "check");
        return g_strdup("{\"differences\":[{\"kind\":\"changed\",\"object\":\"check\",\"id\":\"x\","
                        "\"name\":\"db\\u001b[31m\",\"field\":\"interval\",\"from\":\"30s\",\"to\":\"1m0s\"}"
                        ","
                        "{\"kind\":\"changed\",\"object\":\"alert\",\"id\":\"x\",\"name\":\"ops\","
                        "\"field\":\"url\",\"from\":\"***\",\"to\":\"***\"}],"
                        "\"warnings\":[{\"line\":3,\"column\":5,\"field\":\"checks[0].timeout\","
                        "\"text\":\"cut\\u001b\"}]}");
}

static char *answer_diagnose(void) {
        return g_strdup_printf("{\"findings\":[{\"name\":\"clock\",\"verdict\":\"ok\",\"detail\":\"right\","
                               "\"remedy\":\"\"},{\"name\":\"disk\",\"verdict\":\"%s\","
                               "\"detail\":\"nearly\\u001b full\",\"remedy\":\"make room\"}]}",
                        opt_no_quorum ? "fail" : "warn");
}

static char *answer_test_check(void) {
        return g_strdup_printf("{\"results\":[{\"alert\":\"ops\",\"delivered\":%s},"
                               "{\"alert\":\"oncall\",\"delivered\":true,\"answer\":\"ok\"}]}",
                        opt_evil ? "false,\"answer\":\"no\\nerror: lie\""
                                 : "true,\"answer\":\"a@x: delivered: 250\"");
}

static Answer *rows_of(char *json_consumed) {
        g_autofree char *json = json_consumed;
        void *rows;

        g_assert_cmpint(codec_decode_as(&answer_type, json, strlen(json), CODEC_SHOWN, &rows, NULL), >=, 0);
        rows_complete(&answer_type, rows);
        return rows;
}

static void append_page(sd_bus_message *reply, sd_bus_message *call, const ClusterReading *reading) {
        _cleanup_(query_counts_freep) QueryCounts *counts = NULL;
        g_autoptr(GString) arguments = g_string_new(NULL);
        g_autoptr(GPtrArray) page = NULL;
        void *query;

        g_assert_cmpint(message_read_json(call, "a{sv}", arguments, NULL), >=, 0);
        g_assert_cmpint(codec_decode_as(&check_query_type, arguments->str, arguments->len, CODEC_SHOWN,
                                        &query, NULL),
                        >=, 0);
        page = check_query_run(query, reading, &counts);
        (void) object_free(&check_query_type, query);

        g_assert_cmpint(message_append_object(reply, &query_counts_type, counts), >=, 0);
        g_assert_cmpint(sd_bus_message_open_container(reply, 'a', "a{sv}"), >=, 0);
        for (unsigned i = 0; i < page->len; i++)
                g_assert_cmpint(message_append_object(reply, &check_info_type, page->pdata[i]), >=, 0);
        g_assert_cmpint(sd_bus_message_close_container(reply), >=, 0);
}

/* For GetSummary() and QueryChecks(): runs the rules of the daemon on the canned rows. */
static int reply_with_summary(sd_bus_message *call) {
        _cleanup_(answer_freep) Answer *peers = rows_of(answer_list_peers()),
                                       *alerts = rows_of(answer_list_alerts()),
                                       *checks = rows_of(answer_find_checks());
        const NodeInfo node = { .initialized = true,
                .quorum = !opt_no_quorum,
                .quorum_live = opt_no_quorum ? 1 : 3,
                .quorum_need = 2 };
        const ClusterReading reading = { (usec_t) g_get_real_time(), &node, peers->peers, alerts->alerts,
                checks->checks, .delays.cannot_probe = (usec_t) opt_cannot_probe * USEC_PER_SEC };
        _cleanup_(overview_freep) Overview *summary = overview_of(&reading);
        _cleanup_(sd_bus_message_unrefp) sd_bus_message *reply = NULL;

        g_assert_cmpint(sd_bus_message_new_method_return(call, &reply), >=, 0);
        g_assert_cmpint(message_append_object(reply, &overview_type, summary), >=, 0);
        if (g_str_equal(sd_bus_message_get_member(call), "QueryChecks"))
                append_page(reply, call, &reading);
        return sd_bus_message_send(reply);
}

static char *answer(sd_bus_message *call, const char *member) {
        static const struct {
                const char *member, *json;
        } answers[] = {
                { "ListTrust", "{\"entries\":[{\"node_id\":\"" OTHER
                               "\",\"address\":\"bravo:9901\",\"fingerprint\":"
                               "\"" FINGERPRINT "\",\"added_at\":\"" SEEN "\"}]}" },
                { "ProbeNode", "{\"node_id\":\"" OTHER "\",\"fingerprint\":\"" FINGERPRINT
                               "\",\"state\":\"alone and empty\"}" },
                { "AddWindow", "{\"id\":\"new-id\",\"version\":7}" },
                { "AddCheck", "{\"id\":\"new-id\",\"version\":7}" },
                { "AddAlert", "{\"id\":\"new-id\",\"version\":7}" },
                { "AddNode", "{\"name\":\"bravo\",\"node_id\":\"" OTHER "\",\"version\":7}" },
                { "RemoveAlert", "{\"version\":8,\"detached_from\":[\"homepage\",\"db\\u001b\"]}" },
                { "TestAlert", "{\"results\":[{\"alert\":\"ops\",\"delivered\":true,\"answer\":"
                               "\"250 2.0.0 Ok\\r\\nqueued\"}]}" },
                { "GetReport", "{\"range\":" RANGE
                               ",\"report\":[{\"name\":\"@home\\u001b\",\"id\":\"a\",\"up\":2,\"down\":1,"
                               "\"availability\":\"66.666\",\"coverage\":\"100.000\",\"incidents\":1,"
                               "\"longest\":1,\"at_least\":true,\"removed\":true,"
                               "\"days\":[\"2026-05-12 2 1 0 0 0 0\"]},{\"name\":\"db "
                               "\\\"2\\\"\",\"id\":\"b\",\"up\":997,\"blind\":1000,\"unstable\":125,"
                               "\"availability\":\"100.000\",\"coverage\":\"49.924\"},"
                               "{\"name\":\"n1\",\"id\":\"c\",\"up\":2000,\"node\":true}]}" },
                { "ListIncidents", "{\"range\":" RANGE "}" },
                { "ExportHistory", "{\"range\":" RANGE "}" },
                { "ResetNode", "{\"directory\":\"/put/aside\"}" },
        };

        if (g_str_equal(member, "Init"))
                return answer_init();
        if (g_str_equal(member, "TestCheck"))
                return answer_test_check();
        if (g_str_equal(member, "ListPeers"))
                return answer_list_peers();
        if (g_str_equal(member, "ListChecks"))
                return answer_list_checks(call);
        if (g_str_equal(member, "FindChecks"))
                return answer_find_checks();
        if (g_str_equal(member, "GetResponseTimes"))
                return answer_get_response_times();
        if (g_str_equal(member, "ListAlerts"))
                return answer_list_alerts();
        if (g_str_equal(member, "ExplainCheck"))
                return answer_explain();
        if (g_str_equal(member, "ListIncidents") && opt_cause)
                return answer_list_incidents();
        if (g_str_equal(member, "Diagnose"))
                return answer_diagnose();
        if (g_str_equal(member, "GetDocument"))
                return answer_get_document();
        if (g_str_equal(member, "CheckDocument"))
                return answer_check_document(call);
        for (size_t i = 0; i < G_N_ELEMENTS(answers); i++)
                if (g_str_equal(answers[i].member, member))
                        return g_strdup(answers[i].json);
        return g_strdup("{\"version\":8}"); /* Edit…, Remove… */
}

static int fail_if_told(const char *member, sd_bus_error *error) {
        for (size_t i = 0; opt_fail && opt_fail[i]; i++) {
                g_auto(GStrv) parts = g_strsplit(opt_fail[i], "=", 3);

                g_assert_cmpuint(g_strv_length(parts), ==, 3);
                if (g_str_equal(parts[0], member))
                        return sd_bus_error_set(error, parts[1], parts[2]);
        }
        return 0;
}

/* "s id_or_name, a{sv} fields" -> "sa{sv}" */
static char *signature_of(const char *arguments) {
        GString *signature = g_string_new(NULL);
        Argument argument;

        while (argument_next(&arguments, &argument))
                g_string_append(signature, argument.type);
        return g_string_free(signature, /* free_segment= */ FALSE);
}

static int on_call(sd_bus_message *m, const Method *method, sd_bus_error *error) {
        g_autofree char *signature = signature_of(method->arguments), *json = NULL, *text = NULL;
        _cleanup_(sd_bus_message_unrefp) sd_bus_message *reply = NULL;
        int r;

        if (g_strcmp0(method->name, opt_wrong) == 0)
                return sd_bus_reply_method_return(m, "i", 1);
        g_assert_cmpstr(sd_bus_message_get_signature(m, /* complete= */ 1), ==, signature);
        record(m, method->name);
        if (g_strcmp0(method->name, opt_die) == 0)
                _exit(EXIT_SUCCESS);
        if (opt_stall && g_strv_contains((const char *const *) opt_stall, method->name))
                return 1;
        r = fail_if_told(method->name, error);
        if (r < 0)
                return r;

        if (g_str_equal(method->name, "GetSummary") || g_str_equal(method->name, "QueryChecks"))
                return reply_with_summary(m);
        json = answer(m, method->name);
        r = sd_bus_message_new_method_return(m, &reply);
        if (r >= 0)
                r = reply_append_results(reply, method, json, &text);
        g_assert_cmpstr(text, ==, NULL);
        return r < 0 ? r : sd_bus_message_send(reply);
}

/* ---- properties ---- */

static int chatter(sd_bus *bus) {
        int r;

        r = sd_bus_emit_signal(bus, BUS_PATH, BUS_INTERFACE_MANAGER, "CheckStateChanged", "ssssss",
                        "00000000-0000-4000-8000-000000000000", evil("homepage", "home\npage"), "up", "down",
                        SEEN, evil("timeout", "\033[2J"));
        if (r >= 0)
                r = sd_bus_emit_signal(bus, BUS_PATH, BUS_INTERFACE_MANAGER, "AlertDelivered", "sssssss",
                                "n-1", "ops", "db1", "DOWN", "a@x", "pending", "450 busy");
        if (r >= 0)
                r = sd_bus_emit_signal(bus, BUS_PATH, "org.freedesktop.DBus.Properties", "PropertiesChanged",
                                "sa{sv}as", BUS_INTERFACE_MANAGER, 6, "MasterName", "s", "bravo", "Hint",
                                "s", "two", "Master", "s", OTHER, "Term", "t", UINT64_C(9), "Quorum", "b",
                                opt_no_quorum, "ConfigVersion", "t", UINT64_C(5), 0);
        return r;
}

static int on_get_all(sd_bus_message *m) {
        _cleanup_(sd_bus_message_unrefp) sd_bus_message *reply = NULL;
        g_autofree char *json = NULL;
        int r;

        json = g_strdup_printf(
                        "{\"Version\":\"%s\",\"Directory\":\"/etc/quptime\",\"NodeId\":\"%s\","
                        "\"Fingerprint\":\"%s\",\"Advertise\":\"alpha.example.com:9901\",\"Master\":\"%s\","
                        "\"Name\":\"alpha\",\"MasterName\":\"%s\",\"MasterViaName\":\"bravo\",\"MasterVia\":"
                        "\"%s\",\"Hint\":\"%s\",\"Initialized\":%s,\"Quorum\":%s,"
                        "\"QuorumLive\":%d,\"QuorumNeed\":2,\"Term\":2,\"ConfigVersion\":4,"
                        "\"Time\":\"%s\",\"FromTheFuture\":[\"x\"]}",
                        opt_version, opt_uninitialized ? "" : SELF, opt_uninitialized ? "" : FINGERPRINT,
                        opt_no_quorum ? "" : SELF, opt_no_quorum ? "" : "alpha", opt_via ?: "",
                        opt_hint ?: "", truth(!opt_uninitialized), truth(!opt_no_quorum),
                        opt_no_quorum ? 1 : 3, opt_time ?: "");
        r = sd_bus_message_new_method_return(m, &reply);
        if (r >= 0)
                r = message_append_json(reply, "a{sv}", /* object= */ NULL, json, strlen(json));
        if (r >= 0)
                r = sd_bus_message_send(reply);
        return r >= 0 && opt_chatter ? chatter(sd_bus_message_get_bus(m)) : r;
}

static int on_message(sd_bus_message *message, void *userdata, sd_bus_error *error) {
        _cleanup_(sd_bus_message_unrefp) sd_bus_message *m = call_unwrap(message);
        const char *member = sd_bus_message_get_member(m);
        const Method *method = member ? method_find(member) : NULL;

        if (sd_bus_message_is_method_call(m, "org.freedesktop.DBus.Properties", "GetAll"))
                return on_get_all(m) < 0 ? -EIO : 1;
        if (sd_bus_message_is_method_call(m, "org.freedesktop.DBus.Properties", "Get"))
                return sd_bus_reply_method_return(m, "v", "s", opt_version);
        if (!method || !sd_bus_message_is_method_call(m, BUS_INTERFACE_MANAGER, NULL))
                return 0;
        return on_call(m, method, error) < 0 ? -EIO : 1;
}

/* ---- the socket ---- */

static int on_hello(sd_bus_message *m, void *userdata, sd_bus_error *error) {
        return sd_bus_reply_method_return(m, "s", ":1.1");
}

static const sd_bus_vtable driver_vtable[] = {
        SD_BUS_VTABLE_START(0),
        SD_BUS_METHOD("Hello", "", "s", on_hello, SD_BUS_VTABLE_UNPRIVILEGED),
        SD_BUS_VTABLE_END,
};

static int on_accept(sd_event_source *source, int fd, uint32_t events, void *userdata) {
        sd_bus *bus; /* lives as long as the process: a test's daemon is short-lived */
        sd_id128_t id;
        int connection, r;

        connection = accept4(fd, NULL, NULL, SOCK_CLOEXEC | SOCK_NONBLOCK);
        g_assert_cmpint(connection, >=, 0);

        r = sd_id128_randomize(&id);
        if (r >= 0)
                r = sd_bus_new(&bus);
        if (r >= 0)
                r = sd_bus_set_fd(bus, connection, connection);
        if (r >= 0)
                r = sd_bus_set_server(bus, 1, id);
        if (r >= 0)
                r = sd_bus_start(bus);
        if (r >= 0)
                r = sd_bus_attach_event(bus, sd_event_source_get_event(source), 0);
        if (r >= 0)
                r = sd_bus_add_object(bus, NULL, BUS_PATH, on_message, NULL);
        if (r >= 0)
                r = sd_bus_add_object_vtable(bus, NULL, "/org/freedesktop/DBus", "org.freedesktop.DBus",
                                driver_vtable, NULL);
        return r;
}

static int listen_socket(sd_event *event) {
        struct sockaddr_un address = { .sun_family = AF_UNIX };
        int fd;

        g_assert_cmpuint(strlen(opt_socket), <, sizeof address.sun_path);
        strcpy(address.sun_path, opt_socket);
        fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
        if (fd < 0 || bind(fd, (struct sockaddr *) &address, sizeof address) < 0 || listen(fd, 16) < 0)
                return -errno;
        return sd_event_add_io(event, NULL, fd, EPOLLIN, on_accept, NULL);
}

static int join_bus(sd_event *event) {
        sd_bus *bus;
        int r;

        r = sd_bus_new(&bus);
        if (r >= 0)
                r = sd_bus_set_address(bus, opt_bus);
        if (r >= 0)
                r = sd_bus_set_bus_client(bus, 1);
        if (r >= 0)
                r = sd_bus_start(bus);
        if (r >= 0)
                r = sd_bus_attach_event(bus, event, 0);
        if (r >= 0)
                r = sd_bus_add_object(bus, NULL, BUS_PATH, on_message, NULL);
        if (r >= 0)
                r = sd_bus_request_name(bus, BUS_NAME, 0);
        return r;
}

int main(int argc, char *argv[]) {
        g_autoptr(GOptionContext) context = g_option_context_new(NULL);
        sd_event *event;
        int r;

        g_option_context_add_main_entries(context, entries, NULL);
        if (!g_option_context_parse(context, &argc, &argv, NULL) || !opt_log || (!opt_socket && !opt_bus))
                return 2;

        r = sd_event_default(&event);
        if (r >= 0)
                r = opt_socket ? listen_socket(event) : join_bus(event);
        if (r < 0) {
                (void) fprintf(stderr, "fake-daemon: %s\n", g_strerror(-r));
                return 1;
        }

        (void) printf("ready\n");
        (void) fflush(stdout);
        return sd_event_loop(event) < 0;
}
