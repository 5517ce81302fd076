/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/findings.h"

#include <string.h>

#include "base/list.h"
#include "base/output-text.h"
#include "base/text.h"

#define SEPARATOR "; "
#define MORE "and more" /* also from quptime-beat */

static const Field beat_finding_fields[] = {
        FIELD(BeatFinding, since, FIELD_USEC),
};
const ObjectType beat_finding_type = OBJECT_TYPE(BeatFinding, "finding", beat_finding_fields);

char *findings_cut(const char *text, size_t max) {
        g_autofree char *decoded = output_text_decode(text ?: "", text ? strlen(text) : 0);
        g_autofree char *clean = g_strstrip(text_clean(decoded, SIZE_MAX));
        g_auto(GStrv) texts = g_strsplit(clean, SEPARATOR, FINDINGS_MAX + 1);
        const size_t room = max - strlen(SEPARATOR MORE);
        g_autofree char *first = NULL;
        GString *list;

        if (strlen(clean) <= max && g_strv_length(texts) <= FINDINGS_MAX)
                return TAKE_PTR(clean);
        first = text_clean(texts[0], room);
        list = g_string_new(first);
        for (size_t i = 1; i < FINDINGS_MAX && texts[i]; i++) {
                if (list->len + strlen(SEPARATOR) + strlen(texts[i]) > room)
                        break;
                g_string_append_printf(list, SEPARATOR "%s", texts[i]);
        }
        return g_string_free(g_string_append(list, SEPARATOR MORE), /* free_segment= */ FALSE);
}

static const BeatFinding *find(char **texts, const GPtrArray *findings, const char *text) {
        for (unsigned i = 0; i < list_length(findings) && texts[i]; i++)
                if (g_str_equal(texts[i], text))
                        return findings->pdata[i];
        return NULL;
}

GPtrArray *findings_date(const char *message, usec_t at, const char *before, const GPtrArray *known) {
        g_auto(GStrv) texts = g_strsplit(message ?: "", SEPARATOR, FINDINGS_MAX + 1);
        g_auto(GStrv) known_texts = g_strsplit(before ?: "", SEPARATOR, FINDINGS_MAX + 1);
        const bool was_cut = g_str_has_suffix(before ?: "", MORE);
        GPtrArray *findings = object_list_new(&beat_finding_type);
        /* A new finding is the newest one, even if the clock was set back. */
        usec_t since = MAX(at, usec_add(findings_newest(known), 1));

        for (size_t i = 0; i < FINDINGS_MAX && texts[i] && !g_str_equal(texts[i], MORE); i++) {
                const BeatFinding *old = find(known_texts, known, texts[i]);

                g_ptr_array_add(findings, beat_finding_copy(old ?: &(BeatFinding){ since }));
                /* If "b" of "a; b; and more" goes away, the next list is "a; c". That "c" only had no
                 * room. */
                if (old && was_cut)
                        since = 0;
        }
        return findings;
}

usec_t findings_newest(const GPtrArray *findings) {
        usec_t newest = 0;

        FOREACH (const BeatFinding, finding, findings)
                newest = MAX(newest, finding->since);
        return newest;
}
