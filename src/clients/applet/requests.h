/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The two changes that the applet can ask for. Polkit authorizes both. */

#include "applet/feed.h"

/* title: what was done, or what failed. reason: safe to display; NULL: it was done. */
typedef void (*request_done_t)(
                void *userdata, const char *const *check_ids, const char *title, const char *reason);

void request_acknowledgement(Feed *feed, const char *const *check_ids, request_done_t done, void *userdata);
void request_unacknowledgement(
                Feed *feed, const char *const *check_ids, request_done_t done, void *userdata);
void request_maintenance(Feed *feed, const char *check_id, request_done_t done, void *userdata); /* 1 h */
