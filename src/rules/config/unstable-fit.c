/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/unstable-fit.h"

#include <string.h>

#include "config/preset.h"

bool template_names_unstable(const char *text) {
        return text && strstr(text, "UNSTABLE");
}

bool template_may_misread_unstable(const char *text) {
        return text && strstr(text, ".Event") && !template_names_unstable(text);
}

/* The first stem also fits "Zertifikat" and "certificado". */
bool text_mentions_certificate(const char *text) {
        return g_regex_match_simple("ertifi|\\bcert\\b|expir[ey]", text, G_REGEX_CASELESS | G_REGEX_RAW,
                        /* match_options= */ 0);
}

bool template_has_misread_unstable(const char *text, const char *result) {
        const bool is_sentence = strchr(result, ' '); /* a receiver may rely on a single word */

        if (!is_sentence || !template_may_misread_unstable(text))
                return false;
        return text_mentions_certificate(text) && text_mentions_certificate(result);
}

static const Tree *block_of(const Tree *preset, const char *event) {
        return tree_get(tree_get(preset, "events"), event);
}

/* "expiring: none" declines all warnings. Any other block of that name is about certificates. */
const Tree *preset_unstable_block(const Tree *preset) {
        const Tree *expiring = block_of(preset, "expiring");

        return block_of(preset, "unstable") ?: expiring && expiring->kind == TREE_SCALAR ? expiring : NULL;
}

static UnstableFit fit_of_preset(const char *text) {
        _cleanup_(diagnostic_freep) Diagnostic *fault = NULL;
        _cleanup_(tree_freep) Tree *tree = NULL;
        const Tree *block;

        if (!text || (!strstr(text, "expiring") && !strstr(text, "unstable")))
                return UNSTABLE_FITS;
        for (const BuiltInPreset *p = built_in_presets; p->name; p++)
                if (g_str_equal(p->text, text))
                        return UNSTABLE_FITS;
        if (tree_parse(text, strlen(text), &tree, &fault) < 0) /* the sender reports that */
                return UNSTABLE_FITS;

        block = preset_unstable_block(tree);
        if (block)
                return block->kind == TREE_MAPPING ? UNSTABLE_FITS : UNSTABLE_DECLINED;
        return block_of(tree, "expiring") ? UNSTABLE_LACKS_BLOCK : UNSTABLE_FITS;
}

UnstableFit alert_unstable_fit(const Alert *alert) {
        const UnstableFit fit = fit_of_preset(alert->preset);

        if (fit != UNSTABLE_FITS)
                return fit;
        if (template_may_misread_unstable(alert->body_template))
                return UNSTABLE_MISREAD_BY_BODY;
        return template_may_misread_unstable(alert->subject_template) ? UNSTABLE_MISREAD_BY_SUBJECT
                                                                      : UNSTABLE_FITS;
}
