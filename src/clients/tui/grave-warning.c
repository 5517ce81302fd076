/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "tui/grave-warning.h"

#include "base/list.h"
#include "base/text.h"
#include "model/warning-fields.h"
#include "wire/codec.h"

void grave_warning_begin_request(GString *json, const char *method, const char *id) {
        g_string_append_printf(json, "{\"method\":\"%s\",\"change\":{\"targets\":[", method);
        codec_append_text(json, id);
        g_string_append_c(json, ']');
}

char *grave_warning_sentence(const Answer *answer) {
        const GPtrArray *warnings = answer ? answer->warnings : nullptr;

        FOREACH (const DocumentWarning, warning, warnings)
                if (warning_field_is_grave(warning->field) && text_is_set(warning->text))
                        return g_strdup_printf("%c%s.", g_ascii_toupper(*warning->text), warning->text + 1);
        return nullptr;
}
