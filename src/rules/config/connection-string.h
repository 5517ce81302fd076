/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Splits the connection string of a database, a broker or a gRPC server, such as
 * "postgres://monitor:secret@db/shop", into the fields of a check. No problem and no warning quotes any part
 * of it, because that may be the password. */

#include "model/check.h"

typedef struct ConnectionString {
        CheckKind kind;
        char *target;                     /* HOST or HOST:PORT */
        char *user, *password, *database; /* NULL if the string lacks it, or the kind cannot use it */
        bool tls;                         /* only for a kind that has this field */
        const char *warning;              /* about a part that is dropped, or NULL; static */
} ConnectionString;
void connection_string_done(ConnectionString *string);

bool kind_has_connection_string(CheckKind kind);
/* The kind that the start of the text names, even if the rest is invalid. -ENOMSG: it is no such string.
 * The string may be in quotes, and follow the name of a setting, such as "DATABASE_URL=". */
int connection_string_kind(const char *text);
/* Whether it is refused as the name of a check, of a user or of a database. That holds for fewer strings,
 * because stored names must stay valid. */
bool connection_string_is_refused_as_name(const char *text);
/* As in "Server=db;User ID=ann", which does not name its kind. This is a guess, so it only words an
 * error. */
bool connection_string_is_of_dotnet(const char *text);
#define DOTNET_PROBLEM                                                                                      \
        "a connection string of .NET is not supported; enter the host, the user and the password "          \
        "separately"
/* Returns -ENOMSG likewise, or -EINVAL and a static problem, such as "the connection string names no host".
 * reterr_problem may be NULL. */
int connection_string_split(const char *text, ConnectionString *ret, const char **reterr_problem);

/* If the target is a valid string for the check's type, its parts replace the fields. Fields that it lacks
 * stay. Returns its warning, or NULL. */
const char *check_split_target(Check *check);
