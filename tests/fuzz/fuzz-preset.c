/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A preset, as a file or as another node commits it. If it is accepted, it travels between nodes, and its
 * requests are well-formed for every event. */
#include "base/list.h"
#include "config/settings.h"
#include "promise.h"
#include "senders/webhook-answer.h"
#include "wire/codec.h"
#include "wording/request.h"
#include "wording/sample.h"

static void try_answer(const HttpRequest *request, unsigned status, const char *body) {
        _cleanup_(reason_freep) Reason *reason = NULL;
        usec_t wait;

        PROMISE(webhook_judge(request, &(HttpHead){ .status = status }, body, strlen(body), 0, &wait,
                                &reason) != ATTEMPT_UNKNOWN);
}

static void try_event(const Alert *alert, NoticeEvent event) {
        _cleanup_(notice_freep) Notice *notice =
                        sample_event(CHECK_HTTP, event, "\"node\"\r\n", USEC_PER_DAY);
        _cleanup_(http_request_freep) HttpRequest *request = NULL;
        _cleanup_(diagnostic_freep) Diagnostic *fault = NULL;

        if (http_request_new(alert, "to", &(Message){ .notice = notice }, &request, &fault) < 0 || !request)
                return;
        PROMISE(*request->body != '{' || json_guard(request->body, strlen(request->body), NULL) == 0);
        PROMISE(!strpbrk(request->method, " \r\n"));
        FOREACH (const char, header, request->headers)
                PROMISE(!strpbrk(header, "\r\n"));
        try_answer(request, 200, "{\"a\":[1,{}]}");
        try_answer(request, 400, "busy");
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
        g_autofree char *text = g_strndup(size > 0 ? (const char *) data : "", size), *json = NULL;
        _cleanup_(alert_freep) Alert *alert = alert_copy(&(Alert){ .type_name = "own" });
        _cleanup_(preset_freep) Preset *preset = NULL, *received = NULL;
        _cleanup_(diagnostic_freep) Diagnostic *fault = NULL;

        if (preset_parse("own", text, &preset, NULL, &fault) < 0) {
                PROMISE(g_utf8_validate(fault->text, -1, NULL));
                return 0;
        }
        json = codec_encode_text(&preset_type, preset);
        PROMISE(codec_decode(&preset_type, json, strlen(json), (void **) &received, NULL) == 0);
        PROMISE(preset_equal(preset, received));

        FOREACH (const PresetField, field, preset->fields)
                alert_set(alert, field->name, "https://example.org/\"aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa");
        (void) alert_bind(alert, &(Alert){ .type_name = "own", .preset = text }, NULL, &fault);
        for (NoticeEvent event = 0; event < _NOTICE_EVENT_MAX; event++)
                try_event(alert, event);
        return 0;
}
