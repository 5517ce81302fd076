# SPDX-License-Identifier: LGPL-2.1-or-later
room_sources = files(
        'alerts.c',
        'attempt-result.c',
        'delivery-history.c',
        'explanation.c',
        'holds.c',
        'mentions.c',
        'message.c',
        'notices.c',
        'outbox.c',
        'retry.c',
        'sample.c',
        'template-rules.c',
        'template-variables.c',
        'texts.c',
        'wording.c',
)
