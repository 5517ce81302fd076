# SPDX-License-Identifier: LGPL-2.1-or-later
room_sources = files(
        'access.c',
        'credential.c',
        'database.c',
        'documents.c',
        'environment.c',
        'file.c',
        'load.c',
        'mark.c',
        'meta.c',
        'nodefile.c',
        'presets.c',
        'schema.c',
        'store.c',
        'watch.c',
)
