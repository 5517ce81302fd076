/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The intact files of a node that cannot start. They show whether it has peers, and so what can be done. */

#include "api/paths.h"
#include "consensus/durable.h"
#include "model/document.h"

/* A member is NULL if its file is missing or damaged. */
typedef struct Remains {
        NodeConfig *config;
        TrustFile *trust;
        Document *document;   /* cluster.yaml */
        char *document_error; /* why that is NULL */
        Durable *durable;
        int database_error;
        bool is_current; /* no other file is ahead of the database */

        /* set by a rebuild */
        bool has_history;
        size_t n_unended;       /* outages whose DOWN still gets its end */
        GPtrArray *passed_over; /* sentences about the files that it has not used, and where they are now */
} Remains;

/* The daemon must not have the database open. */
Remains *remains_read(const Paths *paths);
Remains *remains_free(Remains *remains);
DEFINE_CLEANUP(Remains, remains_free);

/* The most nodes that any of the files knows. 0: none lists the nodes. */
size_t remains_n_nodes(const Remains *remains);

/* How to bring back a node with unusable files, to follow the word "run". name may be NULL. The caller frees
 * the text. */
char *remains_remedy(size_t n_nodes, const char *name);
/* Replaces RESET_COMMAND in the error of a start by the remedy for this node. The caller frees the
 * result. */
char *remains_advise(const Paths *paths, const char *error);
