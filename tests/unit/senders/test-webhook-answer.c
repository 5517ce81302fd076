/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Answers whose meaning a preset's "results" changes, and similar ones that keep their meaning. */

#include "model/to-phrase.h"
#include "senders/webhook-answer.h"
#include "wording/sample.h"

#define VONAGE(status) "{\"messages\":[{\"status\":\"" status "\",\"error-text\":\"why\"}]}"
#define SIGNAL(reason) "[{\"timestamp\":\"1\",\"errors\":{\"recipients\":[{\"reason\":\"" reason "\"}]}}]"
#define TEAMS(status)                                                                                       \
        "Webhook message delivery failed with error: Microsoft Teams endpoint returned HTTP error " status

static const struct {
        const char *preset;
        unsigned status;
        const char *body;
        AttemptResult result;
        const char *text, *to; /* may be NULL */
} cases[] = {
        { "signal", 201, "{\"timestamp\":\"1\"}", ATTEMPT_DELIVERED, "status 201" },
        { "signal", 400, "{\"error\":\"Connection reset\"}", ATTEMPT_RETRY, "status 400: Connection reset" },
        { "signal", 201, SIGNAL("NETWORK_FAILURE"), ATTEMPT_RETRY, "status 201: NETWORK_FAILURE" },
        { "signal", 201, SIGNAL("UNREGISTERED_FAILURE"), ATTEMPT_REFUSED,
                        "status 201: UNREGISTERED_FAILURE" },
        { "signal", 201, SIGNAL("IDENTITY_FAILURE"), ATTEMPT_DELIVERED, "status 201: IDENTITY_FAILURE",
                        "group.YQ==" },
        { "vonage", 200, VONAGE("0"), ATTEMPT_DELIVERED, "status 200" },
        { "vonage", 200, VONAGE("1"), ATTEMPT_RETRY, "status 200: why" },
        { "vonage", 200, VONAGE("5"), ATTEMPT_RETRY },
        { "vonage", 200, VONAGE("10"), ATTEMPT_RETRY },
        { "vonage", 200, VONAGE("9"), ATTEMPT_NEEDS_EDIT },
        { "vonage", 200, VONAGE("3"), ATTEMPT_REFUSED },
        { "seven", 200, "{\"success\":\"100\",\"balance\":900}", ATTEMPT_DELIVERED },
        { "seven", 200, "{\"success\":\"600\"}", ATTEMPT_RETRY },
        { "seven", 200, "{\"success\":\"500\"}", ATTEMPT_NEEDS_EDIT },
        { "seven", 200, "\"900\"", ATTEMPT_NEEDS_EDIT },
        { "seven", 200, "903", ATTEMPT_NEEDS_EDIT },
        { "seven", 200, "{\"success\":\"202\"}", ATTEMPT_REFUSED },
        { "mattermost", 400, "{\"id\":\"web.incoming_webhook.general.app_error\"}", ATTEMPT_RETRY },
        { "mattermost", 400, "{\"id\":\"web.incoming_webhook.invalid.app_error\"}", ATTEMPT_RETRY },
        { "mattermost", 400, "{\"id\":\"web.incoming_webhook.decode.app_error\"}", ATTEMPT_REFUSED },
        { "rocketchat", 400, "{\"success\":false,\"error\":\"connection closed\"}", ATTEMPT_RETRY },
        { "rocketchat", 400, "{\"success\":false,\"error\":\"error-message-size-exceeded\"}",
                        ATTEMPT_REFUSED },
        { "slack", 410, "channel_is_archived", ATTEMPT_NEEDS_EDIT },
        { "slack", 400, "invalid_payload", ATTEMPT_REFUSED },
        { "teams", 200, "1", ATTEMPT_DELIVERED },
        { "teams", 200, TEAMS("429"), ATTEMPT_RETRY },
        { "teams", 200, TEAMS("503"), ATTEMPT_RETRY },
        { "teams", 200, TEAMS("413"), ATTEMPT_REFUSED },
        { "teams", 400, "{\"error\":{\"code\":\"WorkflowTriggerIsNotEnabled\"}}", ATTEMPT_NEEDS_EDIT },
        { "webex", 423, "", ATTEMPT_RETRY },
        { "nextcloud-talk", 400, "", ATTEMPT_RETRY },
        { "nextcloud-talk", 412, "", ATTEMPT_NEEDS_EDIT },
        { "nextcloud-talk", 413, "", ATTEMPT_REFUSED },
        { "homeassistant", 400, "400: Bad Request", ATTEMPT_RETRY },
        { "opsgenie", 402, "", ATTEMPT_NEEDS_EDIT },
        { "jsm", 402, "", ATTEMPT_NEEDS_EDIT },
        { "zulip", 400, "{\"code\":\"STREAM_DOES_NOT_EXIST\"}", ATTEMPT_NEEDS_EDIT },
        { "zulip", 400, "{\"code\":\"BAD_REQUEST\"}", ATTEMPT_REFUSED },
};

static void test_results(void) {
        _cleanup_(notice_freep) Notice *notice = sample_event(CHECK_HTTP, NOTICE_DOWN, "n", USEC_PER_DAY);

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                _cleanup_(http_request_freep) HttpRequest *request = NULL;
                _cleanup_(reason_freep) Reason *reason = NULL;
                g_autofree char *text = NULL;
                usec_t wait;

                g_test_message("%s %u %s", cases[i].preset, cases[i].status, cases[i].body);
                g_assert_cmpint(http_request_new(&(Alert){ .type_name = (char *) cases[i].preset },
                                                cases[i].to ?: "+4930123456", &(Message){ .notice = notice },
                                                &request, &(Diagnostic *){ NULL }),
                                ==, 0);
                g_assert_cmpint(webhook_judge(request, &(HttpHead){ .status = cases[i].status },
                                                cases[i].body, strlen(cases[i].body), 0, &wait, &reason),
                                ==, cases[i].result);
                text = reason_to_phrase(reason);
                if (cases[i].text)
                        g_assert_cmpstr(text, ==, cases[i].text);
        }
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/senders/webhook-answer/results", test_results);
        return g_test_run();
}
