/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "bus/signal-queue.h"

#include <assert.h>
#include <errno.h>

#include "base/names.h"
#include "bus/objects.h"

typedef struct Note {
        NoteKind note;
        RecordKind kind;
        char *id;
        uint32_t changed; /* of the manager's properties */
        const char *signal;
        char **arguments;
} Note;

static Note *note_free(Note *note) {
        if (!note)
                return NULL;

        g_free(note->id);
        g_strfreev(note->arguments);
        g_free(note);
        return NULL;
}

static unsigned note_hash(gconstpointer p) {
        const Note *note = p;

        return g_str_hash(note->id) ^ (unsigned) note->kind;
}

static gboolean note_equal(gconstpointer a, gconstpointer b) {
        const Note *x = a, *y = b;

        return x->kind == y->kind && g_str_equal(x->id, y->id);
}

void signal_queue_init(SignalQueue *queue) {
        assert(queue);

        g_queue_init(&queue->notes);
        queue->objects = g_hash_table_new(note_hash, note_equal);
}

void signal_queue_done(SignalQueue *queue) {
        Note *note;

        assert(queue);

        g_clear_pointer(&queue->objects, g_hash_table_unref);
        while ((note = g_queue_pop_head(&queue->notes)))
                (void) note_free(note);
}

static void drop_link(SignalQueue *queue, GList *link) {
        Note *note = link->data;

        if (note->id && g_hash_table_lookup(queue->objects, note) == link)
                g_hash_table_remove(queue->objects, note);
        g_queue_delete_link(&queue->notes, link);
        (void) note_free(note);
}

static Note *push(SignalQueue *queue, NoteKind kind) {
        Note *note = g_new0(Note, 1);

        note->note = kind;
        g_queue_push_tail(&queue->notes, note);
        return note;
}

static GList *find_waiting(SignalQueue *queue, RecordKind kind, const char *id) {
        return g_hash_table_lookup(queue->objects, &(Note){ .kind = kind, .id = (char *) id });
}

static bool is_partial(NoteKind note) {
        return note == NOTE_ALERTS || note == NOTE_STATE;
}

static Note *add_object(SignalQueue *queue, NoteKind note, RecordKind kind, const char *id) {
        GList *link;
        Note *added;

        link = find_waiting(queue, kind, id);
        if (link) { /* the queued signal will contain the newest values */
                Note *waiting = link->data;

                if (note == NOTE_ADDED)
                        waiting->note = NOTE_ADDED;
                else if (is_partial(waiting->note) && waiting->note != note)
                        waiting->note = NOTE_CHANGED;
                return waiting;
        }
        added = push(queue, note);
        added->kind = kind;
        added->id = g_strdup(id);
        g_hash_table_insert(queue->objects, added, queue->notes.tail);
        return added;
}

void signal_queue_add_object(SignalQueue *queue, NoteKind note, RecordKind kind, const char *id) {
        assert(queue);
        assert(note != NOTE_REMOVED);
        assert(id);

        (void) add_object(queue, note, kind, id);
}

void signal_queue_add_node(SignalQueue *queue, uint32_t changed) {
        assert(queue);

        add_object(queue, NOTE_NODE, RECORD_META, "")->changed |= changed;
}

void signal_queue_add_signal(SignalQueue *queue, const char *name, const char *const *arguments) {
        Note *note = push(queue, NOTE_SIGNAL);

        note->signal = name;
        note->arguments = g_strdupv((char **) arguments);
}

/* sd_bus_emit_object_removed() needs the object, which may be gone by now. */
static int send_removed(sd_bus *sd, const char *path, const char *interface) {
        return sd_bus_emit_signal(sd, BUS_PATH, "org.freedesktop.DBus.ObjectManager", "InterfacesRemoved",
                        "oas", path, 1, interface);
}

void signal_queue_remove_object(SignalQueue *queue, RecordKind kind, const char *id) {
        bool unannounced = false;
        Note *added;
        GList *link;

        assert(queue);
        assert(id);

        link = find_waiting(queue, kind, id);
        if (link) {
                unannounced = ((Note *) link->data)->note == NOTE_ADDED;
                drop_link(queue, link);
        }
        if (unannounced) /* the client never saw this object */
                return;

        added = push(queue, NOTE_REMOVED);
        added->kind = kind;
        added->id = g_strdup(id);
}

static int send_object(const Note *note, sd_bus *sd) {
        const char *interface = shown_kind(note->kind)->interface;
        g_autofree char *path = NULL;

        path = bus_object_path(note->kind, note->id);
        switch (note->note) {
        case NOTE_ADDED:
                return sd_bus_emit_interfaces_added(sd, path, interface, NULL);
        case NOTE_REMOVED:
                return send_removed(sd, path, interface);
        case NOTE_ALERTS:
                return sd_bus_emit_properties_changed(sd, path, interface, "Alerts", "Holds", NULL);
        case NOTE_STATE:
                return sd_bus_emit_properties_changed(sd, path, interface, "State", "Since", "Total",
                                "Detail", "Reasons", "StaleSince", "StaleReason", "LateSince", NULL);
        default: /* all that announce their changes */
                return sd_bus_emit_properties_changed_strv(sd, path, interface, NULL);
        }
}

static int send_signal(const Note *note, sd_bus *sd) {
        _cleanup_(sd_bus_message_unrefp) sd_bus_message *m = NULL;
        int r;

        r = sd_bus_message_new_signal(sd, &m, BUS_PATH, BUS_INTERFACE_MANAGER, note->signal);
        for (char **argument = note->arguments; r >= 0 && *argument; argument++)
                r = sd_bus_message_append_basic(m, 's', *argument);
        return r < 0 ? r : sd_bus_send(sd, m, NULL);
}

static int note_send(const Note *note, sd_bus *sd) {
        switch (note->note) {
        case NOTE_NODE:
                return node_properties_emit(sd, note->changed);
        case NOTE_SIGNAL:
                return send_signal(note, sd);
        default:
                return send_object(note, sd);
        }
}

static bool is_lost(int r) {
        return r == -ENOTCONN || r == -ESTALE || r == -ECONNRESET || r == -EPIPE || r == -ENOBUFS;
}

int signal_queue_send_first(SignalQueue *queue, sd_bus *sd) {
        GList *link;
        int r;

        assert(queue);
        assert(sd);

        link = queue->notes.head;
        if (!link)
                return 0;
        r = note_send(link->data, sd);
        drop_link(queue, link);

        /* anything else means that the object has gone since; its removal follows */
        return is_lost(r) ? r : 0;
}
