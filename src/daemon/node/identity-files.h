/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The local files of this node: identity, keys and trusted peers. A lock keeps a second daemon out of the
 * directory. */

#include <sys/stat.h>

#include "api/paths.h"
#include "model/document.h"
#include "store/store.h"
#include "transport/identity.h"

typedef struct IdentityFiles {
        Paths *paths;
        int lock_fd;
        NodeConfig *config;          /* NULL before init */
        TransportIdentity *identity; /* NULL before init */
        GSList *retired;      /* of TransportIdentity: rotated keys, which open connections may still use */
        TrustFile *trust;     /* never NULL */
        struct stat database; /* when it was opened */
} IdentityFiles;

/* Locks the directory and reads the files, if they exist. */
int identity_files_open(IdentityFiles **ret, char **reterr_text);
/* Sets reterr_is_damaged to true if node.yaml or the key is lost or invalid. */
int identity_files_open_at(
                Paths *paths_consumed, IdentityFiles **ret, bool *reterr_is_damaged, char **reterr_text);
IdentityFiles *identity_files_close(IdentityFiles *files);
DEFINE_CLEANUP(IdentityFiles, identity_files_close);

/* questions */
bool identity_files_is_initialized(const IdentityFiles *files);
const char *identity_files_bind_address(const IdentityFiles *files);
uint16_t identity_files_bind_port(const IdentityFiles *files);

/* Rejects a database with which the node could vote twice. -ESTALE: it has another state ID than node.yaml,
 * or is behind the mark. -ENOENT: it is missing. -EBADMSG: it is damaged. */
int identity_files_open_database(IdentityFiles *files, sd_event *event, Store **ret, Durable **ret_durable,
                char **reterr_text);

void identity_files_keep_mark(
                IdentityFiles *files, Store *store); /* implied by identity_files_open_database() */

/* Whether a new node could write its files, and would accept them at its next start. Only init asks, so that
 * a running node can always save. */
int identity_files_check_directory(const IdentityFiles *files, char **reterr_text);

/* A new identity in memory. identity_files_commit_init() writes node.yaml last, which makes init atomic. */
typedef struct NewNode {
        NodeConfig *config;
        NewIdentity keys;
        TransportIdentity *identity;
        bool made_secret;
} NewNode;
int identity_files_prepare_init(const char *advertise, const char *bind, uint16_t port, const char *secret,
                const char *key_type, NewNode **ret, char **reterr_text);
NewNode *new_node_free(NewNode *new_node);
DEFINE_CLEANUP(NewNode, new_node_free);
/* new_node is consumed on success. The database must already exist. */
int identity_files_commit_init(IdentityFiles *files, NewNode *new_node, char **reterr_text);

/* Sets a text field of node.yaml. The running daemon uses the text even if writing fails. */
int identity_files_update(IdentityFiles *files, const char *name, const char *text);

/* Moves the files to a new subdirectory, *ret_where, and renames the database. node.yaml moves first, which
 * makes the reset atomic. The caller holds the lock. */
int identity_files_archive(const Paths *paths, char **ret_where);
/* Drops the identity from memory, after identity_files_archive(). */
void identity_files_forget(IdentityFiles *files);

/* Sets the trusted keys to those of the members. Returns true if trust.yaml must be written. */
bool identity_files_follow_members(IdentityFiles *files, GPtrArray *peers, usec_t now_realtime_usec);
