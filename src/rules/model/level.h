/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a version supports, as one number. Raise it with each release that brings a feature which older nodes
 * must not meet. */
enum {
        LEVEL_NONE = 0,           /* never connected; in a hello: the second or third release */
        LEVEL_SECOND_RELEASE = 2, /* the first that works beside other versions */
        LEVEL_THIRD_RELEASE = 3,
        LEVEL_FOURTH_RELEASE = 4,
        LEVEL_FIFTH_RELEASE = 5,
        LEVEL_SIXTH_RELEASE = 6,
        LEVEL_SEVENTH_RELEASE = 7,
        LEVEL_EIGHTH_RELEASE = 8,
        LEVEL_NINTH_RELEASE = 9,
        LEVEL_ELEVENTH_RELEASE = 10, /* the tenth kept the level of the ninth */
        LEVEL_TWELFTH_RELEASE = 11,
        LEVEL_OWN = LEVEL_TWELFTH_RELEASE,
        LEVEL_KEEPS_NEW_FACTS = LEVEL_SEVENTH_RELEASE /* the lowest with room for each FIELD_NEW_FACT */
};
