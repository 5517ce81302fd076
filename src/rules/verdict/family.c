/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "verdict/family.h"

#include <assert.h>
#include <errno.h>

DEFINE_STRTAB(family_state, FamilyState, "unknown", "unreachable", "works");

FamilyState family_state_after(FamilyState state, int error) {
        assert(error >= 0);

        if (error == 0 || error == ECONNREFUSED)
                return FAMILY_WORKS;
        return error == ENETUNREACH && state == FAMILY_UNKNOWN ? FAMILY_UNREACHABLE : state;
}

bool family_state_excuses(FamilyState state) {
        return state == FAMILY_UNREACHABLE;
}
