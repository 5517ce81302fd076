/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Which public services a check affects. A check that a page shows affects itself. With
 * `degraded_by: shop=shop-slow`, shop-slow affects shop, but no visitor sees its name. */

#include "cluster/value.h"

/* From the ID of a check to a GPtrArray with the Check of each service. It lacks the checks that affect no
 * page. The caller frees the table, which borrows from the value. */
GHashTable *public_services(const Value *value);

/* Of Check: the second checks of the services with these IDs. It is cheap enough for each message, because
 * it reads only the pairs. The caller frees the array. */
GPtrArray *public_second_checks(const Value *value, char *const *ids);

/* A row of ListPublicChecks(). */
typedef struct PublicCheck {
        char *id;
        char *name;
        char **services; /* names of checks */
        char *impact;    /* a name of NoteImpact: the worst state of these services, without any notes */
        char **pages;    /* names of those that show the check itself, and so its notes */
} PublicCheck;
DECLARE_OBJECT(PublicCheck, public_check);
