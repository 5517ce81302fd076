/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The pending signals of one connection, in order. The queue holds small notes and builds each message when
 * sending it. Changes to one object are merged, so a burst costs little memory even with a slow reader. */

#include <systemd/sd-bus.h>

#include "cluster/record.h"
#include "model/notice.h"

typedef enum NoteKind {
        NOTE_ADDED,
        NOTE_CHANGED,
        NOTE_ALERTS,  /* only a check's effective alerts or holds changed */
        NOTE_STATE,   /* only a check's state, with its reason and staleness */
        NOTE_REMOVED, /* by signal_queue_remove_object() */
        NOTE_NODE,    /* the manager's properties */
        NOTE_SIGNAL
} NoteKind;

typedef struct SignalQueue {
        GQueue notes;
        GHashTable *objects; /* (kind, id) -> link of the note about it that can still be merged */
} SignalQueue;

void signal_queue_init(SignalQueue *queue);
void signal_queue_done(SignalQueue *queue);

/* steps */
void signal_queue_add_object(SignalQueue *queue, NoteKind note, RecordKind kind, const char *id);
void signal_queue_remove_object(SignalQueue *queue, RecordKind kind, const char *id);
/* changed: bits of node_properties_changed() */
void signal_queue_add_node(SignalQueue *queue, uint32_t changed);
/* A signal of the manager. name must be static. arguments: NULL-terminated, copied */
void signal_queue_add_signal(SignalQueue *queue, const char *name, const char *const *arguments);
/* Sends and drops the first note. Fails only if the connection is lost. */
int signal_queue_send_first(SignalQueue *queue, sd_bus *sd);

static inline unsigned signal_queue_length(const SignalQueue *queue) {
        return queue->notes.length;
}
