/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "cluster/edited-fields.h"

#include <assert.h>
#include <string.h>

#include "base/list.h"
#include "base/text.h"
#include "config/diff.h"
#include "config/discreet.h"
#include "model/form-words.h"
#include "model/setting.h"

#define TEXT_MAX_CHARS 100 /* of one value or entry */
#define CONTEXT_CHARS 20   /* before the first difference of two long texts */
#define KEPT_ENTRIES_MAX 4 /* if an edit keeps more entries of a list, "…" replaces them */

static const Field edited_field_fields[] = {
        FIELD(EditedField, field, FIELD_STRING),
        FIELD(EditedField, label, FIELD_STRING),
        FIELD(EditedField, from, FIELD_STRING),
        FIELD(EditedField, to, FIELD_STRING),
        FIELD(EditedField, lost, FIELD_STRV),
};
const ObjectType edited_field_type = OBJECT_TYPE(EditedField, "edited field", edited_field_fields);

/* The object before or after the edit. */
typedef struct Side {
        const Value *value;
        const ObjectType *type;
        const void *object;
} Side;

static bool is_one_of(const Difference *difference, const char *const *fields) {
        return g_strv_contains(fields, difference_field(difference));
}

/* Users give one of these options to add a value, and would not notice that the previous one is gone. */
static bool holds_recipients_or_conditions(const Difference *difference) {
        return is_one_of(difference, (const char *const[]){ "smtp_to", SETTING_TO, "alert_ids", "conditions",
                                                     "json", "json_comparisons", "dns_answers", "body_match",
                                                     "body_regex", "match", NULL });
}

/* ---- the entries of a field ---- */

static bool is_of_page_items(const Difference *difference) {
        const ObjectType *item = difference->field->object;

        return item == &page_group_type || item == &page_label_type || item == &page_link_type ||
               item == &page_degrader_type;
}

static bool is_list(const Difference *difference) {
        return difference->setting ? g_str_equal(difference->setting, SETTING_TO)
                                   : difference->field->type == FIELD_STRV || is_of_page_items(difference);
}

/* For any other field, the texts of the Difference will do. */
static bool is_readable_text(const Difference *difference, const Side *side) {
        const Field *field = difference->field;
        const Setting *setting =
                        difference->setting ? alert_setting(side->object, difference->setting) : NULL;

        if (difference->setting)
                return !setting || setting->is_public;
        if (is_of_page_items(difference))
                return true;
        return (field->type == FIELD_STRING || field->type == FIELD_STRV) && !(field->flags & FIELD_SECRET);
}

static const char *check_name_of(const Value *value, const char *reference) {
        const Check *check = value_check(value, reference);

        return check ? check->name : reference;
}

/* A list may refer to an object by its ID or by its name. */
static const char *name_of(const Value *value, const Difference *difference, const char *entry) {
        const Alert *alert = difference->field->flags & FIELD_ALERTS ? value_alert(value, entry) : NULL;

        if (difference->field->flags & FIELD_NODES)
                return value_node_name(value, entry);
        if (is_one_of(difference, (const char *const[]){ "checks", "depends_on", "via", NULL }))
                return check_name_of(value, entry);
        return alert ? alert->name : entry;
}

/* Each member of a group is an entry, such as "Shop=cart", so that a large group shows only what has
 * changed. */
static void add_group(GPtrArray *entries, const Value *value, const PageGroup *group) {
        const unsigned n_before = entries->len;

        for (char **check = group->checks; check && *check; check++)
                g_ptr_array_add(entries, g_strconcat(group->name, "=", check_name_of(value, *check), NULL));
        for (char **tag = group->tags; tag && *tag; tag++)
                g_ptr_array_add(entries, g_strconcat(group->name, "=tag ", *tag, NULL));
        if (entries->len == n_before)
                g_ptr_array_add(entries, g_strconcat(group->name, "=", NULL));
}

static void add_page_items(
                GPtrArray *entries, const Value *value, const Page *page, const ObjectType *type) {
        if (type == &page_group_type) {
                FOREACH (const PageGroup, group, page->groups)
                        add_group(entries, value, group);
        } else if (type == &page_label_type) {
                FOREACH (const PageLabel, label, page->labels)
                        g_ptr_array_add(entries, g_strconcat(check_name_of(value, label->check), "=",
                                                                 label->label, NULL));
        } else if (type == &page_degrader_type) {
                FOREACH (const PageDegrader, degrader, page->degraded_by)
                        g_ptr_array_add(entries, g_strconcat(check_name_of(value, degrader->check), "=",
                                                                 check_name_of(value, degrader->by), NULL));
        } else {
                FOREACH (const PageLink, link, page->links)
                        g_ptr_array_add(entries, g_strconcat(link->text, "=", link->url, NULL));
        }
}

/* A text counts as a list with one entry. The caller frees the list. */
static char **entries_of(const Difference *difference, const Side *side) {
        const Field *field = difference->field;
        const void *holder = side->object;
        GPtrArray *entries = g_ptr_array_new();

        if (difference->setting) {
                holder = alert_setting(side->object, difference->setting);
                field = holder ? setting_field(holder) : NULL;
        }
        if (is_of_page_items(difference))
                add_page_items(entries, side->value, side->object, difference->field->object);
        else if (holder && field->type == FIELD_STRV)
                for (char **entry = *FIELD_AT(char **const, field, holder); entry && *entry; entry++)
                        g_ptr_array_add(entries, g_strdup(name_of(side->value, difference, *entry)));
        else if (holder && !object_field_is_empty(field, holder))
                g_ptr_array_add(entries, g_strdup(name_of(side->value, difference,
                                                         *FIELD_AT(char *const, field, holder))));
        g_ptr_array_add(entries, NULL);
        return (char **) g_ptr_array_free(entries, FALSE);
}

/* ---- texts ---- */

static char *shown_entry(const Difference *difference, const Side *side, const char *entry) {
        g_autofree char *discreet = discreet_text(side->type, difference->field, side->object, entry);

        return difference_shorten(discreet, TEXT_MAX_CHARS);
}

/* "[…, ann@example.com]" */
static char *list_text(const Difference *difference, const Side *side, char **entries, char **others) {
        g_autoptr(GString) text = g_string_new(NULL);
        size_t n_kept = 0;

        for (char **entry = entries; *entry; entry++)
                n_kept += g_strv_contains((const char *const *) others, *entry);
        if (n_kept > KEPT_ENTRIES_MAX)
                g_string_append(text, "…");
        for (char **entry = entries; *entry; entry++) {
                g_autofree char *shown = NULL;

                if (n_kept > KEPT_ENTRIES_MAX && g_strv_contains((const char *const *) others, *entry))
                        continue;
                shown = shown_entry(difference, side, *entry);
                g_string_append_printf(text, "%s%s", text->len > 0 ? ", " : "", shown);
        }
        return g_strdup_printf("[%s]", text->str);
}

/* A long text is shown from shortly before the place at which it differs from the other one. */
static char *quoted_text(const char *text, const char *other) {
        g_autofree char *shown = NULL;
        const char *start = text;
        glong n_same = 0;

        for (const char *p = text, *q = other; *p && g_utf8_get_char(p) == g_utf8_get_char(q); n_same++) {
                p = g_utf8_next_char(p);
                q = g_utf8_next_char(q);
        }
        if (n_same > TEXT_MAX_CHARS - CONTEXT_CHARS)
                start = g_utf8_offset_to_pointer(text, n_same - CONTEXT_CHARS);
        shown = difference_shorten(start, TEXT_MAX_CHARS);
        return g_strdup_printf("\"%s%s\"", start > text ? "…" : "", shown);
}

static char *empty_text(const Field *field) {
        return field->standard ? g_strconcat(field->standard, " (default)", NULL) : g_strdup("(none)");
}

/* plain: the text that the Difference has for this side */
static char *side_text(
                const Difference *difference, const Side *side, const Side *other, const char *plain) {
        const Field *field = difference->field;
        const bool may_be_unset =
                        !difference->setting && field->type != FIELD_BOOL && field->type != FIELD_ENUM;
        g_auto(GStrv) entries = NULL, others = NULL;
        g_autofree char *text = NULL, *other_text = NULL;

        if (may_be_unset && object_field_is_empty(field, side->object))
                return empty_text(field);
        if (!is_readable_text(difference, side))
                return g_strdup(plain);
        if (field->flags & FIELD_FILE || is_one_of(difference, (const char *const[]){ "logo", NULL }))
                return g_strdup("(a file)");

        entries = entries_of(difference, side);
        others = is_readable_text(difference, other) ? entries_of(difference, other) : g_new0(char *, 1);
        if (!*entries)
                return g_strdup(plain);
        if (is_list(difference))
                return list_text(difference, side, entries, others);
        text = discreet_text(side->type, field, side->object, *entries);
        other_text = discreet_text(other->type, field, other->object, *others ?: "");
        return quoted_text(text, other_text);
}

static char **lost_entries(const Difference *difference, const Side *old, const Side *new) {
        g_auto(GStrv) before = entries_of(difference, old), after = entries_of(difference, new);
        g_autoptr(GStrvBuilder) lost = g_strv_builder_new();

        for (char **entry = before; *entry; entry++) {
                g_autofree char *shown = NULL;

                if (strv_has(after, *entry))
                        continue;
                shown = is_readable_text(difference, old) ? shown_entry(difference, old, *entry)
                                                          : g_strdup("***");
                g_strv_builder_add(lost, shown);
        }
        return g_strv_builder_end(lost);
}

/* ---- the comparison ---- */

static GPtrArray *compare(const DocumentList *list, const Side *old, const Side *new) {
        GPtrArray *edited = g_ptr_array_new_with_free_func(edited_field_free_item);
        g_autoptr(GPtrArray) differences =
                        old->object && new->object ? object_diff(list, old->object, new->object) : NULL;
        const bool has_form = new->type == &check_type || new->type == &alert_type;

        FOREACH (const Difference, difference, differences) {
                EditedField *row;

                if (new->type == &page_type && g_str_equal(difference->field->name, "badges"))
                        continue; /* the daemon derives them from the labels */
                row = edited_field_new();
                row->field = g_strdup(difference_field(difference));
                row->label = form_label(
                                has_form ? new->type : NULL, /* users enter comparisons among the values */
                                g_str_equal(row->field, "json_comparisons") ? "json" : row->field);
                row->from = side_text(difference, old, new, difference->from);
                row->to = side_text(difference, new, old, difference->to);
                if (holds_recipients_or_conditions(difference))
                        row->lost = lost_entries(difference, old, new);
                g_ptr_array_add(edited, row);
        }
        return edited;
}

GPtrArray *edited_fields_find(const Value *before, const Value *after, const char *kind, const char *id) {
        _cleanup_(document_freep) Document *old = NULL, *new = NULL;
        const DocumentList *list;

        assert(before);
        assert(after);
        assert(kind);

        list = document_list_of(kind);
        if (list)
                return compare(list,
                                &(Side){ before, list->type,
                                                value_object(before, record_kind_of(list->type), id) },
                                &(Side){ after, list->type,
                                                value_object(after, record_kind_of(list->type), id) });

        old = value_settings(before);
        new = value_settings(after);
        return compare(/* list= */ NULL, &(Side){ before, &document_type, old },
                        &(Side){ after, &document_type, new });
}
