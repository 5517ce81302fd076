# SPDX-License-Identifier: LGPL-2.1-or-later
room_sources = files('destination.c', 'program-queue.c', 'schedule.c', 'throttle.c')
