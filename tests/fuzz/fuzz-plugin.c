/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* An input is read as a command, as the output of a plug-in, and as both packets of model/run.h. */
#include "base/limits.h"
#include "model/command-login.h"
#include "model/plugin-output.h"
#include "model/run.h"
#include "promise.h"
#include "wire/codec.h"

static void read_packet(const ObjectType *type, const uint8_t *data, size_t size) {
        g_autofree char *text = NULL;
        void *first, *second;

        if (codec_decode(type, (const char *) data, size, &first, NULL) < 0)
                return;
        text = codec_encode_text(type, first);
        if (codec_decode(type, text, strlen(text), &second, NULL) >= 0) {
                PROMISE(object_equal(type, first, second));
                (void) object_free(type, second);
        } else
                PROMISE(type == &run_request_type && !text_is_set(((RunRequest *) first)->command));
        (void) object_free(type, first);
}

/* The plug-in prints its own command. */
static void mask(const char *text) {
        g_autofree char *command = g_strndup(text, TARGET_MAX_BYTES), *shown = command_masked(command);
        g_autofree char *output = g_strdup(text);

        PROMISE(g_str_equal(shown, command) || strstr(shown, "://***@"));
        command_mask_output(command, &output);
        PROMISE(strlen(text) > RUN_OUTPUT_MAX_BYTES || g_utf8_validate(output, -1, NULL));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
        g_autofree char *text = g_utf8_make_valid(size > 0 ? (const char *) data : "", (gssize) size);
        g_autofree char *summary = plugin_output_summary(text);
        g_auto(GStrv) readings = plugin_output_readings(text), argv = NULL;
        const char *problem, *value, *unit;

        PROMISE(g_utf8_validate(summary, -1, NULL) && !strpbrk(summary, "|\n"));
        PROMISE(g_strv_length(readings) <= READINGS_MAX);
        for (char **p = readings; *p; p++) {
                PROMISE(g_utf8_validate(*p, -1, NULL) && !text_has_control(*p, ""));
                PROMISE(text_is_set(reading_split(*p, &value, &unit)));
                PROMISE(*value && !value[strspn(value, "0123456789+-.eE")]);
        }
        if (command_split(text, &argv, &problem) >= 0)
                PROMISE(argv[0][0] == '/' || !strchr(argv[0], '/'));
        mask(text);
        read_packet(&run_request_type, data, size);
        read_packet(&run_result_type, data, size);
        return 0;
}
