# SPDX-License-Identifier: LGPL-2.1-or-later
room_sources = files(
        'cards.c',
        'check-past.c',
        'cluster-past.c',
        'copier.c',
        'entries.c',
        'figures.c',
        'grouping.c',
        'late-reports.c',
        'numbers.c',
        'past-marks.c',
        'present.c',
        'recorder.c',
        'retention.c',
        'timeline.c',
        'told-causes.c',
        'watch.c',
)
