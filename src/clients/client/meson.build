# SPDX-License-Identifier: LGPL-2.1-or-later
room_sources = files(
        'agent.c',
        'calls.c',
        'connection.c',
        'error.c',
        'excerpt.c',
        'history.c',
        'hold-text.c',
        'join-progress.c',
        'lists.c',
        'live.c',
        'main-loop.c',
        'service.c',
        'ssh.c',
        'units.c',
        'version.c',
)
