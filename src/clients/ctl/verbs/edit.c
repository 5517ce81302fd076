/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* quctl edit: edit, validate and retry, as visudo(8) does. Concurrent changes are merged. If the edit cannot
 * be applied, the file is kept. */

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "base/limits.h"
#include "base/names.h"
#include "config/merge.h"
#include "config/starttls.h"
#include "config/yaml.h"
#include "ctl/ask.h"
#include "ctl/confirm.h"
#include "ctl/document.h"
#include "ctl/editor.h"
#include "ctl/output.h"
#include "ctl/verbs.h"

typedef enum Next {
        NEXT_EDIT,    /* again */
        NEXT_DONE,    /* the file is not needed any more */
        NEXT_DISCARD, /* the user discarded the changes */
        NEXT_KEEP     /* not applied: keep the file */
} Next;

typedef struct Edit {
        Context *context;
        Editor *editor;
        char *base;  /* the configuration before the edit */
        char *text;  /* as it was edited last */
        bool merged; /* text contains changes from an earlier attempt */
        bool yes;
        ExitStatus status;
} Edit;

static void edit_done(Edit *edit) {
        g_free(edit->base);
        (void) secret_free(edit->text);
}

/* ---- what now? ---- */

static Next ask_what_now(Edit *edit) {
        for (;;) {
                char letter;
                int r = editor_ask(edit->editor, "What now? [e]dit again, e[x]it without saving:", &letter);

                if (r < 0)
                        return NEXT_KEEP;
                switch (g_ascii_tolower(letter)) {
                case 'e':
                        return NEXT_EDIT;
                case 'x':
                case 'q':
                        return NEXT_DISCARD;
                default:
                        (void) printf("e  Edit again and keep your changes\n"
                                      "x  Exit and discard your changes\n");
                }
        }
}

/* ---- conflicts ---- */

static Document *parse(const char *text) {
        void *document = NULL;

        if (yaml_parse(&document_type, text, strlen(text), &document, NULL) < 0)
                return NULL;
        return document;
}

/* The merged text spells out smtp_starttls, so an omitted one must not turn into false. */
static void fill_starttls(Document *document, const char *text) {
        _cleanup_(diagnostic_freep) Diagnostic *ignored = NULL;
        _cleanup_(tree_freep) Tree *tree = NULL;
        g_autoptr(GPtrArray) omitted = NULL;

        if (tree_parse(text, strlen(text), &tree, &ignored) < 0)
                return;
        omitted = starttls_find_omitted(document, tree);
        FOREACH (Alert, alert, omitted)
                alert->smtp_starttls = true;
}

/* Applies the user's changes to the current configuration. */
static char *rebase(const char *base_text, const char *text, const char *now_text, GPtrArray *conflicts) {
        _cleanup_(document_freep) Document *base = parse(base_text), *edited = parse(text),
                                           *now = parse(now_text), *merged = NULL;
        g_autofree char *comment = NULL;
        g_autofree char *list = NULL;

        if (!base || !edited || !now)
                return NULL;
        fill_starttls(base, base_text); /* what a daemon at LEVEL_MIN has omitted is no edit */
        fill_starttls(edited, text);
        if (document_merge_mine(base, edited, now, conflicts, &merged, NULL) < 0)
                return NULL;
        g_ptr_array_add(conflicts, NULL);
        list = g_strjoinv("\n  ", (char **) conflicts->pdata);
        (void) g_ptr_array_remove_index(conflicts, conflicts->len - 1);
        comment = g_strdup_printf("The cluster configuration changed while you were editing. This is the "
                                  "current version\n"
                                  "with your changes. Your values replace conflicting changes to:\n"
                                  "  %s",
                        list);
        return yaml_emit(&document_type, merged, comment, YAML_END_MARK);
}

static Next edit_on_new_base(Edit *edit) {
        g_autoptr(GPtrArray) conflicts = g_ptr_array_new_with_free_func(g_free);
        g_autofree char *now = NULL, *text = NULL;
        uint64_t version;
        Next next;

        edit->status = draft_fetch(edit->context, &now, &version);
        if (edit->status != STATUS_DONE)
                return NEXT_KEEP;
        text = rebase(edit->base, edit->text, now, conflicts);
        if (!text) {
                edit->status = STATUS_FAILED;
                return NEXT_KEEP;
        }
        if (is_for_people(edit->context))
                (void) printf("If you edit again, you continue with the new configuration plus your "
                              "changes.\n");
        else
                (void) printf("If you edit again, you continue with version %" G_GUINT64_FORMAT
                              " plus your changes.\n",
                                version);
        edit->status = STATUS_FAILED; /* unless the user edits again */
        next = ask_what_now(edit);
        if (next != NEXT_EDIT)
                return next;
        if (editor_write(edit->editor, text) < 0) {
                edit->status = fail(STATUS_FAILED, "Cannot write %s.", editor_path(edit->editor));
                return NEXT_KEEP;
        }
        g_free(edit->base);
        edit->base = g_steal_pointer(&now);
        edit->merged = true;
        return NEXT_EDIT;
}

/* ---- one text ---- */

static Next refused(Edit *edit, const Draft *draft, const ClientError *error) {
        edit->status = draft_fail(edit->status, draft, error);
        if (!error->name)
                return NEXT_KEEP;
        if (strcmp(error->name, BUS_ERROR_INVALID) == 0)
                return ask_what_now(edit);
        if (strcmp(error->name, BUS_ERROR_CONFLICT) == 0)
                return edit_on_new_base(edit);
        return NEXT_KEEP;
}

/* Returns true to apply the changes. */
static bool confirm(Edit *edit, const GPtrArray *differences, const GPtrArray *warnings, Next *ret) {
        g_autofree char *removed = differences_removed(differences), *question = NULL;
        const bool has_grave_warning = warnings_find_grave(warnings) && ask_possible();
        char letter = '\0';

        if (edit->yes || (!removed && !has_grave_warning))
                return true;
        if (!edit->context->quiet)
                differences_propose(edit->context, differences);
        question = removed ? g_strdup_printf("Remove %s? [y/N]", removed)
                           : g_strdup("Apply anyway? [y/N]");
        if (editor_ask(edit->editor, question, &letter) < 0) {
                edit->status = fail(STATUS_FAILED, ABORTED_TEXT);
                *ret = NEXT_KEEP;
                return false;
        }
        if (g_ascii_tolower(letter) == 'y')
                return true;
        edit->status = STATUS_FAILED;
        *ret = ask_what_now(edit);
        return false;
}

/* The command is a dialogue, so it also prints text with --json. */
static void confirm_unchanged(const Edit *edit) {
        if (is_for_people(edit->context))
                confirm_phrase(edit->context, "no changes");
        else if (!edit->context->quiet)
                (void) printf("no changes\n");
}

static Next apply(Edit *edit) {
        g_autoptr(GPtrArray) differences = NULL, warnings = NULL;
        _cleanup_(client_error_done) ClientError error = { 0 };
        Draft draft = { .text = edit->text, .label = editor_path(edit->editor) };
        uint64_t version = 0;
        Next next = NEXT_DONE;

        edit->status = draft_check(edit->context, &draft, &differences, &warnings, &error);
        if (edit->status != STATUS_DONE)
                return refused(edit, &draft, &error);
        if (differences->len == 0) {
                confirm_unchanged(edit);
                return NEXT_DONE;
        }
        warnings_show(warnings, draft.label);
        if (!confirm(edit, differences, warnings, &next))
                return next;

        draft_allow_peers(&draft, differences);
        draft_expect(&draft, differences);
        edit->status = draft_apply(edit->context, &draft, &version, &error);
        if (edit->status != STATUS_DONE)
                return refused(edit, &draft, &error);
        if (!edit->context->quiet)
                differences_show(edit->context, differences);
        if (is_for_people(edit->context))
                confirm_phrase(edit->context, "applied the changes");
        else if (!edit->context->quiet)
                (void) printf("cluster version now %" G_GUINT64_FORMAT "\n", version);
        return NEXT_DONE;
}

static Next run_editor(Edit *edit) {
        const char *program;
        int r;

        r = editor_run(edit->editor, &program);
        if (r == -EINTR) {
                edit->status = fail(STATUS_FAILED, "Interrupted. Nothing was changed.");
                return NEXT_KEEP;
        }
        if (r < 0) {
                edit->status = r == -ENOENT ? fail(STATUS_FAILED,
                                                              "Cannot run the editor \"%s\". Set $EDITOR to "
                                                              "an installed editor.",
                                                              program)
                                            : fail(STATUS_FAILED,
                                                              "The editor \"%s\" failed. Nothing was "
                                                              "changed.",
                                                              program);
                return edit->text || r != -ENOENT ? NEXT_KEEP : NEXT_DISCARD;
        }
        return NEXT_EDIT;
}

static Next read_text(Edit *edit) {
        int r;

        edit->text = secret_free(edit->text);
        r = editor_read(edit->editor, DOCUMENT_MAX_BYTES, &edit->text);
        if (r >= 0)
                return NEXT_EDIT;
        edit->status = read_value_fail(r, editor_path(edit->editor), DOCUMENT_MAX_BYTES);
        return NEXT_KEEP;
}

static bool is_unchanged(const Edit *edit) {
        return !edit->merged && strcmp(edit->text, edit->base) == 0;
}

static Next run_once(Edit *edit) {
        Next next;

        next = run_editor(edit);
        if (next == NEXT_EDIT)
                next = read_text(edit);
        if (next != NEXT_EDIT)
                return next;
        if (is_unchanged(edit)) {
                confirm_unchanged(edit);
                edit->status = STATUS_DONE;
                return NEXT_DONE;
        }
        return apply(edit);
}

/* ---- the verb ---- */

static bool worth_keeping(Edit *edit) {
        _cleanup_(secret_freep) char *text = NULL;

        return edit->merged || editor_read(edit->editor, DOCUMENT_MAX_BYTES, &text) < 0 ||
               strcmp(text, edit->base) != 0;
}

static void finish(Edit *edit, Next last) {
        bool keep = last == NEXT_KEEP && worth_keeping(edit);

        if (last == NEXT_DISCARD && edit->text && !edit->context->quiet)
                (void) printf("Nothing was changed.\n");
        if (keep) {
                (void) fflush(stdout);
                (void) fprintf(stderr,
                                "Your changes are saved in %s. To retry, run \"quctl config apply %s\".\n",
                                editor_path(edit->editor), editor_path(edit->editor));
        }
        edit->editor = editor_close(edit->editor, keep);
}

static ExitStatus run_edit(Context *context, const Arguments *arguments) {
        _cleanup_(edit_done) Edit edit = { .context = context, .yes = arguments_bool(arguments, "yes") };
        Next next = NEXT_EDIT;
        ExitStatus status;
        uint64_t version;
        int r;

        status = draft_fetch(context, &edit.base, &version);
        if (status != STATUS_DONE)
                return status;
        r = editor_open("cluster.yaml", &edit.editor);
        if (r >= 0)
                r = editor_write(edit.editor, edit.base);
        if (r < 0) {
                edit.editor = editor_close(edit.editor, /* keep= */ false);
                return fail(STATUS_FAILED,
                                "Cannot create a temporary file: %s. Set $TMPDIR to a writable directory.",
                                g_strerror(-r));
        }
        while (next == NEXT_EDIT)
                next = run_once(&edit);
        finish(&edit, next);
        return edit.status;
}

static const Flag edit_flags[] = {
        { .name = "yes",
                        .letter = 'y',
                        .type = FLAG_BOOL,
                        .help = "Remove checks, alerts and nodes without asking" },
        {},
};

const Verb verb_edit = {
        .name = "edit",
        .help = "Edit the cluster configuration in an editor",
        .more = "quctl runs $SYSTEMD_EDITOR, $VISUAL or $EDITOR, and validates the saved file.\n"
                "Changes that other users make in the meantime are kept.\n"
                "Secrets are shown as {kept: true}, which leaves them unchanged.\n",
        .flags = edit_flags,
        .run = run_edit,
};
