/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Notification services that have ended, or have a date to end. */

#include "model/alert.h"

typedef struct EndedService {
        const char *type; /* of the alert; NULL: any */
        const char *host; /* the end of the host name of its service */
        const char *fate;
        const char *remedy;
} EndedService;

const EndedService *ended_service_of(const Alert *alert); /* static; NULL: no end is known */
