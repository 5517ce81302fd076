# SPDX-License-Identifier: LGPL-2.1-or-later
room_sources = files(
        'calls.c',
        'credentials.c',
        'identity-database.c',
        'identity-files.c',
        'local.c',
        'messages.c',
        'outsiders.c',
        'poll.c',
        'remains.c',
)
