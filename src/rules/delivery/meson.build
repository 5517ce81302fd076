# SPDX-License-Identifier: LGPL-2.1-or-later
room_sources = files(
        'attempt-result.c',
        'backlog.c',
        'delivery-history.c',
        'failed-tests.c',
        'lane.c',
        'notices.c',
        'outbox.c',
        'retry.c',
)
