/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The probes that need a program of their own take turns, so that a node runs at most PROGRAMS_MAX of them.
 *
 * A healthy database needs its place for a moment, but a frozen one keeps it for the whole timeout. So the
 * queue remembers which checks hang, and follows three rules:
 *
 * - Checks that hang come after all others, and never get the last four places. So 80 frozen databases
 *   do not delay a healthy one, once each has been probed. Among them, the newest round is first, so
 *   that a second round soon follows the first one.
 * - Among the other checks, the one whose interval ends first is first, so that their votes stay fresh.
 * - An ordinary probe is dropped while another probe of its check waits or runs. Otherwise the queue
 *   would grow for as long as the outage lasts. */

#include "cluster/value.h"

#define PROGRAMS_MAX 32
#define PROGRAMS_HANGING_MAX 28
#define PROGRAM_WAIT_MAX_USEC (10 * USEC_PER_MINUTE) /* that the master grants; a probe may wait longer */

typedef struct ProgramQueue ProgramQueue;

typedef enum TicketState { TICKET_UNUSED, TICKET_WAITS, TICKET_HAS_PLACE } TicketState;

/* Embedded in a probe, and all zero at first. The caller sets the first four members. */
typedef struct ProgramTicket {
        void *owner;
        const Check *check; /* borrowed while the ticket is in use */
        usec_t since;       /* when it began to wait */
        bool is_for_round;

        TicketState state;
        bool hangs; /* as the last probe of its check did */
        GList link;
} ProgramTicket;

/* How long the probe of a round may wait if all these checks hang. It follows from the checks alone, so the
 * master can add it to its rounds. */
usec_t program_queue_longest_wait(const Value *value);

ProgramQueue *program_queue_new(void);
ProgramQueue *program_queue_free(ProgramQueue *queue); /* no ticket may be in use */

/* Returns a ticket that is needless, and then unused, or NULL. That is the new one by the third rule, or one
 * of the same check that has waited, and that a round replaces. */
ProgramTicket *program_queue_add(ProgramQueue *queue, ProgramTicket *ticket);
/* Gives a free place to the next ticket, and returns it. NULL: none may begin now. */
ProgramTicket *program_queue_take(ProgramQueue *queue);
/* Ends the wait of the ticket, or frees its place. An unused ticket is fine. */
void program_queue_leave(ProgramQueue *queue, ProgramTicket *ticket);

/* A check hangs if its last probe took more than half of its timeout. */
void program_queue_note_duration(ProgramQueue *queue, const Check *check, usec_t duration);
void program_queue_forget(ProgramQueue *queue, const char *check_id);
