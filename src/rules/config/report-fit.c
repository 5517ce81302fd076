/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/report-fit.h"

#include "config/preset.h"

bool alert_takes_reports(const Alert *alert) {
        _cleanup_(preset_freep) Preset *preset = NULL;

        if (alert_kind(alert) != ALERT_PRESET ||
                        preset_of_alert(alert, &preset, /* ret_tree= */ NULL, /* reterr= */ NULL) < 0)
                return true;
        return preset_takes_reports(preset);
}
