/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The checks, alerts, peers, windows and pages below /org/quptime1. */

#include <systemd/sd-bus.h>

#include "bus/connection.h"
#include "bus/properties.h"

/* A kind of records that is shown as objects. */
typedef struct ShownKind {
        const char *interface;
        const char *prefix; /* of the path; the id follows */
        const ObjectType *type;
        show_t *show;
        size_t id_offset; /* in the record's object */
        sd_bus_node_enumerator_t paths;
} ShownKind;
const ShownKind *shown_kind(RecordKind kind);           /* NULL: these records are not shown */
char *bus_object_path(RecordKind kind, const char *id); /* the caller frees */

/* all objects and the ObjectManager */
int bus_register_objects(Connection *connection, sd_bus *sd);
/* log-control.c */
int log_control_register(Connection *connection, sd_bus *sd);
/* driver.c */
int bus_register_driver(Connection *connection, sd_bus *sd);

/* The members of an interface, made from the tables; for tests, too. kind: RECORD_META for the manager's */
const sd_bus_vtable *bus_vtable(RecordKind kind);
extern const sd_bus_vtable log_control_vtable[]; /* log-control.c */
