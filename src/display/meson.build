# SPDX-License-Identifier: LGPL-2.1-or-later
room_sources = files(
        'cells.c',
        'chart.c',
        'history-text.c',
        'past.c',
        'styled-text.c',
        'table.c',
        'text.c',
        'trial-lines.c',
        'why-beat.c',
        'why-cause.c',
        'why-failures.c',
        'why-probes.c',
        'why.c',
        'words.c',
        'wrap.c',
)
