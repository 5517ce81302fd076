/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "ctl/fields.h"

#include <assert.h>
#include <limits.h>
#include <string.h>

#include "base/limits.h"
#include "ctl/beat-token.h"
#include "model/alert.h"
#include "model/check.h"

static const Flag dry_run_flag = {
        .name = FLAG_DRY_RUN,
        .type = FLAG_BOOL,
        .help = "Probe once on each node and save nothing; a POST is really sent",
};

static const Flag check_yes_flag = {
        .name = FLAG_YES,
        .letter = 'y',
        .type = FLAG_BOOL,
        .help = "Do not ask if a pipeline will undo the edit",
};

static const Flag alert_edit_flags[] = {
        { .name = FLAG_RELOAD_PRESET,
                .type = FLAG_BOOL,
                .help = "Use the version of the preset that this node has" },
        ALERT_CHANGE_FLAGS,
};

static char *dashed_name(const Field *field) {
        return g_strdelimit(g_strdup(field->name), "_", '-');
}

static FlagType type_of(const Field *field) {
        switch (field->type) {
        case FIELD_BOOL:
                return FLAG_BOOL;
        case FIELD_UINT:
                return FLAG_NUMBER;
        case FIELD_STRV:
                return FLAG_LIST;
        default:
                return FLAG_TEXT; /* the daemon validates the value */
        }
}

static void add_file(GArray *flags, const Flag *of) {
        const Flag flag = {
                .name = g_strconcat(of->name, "-file", NULL),
                .alias = of->alias ? g_strconcat(of->alias, "-file", NULL) : NULL,
                .type = FLAG_TEXT,
                .value = "FILE",
                .max = PATH_MAX,
                .file_of = of->name,
                .help = g_strdup_printf("Read --%s from a file (-: standard input)", of->name),
        };

        g_array_append_val(flags, flag);
}

static void add_credential(GArray *flags, const Flag *of) {
        const Flag flag = {
                .name = g_strconcat(of->name, "-credential", NULL),
                .alias = of->alias ? g_strconcat(of->alias, "-credential", NULL) : NULL,
                .type = FLAG_TEXT,
                .value = "NAME",
                .field = of->field,
                .stands_for = of->name,
                .help = g_strdup_printf("Read --%s from a systemd credential", of->name),
        };

        g_array_append_val(flags, flag);
}

/* With a repeated --body-match, a check would silently test less than the user meant. */
static bool is_probe_text(const Field *field) {
        return field->type == FIELD_STRING && field->kinds && !(field->flags & FIELD_REPEATED) &&
               field == object_field(&check_type, field->name);
}

/* The option that needs this secret, or NULL. */
static const char *login_of(const Field *field) {
        if (field == object_field(&alert_type, "oauth_secret") ||
                        field == object_field(&check_type, "oauth_secret"))
                return "oauth-url";
        if (field == object_field(&check_type, "login_data"))
                return "login-url";
        return g_str_has_suffix(field->name, "password") ? "user" : NULL;
}

static void add_field(GArray *flags, const Field *field, bool is_new) {
        const bool is_file = field->flags & FIELD_FILE,
                   is_secret = field->flags & (FIELD_SECRET | FIELD_PROXY) && !is_file;
        const Flag flag = {
                .name = field->option ?: dashed_name(field),
                .alias = field->option ? dashed_name(field) : field->alias,
                .type = type_of(field),
                .bits = (is_new && field->flags & FIELD_NEEDED ? FLAG_REQUIRED : 0) |
                        (field->flags & FIELD_REPEATED ? FLAG_REPEATED : 0) | (is_secret ? FLAG_SECRET : 0) |
                        (field->flags & FIELD_NODES ? FLAG_NODES : 0) | (is_file ? FLAG_FILE : 0) |
                        (field->flags & FIELD_ALERTS ? FLAG_ALERTS : 0) |
                        (is_probe_text(field) ? FLAG_ONCE : 0),
                .value = field->value,
                .names = field->names,
                .standard = is_new ? field->standard : NULL,
                .field = field->name,
                .asked_with = is_new ? login_of(field) : NULL,
                .max = field->type == FIELD_STRING ? field->max : 0,
                .help = field->help,
        };

        g_array_append_val(flags, flag);
        if (is_secret || field->flags & FIELD_TEXT)
                add_file(flags, &flag);
        if (field->flags & FIELD_CREDENTIAL)
                add_credential(flags, &flag);
}

static bool is_twin(const ObjectType *type, const Field *field) {
        for (size_t i = 0; i < type->n_fields; i++)
                if (g_strcmp0(type->fields[i].twin, field->name) == 0)
                        return true;
        return false;
}

static bool is_interval_of_job(const Field *field, const char *kind) {
        return field == object_field(&check_type, "interval") &&
               g_strcmp0(kind, check_kind_to_string(CHECK_BEAT)) == 0;
}

/* It comes last, because other monitors call the period of a job its interval. */
static void add_interval_of_job(GArray *flags) {
        Flag *flag;

        add_field(flags, object_field(&check_type, "interval"), /* is_new= */ false);
        flag = &g_array_index(flags, Flag, flags->len - 1);
        flag->help = "Has no effect; use --every";
}

const Flag *flags_from_fields(const ObjectType *type, const char *kind) {
        GArray *flags = g_array_new(/* zero_terminated= */ TRUE, /* clear= */ FALSE, sizeof(Flag));

        assert(type);

        for (size_t i = 0; i < type->n_fields; i++) {
                const Field *field = &type->fields[i];

                if (is_interval_of_job(field, kind))
                        continue;
                if (field->help && (kind ? field_is_of_kind(field, kind) && !(field->flags & FIELD_WORD)
                                         : !is_twin(type, field)))
                        add_field(flags, field, /* is_new= */ kind);
        }
        if (type == &check_type && (!kind || g_str_equal(kind, check_kind_to_string(CHECK_BEAT))))
                g_array_append_vals(flags, beat_token_flags, G_N_ELEMENTS(beat_token_flags));
        if (type == &check_type && g_strcmp0(kind, check_kind_to_string(CHECK_BEAT)) != 0)
                g_array_append_vals(flags, &dry_run_flag, 1);
        else if (type == &check_type)
                add_interval_of_job(flags);
        if (!kind && type == &check_type)
                g_array_append_vals(flags, &check_yes_flag, 1);
        if (!kind && object_field(type, "preset"))
                g_array_append_vals(flags, alert_edit_flags, G_N_ELEMENTS(alert_edit_flags));
        return (const Flag *) g_array_free(flags, /* free_segment= */ FALSE);
}
