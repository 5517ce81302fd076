/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Builds list rows and properties from the tables of model/info.h. A property has its field's name in
 * CamelCase. Secrets and templates appear only in rows: the type of a secret varies, and templates are too
 * large for signals. */

#include <systemd/sd-bus.h>

#include "bus/bus.h"
#include "cluster/record.h"
#include "model/info.h"

/* A copy of a Check, Alert, Peer, Maintenance or Page as its info type; the caller frees it. */
typedef void *show_t(Bus *bus, const void *object);
show_t show_check, show_alert, show_peer, show_window, show_page;
extern const ObjectType page_info_type; /* a Page without the parts that are too large for signals */
/* Two steps of show_check(), for a row with only the state and the holds. Call them in this order. */
void show_check_state(Bus *bus, const Check *check, CheckInfo *info);
void show_check_holds(Bus *bus, const Check *check, CheckInfo *info);
usec_t show_response_time(Bus *bus, const Check *check); /* for CheckInfo */
/* Like show_check(), but only records the reading in bus/health.h. */
void read_check_health(Bus *bus, const Check *check);
NodeInfo *show_node(Bus *bus);

/* ---- properties ---- */

typedef struct Shown {
        const ObjectType *type;
        void *object;
        size_t position; /* the field of the last property that was read */
} Shown;
void shown_done(Shown *shown);

/* Adds a property for each field. The getters' userdata is a Shown; for node_info_type the Connection. */
void add_properties(GArray *vtable, const ObjectType *type);

/* Returns one bit for each announced field that changed since the last call. */
uint32_t node_properties_changed(Bus *bus);
/* Emits PropertiesChanged for these bits. */
int node_properties_emit(sd_bus *sd, uint32_t changed);
