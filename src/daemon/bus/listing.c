/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "bus/listing.h"

#include <glib.h>
#include <string.h>

#include "api/json.h"
#include "base/limits.h"
#include "base/names.h"
#include "bus/internal.h"
#include "bus/long-reply.h"
#include "bus/message-size.h"
#include "bus/objects.h"

#define OBJECT_BYTES 32 /* of the lengths and the padding around an object */

typedef struct Listing {
        Bus *bus;
        Value *value; /* says which objects to list; each is shown as it is at its turn */
        RecordKind kind;
        size_t position;
} Listing;

static void listing_free(void *state) {
        Listing *listing = state;

        (void) value_unref(listing->value);
        g_free(listing);
}

/* Opens an entry of a dictionary, and the array that is its value. */
static int open_entry(sd_bus_message *reply, const char *signature, const char *key) {
        int r;

        r = sd_bus_message_open_container(reply, 'e', signature);
        if (r >= 0)
                r = sd_bus_message_append_basic(reply, signature[0], key);
        return r < 0 ? r : sd_bus_message_open_container(reply, 'a', signature + strlen("sa"));
}

static int append_property(sd_bus_message *reply, const sd_bus_vtable *row, Shown *shown, size_t *size) {
        int r;

        r = message_open_member(reply, row->x.property.member, row->x.property.signature);
        if (r >= 0)
                r = row->x.property.get(NULL, NULL, NULL, row->x.property.member, reply, shown, NULL);
        if (r < 0)
                return r;

        *size += message_entry_size(&shown->type->fields[shown->position], shown->object);
        return message_close_entry(reply);
}

/* Lists only the object's own interface, as the signals do. Otherwise GDBus would keep a removed object. */
static int append_object(const Listing *listing, const char *id, const void *object, sd_bus_message *reply,
                size_t *size) {
        const ShownKind *kind = shown_kind(listing->kind);
        _cleanup_(shown_done)
                        Shown shown = { .type = kind->type, .object = kind->show(listing->bus, object) };
        g_autofree char *path = bus_object_path(listing->kind, id);
        int r;

        *size += OBJECT_BYTES + strlen(path) + strlen(kind->interface);
        r = open_entry(reply, "oa{sa{sv}}", path);
        if (r >= 0)
                r = open_entry(reply, "sa{sv}", kind->interface);
        for (const sd_bus_vtable *row = bus_vtable(listing->kind); r >= 0 && row->type != _SD_BUS_VTABLE_END;
                        row++)
                if (row->type == _SD_BUS_VTABLE_PROPERTY)
                        r = append_property(reply, row, &shown, size);
        if (r >= 0)
                r = message_close_entry(reply);
        return r < 0 ? r : message_close_entry(reply);
}

static int append_next(void *state, sd_bus_message *reply, size_t *size) {
        Listing *listing = state;
        const Value *current = snapshot_value(listing->bus->snapshot);
        int r;

        if (!listing->value) {
                listing->value = value_ref((Value *) current);
                r = sd_bus_message_open_container(reply, 'a', "{oa{sa{sv}}}");
                return r < 0 ? r : 1;
        }
        for (; listing->kind < _RECORD_KIND_MAX; listing->kind++, listing->position = 0) {
                size_t n;
                Record *const *records = value_slice(listing->value, listing->kind, &n);

                if (shown_kind(listing->kind) && listing->position < n) {
                        const char *id = records[listing->position++]->id;
                        const void *object = value_object(current, listing->kind, id);

                        r = object ? append_object(listing, id, object, reply, size) : 0;
                        return r < 0 ? r : 1;
                }
        }
        r = sd_bus_message_close_container(reply);
        return r < 0 ? r : 0;
}

int listing_take(Connection *connection, sd_bus_message *message, sd_bus_error *reterr) {
        static const ReplyKind kind = {
                .append = append_next,
                .free = listing_free,
                .advice = "Read the checks in pages with ListChecks(), and the rest with ListAlerts() and "
                          "ListPeers().",
                .pending_max = BUS_BIG_CALLS_MAX,
                .hold = HOLD_FOR_ALL_OBJECTS,
        };
        const Listing listing = { .bus = connection->bus };

        if (sd_bus_message_is_method_call(
                            message, "org.freedesktop.DBus.ObjectManager", "GetManagedObjects") <= 0 ||
                        g_strcmp0(sd_bus_message_get_path(message), BUS_PATH) != 0)
                return 0;
        if (sd_bus_message_is_empty(message) <= 0)
                return sd_bus_error_set(reterr, SD_BUS_ERROR_INVALID_ARGS,
                                "GetManagedObjects() takes no arguments.");
        long_reply_start(connection, message, &kind, g_memdup2(&listing, sizeof listing));
        return 1;
}
