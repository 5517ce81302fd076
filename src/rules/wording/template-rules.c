/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "wording/template-rules.h"

#include <assert.h>
#include <errno.h>
#include <string.h>

#include "base/limits.h"
#include "base/text.h"
#include "config/unstable-fit.h"
#include "template/template.h"
#include "wire/codec.h"
#include "wording/sample.h"
#include "wording/unstable-event.h"

static Diagnostic *complain(const char *field, const TemplateError *error) {
        g_auto(GStrv) lines = g_strsplit(error->excerpt, "\n", 2);

        return diagnostic_new(error->line, error->column, field,
                        g_strdup_printf("%s\n    %s\n    %s", error->text, lines[0], lines[1]));
}

static int run(const char *field, const char *text, const MessageContext *context, size_t steps_max,
                GString *to, TemplateError **reterr) {
        const char *name = strcmp(field, FIELD_SUBJECT_TEMPLATE) == 0 ? "subject" : "body";
        _cleanup_(template_freep) Template *template = NULL;
        TemplateContext variables = *message_context_get(context);
        int r;

        r = template_parse(name, text, strlen(text), &template, reterr);
        if (r < 0)
                return r;

        if (message_context_event(context) == NOTICE_UNSTABLE && template_may_misread_unstable(text))
                variables.event = template_string(unstable_event_for(template, &variables, steps_max));
        return template_run(template, &variables, steps_max, to, reterr);
}

/* ---- validation ---- */

static int validate(const char *field, const char *text, const char *before, Diagnostic **reterr) {
        _cleanup_(message_context_freep) MessageContext *context = NULL;
        _cleanup_(template_error_freep) TemplateError *error = NULL;
        g_autoptr(GString) to = NULL;

        if (!text_is_set(text) || g_strcmp0(text, before) == 0)
                return 0;

        context = sample_context();
        to = g_string_new(NULL);
        /* An execution error with the sample may not occur with real data. */
        if (run(field, text, context, TEMPLATE_SAMPLE_STEPS_MAX, to, &error) >= 0 ||
                        error->fault == TEMPLATE_EXECUTION)
                return 0;
        if (reterr)
                *reterr = complain(field, error);
        return -EINVAL;
}

int alert_templates_validate(const Alert *alert, const Alert *before, Diagnostic **reterr) {
        int r;

        assert(alert);

        r = validate(FIELD_SUBJECT_TEMPLATE, alert->subject_template,
                        before ? before->subject_template : NULL, reterr);
        if (r >= 0)
                r = validate(FIELD_BODY_TEMPLATE, alert->body_template,
                                before ? before->body_template : NULL, reterr);
        return r;
}

int change_templates_validate(const Value *value, const Change *change, Diagnostic **reterr) {
        _cleanup_(alert_freep) Alert *alert = NULL;
        const Alert *before = NULL;

        assert(value);
        assert(change);

        if ((change->kind != CHANGE_ADD && change->kind != CHANGE_EDIT) || !change->body ||
                        g_strcmp0(change->object_kind, alert_type.name) != 0)
                return 0;
        if (change->kind == CHANGE_EDIT)
                before = value_alert(value, change->target);
        alert = before ? alert_copy(before) : alert_new();
        if (codec_update(&alert_type, change->body, strlen(change->body), alert, NULL, NULL) < 0)
                return 0; /* change_plan() reports the error */
        return alert_templates_validate(alert, before, reterr);
}

static const Alert *find_alert(const Document *document, const char *id) {
        for (guint i = 0; document && document->alerts && i < document->alerts->len; i++) {
                const Alert *alert = g_ptr_array_index(document->alerts, i);

                if (g_strcmp0(alert->id, id) == 0)
                        return alert;
        }
        return NULL;
}

int document_templates_validate(const Document *document, const Document *before, Diagnostic **reterr) {
        assert(document);

        for (guint i = 0; document->alerts && i < document->alerts->len; i++) {
                const Alert *alert = g_ptr_array_index(document->alerts, i);
                Diagnostic *diagnostic = NULL;
                int r;

                r = alert_templates_validate(alert, find_alert(before, alert->id), &diagnostic);
                if (r >= 0)
                        continue;
                diagnostic_prefix(diagnostic, "alerts", i);
                if (reterr)
                        *reterr = diagnostic;
                else
                        (void) diagnostic_free(diagnostic);
                return r;
        }
        return 0;
}

/* ---- rendering ---- */

static int render(const char *field, const char *text, const MessageContext *context, GString *to,
                Diagnostic **reterr) {
        _cleanup_(template_error_freep) TemplateError *error = NULL;
        int r;

        assert(text);
        assert(context);

        /* In a gathered message, the template runs for each check. */
        r = run(field, text, context,
                        message_context_get(context)->count > 1 ? TEMPLATE_SAMPLE_STEPS_MAX
                                                                : TEMPLATE_STEPS_MAX,
                        to, &error);
        if (r < 0 && reterr)
                *reterr = complain(field, error);
        return r < 0 ? -EINVAL : 0;
}

/* A mail header must not contain control characters. Trailing line breaks are removed, and others become
 * spaces. */
int template_render_subject(
                const char *text, const MessageContext *context, char **ret, Diagnostic **reterr) {
        g_autoptr(GString) rendered = g_string_new(NULL);
        g_autofree char *valid = NULL;
        char *end;
        int r;

        r = render(FIELD_SUBJECT_TEMPLATE, text, context, rendered, reterr);
        if (r < 0)
                return r;
        valid = g_utf8_make_valid(rendered->str, (gssize) rendered->len);
        for (size_t n = strlen(valid); n > 0 && (valid[n - 1] == '\n' || valid[n - 1] == '\r'); n--)
                valid[n - 1] = '\0';
        end = valid;
        for (const char *p = valid; *p; p++)
                if (p[0] != '\r' || p[1] != '\n')
                        *end++ = *p;
        *end = '\0';
        *ret = text_clean(valid, TEMPLATE_OUTPUT_MAX_BYTES);
        return 0;
}

int template_render_body(const char *text, const MessageContext *context, char **ret, Diagnostic **reterr) {
        g_autoptr(GString) rendered = g_string_new(NULL);
        int r;

        r = render(FIELD_BODY_TEMPLATE, text, context, rendered, reterr);
        if (r < 0)
                return r;
        *ret = g_utf8_make_valid(rendered->str, (gssize) rendered->len);
        return 0;
}
