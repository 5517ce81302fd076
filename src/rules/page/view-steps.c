/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The words for the steps of page/course.h. */

#include "base/text.h"
#include "page/view.h"

#define SENTENCES_MAX 4 /* under one heading; more get a summary */

typedef struct Wording {
        const char *heading, *phrase; /* their names */
} Wording;

static const Wording wordings[_PAGE_STEP_KIND_MAX] = {
        [STEP_DOWN] = { "step-detected", "is-down" },
        [STEP_DOWN_AGAIN] = { "step-detected", "is-down-again" },
        [STEP_UP] = { "step-ended", "is-no-longer-down" },
        [STEP_UNOBSERVED] = { "state-unknown", "was-still-down" },
};

static bool is_of_service(const PageStep *step) {
        return wordings[step->kind].phrase;
}

static bool belongs_to(const PageStep *step, const PageStep *first) {
        return is_of_service(step) && step->kind == first->kind &&
               step->at / USEC_PER_MINUTE == first->at / USEC_PER_MINUTE;
}

/* "Website and API are down." */
static const char *sentence_of(View *view, PageStep *const *steps, unsigned n) {
        g_autoptr(GHashTable) seen = g_hash_table_new(g_str_hash, g_str_equal);
        g_autoptr(GPtrArray) ids = g_ptr_array_new();

        for (unsigned i = 0; i < n; i++)
                if (steps[i]->service && g_hash_table_add(seen, steps[i]->service))
                        g_ptr_array_add(ids, steps[i]->service);
        g_ptr_array_add(ids, nullptr);
        return SAY(view, "sentence", "text",
                        SAY_COUNTED(view, wordings[steps[0]->kind].phrase, ids->len - 1, "names",
                                        view_names(view, (char **) ids->pdata)));
}

static void add_services(View *view, PageStep *const *steps, unsigned n, GArray *worded) {
        for (unsigned i = 0; i < n; i++) {
                const Step step = {
                        .id = steps[i]->id,
                        .at = steps[i]->at,
                        .status = steps[i]->status ?: "",
                        .heading = SAY(view, wordings[steps[i]->kind].heading),
                        .text = sentence_of(view, steps + i, 1),
                        .n_together = i == 0 ? n : 0,
                        .summary = i == 0 && n > SENTENCES_MAX ? sentence_of(view, steps, n) : nullptr,
                };

                g_array_append_val(worded, step);
        }
}

static void add_note(View *view, const PageStep *note, const PageUpdate *update, GArray *worded) {
        const char *status = text_is_set(note->status) ? note->status : "update";
        const Step step = {
                .id = update->id,
                .at = update->at,
                .status = status,
                .heading = note->kind == STEP_EARLY_NOTE ? SAY(view, "step-update")
                                                         : view_note_heading(view, update, status),
                .text = update->text,
                .title = update->title,
                .n_together = 1,
                .edited = update->edited,
                .is_note = true,
        };

        g_array_append_val(worded, step);
}

GArray *view_steps(View *view, const PageIncident *incident) {
        const unsigned n_steps = list_length(incident->steps);
        g_autoptr(GHashTable) updates = nullptr;
        GArray *worded;

        if (n_steps == 0)
                return view_former_steps(view, incident);

        updates = g_hash_table_new(g_str_hash, g_str_equal);
        FOREACH (PageUpdate, update, incident->updates)
                (void) g_hash_table_insert(updates, update->id ?: (char *) "", update);
        worded = g_array_sized_new(/* zero_terminated= */ FALSE, /* clear_= */ FALSE, sizeof(Step), n_steps);
        for (unsigned i = 0, n; i < n_steps; i += n) {
                PageStep *const *steps = (PageStep *const *) incident->steps->pdata + i;
                const PageUpdate *update = g_hash_table_lookup(updates, steps[0]->id ?: "");

                for (n = 1; i + n < n_steps && belongs_to(steps[n], steps[0]); n++)
                        ;
                if (is_of_service(steps[0]))
                        add_services(view, steps, n, worded);
                else if (update)
                        add_note(view, steps[0], update, worded);
        }
        return worded;
}

const char *view_step_text(View *view, const Step *step) {
        g_autoptr(GString) text = g_string_new(step->text);

        if (text_is_set(step->title))
                return view_text(view, "%s\n%s", step->title, text->str);
        for (unsigned i = 1; i < step->n_together; i++)
                g_string_append_printf(text, " %s", step[i].text);
        return view_text(view, "%s", text->str);
}
