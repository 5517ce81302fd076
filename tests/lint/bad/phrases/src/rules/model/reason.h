/* SPDX-License-Identifier: LGPL-2.1-or-later */
#define REASON_KINDS(X) X(REASON_ON_FIRE, "on-fire", FAULT_TARGET)
