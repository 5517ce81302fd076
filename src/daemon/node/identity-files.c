/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "node/identity-files.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/limits.h"
#include "base/names.h"
#include "base/secret.h"
#include "config/host.h"
#include "former/mark.h"
#include "loop/timer.h"
#include "store/access.h"
#include "store/environment.h"
#include "store/error.h"
#include "store/file.h"
#include "store/nodefile.h"
#include "store/store.h"

/* ---- reading ---- */

#define RESTORE_ADVICE "Restore the file from a backup, or run " RESET_COMMAND "."

/* Init writes node.yaml after the database and before cluster.yaml. If both exist, node.yaml was lost. */
static int check_never_initialized(const Paths *paths, char **reterr_text) {
        g_autofree char *cluster = paths_config(paths, FILE_CLUSTER);

        if (access(cluster, F_OK) < 0 || access(paths->database, F_OK) < 0)
                return 0;
        return FAIL(-ENOENT, reterr_text,
                        "%s/" FILE_NODE " is missing, but the database and " FILE_CLUSTER
                        " exist. " RESTORE_ADVICE,
                        paths->config_dir);
}

/* Appends advice to the error message. */
static int fail_file(int r, const char *advice, char **reterr_text) {
        g_autofree char *why = *reterr_text;

        if (r == -EACCES) { /* already contains advice */
                *reterr_text = TAKE_PTR(why);
                return r;
        }
        if (!why)
                why = g_strdup(g_strerror(-r));
        return FAIL(r, reterr_text, "%s%s %s", why,
                        g_str_has_suffix(why, "?") || g_str_has_suffix(why, ".") ? "" : ".", advice);
}

/* A node.yaml without a state ID comes from qu and gets a new database. That must not happen if quptime has
 * run here, which the mark shows. */
static int check_state_id(const IdentityFiles *files, char **reterr_text) {
        g_autofree char *old_mark = former_mark_path(files->paths);
        const char *mark = access(old_mark, F_OK) >= 0 ? old_mark : files->paths->mark;

        if ((files->config->state_id && *files->config->state_id) || access(mark, F_OK) < 0)
                return 0;
        return FAIL(-EBADMSG, reterr_text,
                        "%s/" FILE_NODE
                        ": state_id: missing, but %s shows that this node had one. " RESTORE_ADVICE,
                        files->paths->config_dir, mark);
}

static int load_identity(IdentityFiles *files, char **reterr_text) {
        _cleanup_(secret_freep) char *key = NULL;
        g_autofree char *cert = NULL, *why = NULL;
        int r;

        r = keys_load(files->paths, &key, &cert, reterr_text);
        if (r >= 0) {
                r = identity_load(files->config->node_id, key, cert, &files->identity, &why);
                if (r < 0)
                        *reterr_text = g_strdup_printf("%s/" FILE_PRIVATE_KEY " and %s/" FILE_CERTIFICATE
                                                       ": %s",
                                        files->paths->config_dir, files->paths->config_dir, why);
        }
        if (r < 0)
                return fail_file(r, RESTORE_ADVICE, reterr_text);
        return 0;
}

static int fail_directory(int r, const char *directory, char **reterr_text) {
        g_autofree char *advice = directory_owner_advice(directory, r);

        return FAIL(r, reterr_text, "Cannot use %s: %s.%s", directory, g_strerror(-r),
                        *advice ? advice : " It must be a directory that is writable by this user.");
}

static int lock_directory(IdentityFiles *files, char **reterr_text) {
        const char *directory = files->paths->config_dir;
        int r;

        r = directory_make(directory, 0700);
        if (r >= 0)
                r = files->lock_fd = directory_lock(directory);
        if (r >= 0)
                return 0;
        if (r == -EBUSY)
                return FAIL(r, reterr_text,
                                "Another quptimed is using %s. Stop it, or set " ENV_DIR
                                " to another directory.",
                                directory);
        return fail_directory(r, directory, reterr_text);
}

static int prepare_mark(const Paths *paths, char **reterr_text) {
        g_autofree char *directory = g_path_get_dirname(paths->mark);
        struct stat mark, state;
        int r;

        r = directory_make(directory, 0700);
        if (r < 0)
                return FAIL(r, reterr_text, "Cannot create %s: %s.", directory, g_strerror(-r));
        if (stat(directory, &mark) >= 0 && stat(paths->state_dir, &state) >= 0 &&
                        mark.st_dev == state.st_dev && mark.st_ino == state.st_ino)
                return FAIL(-EINVAL, reterr_text,
                                "%s and %s are the same directory, so the daemon could not detect a "
                                "restored "
                                "database. Use two directories.",
                                directory, paths->state_dir);
        return 0;
}

int identity_files_open(IdentityFiles **ret, char **reterr_text) {
        bool is_damaged;
        Paths *paths;
        int r;

        r = paths_new(&paths);
        if (r < 0)
                return FAIL(r, reterr_text,
                                "A path in the environment (" ENV_DIR ", " ENV_SOCKET
                                ", XDG_…) is not absolute.");
        return identity_files_open_at(paths, ret, &is_damaged, reterr_text);
}

/* Without a permission, the file may be intact. */
static int note_damage(int r, bool *reterr_is_damaged) {
        *reterr_is_damaged = r != -EACCES;
        return r;
}

int identity_files_open_at(
                Paths *paths_consumed, IdentityFiles **ret, bool *reterr_is_damaged, char **reterr_text) {
        _cleanup_(identity_files_closep) IdentityFiles *files = NULL;
        int r;

        assert(ret);

        files = g_new0(IdentityFiles, 1);
        files->lock_fd = -1;
        files->trust = trust_file_new();
        files->paths = paths_consumed;

        r = lock_directory(files, reterr_text);
        if (r >= 0)
                r = prepare_mark(files->paths, reterr_text);
        if (r < 0)
                return r;

        r = node_load(files->paths, &files->config, reterr_text);
        if (r == -ENOENT) {
                g_clear_pointer(reterr_text, g_free);
                r = check_never_initialized(files->paths, reterr_text);
                if (r < 0)
                        return note_damage(r, reterr_is_damaged);
                *ret = TAKE_PTR(files);
                return 0;
        }
        if (r < 0)
                return fail_file(note_damage(r, reterr_is_damaged),
                                "Fix the file or restore it from a backup. Otherwise run " RESET_COMMAND ".",
                                reterr_text);
        r = check_state_id(files, reterr_text);
        if (r < 0)
                return note_damage(r, reterr_is_damaged);
        r = environment_apply(files->config, reterr_text);
        if (r < 0)
                return r;

        r = load_identity(files, reterr_text);
        if (r < 0)
                return note_damage(r, reterr_is_damaged);

        (void) trust_file_free(files->trust);
        files->trust = NULL;
        r = trust_load(files->paths, &files->trust, reterr_text);
        if (r < 0)
                return fail_file(r, "Delete the file. The daemon recreates it from the cluster state.",
                                reterr_text);

        *ret = TAKE_PTR(files);
        return 0;
}

IdentityFiles *identity_files_close(IdentityFiles *files) {
        if (!files)
                return NULL;

        closep(&files->lock_fd);
        (void) trust_file_free(files->trust);
        (void) identity_free(files->identity);
        g_slist_free_full(files->retired, identity_free_item);
        (void) node_config_free(files->config);
        (void) paths_free(files->paths);
        g_free(files);
        return NULL;
}

bool identity_files_is_initialized(const IdentityFiles *files) {
        assert(files);
        return files->config;
}

const char *identity_files_bind_address(const IdentityFiles *files) {
        return files->config && files->config->bind_addr && *files->config->bind_addr
                               ? files->config->bind_addr
                               : BIND_DEFAULT;
}

uint16_t identity_files_bind_port(const IdentityFiles *files) {
        return files->config && files->config->bind_port ? (uint16_t) files->config->bind_port
                                                         : PORT_DEFAULT;
}

/* ---- init ---- */

/* Other nodes cannot connect to a wildcard address. */
static char *default_advertise(const char *bind, uint16_t port) {
        bool unspecified = !*bind || text_is_wildcard(bind);

        return address_join(unspecified ? "127.0.0.1" : bind, port);
}

static int check_init(const char *advertise, const char *secret, const char *key_type, char **reterr_text) {
        g_autofree char *with_port = host_with_port(advertise ?: "", PORT_DEFAULT);

        if (advertise && *advertise && address_split(with_port ?: advertise, NULL, NULL) < 0)
                return FAIL(-EINVAL, reterr_text,
                                "Invalid address \"%s\". Use host:port, such as alpha.example.com:9901.",
                                advertise);
        if (secret && strstr(secret, JOIN_TOKEN_PREFIX))
                return FAIL(-EINVAL, reterr_text,
                                "This is a token, not a cluster secret. Run \"quctl join\" with it.");
        if (secret && token_find_secret(secret))
                return FAIL(-EINVAL, reterr_text,
                                "This is the token of a new node, not a cluster secret. Run \"quctl node "
                                "add\" with it, on a node of the cluster.");
        if (secret && strstr(secret, "cluster_secret:"))
                return FAIL(-EINVAL, reterr_text,
                                "The secret contains \"cluster_secret:\". Enter only the value after the "
                                "colon, without quotes.");
        if (secret && *secret && cluster_secret_decode(secret, NULL) < 0)
                return FAIL(-EINVAL, reterr_text,
                                "The cluster secret is mistyped, or was not generated by quptime. Copy "
                                "cluster_secret from " FILE_NODE
                                " of another node, or omit the secret to generate one.");
        if (key_type && *key_type && key_type_from_string(key_type) < 0)
                return FAIL(-EINVAL, reterr_text, "Invalid key type \"%s\". Use ed25519 or rsa3072.",
                                key_type);
        return 0;
}

int identity_files_check_directory(const IdentityFiles *files, char **reterr_text) {
        const char *directory = files->paths->config_dir;
        g_autofree char *advice = NULL;

        if (access(directory, W_OK) < 0)
                return fail_directory(-errno, directory, reterr_text);
        advice = directory_mode_advice(directory);
        if (*advice)
                return FAIL(-EACCES, reterr_text, "Other users could read the secrets of this node.%s",
                                advice);
        return 0;
}

int identity_files_prepare_init(const char *advertise, const char *bind, uint16_t port, const char *secret,
                const char *key_type, NewNode **ret, char **reterr_text) {
        _cleanup_(new_node_freep) NewNode *new_node = NULL;
        NodeConfig *config;
        char *with_port;
        int r;

        r = check_init(advertise, secret, key_type, reterr_text);
        if (r < 0)
                return r;

        new_node = g_new0(NewNode, 1);
        new_node->config = config = node_config_new();
        new_node->made_secret = !secret || !*secret;
        config->node_id = random_id();
        config->bind_addr = g_strdup(bind && *bind ? bind : BIND_DEFAULT);
        config->bind_port = port ?: PORT_DEFAULT;
        config->advertise = advertise && *advertise ? g_strdup(advertise) : NULL;
        r = environment_apply(config, reterr_text);
        if (r < 0)
                return r;
        if (!config->advertise)
                config->advertise = default_advertise(config->bind_addr, (uint16_t) config->bind_port);
        with_port = host_with_port(config->advertise, (uint16_t) config->bind_port);
        if (with_port) {
                g_free(config->advertise);
                config->advertise = with_port;
        }
        config->cluster_secret = new_node->made_secret ? random_secret() : g_strdup(secret);
        config->state_id = random_id();

        r = identity_generate(key_type && *key_type ? (KeyType) key_type_from_string(key_type) : KEY_ED25519,
                        config->node_id, now_realtime(), &new_node->keys, reterr_text);
        if (r < 0)
                return r;

        r = identity_load(config->node_id, new_node->keys.key_pem, new_node->keys.cert_pem,
                        &new_node->identity, reterr_text);
        if (r < 0)
                return r;

        *ret = TAKE_PTR(new_node);
        return 0;
}

NewNode *new_node_free(NewNode *new_node) {
        if (!new_node)
                return NULL;

        (void) node_config_free(new_node->config);
        (void) identity_free(new_node->identity);
        new_identity_done(&new_node->keys);
        g_free(new_node);
        return NULL;
}

int identity_files_commit_init(IdentityFiles *files, NewNode *new_node, char **reterr_text) {
        g_autofree char *keys = NULL, *old = NULL;
        int r;

        assert(files);
        assert(!files->config);

        /* Keep the keys that an interrupted init or a lost node.yaml left behind. */
        keys = paths_config(files->paths, DIR_KEYS);
        old = g_strconcat(keys, ".old", NULL);
        (void) renameat2(AT_FDCWD, keys, AT_FDCWD, old, RENAME_NOREPLACE);

        r = keys_save(files->paths, new_node->keys.key_pem, new_node->keys.public_pem,
                        new_node->keys.cert_pem);
        if (r >= 0)
                r = trust_save(files->paths, files->trust);
        if (r >= 0)
                r = node_save(files->paths, new_node->config);
        if (r < 0)
                return FAIL(r, reterr_text, "Cannot write this node's files in %s: %s.",
                                files->paths->config_dir, g_strerror(-r));

        files->config = TAKE_PTR(new_node->config);
        files->identity = TAKE_PTR(new_node->identity);
        (void) new_node_free(new_node);
        return 0;
}

/* ---- node.yaml ---- */

int identity_files_update(IdentityFiles *files, const char *name, const char *text) {
        const Field *field = object_field(&node_config_type, name);
        char **current = FIELD_AT(char *, field, files->config);
        _cleanup_(node_config_freep) NodeConfig *stored = NULL;
        g_autofree char *ignored = NULL;
        int r;

        if (g_strcmp0(*current, text) == 0)
                return 0;
        (void) secret_free(*current);
        *current = g_strdup(text);
        /* The file may have edits that wait for a restart, and lacks the settings from the environment. */
        r = node_load(files->paths, &stored, &ignored);
        if (r < 0)
                return r;
        object_copy_field(field, stored, files->config);
        return node_save(files->paths, stored);
}

/* ---- reset ---- */

int identity_files_archive(const Paths *paths, char **ret_where) {
        static const char *const names[] = { FILE_NODE, FILE_CLUSTER, FILE_CLUSTER_REJECTED, FILE_TRUST,
                DIR_KEYS };
        g_autofree char *when = usec_to_rfc3339(now_realtime(), /* without_fraction= */ false);
        g_autofree char *where = g_strdup_printf("%s/old-%s", paths->config_dir, when);
        g_autofree char *old_mark = former_mark_path(paths);
        g_autofree char *history = g_build_filename(paths->state_dir, FILE_HISTORY, NULL);
        int r;

        r = directory_make(where, 0700);
        if (r < 0)
                return r;

        for (size_t i = 0; i < G_N_ELEMENTS(names); i++) {
                g_autofree char *from = paths_config(paths, names[i]);
                g_autofree char *to = g_strdup_printf("%s/%s", where, names[i]);

                if (rename(from, to) < 0 && errno != ENOENT)
                        return -errno;
        }
        /* Sync before moving the database. After a power loss, node.yaml must not reappear without it. */
        r = directory_sync(where);
        if (r >= 0)
                r = directory_sync(paths->config_dir);
        if (r >= 0 && unlink(paths->mark) < 0 && errno != ENOENT)
                r = -errno;
        if (r >= 0 && unlink(old_mark) < 0 && errno != ENOENT)
                r = -errno;
        if (r >= 0)
                r = store_archive(paths->database);
        if (r >= 0)
                r = store_archive(history);
        if (r >= 0)
                r = directory_sync(paths->state_dir);
        if (r < 0 && r != -ENOENT)
                return r;

        *ret_where = TAKE_PTR(where);
        return 0;
}

void identity_files_forget(IdentityFiles *files) {
        assert(files);

        files->config = node_config_free(files->config);
        files->identity = identity_free(files->identity);
        (void) trust_file_free(files->trust);
        files->trust = trust_file_new();
}

/* ---- trust ---- */

static const TrustEntry *find_entry(const TrustFile *trust, const Peer *peer) {
        for (unsigned i = 0; trust->entries && i < trust->entries->len; i++) {
                const TrustEntry *entry = g_ptr_array_index(trust->entries, i);

                if (g_strcmp0(entry->node_id, peer->node_id) == 0 &&
                                g_strcmp0(entry->fingerprint, peer->fingerprint) == 0)
                        return entry;
        }
        return NULL;
}

static int by_node_id(const void *a, const void *b) {
        const TrustEntry *const *x = a, *const *y = b;
        return strcmp((*x)->node_id, (*y)->node_id);
}

bool identity_files_follow_members(IdentityFiles *files, GPtrArray *peers, usec_t now_realtime_usec) {
        TrustFile *trust = trust_file_new();
        bool changed;

        trust->entries = object_list_new(&trust_entry_type);
        for (unsigned i = 0; i < peers->len; i++) {
                const Peer *peer = g_ptr_array_index(peers, i);
                const TrustEntry *known;
                TrustEntry *entry;

                if (strcmp(peer->node_id, files->config->node_id) == 0)
                        continue;
                known = find_entry(files->trust, peer);
                entry = trust_entry_new();
                entry->node_id = g_strdup(peer->node_id);
                entry->address = g_strdup(peer->advertise);
                entry->fingerprint = g_strdup(peer->fingerprint);
                entry->cert_pem = g_strdup(peer->cert_pem);
                entry->added_at = known ? known->added_at : now_realtime_usec;
                g_ptr_array_add(trust->entries, entry);
        }
        g_ptr_array_sort(trust->entries, by_node_id);

        changed = !trust_file_equal(trust, files->trust);
        (void) trust_file_free(changed ? files->trust : trust);
        if (changed)
                files->trust = trust;
        return changed;
}
