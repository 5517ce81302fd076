/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A level stands for all that a release can store and send. A cluster has one level, which rises once all
 * nodes are upgraded. Until then, no node writes or sends anything of a higher level. See
 * docs/development/compatibility.md. */
enum {
        LEVEL_1_8 = 11,
        LEVEL_2_0 = 12,

        LEVEL_MIN = LEVEL_1_8, /* of the last release, the oldest that works beside this one */
        LEVEL_OWN = LEVEL_2_0
};

#define LEVEL_MIN_VERSION "1.8.0"
#define LEVEL_MIN_ADVICE                                                                                    \
        "from a release before " LEVEL_MIN_VERSION                                                          \
        ", stop and upgrade all nodes, or go through " LEVEL_MIN_VERSION
