/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "schedule/program-queue.h"

#include <assert.h>

struct ProgramQueue {
        GQueue quick, hanging;               /* of ProgramTicket: those that wait */
        GHashTable *newest;                  /* check ID -> its last ticket, while that is in use */
        GHashTable *hanging_checks;          /* a set of IDs */
        unsigned n_places, n_hanging_places; /* that are taken */
};

/* Three probes of each check may come first: the one that fails, and two rounds. For example, 80 checks with
 * a timeout of 10 s give 80 * 3 * 10 s / 28, which is 86 s. */
usec_t program_queue_longest_wait(const Value *value) {
        const usec_t timeouts = value_index_weight(value, RECORD_CHECK, VALUE_WITH_PROGRAM) * USEC_PER_SEC;

        return MIN(timeouts / PROGRAMS_HANGING_MAX * 3, PROGRAM_WAIT_MAX_USEC);
}

ProgramQueue *program_queue_new(void) {
        ProgramQueue *queue = g_new0(ProgramQueue, 1);

        queue->newest = g_hash_table_new(g_str_hash, g_str_equal);
        queue->hanging_checks = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
        return queue;
}

ProgramQueue *program_queue_free(ProgramQueue *queue) {
        if (!queue)
                return NULL;

        assert(queue->n_places == 0 && !queue->quick.head && !queue->hanging.head);
        g_hash_table_unref(queue->newest);
        g_hash_table_unref(queue->hanging_checks);
        g_free(queue);
        return NULL;
}

static GQueue *line_of(ProgramQueue *queue, const ProgramTicket *ticket) {
        return ticket->hangs ? &queue->hanging : &queue->quick;
}

static usec_t interval_end(const ProgramTicket *ticket) {
        return usec_add(ticket->since, check_interval(ticket->check));
}

static void line_up(ProgramQueue *queue, ProgramTicket *ticket) {
        GQueue *line = line_of(queue, ticket);
        GList *before = line->tail; /* NULL: the ticket is first */

        if (ticket->hangs && ticket->is_for_round)
                before = NULL;
        while (!ticket->hangs && before && interval_end(before->data) > interval_end(ticket))
                before = before->prev;
        ticket->link.data = ticket;
        g_queue_insert_after_link(line, before, &ticket->link);
}

ProgramTicket *program_queue_add(ProgramQueue *queue, ProgramTicket *ticket) {
        ProgramTicket *older = g_hash_table_lookup(queue->newest, ticket->check->id);
        ProgramTicket *needless = NULL;

        assert(ticket->state == TICKET_UNUSED);

        if (older && !ticket->is_for_round)
                return ticket;
        if (older && older->state == TICKET_WAITS) {
                program_queue_leave(queue, older);
                needless = older;
        }

        ticket->state = TICKET_WAITS;
        ticket->hangs = g_hash_table_contains(queue->hanging_checks, ticket->check->id);
        line_up(queue, ticket);
        (void) g_hash_table_replace(queue->newest, ticket->check->id, ticket);
        return needless;
}

ProgramTicket *program_queue_take(ProgramQueue *queue) {
        ProgramTicket *ticket = g_queue_peek_head(&queue->quick);

        if (!ticket && queue->n_hanging_places < PROGRAMS_HANGING_MAX)
                ticket = g_queue_peek_head(&queue->hanging);
        if (!ticket || queue->n_places == PROGRAMS_MAX)
                return NULL;

        g_queue_unlink(line_of(queue, ticket), &ticket->link);
        ticket->state = TICKET_HAS_PLACE;
        queue->n_places++;
        queue->n_hanging_places += ticket->hangs;
        return ticket;
}

void program_queue_leave(ProgramQueue *queue, ProgramTicket *ticket) {
        if (ticket->state == TICKET_UNUSED)
                return;

        if (ticket->state == TICKET_WAITS)
                g_queue_unlink(line_of(queue, ticket), &ticket->link);
        else {
                queue->n_places--;
                queue->n_hanging_places -= ticket->hangs;
        }
        if (g_hash_table_lookup(queue->newest, ticket->check->id) == ticket)
                (void) g_hash_table_remove(queue->newest, ticket->check->id);
        ticket->state = TICKET_UNUSED;
}

void program_queue_note_duration(ProgramQueue *queue, const Check *check, usec_t duration) {
        if (duration > check_timeout(check) / 2)
                (void) g_hash_table_add(queue->hanging_checks, g_strdup(check->id));
        else
                program_queue_forget(queue, check->id);
}

void program_queue_forget(ProgramQueue *queue, const char *check_id) {
        (void) g_hash_table_remove(queue->hanging_checks, check_id);
}
