/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/zones.h"

#include <errno.h>

#include "base/calendar.h"
#include "base/text.h"
#include "base/zone.h"
#include "model/document-list.h"

/* ---- the rules ---- */

static Diagnostic *text_problem(const char *field, const char *text) {
        const char *ambiguity = zone_ambiguity(text);

        return ambiguity ? diagnostic_new(0, 0, field, g_strdup(ambiguity)) : NULL;
}

/* Windows and the hours of alerts cannot even be stored without a zone. */
static Diagnostic *job_problem(const char *schedule) {
        if (!calendar_lacks_zone(schedule))
                return NULL;
        return diagnostic_new(0, 0, "schedule",
                        g_strdup_printf("the time zone is missing; use \"%s UTC\", or the zone of the job's "
                                        "host, such as Europe/Berlin",
                                        schedule));
}

/* NULL: the type has no such field, or the field is empty or unchanged. */
static const char *new_text(const ObjectType *type, const char *name, const void *object, const void *base) {
        const Field *field = object_field(type, name);

        if (!field || object_field_is_empty(field, object) ||
                        (base && object_field_equal(field, object, base)))
                return NULL;
        return *FIELD_AT(char *const, field, object);
}

int object_validate_zones(
                const ObjectType *type, const void *object, const void *base, Diagnostic **reterr) {
        static const char *const names[] = { "schedule", "hours", "time_zone" };
        Diagnostic *problem =
                        type == &check_type ? job_problem(new_text(type, "schedule", object, base)) : NULL;

        for (size_t i = 0; !problem && i < G_N_ELEMENTS(names); i++)
                problem = text_problem(names[i], new_text(type, names[i], object, base));
        if (!problem)
                return 0;
        *reterr = problem;
        return -EINVAL;
}

GPtrArray *document_zone_problems(const Document *document, const Document *base) {
        GPtrArray *problems = diagnostic_list_new();

        for (const DocumentList *list = document_lists; list < document_lists + DOCUMENT_N_LISTS; list++) {
                g_autoptr(GHashTable) before = document_list_index(list, base ?: &(Document){});
                const GPtrArray *objects = document_list_get(list, document);

                for (unsigned i = 0; i < list_length(objects); i++) {
                        const void *object = objects->pdata[i];
                        const void *old = g_hash_table_lookup(before, document_list_id(list, object));
                        Diagnostic *problem;

                        if (object_validate_zones(list->type, object, old, &problem) >= 0)
                                continue;
                        diagnostic_prefix(problem, list->name, i);
                        g_ptr_array_add(problems, problem);
                }
        }
        return problems;
}

/* ---- the two spellings ---- */

static bool appends_utc(const char *longer, const char *shorter) {
        g_autofree char *appended = g_strconcat(shorter, " UTC", NULL);
        _cleanup_(calendar_freep) Calendar *calendar = NULL;

        return g_str_equal(longer, appended) &&
               calendar_new(longer, &calendar, /* reterr_message= */ NULL) >= 0;
}

static void keep_schedule(Check *check, const Check *base) {
        if (!base || !text_is_set(check->schedule) || !text_is_set(base->schedule))
                return;
        if (appends_utc(check->schedule, base->schedule) || appends_utc(base->schedule, check->schedule)) {
                g_free(check->schedule);
                check->schedule = g_strdup(base->schedule);
        }
}

void object_keep_schedule(const ObjectType *type, void *object, const void *base) {
        if (type == &check_type)
                keep_schedule(object, base);
}

void document_keep_schedules(Document *document, const Document *base) {
        g_autoptr(GHashTable) before = document_list_index(&document_lists[DOCUMENT_CHECKS], base);

        FOREACH (Check, check, document->checks)
                keep_schedule(check, g_hash_table_lookup(before, check->id ?: ""));
}
