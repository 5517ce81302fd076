/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Recognizes the challenges for bots that only their body marks. net/http-head.h knows the others. */

#include "net/http-head.h"

typedef struct ChallengePage ChallengePage;

/* NULL: the head rules out such a challenge. */
ChallengePage *challenge_page_new(const HttpHead *head);
ChallengePage *challenge_page_free(ChallengePage *page);

/* The name of the service if the body so far is its challenge, or NULL. */
const char *challenge_page_feed(ChallengePage *page, const char *piece, size_t n);
