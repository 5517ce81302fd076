/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/report-fit.h"

#include "config/preset.h"

/* The generic webhook keeps incidents too, but its receiver is told the event. */
bool alert_takes_reports(const Alert *alert) {
        _cleanup_(preset_freep) Preset *preset = NULL;
        _cleanup_(tree_freep) Tree *tree = NULL;
        const Tree *sms;

        if (alert_kind(alert) != ALERT_PRESET || g_str_equal(alert->type_name, "webhook") ||
                        preset_of_alert(alert, &preset, &tree, /* reterr= */ NULL) < 0)
                return true;
        sms = tree_get(tree, "sms");
        return !preset->per_incident && !(sms && g_str_equal(sms->text, "true"));
}
