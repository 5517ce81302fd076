/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/remedy.h"

#include <assert.h>
#include <string.h>

#include "base/limits.h"
#include "base/text.h"
#include "model/document.h"

typedef struct ActionInfo {
        const char *name;
        const char *command;
        const char *placeholder; /* for a missing subject; NULL: the command takes none */
        const ObjectType *edits;
} ActionInfo;

static const ActionInfo actions[_REMEDY_ACTION_MAX] = {
        [REMEDY_NONE] = { "none" },
        [REMEDY_ADD_CHECK] = { "add-check", "quctl check add", "URL" },
        [REMEDY_EDIT_CHECK] = { "edit-check", "quctl check edit", "CHECK", &check_type },
        [REMEDY_ENABLE_CHECK] = { "enable-check", "quctl check enable", "CHECK" },
        [REMEDY_EXPLAIN_CHECK] = { "explain-check", "quctl why", "CHECK" },
        [REMEDY_ACKNOWLEDGE] = { "acknowledge", "quctl ack", "CHECK" },
        [REMEDY_ADD_ALERT] = { "add-alert", "quctl alert add" },
        [REMEDY_EDIT_ALERT] = { "edit-alert", "quctl alert edit", "ALERT", &alert_type },
        [REMEDY_ENABLE_ALERT] = { "enable-alert", "quctl alert enable", "ALERT" },
        [REMEDY_TEST_ALERT] = { "test-alert", "quctl alert test", "ALERT" },
        [REMEDY_EDIT_WINDOW] = { "edit-window", "quctl maintenance edit", "WINDOW", &maintenance_type },
        [REMEDY_REMOVE_WINDOW] = { "remove-window", "quctl maintenance remove", "WINDOW" },
        [REMEDY_EDIT_PAGE] = { "edit-page", "quctl page edit", "PAGE", &page_type },
        [REMEDY_INVITE_NODE] = { "invite-node", "quctl node invite" },
        [REMEDY_EDIT_NODE] = { "edit-node", "quctl node edit", "NODE", &peer_type },
        [REMEDY_REPLACE_NODE] = { "replace-node", "quctl node replace", "NODE" },
        [REMEDY_REMOVE_NODE] = { "remove-node", "quctl node remove", "NODE" },
        [REMEDY_RESET_NODE] = { "reset-node", "quctl node reset" },
        [REMEDY_RESOLVE_NOTE] = { "resolve-note", "quctl note add Resolved. --status resolved --thread",
                        "ID" },
        [REMEDY_PREVIEW_CONFIG] = { "preview-config", "quctl config diff", "FILE" },
        [REMEDY_EDIT_CLUSTER] = { "edit-cluster", "quctl cluster edit", NULL, &document_type },
        [REMEDY_DIAGNOSE] = { "diagnose", "quctl doctor" },
        [REMEDY_SHOW_LOG] = { "show-log", "journalctl -u", "quptime" },
};
DEFINE_STRTAB_OF(remedy_action, RemedyAction, actions);

/* The commands for pages and windows have their own options, which the tables of fields do not know. */
static const struct {
        const ObjectType *type;
        const char *field, *option, *placeholder;
} own_options[] = {
        { &page_type, "labels", "label", "CHECK=TEXT" },
        { &page_type, "groups", "group", "NAME=LIST" },
        { &page_type, "links", "link", "TEXT=URL" },
        { &page_type, "words", "words", "FILE" },
        { &maintenance_type, "start", "at", "TIME" },
        { &maintenance_type, "duration", "for", "DURATION" },
};

static const Field remedy_fields[] = {
        FIELD(Remedy, action, FIELD_ENUM, .names = &remedy_action_table,
                        .newer = offsetof(Remedy, newer_action), .flags = FIELD_KEEP_EMPTY),
        FIELD(Remedy, subject, FIELD_STRING, .max = TARGET_MAX_BYTES),
        FIELD(Remedy, field, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(Remedy, value, FIELD_STRING, .max = TARGET_MAX_BYTES),
        FIELD(Remedy, clears, FIELD_BOOL),
        FIELD_AS("secret", Remedy, is_secret, FIELD_BOOL),
};
const ObjectType remedy_type = OBJECT_TYPE(Remedy, "remedy", remedy_fields);

/* NULL also for a field of a preset. */
static const Field *edited_field(const Remedy *remedy) {
        return object_field(actions[remedy->action].edits, remedy->field);
}

Remedy *remedy_of(RemedyAction action, const char *subject) {
        Remedy *remedy = remedy_new();

        assert(action < _REMEDY_ACTION_MAX);

        remedy->action = action;
        remedy->subject = g_strdup(subject);
        return remedy;
}

Remedy *remedy_of_edit(RemedyAction action, const char *subject, const char *field, const char *value) {
        Remedy *remedy = remedy_of(action, subject);
        const Field *known;

        assert(actions[action].edits);

        remedy->field = g_strdup(field);
        remedy->value = g_strdup(value);
        remedy->clears = value && !*value;
        known = field ? edited_field(remedy) : NULL;
        remedy->is_secret = known && known->flags & FIELD_SECRET && !(known->flags & FIELD_FILE);
        assert(!(remedy->is_secret && text_is_set(value)));
        return remedy;
}

bool remedy_needs_quorum(const Remedy *remedy) {
        switch (remedy ? remedy->action : REMEDY_NONE) {
        case REMEDY_NONE:
        case REMEDY_EXPLAIN_CHECK:
        case REMEDY_RESET_NODE:
        case REMEDY_PREVIEW_CONFIG:
        case REMEDY_DIAGNOSE:
        case REMEDY_SHOW_LOG:
                return false;
        default:
                return true;
        }
}

const char *remedy_advise_change(bool has_quorum, const char *advice) {
        return has_quorum ? advice : "restore the quorum first; see \"man quptime-recovery\"";
}

RemedyAction remedy_action_to_edit(const char *type_name) {
        for (RemedyAction action = 0; action < _REMEDY_ACTION_MAX; action++)
                if (actions[action].edits && g_strcmp0(actions[action].edits->name, type_name) == 0)
                        return action;
        return REMEDY_NONE;
}

/* Appends " --option", and returns the word that stands for its value. */
static const char *append_option_name(GString *command, const Remedy *remedy, const Field *field) {
        const char *option = field && field->option ? field->option : remedy->field;
        const char *placeholder = field && field->value ? field->value : "VALUE";
        g_autofree char *dashed = NULL;

        for (size_t i = 0; i < G_N_ELEMENTS(own_options); i++)
                if (own_options[i].type == actions[remedy->action].edits &&
                                g_str_equal(own_options[i].field, remedy->field)) {
                        option = own_options[i].option;
                        placeholder = own_options[i].placeholder;
                }
        /* The field may come from another node, so nothing in it may mean something to a shell. */
        dashed = g_strcanon(g_strdup(option), G_CSET_a_2_z G_CSET_DIGITS, '-');
        g_string_append_printf(command, " --%s", dashed);
        return placeholder;
}

char *remedy_to_option(const Remedy *remedy) {
        GString *option = g_string_new(NULL);

        assert(actions[remedy->action].edits && text_is_set(remedy->field));

        (void) append_option_name(option, remedy, edited_field(remedy));
        return g_strchug(g_string_free(option, /* free_segment= */ FALSE));
}

static void append_option(GString *command, const Remedy *remedy) {
        const Field *field = edited_field(remedy);
        const char *placeholder = append_option_name(command, remedy, field);
        g_autofree char *word = text_shell_word(remedy->value ?: "");

        if (field && field->type == FIELD_BOOL) {
                if (remedy->clears || g_str_equal(word, "false"))
                        g_string_append(command, "=false");
                else if (field->value)
                        g_string_append(command, "=true");
        } else if (remedy->clears)
                g_string_append(command, " ''");
        else if (remedy->is_secret)
                g_string_append(command, "-file -");
        else if (text_is_set(remedy->value))
                g_string_append_printf(command, "%c%s", *remedy->value == '-' ? '=' : ' ', word);
        else
                g_string_append_printf(command, " %.*s", (int) strcspn(placeholder, ",|"), placeholder);
}

char *remedy_to_command(const Remedy *remedy) {
        g_autofree char *subject = NULL;
        const ActionInfo *action;
        bool looks_like_option;
        GString *command;

        if (!remedy || remedy->action == REMEDY_NONE)
                return NULL;

        action = &actions[remedy->action];
        if (action->placeholder)
                subject = text_shell_word(
                                text_is_set(remedy->subject) ? remedy->subject : action->placeholder);
        looks_like_option = subject && remedy->subject && *remedy->subject == '-';

        command = g_string_new(action->command);
        if (subject && !looks_like_option)
                g_string_append_printf(command, " %s", subject);
        if (action->edits && text_is_set(remedy->field))
                append_option(command, remedy);
        else if (action->edits)
                g_string_append(command, " --help"); /* it lists the settings */
        if (looks_like_option)
                g_string_append_printf(command, " -- %s", subject);
        return g_string_free(command, /* free_segment= */ FALSE);
}
