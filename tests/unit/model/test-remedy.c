/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include <string.h>

#include "model/remedy.h"
#include "wire/codec.h"

/* The command must also survive the way from the daemon to a client. */
static void assert_command(Remedy *remedy_consumed, const char *expected) {
        _cleanup_(remedy_freep) Remedy *remedy = remedy_consumed, *read = NULL;
        g_autofree char *json = codec_encode_text_as(&remedy_type, remedy, CODEC_SHOWN);
        g_autofree char *command = remedy_to_command(remedy), *again = NULL, *error = NULL;

        g_assert_cmpstr(command, ==, expected);
        g_assert_cmpint(codec_decode_as(&remedy_type, json, strlen(json), CODEC_SHOWN, (void **) &read,
                                        &error),
                        ==, 0);
        again = remedy_to_command(read);
        g_assert_cmpstr(again, ==, expected);
}

static void test_subjects(void) {
        assert_command(remedy_of(REMEDY_ACKNOWLEDGE, "shop"), "quctl ack shop");
        assert_command(remedy_of(REMEDY_TEST_ALERT, NULL), "quctl alert test ALERT");
        assert_command(remedy_of(REMEDY_SHOW_LOG, NULL), "journalctl -u quptime");
        assert_command(remedy_of(REMEDY_SHOW_LOG, "other"), "journalctl -u other");
        assert_command(remedy_of(REMEDY_ENABLE_ALERT, "it's $HOME"), "quctl alert enable 'it'\\''s $HOME'");
        assert_command(remedy_of_edit(REMEDY_EDIT_CHECK, "--all", "probes", "3"),
                        "quctl check edit --probes 3 -- --all");
        assert_command(remedy_of(REMEDY_NONE, "shop"), NULL);
        g_assert_null(remedy_to_command(NULL));
}

static void test_edits(void) {
        static const struct {
                RemedyAction action;
                const char *field, *value, *command;
        } cases[] = {
                { REMEDY_EDIT_ALERT, NULL, NULL, "quctl alert edit x --help" },
                { REMEDY_EDIT_ALERT, "smtp_port", "465", "quctl alert edit x --smtp-port 465" },
                { REMEDY_EDIT_ALERT, "smtp_password", NULL, "quctl alert edit x --smtp-password-file -" },
                { REMEDY_EDIT_ALERT, "smtp_password", "", "quctl alert edit x --smtp-password ''" },
                { REMEDY_EDIT_ALERT, "default", "true", "quctl alert edit x --default" },
                { REMEDY_EDIT_ALERT, "default", "false", "quctl alert edit x --default=false" },
                { REMEDY_EDIT_ALERT, "smtp_starttls", "true", "quctl alert edit x --smtp-starttls=true" },
                { REMEDY_EDIT_ALERT, "chat_id", "-100", "quctl alert edit x --chat-id=-100" },
                { REMEDY_EDIT_ALERT, "a;b", NULL, "quctl alert edit x --a-b VALUE" },
                { REMEDY_EDIT_CHECK, "alert_ids", NULL, "quctl check edit x --alerts A" },
                { REMEDY_EDIT_CHECK, "probes", NULL, "quctl check edit x --probes N" },
                { REMEDY_EDIT_NODE, "advertise", NULL, "quctl node edit x --advertise HOST:PORT" },
                { REMEDY_EDIT_PAGE, "labels", "a=Our shop", "quctl page edit x --label 'a=Our shop'" },
                { REMEDY_EDIT_WINDOW, "start", NULL, "quctl maintenance edit x --at TIME" },
                { REMEDY_EDIT_CLUSTER, "resolvers", "", "quctl cluster edit --resolver ''" },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++)
                assert_command(remedy_of_edit(cases[i].action, "x", cases[i].field, cases[i].value),
                                cases[i].command);
}

static void test_action_of_a_newer_version(void) {
        static const char json[] = "{\"action\":\"reboot-node\",\"subject\":\"alpha\",\"force\":true}";
        _cleanup_(remedy_freep) Remedy *remedy = NULL;
        g_autofree char *error = NULL;

        g_assert_cmpint(codec_decode_as(&remedy_type, json, strlen(json), CODEC_SHOWN, (void **) &remedy,
                                        &error),
                        ==, 0);
        g_assert_null(remedy_to_command(remedy));
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/model/remedy/subjects", test_subjects);
        g_test_add_func("/model/remedy/edits", test_edits);
        g_test_add_func("/model/remedy/action-of-a-newer-version", test_action_of_a_newer_version);
        return g_test_run();
}
