# SPDX-License-Identifier: LGPL-2.1-or-later
room_sources = files(
        'advice.c',
        'groups.c',
        'headline.c',
        'hints.c',
        'of-alerts.c',
        'of-checks.c',
        'of-nodes.c',
        'outage-words.c',
        'overview.c',
        'query.c',
        'reasons.c',
)
