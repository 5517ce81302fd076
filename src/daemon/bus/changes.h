/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Converts the arguments of a method that changes objects to a Change. */

#include "bus/connection.h"

typedef struct ChangeArguments {
        Connection *connection;
        const ObjectType *type; /* check_type, alert_type or peer_type */
        const char *target;     /* ID or name; NULL for a new object */
        const char *token;      /* of BeatWithToken() */
        const char *json;       /* the fields */
        const char *duration;   /* to add to a window */
        uint64_t revision;      /* that the object to remove must have; 0: any */
} ChangeArguments;

/* The caller owns the change, which is NULL if the call asks for none. A negative errno, with reterr set if
 * the caller made a mistake. */
typedef int change_read_t(const ChangeArguments *arguments, Change **ret, sd_bus_error *reterr);
change_read_t read_add, read_edit, read_remove, read_enable, read_disable;
change_read_t read_edit_checks, read_enable_checks, read_disable_checks, read_remove_checks;
change_read_t read_extend, read_end, read_acknowledge, read_unacknowledge;
change_read_t read_beat, read_note, read_put, read_remove_token;

/* The dictionary of EnableChecks(), DisableChecks() and RemoveChecks(). */
extern const ObjectType check_selection_type;
