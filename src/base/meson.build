# SPDX-License-Identifier: LGPL-2.1-or-later
room_sources = files(
        'boolean.c',
        'calendar.c',
        'cron.c',
        'file-text.c',
        'hash.c',
        'loglevel.c',
        'pattern.c',
        'short-list.c',
        'strtab.c',
        'text.c',
        'timestamp.c',
        'url-login.c',
        'usec.c',
        'uuid.c',
        'western.c',
        'zone.c',
)
