# SPDX-License-Identifier: LGPL-2.1-or-later
room_sources = files(
        'digest.c',
        'reading.c',
        'reporter.c',
        'text.c',
)
