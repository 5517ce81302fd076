/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/answer-reason.h"

#include "base/list.h"
#include "base/text.h"
#include "model/form-words.h"
#include "model/setting.h"
#include "model/to-phrase.h"

#define BRIEF_TEXT_MAX_BYTES 256

/* NULL: the alert has no secret, or several. */
static const char *only_secret(const Alert *alert) {
        const char *name = NULL;
        unsigned n = 0;

        FOREACH (const Setting, setting, alert->settings)
                if (!setting->is_public) {
                        name = setting->name;
                        n++;
                }
        return n == 1 ? name : NULL;
}

/* 401 is about the login. 403 and 404 may also be about the room or the recipient: Matrix answers 403 to a
 * good token whose user is not in the room. They point to the secret only if that is a URL which also says
 * where the message goes, as with Slack. */
static const char *field_of_status(uint64_t status, const Alert *alert) {
        const char *secret = only_secret(alert);
        const bool is_destination = g_strcmp0(secret, "url") == 0 && !alert_setting(alert, "channel");

        if (status == 401)
                return secret;
        return (status == 403 || status == 404) && is_destination ? secret : NULL;
}

/* NULL: the preset has a fixed URL. */
static const char *address_field(const Alert *alert, const char *of_mail) {
        if (alert_kind(alert) == ALERT_SMTP)
                return of_mail;
        if (alert_setting(alert, "url"))
                return "url";
        return alert_setting(alert, "server") ? "server" : NULL;
}

static const char *field_of_kind(const Reason *reason, const Alert *alert) {
        switch (reason->kind) {
        case REASON_NO_SUCH_HOST:
        case REASON_LOOKUP_FAILED:
        case REASON_REDIRECTED:
                return address_field(alert, "smtp_host");
        case REASON_BAD_CERTIFICATE: /* its subject is a host that the certificate is not for */
                return text_is_set(reason->subject) ? address_field(alert, "smtp_host") : NULL;
        case REASON_CONNECTION_REFUSED:
        case REASON_WRONG_ANSWER: /* another protocol */
                return address_field(alert, "smtp_port");
        case REASON_HTTP_STATUS:
                return field_of_status(reason->status, alert);
        default:
                return NULL;
        }
}

void reason_blame_alert(Reason *reason, const Alert *alert) {
        if (!reason->field)
                reason->field = g_strdup(field_of_kind(reason, alert));
        if (reason->kind == REASON_NO_SUCH_HOST && reason->field)
                reason->fault = FAULT_SETTINGS;
}

/* If a hint proposes a value, the subject has it. */
static char *sentence_without_hint(const Reason *reason) {
        const bool proposes = reason->fault == FAULT_SETTINGS && reason->field && reason->subject;
        g_autofree char *value = proposes ? g_strconcat("the new value is ", reason->subject, NULL) : NULL;
        Reason plain = *reason;

        plain.hint = value;
        return reason_to_phrase(&plain);
}

static Reason *brief_with_text(const Reason *reason, const char *text) {
        g_autofree char *field =
                        reason->field ? g_strcanon(g_strdup(reason->field), G_CSET_a_2_z G_CSET_DIGITS, '_')
                                      : NULL;
        g_autofree char *cut = text_is_set(text) ? text_clean(text, BRIEF_TEXT_MAX_BYTES) : NULL;

        return reason_copy(&(Reason){ .kind = reason->kind,
                        .fault = reason_fault(reason),
                        .status = reason->status,
                        .field = field,
                        .text = cut });
}

Reason *reason_brief(const Reason *reason) {
        g_autofree char *text = text_is_set(reason->hint) ? sentence_without_hint(reason) : NULL;

        return brief_with_text(reason, text);
}

Reason *reason_received(const Reason *reason) {
        return reason ? brief_with_text(reason, reason->text) : NULL;
}

Reason *answer_reason(const Alert *alert, const char *answer, const Reason *reason) {
        Reason *whole = reason_copy(reason ?: &(Reason){});

        reason_blame_alert(whole, alert); /* former/reasons.h does not know the alert */
        whole->fault = reason_fault(whole);
        g_clear_pointer(&whole->subject, g_free);
        g_free(whole->text);
        whole->text = g_strdup(answer_fact(answer, reason));
        return whole;
}

const char *answer_fact(const char *answer, const Reason *reason) {
        return reason && text_is_set(reason->text) ? reason->text : answer ?: "";
}

char *answer_for_form(const char *answer, const Reason *reason) {
        g_autofree char *label = NULL;

        if (!reason || !text_is_set(reason->field))
                return g_strdup(answer_fact(answer, reason));
        label = form_label(&alert_type, reason->field);
        return g_strdup_printf("%s; check \"%s\"", answer_fact(answer, reason), label);
}
