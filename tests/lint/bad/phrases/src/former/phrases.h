/* SPDX-License-Identifier: LGPL-2.1-or-later */
#define PHRASE_NO_BEAT "no beat "
#define PHRASE_ON_FIRE "on fire"
