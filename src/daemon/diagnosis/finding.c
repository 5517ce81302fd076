/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "diagnosis/finding.h"

#include <assert.h>
#include <stdarg.h>

#include "model/remedy.h"

void finding_add(GPtrArray *findings, const char *name, Grade grade, const char *remedy, const char *format,
                ...) {
        static const char *const verdicts[] = { "ok", "warn", "fail" };
        Finding *finding = finding_new();
        va_list ap;

        finding->name = g_strdup(name);
        finding->verdict = g_strdup(verdicts[grade]);
        finding->remedy = g_strdup(remedy ?: "");
        va_start(ap, format);
        finding->detail = g_strdup_vprintf(format, ap);
        va_end(ap);
        g_ptr_array_add(findings, finding);
}

void finding_offer(GPtrArray *findings, const Remedy *remedy) {
        assert(findings->len > 0);
        ((Finding *) findings->pdata[findings->len - 1])->action = remedy_copy(remedy);
}

const char *finding_change(const LocalNode *local, const char *advice) {
        return remedy_advise_change(local_has_quorum(local), advice);
}

void findings_postpone_changes(const LocalNode *local, GPtrArray *findings) {
        if (local_has_quorum(local))
                return;
        FOREACH (Finding, finding, findings)
                if (remedy_needs_quorum(finding->action)) {
                        finding->action = remedy_free(finding->action);
                        g_free(finding->remedy);
                        finding->remedy = g_strdup(remedy_advise_change(/* has_quorum= */ false, NULL));
                }
}
