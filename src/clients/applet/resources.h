/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The names of the files in data/ that are compiled into the program. */

#include "applet/row.h"
#include "base/names.h"

#define RESOURCE(name) "/org/quptime/Applet1/" name

/* These icons are also installed, for the panel. */
static inline const char *state_icon(RowState state) {
        static const char *const names[] = {
                [ROW_DOWN] = APPLET_ID "-down-symbolic",
                [ROW_UNKNOWN] = APPLET_ID "-unknown-symbolic",
                [ROW_UP] = APPLET_ID "-up-symbolic",
                [ROW_DISABLED] = "media-playback-pause-symbolic",
        };

        return names[state];
}
