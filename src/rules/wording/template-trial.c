/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "wording/template-trial.h"

#include <assert.h>
#include <string.h>

#include "base/list.h"
#include "base/text.h"
#include "model/remedy.h"
#include "template/datum.h"
#include "template/template.h"
#include "wording/message.h"
#include "wording/sample.h"
#include "wording/template-rules.h"
#include "wording/wording.h"

/* "fails for a sample DOWN in line 1: …", or NULL. The sample is rendered as a real message would be. */
static char *failure_for(NoticeEvent event, const char *text, bool is_subject) {
        _cleanup_(notice_freep) Notice *notice = sample_event(CHECK_HTTP, event, "", USEC_PER_DAY);
        g_autoptr(GPtrArray) faults = diagnostic_list_new();
        const Diagnostic *fault;
        unsigned flags;

        (void) message_free(message_make(ALERT_SMTP, notice, /* cluster_id= */ NULL,
                        is_subject ? text : NULL, is_subject ? NULL : text, &flags, faults));
        if (faults->len == 0)
                return NULL;
        fault = faults->pdata[0];
        return g_strdup_printf("fails in line %u for a sample %s: %.*s", fault->line, wordings[event].verb,
                        (int) strcspn(fault->text, "\n"), fault->text);
}

/* A mistyped name may be in a branch that no sample reaches. */
static char *failure_of_names(const char *text) {
        _cleanup_(template_freep) Template *template = NULL;
        g_autofree char *unknown = NULL;

        if (template_parse("text", text, strlen(text), &template, /* reterr= */ NULL) >= 0)
                unknown = template_unknown_name(template, &type_context);
        return unknown ? g_strdup_printf("uses the unknown variable .%s", unknown) : NULL;
}

static char *failure_of(const char *text, bool is_subject) {
        static const NoticeEvent events[] = { NOTICE_DOWN, NOTICE_RECOVERED, NOTICE_REMINDER,
                NOTICE_ACKNOWLEDGED, NOTICE_EXPIRING };
        char *failure = NULL;

        for (size_t i = 0; i < G_N_ELEMENTS(events) && !failure; i++)
                failure = failure_for(events[i], text, is_subject);
        return failure ?: failure_of_names(text);
}

static void try_one(const Alert *alert, const Alert *old, bool is_subject, bool with_field,
                GPtrArray *warnings) {
        const char *field = is_subject ? FIELD_SUBJECT_TEMPLATE : FIELD_BODY_TEMPLATE;
        const char *text = is_subject ? alert->subject_template : alert->body_template;
        g_autofree char *failure = NULL, *fact = NULL;

        if (!text_is_set(text) || (old && object_field_equal(object_field(&alert_type, field), alert, old)))
                return;
        failure = failure_of(text, is_subject);
        if (!failure)
                return;

        fact = g_strdup_printf("the %s template of alert %s %s", is_subject ? "subject" : "body",
                        alert->name, failure);
        g_ptr_array_add(warnings, diagnostic_new_advised(with_field ? field : NULL, fact,
                                                  "a message then gets the default text, as \"quctl alert "
                                                  "render\" shows",
                                                  remedy_of_edit(REMEDY_EDIT_ALERT, alert->name, field,
                                                                  /* value= */ NULL)));
}

void templates_try(const Document *document, const Document *before, bool with_field, GPtrArray *warnings) {
        g_autoptr(GHashTable) old_alerts =
                        document_list_index(&document_lists[DOCUMENT_ALERTS], before ?: &(Document){});

        assert(document);
        assert(warnings);

        FOREACH (const Alert, alert, document->alerts) {
                const Alert *old = g_hash_table_lookup(old_alerts, alert->id ?: "");

                try_one(alert, old, /* is_subject= */ true, with_field, warnings);
                try_one(alert, old, /* is_subject= */ false, with_field, warnings);
        }
}
