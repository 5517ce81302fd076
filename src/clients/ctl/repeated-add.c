/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "ctl/repeated-add.h"

#include <string.h>

#include "base/text.h"
#include "config/normalize.h"
#include "config/secrets.h"
#include "config/zones.h"
#include "ctl/call.h"
#include "ctl/check-trial.h"
#include "ctl/fields.h"
#include "ctl/output.h"
#include "ctl/verbs.h"
#include "model/document-list.h"
#include "model/setting.h"
#include "wire/codec.h"

typedef struct Family {
        const char *add_method, *list_method;
        const ObjectType *type;
        const char *noun; /* in commands */
} Family;

static const Family families[] = {
        { "AddCheck", /* list_method= */ NULL, &check_type, "check" },
        { "AddAlert", "ListAlerts", &alert_type, "alert" },
        { "AddPage", "ListPages", &page_type, "page" },
        { "AddWindow", "ListWindows", &maintenance_type, "maintenance" },
};

typedef struct Repeat {
        Client *client;
        const Verb *verb, *edit;
        const Arguments *typed;
        const Family *family;
        const char *name;
        size_t first_word; /* after the name */
        GPtrArray *rows;
        const void *existing; /* one of the rows, or NULL */
        GString *options;     /* of the edit */
} Repeat;

static void repeat_done(Repeat *repeat) {
        g_clear_pointer(&repeat->rows, g_ptr_array_unref);
        if (repeat->options)
                g_string_free(repeat->options, /* free_segment= */ TRUE);
}

/* ---- the existing object ---- */

/* The advice is optional, so a failure only finds nothing. */
static void find_existing(Client *client, Repeat *repeat) {
        const DocumentList *list = document_list_of(repeat->family->type->name);
        _cleanup_(client_error_done) ClientError ignored = {};

        repeat->client = client;
        if (repeat->family->list_method)
                (void) client_read(client, repeat->family->list_method, &repeat->rows, &ignored);
        else
                (void) client_find_checks(client, repeat->name, &repeat->rows, &ignored);
        FOREACH (const void, row, repeat->rows)
                if (g_str_equal(document_list_label(list, row), repeat->name))
                        repeat->existing = row;
}

/* False if the verb adds nothing by name. */
static bool repeat_init(Repeat *repeat, const Context *context) {
        const Verb *verb = context->verb;
        const bool has_name_word =
                        g_str_has_prefix(verb->args ?: "", "NAME") || verb->run == check_try_and_add;
        size_t n;

        for (size_t i = 0; i < G_N_ELEMENTS(families); i++)
                if (g_strcmp0(verb->method, families[i].add_method) == 0)
                        repeat->family = &families[i];
        if (!repeat->family || !context->typed)
                return false;

        repeat->verb = verb;
        repeat->edit = verb_find((char *[]){ (char *) repeat->family->noun, "edit", NULL }, &n);
        repeat->typed = context->typed;
        repeat->name = has_name_word ? arguments_word(repeat->typed, 0)
                                     : arguments_text(repeat->typed, "name");
        repeat->first_word = has_name_word;
        repeat->options = g_string_new(NULL);
        return repeat->name;
}

/* ---- what differs ---- */

typedef enum Comparison {
        COMPARISON_EQUAL,
        COMPARISON_DIFFERENT,
        COMPARISON_SECRET /* the value contains a login or a key, so it is not shown, and may be the same */
} Comparison;

/* Only the daemon knows the keys of the existing target. It does not compare logins. */
static bool has_same_keys(const Repeat *repeat, const Check *wanted) {
        const Check *existing = repeat->existing;
        g_autofree char *shown = check_target_masked(wanted),
                        *without_login = check_target_without_login(wanted);
        g_autofree char *json = client_target_query(wanted->target);
        _cleanup_(client_error_done) ClientError ignored = {};
        _cleanup_(answer_freep) Answer *answer = NULL;

        if (g_strcmp0(without_login, wanted->target) != 0 || g_strcmp0(shown, existing->target) != 0 ||
                        client_call(repeat->client, "QueryChecks", json, &answer, &ignored) < 0)
                return false;
        FOREACH (const CheckInfo, row, answer->checks)
                if (g_str_equal(row->check.id, existing->id))
                        return true;
        return false;
}

/* text or list: the typed value. A value that cannot be compared counts as different. */
static Comparison compare(const Repeat *repeat, const char *name, const char *text, char *const *list) {
        const ObjectType *type = repeat->family->type;
        const Setting *setting = type == &alert_type ? alert_setting(repeat->existing, name) : NULL;
        const Field *field = object_field(type, name);
        g_autoptr(GString) json = g_string_new("{");
        Comparison comparison = COMPARISON_DIFFERENT;
        void *wanted, *masked;

        if (setting || !field)
                return setting && text && g_strcmp0(setting->value, text) == 0 ? COMPARISON_EQUAL
                                                                               : COMPARISON_DIFFERENT;

        if (list)
                append_list(json, name, list);
        else
                append_field(json, name, text);
        g_string_append_c(json, '}');
        wanted = object_copy(type, repeat->existing);
        if (codec_update(type, json->str, json->len, wanted, /* ret_named= */ NULL,
                            /* reterr_text= */ NULL) >= 0) {
                object_normalize(type, wanted);
                object_keep_schedule(type, wanted, repeat->existing);
                if (object_field_equal(field, wanted, repeat->existing))
                        comparison = COMPARISON_EQUAL;
        }
        masked = object_copy(type, wanted);
        secret_mask(type, masked);
        if (!object_field_equal(field, wanted, masked))
                comparison = COMPARISON_SECRET;
        if (comparison == COMPARISON_SECRET && field == object_field(&check_type, "target") &&
                        has_same_keys(repeat, wanted))
                comparison = COMPARISON_EQUAL;
        (void) object_free(type, wanted);
        (void) object_free(type, masked);
        return comparison;
}

/* ---- the options of the edit ---- */

static void add_option(Repeat *repeat, const char *name, const char *value) {
        const bool is_stdin = g_str_equal(value, "-");
        g_autofree char *word = text_shell_word(value);

        g_string_append_printf(
                        repeat->options, " --%s%c%s", name, *value == '-' && !is_stdin ? '=' : ' ', word);
}

static void add_values(Repeat *repeat, const Flag *flag, const char *text, char *const *list) {
        const char *whole = text ?: "";
        g_auto(GStrv) lines = g_strsplit(whole, "\n", -1);
        g_autofree char *joined = list ? g_strjoinv(",", (char **) list) : NULL;

        if (flag->type == FLAG_BOOL)
                g_string_append_printf(repeat->options, " --%s%s", flag->name,
                                !arguments_bool(repeat->typed, flag->name) ? "=false"
                                : flag->value                              ? "=true"
                                                                           : "");
        else if (!(flag->bits & FLAG_REPEATED))
                add_option(repeat, flag->name, joined ?: whole);
        else
                for (char *const *value = list ?: lines; *value; value++)
                        add_option(repeat, flag->name, *value);
}

static void add_if_different(Repeat *repeat, const Flag *flag, const char *text, char *const *list) {
        const bool is_comparable = flag->field && !flag->stands_for && !(flag->bits & FLAG_FILE);
        const Comparison comparison =
                        is_comparable ? compare(repeat, flag->field, text, list) : COMPARISON_DIFFERENT;

        if (comparison == COMPARISON_SECRET)
                g_string_append_printf(repeat->options, " --%s %s", flag->name, flag->value);
        else if (comparison == COMPARISON_DIFFERENT)
                add_values(repeat, flag, text, list);
}

/* Whether the command has, or would ask for, the value of this secret. */
static bool sets_secret(const Repeat *repeat, const Flag *secret) {
        for (const Flag *flag = repeat->verb->flags; flag->name; flag++)
                if (g_strcmp0(flag->file_of ?: flag->stands_for, secret->name) == 0 &&
                                arguments_given(repeat->typed, flag->name))
                        return false; /* that option is repeated instead */
        return arguments_given(repeat->typed, secret->name) ||
               arguments_wants_value(repeat->typed, secret->name) || secret->bits & FLAG_REQUIRED ||
               (secret->asked_with && arguments_given(repeat->typed, secret->asked_with));
}

static bool is_editable(const Repeat *repeat, const Flag *flag) {
        const bool may_be_of_preset = repeat->family->type == &alert_type;

        if (g_str_equal(flag->name, "name") || g_str_equal(flag->name, FLAG_DRY_RUN))
                return false;
        return may_be_of_preset || flag_find(repeat->edit->flags, flag->name, /* letter= */ 0);
}

/* The arguments after the name are the target of a check, or the checks of a window. */
static void add_words(Repeat *repeat) {
        const bool is_target = repeat->family->type == &check_type;
        const Flag *flag = flag_find(repeat->edit->flags, is_target ? "target" : "checks", /* letter= */ 0);
        g_autoptr(GPtrArray) words = g_ptr_array_new();

        for (size_t i = repeat->first_word; i < arguments_n_words(repeat->typed); i++)
                g_ptr_array_add(words, (void *) arguments_word(repeat->typed, i));
        if (words->len == 0)
                return;
        g_ptr_array_add(words, NULL);
        add_if_different(repeat, flag, words->pdata[0], is_target ? NULL : (char **) words->pdata);
}

/* A stored secret cannot be read, so it always counts as different. */
static void collect_options(Repeat *repeat) {
        add_words(repeat);
        for (const Flag *flag = repeat->verb->flags; flag->name; flag++) {
                if (!is_editable(repeat, flag))
                        continue;
                if (flag->bits & FLAG_SECRET) {
                        if (sets_secret(repeat, flag))
                                g_string_append_printf(repeat->options, " --%s-file -", flag->name);
                } else if (arguments_given(repeat->typed, flag->name))
                        add_if_different(repeat, flag, arguments_text(repeat->typed, flag->name),
                                        arguments_list(repeat->typed, flag->name));
        }
}

/* ---- the advice ---- */

static const char *kind_of_existing(const Repeat *repeat) {
        if (repeat->family->type == &alert_type)
                return ((const Alert *) repeat->existing)->type_name;
        return check_type_name(repeat->existing);
}

static char *advice_of(Repeat *repeat) {
        const char *noun = repeat->family->noun;
        const char *kind = repeat->verb->kind ? kind_of_existing(repeat) : NULL;
        g_autofree char *name = text_shell_word(repeat->name);

        if (g_strcmp0(kind, repeat->verb->kind) != 0)
                return g_strdup_printf("Its type is %s, and cannot be changed. Choose another name, or "
                                       "first run:\n    quctl %s remove %s",
                                kind, noun, name);

        collect_options(repeat);
        if (repeat->options->len == 0)
                return g_strdup_printf(
                                "It already has these settings. To change others, use \"quctl %s edit %s\".",
                                noun, name);
        return g_strdup_printf(
                        "To change it, run:\n    quctl %s edit %s%s", noun, name, repeat->options->str);
}

void repeated_add_advise(Context *context, ClientError *error) {
        _cleanup_(repeat_done) Repeat repeat = {};
        g_autofree char *text = NULL, *advice = NULL;

        if (!repeat_init(&repeat, context))
                return;
        find_existing(context->client, &repeat);
        advice = repeat.existing ? advice_of(&repeat) : NULL;
        text = error->text;
        /* Several targets can give the same name. */
        error->text = g_strconcat(text,
                        context->verb->run == check_try_and_add ? " Choose another name with --name." : "",
                        advice ? " " : NULL, advice, NULL);
}

ExitStatus repeated_add_refuse(Context *context) {
        _cleanup_(repeat_done) Repeat repeat = {};
        g_autofree char *advice = NULL;
        ExitStatus status;

        if (!repeat_init(&repeat, context))
                return STATUS_DONE;
        status = daemon_connect(context);
        if (status != STATUS_DONE)
                return status;
        find_existing(context->client, &repeat);
        /* The check of a node leaves its name to a new check. */
        if (!repeat.existing || (repeat.family->type == &check_type &&
                                                ((const Check *) repeat.existing)->type == CHECK_NODE))
                return STATUS_DONE;
        advice = advice_of(&repeat);
        return fail(STATUS_FAILED, "There is already %s %s named \"%s\". %s",
                        repeat.family->type == &alert_type ? "an" : "a", repeat.family->type->name,
                        repeat.name, advice);
}
