# SPDX-License-Identifier: LGPL-2.1-or-later
room_sources = files(
        'alert.c',
        'beat.c',
        'check.c',
        'credential.c',
        'document-list.c',
        'document.c',
        'field.c',
        'fingerprint.c',
        'incident.c',
        'info.c',
        'kinds.c',
        'maintenance.c',
        'methods.c',
        'notice.c',
        'observation.c',
        'peer.c',
)
