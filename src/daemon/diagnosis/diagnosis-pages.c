/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What "quctl doctor" finds about status pages. */

#include <glib.h>

#include "alerts/open-notes.h"
#include "base/list.h"
#include "base/token-guess.h"
#include "cluster/page-checks.h"
#include "cluster/side-effects.h"
#include "diagnosis/diagnosis.h"
#include "diagnosis/finding.h"
#include "model/page-css.h"
#include "model/remedy.h"

#define NOTES_SHOWN_MAX 10

static void check_notes(const LocalNode *local, GPtrArray *findings) {
        const GPtrArray *notes = core_open_notes(local->core);

        for (unsigned i = list_length(notes), n = 0; i > 0 && n < NOTES_SHOWN_MAX; i--, n++) {
                g_autofree char *text = open_note_text(notes->pdata[i - 1]);
                g_autofree char *remedy = open_note_remedy(notes->pdata[i - 1]);

                if (note_is_notice(notes->pdata[i - 1])) /* it is meant to stay */
                        finding_add(findings, "notice", GRADE_OK, /* remedy= */ NULL, "%s; %s", text,
                                        remedy);
                else if (open_note_is_current(notes->pdata[i - 1], local->value))
                        finding_add(findings, "open note", GRADE_OK, /* remedy= */ NULL, "%s", text);
                else {
                        _cleanup_(remedy_freep) Remedy *action = open_note_action(notes->pdata[i - 1]);

                        finding_add(findings, "open note", GRADE_WARN, finding_change(local, remedy), "%s",
                                        text);
                        finding_offer(findings, action);
                }
        }
        if (list_length(notes) > NOTES_SHOWN_MAX)
                finding_add(findings, "open note", GRADE_WARN, "run \"quctl note list\"",
                                "%u older notes are open too", notes->len - NOTES_SHOWN_MAX);
}

/* A secret name does not protect a page that is also served at the root of its host. */
static void check_root(const LocalNode *local, const GPtrArray *pages, const Page *page, const char *topic,
                GPtrArray *findings) {
        _cleanup_(remedy_freep) Remedy *remedy =
                        remedy_of_edit(REMEDY_EDIT_PAGE, page->name, "only_by_name", "true");
        g_autofree char *command = remedy_to_command(remedy);
        g_autofree char *advice = g_strdup_printf("run \"%s\"", command);

        if (page_root_owner(pages, page) == page && looks_like_token(page->name)) {
                finding_add(findings, topic, GRADE_WARN, advice,
                                "its name looks like a secret, but the page is reachable without it at %s",
                                page->url);
                finding_offer(findings, remedy);
        }
}

void diagnosis_check_pages(const LocalNode *local, GPtrArray *findings) {
        g_autoptr(GPtrArray) pages = value_in_order(local->value, RECORD_PAGE);
        _cleanup_(selectors_freep) Selectors *by_tag = checks_by_tag(local->value);

        check_notes(local, findings);
        FOREACH (const Page, page, pages) {
                g_autofree char *topic = g_strconcat("page ", page->name, NULL), *text = NULL;
                g_autofree char *blocked = page_css_warning(page->name, page->css);
                size_t n_omitted;

                check_root(local, pages, page, topic, findings);
                if (blocked)
                        finding_add(findings, topic, GRADE_WARN, finding_change(local, PAGE_CSS_REMEDY),
                                        "%s", blocked);
                g_array_unref(page_checks_indexed(local->value, by_tag, page, &n_omitted));
                if (n_omitted == 0)
                        continue;
                text = page_limit_text(page, n_omitted);
                finding_add(findings, topic, GRADE_WARN, finding_change(local, PAGE_LIMIT_REMEDY), "%s",
                                text);
        }
}
