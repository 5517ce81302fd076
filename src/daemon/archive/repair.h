/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Gives a job an open and sound history.db, whatever has happened to the file. */

#include "archive/database.h"

typedef struct Repair {
        int open_error;   /* why the file is not open, or 0 */
        bool was_deleted; /* while it was open, and was written again */
        char *moved_to;   /* the damaged file, which was replaced by its intact part; the caller frees it */
} Repair;

/* Returns the result of `run`, or Repair.open_error. After -EBADMSG, `run` is called once more. */
int repair_and_run(HistoryDb *db, int (*run)(void *userdata), void *userdata, Repair *repair);
