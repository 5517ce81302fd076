# SPDX-License-Identifier: LGPL-2.1-or-later
room_sources = files(
        'beats.c',
        'changes.c',
        'core.c',
        'credential-holders.c',
        'deliveries.c',
        'edit.c',
        'gaps.c',
        'heartbeat-url.c',
        'messages.c',
        'probing.c',
        'quorum.c',
        'requests.c',
        'sent-messages.c',
        'shutdown.c',
        'target-plan.c',
        'test-messages.c',
)
