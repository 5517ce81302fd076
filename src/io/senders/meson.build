# SPDX-License-Identifier: LGPL-2.1-or-later
room_sources = files(
        'command.c',
        'http-post.c',
        'mail.c',
        'reasons.c',
        'redact.c',
        'relay-reply.c',
        'sender.c',
        'smtp-connection.c',
        'smtp-offer.c',
        'smtp-session.c',
        'smtp-slots.c',
        'smtp.c',
        'token-protocol.c',
        'tokens.c',
        'webhook-answer.c',
        'webhook.c',
)
