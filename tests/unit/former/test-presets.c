/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "former/presets.h"

#include <string.h>

#include "cluster/record.h"
#include "config/preset.h"
#include "wire/codec.h"

/* As 1.8.0 stores it. */
static const char slack[] =
                "title: Slack\n"
                "docs: https://docs.slack.dev/messaging/sending-messages-using-incoming-webhooks/\n"
                "fields:\n"
                "  url: {help: \"Incoming webhook, https://hooks.slack.com/services/…\", secret: true}\n"
                "url: \"{{.url}}\"\n"
                "json:\n"
                "  text: \"{{.Sign}}{{.Message}}\"\n"
                "limits: {text: 35000}\n"
                "escape: {\"&\": \"&amp;\", \"<\": \"&lt;\", \">\": \"&gt;\"}\n";

static void test_text(void) {
        g_autofree char *edited = g_strconcat(slack, "# mine\n", NULL);
        _cleanup_(preset_freep) Preset *preset = NULL;

        g_assert_cmpstr(slack, !=, preset_built_in("slack"));
        g_assert_cmpstr(former_preset_current(slack), ==, preset_built_in("slack"));
        g_assert_true(former_preset_current(edited) == edited);

        /* A user's file may be a copy of that text. */
        g_assert_cmpint(preset_parse("slack", slack, &preset, NULL, NULL), ==, 0);
        g_assert_cmpstr(preset->text, ==, preset_built_in("slack"));
}

static void test_record_keeps_its_bytes(void) {
        const Alert stored = { .id = "a", .type_name = "slack", .preset = (char *) slack };
        g_autofree char *body = codec_encode_text(&alert_type, &stored);
        const RecordDigest digest = record_digest(RECORD_ALERT, "a", body, strlen(body));
        _cleanup_(record_unrefp) Record *record = NULL;

        g_assert_cmpint(record_decode(RECORD_ALERT, "a", body, strlen(body), &record, NULL), ==, 0);
        g_assert_cmpstr(((const Alert *) record->object)->preset, ==, preset_built_in("slack"));
        g_assert_cmpstr(record->body, ==, body);
        g_assert_cmpmem(&record->digest, sizeof digest, &digest, sizeof digest);
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/former/presets/text", test_text);
        g_test_add_func("/former/presets/record-keeps-its-bytes", test_record_keeps_its_bytes);
        return g_test_run();
}
