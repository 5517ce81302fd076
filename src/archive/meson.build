# SPDX-License-Identifier: LGPL-2.1-or-later
room_sources = files(
        'archive.c',
        'database.c',
        'entry-table.c',
        'import.c',
        'queries.c',
        'reader.c',
        'requests.c',
        'response-block.c',
        'response-query.c',
        'response-table.c',
        'rows.c',
        'subjects.c',
        'transfer.c',
        'unsaved-times.c',
        'worker.c',
)
