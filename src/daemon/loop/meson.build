# SPDX-License-Identifier: LGPL-2.1-or-later
room_sources = files(
        'journal.c',
        'loop.c',
        'socket-activation.c',
        'timer.c',
        'timing.c',
        'watchdog.c',
)
