/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What quptime-http decodes itself: a line with the path of a beat, the target of /probe or a text of the
 * private view, then a body. */
#include "base/limits.h"
#include "base/secret.h"
#include "base/url-mask.h"
#include "http/beat-path.h"
#include "http/private-guard.h"
#include "http/probe-targets.h"
#include "model/beat.h"
#include "model/finding-memory.h"
#include "model/findings.h"
#include "promise.h"
#include "wire/codec.h"

typedef struct Options {
        bool start;
        bool fail;
        bool log;
        char *message;
        char *all_findings;
} Options;

static const Field options_fields[] = {
        FIELD(Options, start, FIELD_BOOL),
        FIELD(Options, fail, FIELD_BOOL),
        FIELD(Options, log, FIELD_BOOL),
        FIELD(Options, message, FIELD_STRING, .max = BEAT_MESSAGE_MAX_BYTES),
        FIELD(Options, all_findings, FIELD_STRING, .max = FINDINGS_LISTED_MAX_BYTES),
};
static const ObjectType options_type = OBJECT_TYPE(Options, "options", options_fields);

typedef struct Call {
        char *id_or_name;
        char *token;
        Options *options;
} Call;

static const Field call_fields[] = {
        FIELD(Call, id_or_name, FIELD_STRING),
        FIELD(Call, token, FIELD_STRING, .max = SECRET_FIELD_MAX_BYTES),
        FIELD(Call, options, FIELD_OBJECT, .object = &options_type),
};
static const ObjectType call_type = OBJECT_TYPE(Call, "call", call_fields);

/* The record of a beat loses no finding. */
static void try_findings(const char *text) {
        _cleanup_(beat_freep) Beat *beat = beat_copy(&(Beat){ .check_id = (char *) "a", .failed = true });
        _cleanup_(beat_freep) Beat *stored = NULL;
        g_autoptr(GPtrArray) sent = findings_parse(text), kept = NULL;
        g_autofree char *json = NULL;

        promise_clean(text, FINDINGS_LISTED_MAX_BYTES);
        beat_set_finding_list(beat, sent);
        json = codec_encode_text(&beat_type, beat);
        PROMISE(codec_decode(&beat_type, json, strlen(json), (void **) &stored, NULL) >= 0);
        kept = beat_findings(stored);
        PROMISE(kept->len == sent->len);
}

/* Another node may have written anything into a memory. */
static void try_memory(const char *text) {
        g_autofree char *marks = g_strndup(text, FINDING_MARKS_MAX_BYTES);

        finding_marks_add(&marks, text, FINDING_COVERED);
        PROMISE(strlen(marks) <= FINDING_MARKS_MAX_BYTES);
        PROMISE(finding_has_mark(marks, finding_key(marks, text), FINDING_COVERED));
}

/* No body may cost a job its beat. */
static void try_beat(const char *text, Input body) {
        _cleanup_(beat_path_done) BeatPath path = {};
        _cleanup_(secret_freep) char *json = NULL;
        Call *call;

        if (beat_path_parse(text, &path) < 0)
                return;
        beat_path_take_query(&path, &(BeatQuery){ .text = text, .findings = strlen(text) % 2 ? "1" : NULL });
        beat_path_take_body(&path, body.n > 0 ? body.p : "", body.n);
        json = beat_path_arguments(&path, body.n > 0 ? body.p : "", body.n);
        PROMISE(codec_decode(&call_type, json, strlen(json), (void **) &call, NULL) >= 0);
        PROMISE(g_str_equal(call->id_or_name, path.check) && g_str_equal(call->token, path.token));
        PROMISE(!call->options->start || (!call->options->fail && !text_is_set(call->options->message)));
        if (call->options->message) /* it keeps its line breaks */
                promise_clean(g_strdelimit(call->options->message, "\n", ' '), BEAT_MESSAGE_MAX_BYTES);
        try_findings(call->options->all_findings ?: "");
        try_memory(call->options->all_findings ?: "");
        (void) object_free(&call_type, call);
}

/* A check is found by its own target. */
static void try_target(char *target) {
        g_autoptr(GPtrArray) checks = g_ptr_array_new();
        CheckInfo check = { .check.target = target };
        const CheckInfo *found = NULL;
        ProbeTargets *targets;

        g_ptr_array_add(checks, &check);
        targets = probe_targets_new(checks);
        (void) probe_targets_find(targets, target, /* module= */ NULL, /* hostname= */ NULL,
                        /* with_target= */ NULL, &found);
        PROMISE(found == (*target ? &check : NULL));
        (void) probe_targets_free(targets);
}

/* No text around a URL uncovers its key. */
static void try_private(const char *text) {
        g_autofree char *planted = g_strconcat(text, " https://example.org/?key=planted ", text, NULL);
        g_autofree char *masked = text_mask_urls(planted);

        PROMISE(strstr(text, "planted") || !strstr(masked, "planted"));
        PROMISE(!private_host_is_allowed(text) || !strpbrk(text, "/@, "));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
        Input input = input_of(data, size);
        g_autofree char *line = input_line(&input);

        try_beat(line ?: "", input);
        try_target(line ?: (char *) "");
        try_private(line ?: "");
        return 0;
}
