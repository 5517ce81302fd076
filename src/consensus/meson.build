# SPDX-License-Identifier: LGPL-2.1-or-later
room_sources = files(
        'batch.c',
        'consensus.c',
        'durable.c',
        'effect.c',
        'election.c',
        'forwarding.c',
        'lease.c',
        'liveness.c',
        'membership.c',
        'messages.c',
        'plausibility.c',
        'problem.c',
        'replication.c',
        'sightings.c',
        'storage.c',
        'view.c',
)
