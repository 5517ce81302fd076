/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "base/majority.h"

size_t majority_of(size_t n_voters) {
        return n_voters / 2 + 1;
}
