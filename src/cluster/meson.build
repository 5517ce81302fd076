# SPDX-License-Identifier: LGPL-2.1-or-later
room_sources = files(
        'change.c',
        'delta.c',
        'dependencies.c',
        'draft.c',
        'periods.c',
        'plan-acknowledge.c',
        'plan-check.c',
        'plan-document.c',
        'plan-nodes.c',
        'plan-object.c',
        'plan-peer.c',
        'plan-records.c',
        'plan-references.c',
        'plan-window.c',
        'record.c',
        'value.c',
)
