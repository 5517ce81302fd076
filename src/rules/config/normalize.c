/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/normalize.h"

#include <string.h>

#include "base/file-text.h"
#include "base/text.h"
#include "config/connection-string.h"
#include "config/diagnostic.h"
#include "config/host.h"
#include "config/spelling.h"
#include "model/document-list.h"
#include "model/kinds.h"

static void replace(char **text, char *new_consumed) {
        g_free(*text);
        *text = new_consumed;
}

static void respell(char **text, char *(*spelling)(const char *text)) {
        if (*text)
                replace(text, spelling(*text));
}

/* ---- checks ---- */

static void add_port(Check *check, uint16_t port) {
        char *address = host_with_port(check->target, port);

        if (address)
                replace(&check->target, address);
}

/* A TLS server has a usual port. Other targets do not. */
static void add_tls_port(Check *check) {
        static const uint16_t ports[_STARTTLS_MAX] = {
                [STARTTLS_NONE] = 443,
                [STARTTLS_SMTP] = 25,
                [STARTTLS_IMAP] = 143,
                [STARTTLS_POP3] = 110,
                [STARTTLS_LDAP] = 389,
                [STARTTLS_POSTGRES] = 5432,
        };

        if (check->type != CHECK_TLS || !check->target || ports[check->starttls] == 0)
                return;
        add_port(check, ports[check->starttls]);
}

static void add_default_port(Check *check) {
        const CheckKindInfo *kind = &check_kinds[check->type];

        if (!check->target || kind->port == 0)
                return;
        add_port(check, kind->tls_port > 0 && check_begins_with_tls(check) ? kind->tls_port : kind->port);
}

/* Validation rejects these, so trimming changes no stored value. */
static bool has_stray_blanks(const char *lines) {
        return strchr(lines, '\r') || strspn(lines, " \t") > 0 || strstr(lines, "\n ") ||
               strstr(lines, "\n\t");
}

static void normalize_check(Check *check) {
        add_tls_port(check);
        (void) check_split_target(check);
        add_default_port(check);
        respell(&check->expect_status, spelling_of_statuses);
        if (check->method)
                replace(&check->method, g_ascii_strup(check->method, -1));
        if (check->secret_headers && has_stray_blanks(check->secret_headers))
                file_text_trim(check->secret_headers);
}

/* ---- alerts ---- */

/* "Ops <ops@example.com>". Only the sender keeps its name. */
static void drop_display_name(char **address) {
        Alert split = { .smtp_from = *address };
        const char *open = strrchr(*address, '<');

        /* "a@example.com, B <b@example.com>" is a list, not a name */
        if (open && **address != '"' && memchr(*address, '@', (size_t) (open - *address)))
                return;
        alert_split_sender(&split);
        *address = split.smtp_from;
        g_free(split.smtp_from_name);
}

/* Reminders are stored as text, and always with the short units. */
static void shorten_units(char **duration) {
        usec_t usec;

        if ((*duration)[strspn(*duration, G_CSET_DIGITS "+.dhms")] &&
                        usec_from_duration(*duration, &usec) >= 0)
                replace(duration, usec_to_duration(usec));
}

void alert_normalize_times(Alert *alert) {
        respell(&alert->hours, spelling_of_schedule);
        respell(&alert->time_zone, spelling_of_zone);
}

static void normalize_alert(Alert *alert) {
        g_auto(GStrv) typed = alert->remind;

        alert->remind = typed ? spelling_of_durations(typed) : NULL;
        alert_normalize_times(alert);
        alert_split_sender(alert);
        for (char **p = alert->smtp_to; p && *p; p++)
                drop_display_name(p);
        for (char **p = alert->remind; p && *p; p++)
                shorten_units(p);
}

/* ---- any object ---- */

void object_normalize(const ObjectType *type, void *object) {
        for (const Field *field = type->fields; field < type->fields + type->n_fields; field++)
                if (field->flags & FIELD_SCHEDULE && *FIELD_AT(char *, field, object)) {
                        char **schedule = FIELD_AT(char *, field, object);

                        (void) g_strdelimit(*schedule, "\t", ' '); /* as in a crontab */
                        respell(schedule, spelling_of_schedule);
                }

        if (type == &check_type)
                normalize_check(object);
        else if (type == &alert_type)
                normalize_alert(object);
        else if (type == &page_type)
                respell(&((Page *) object)->time_zone, spelling_of_zone);
}

static void split_targets(Document *document, GPtrArray *warnings) {
        FOREACH (Check, check, document->checks) {
                const char *warning = check_split_target(check);

                if (warning && warnings)
                        g_ptr_array_add(warnings,
                                        diagnostic_new(0, 0, /* field= */ NULL,
                                                        g_strdup_printf("check %s: %s", check->name ?: "",
                                                                        warning)));
        }
}

void document_normalize(Document *document, GPtrArray *warnings) {
        split_targets(document, warnings);
        for (const DocumentList *list = document_lists; list < document_lists + DOCUMENT_N_LISTS; list++) {
                const GPtrArray *objects = document_list_get(list, document);

                FOREACH (void, object, objects)
                        object_normalize(list->type, object);
        }
}
