# SPDX-License-Identifier: LGPL-2.1-or-later
room_sources = files(
        'mail-text.c',
        'mentions.c',
        'message-zone.c',
        'message.c',
        'opening.c',
        'preset-cache.c',
        'preset-variables.c',
        'request.c',
        'sample.c',
        'sms.c',
        'template-rules.c',
        'template-variables.c',
        'texts.c',
        'time-text.c',
        'wording.c',
)
