/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The routes of the private view. However many visitors there are, the daemon gets at most one reading of
 * the lists and one of a check at a time. If the daemon does not answer, no earlier state is shown. */

#include "client/main-loop.h"
#include "http/request.h"

#define PRIVATE_CHECK_PREFIX "/check/"

typedef struct PrivateView PrivateView;

PrivateView *private_view_new(ClientLoop *loop); /* borrowed; it must follow the lists on demand */
PrivateView *private_view_free(PrivateView *view);

void private_view_serve(PrivateView *view, Request *request);
void private_view_refreshed(PrivateView *view); /* ClientObserver.refreshed */
