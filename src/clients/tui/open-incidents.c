/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "tui/open-incidents.h"

#include "base/list.h"
#include "base/text.h"
#include "model/warning-fields.h"
#include "wire/codec.h"

void open_incidents_begin_request(GString *json, const char *method, const char *alert_id) {
        g_string_append_printf(json, "{\"method\":\"%s\",\"change\":{\"targets\":[", method);
        codec_append_text(json, alert_id);
        g_string_append_c(json, ']');
}

char *open_incidents_sentence(const Answer *answer) {
        const GPtrArray *warnings = answer ? answer->warnings : nullptr;

        FOREACH (const DocumentWarning, warning, warnings)
                if (g_strcmp0(warning->field, WARNING_FIELD_INCIDENTS) == 0 && text_is_set(warning->text))
                        return g_strdup_printf("%c%s.", g_ascii_toupper(*warning->text), warning->text + 1);
        return nullptr;
}
