/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "membership/recovery.h"

#include <errno.h>
#include <fcntl.h>
#include <grp.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "alerts/alerts.h"
#include "api/container.h"
#include "base/secret.h"
#include "loop/timer.h"
#include "membership/first-state.h"
#include "store/access.h"
#include "store/error.h"

struct Recovery {
        sd_event *event;
        IdentityFiles *files;
        Store *store;
        Durable *durable;
};

/* Not the committed value: the leader may have confirmed the accepted one without telling this node. */
const Value *recovery_value(const Recovery *recovery) {
        return recovery->durable->accepted;
}

const Peer *recovery_survivor(const Recovery *recovery) {
        return value_peer(recovery_value(recovery), recovery->files->config->node_id);
}

/* Usually systemd creates the directory, and only root can. A failure shows when the directory is used. */
static void make_directory(const char *path, const struct stat *owner) {
        _cleanup_(closep) int fd = -1;

        if (mkdir(path, 0700) >= 0)
                fd = open(path, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
        if (fd >= 0 && fchown(fd, owner->st_uid, owner->st_gid) < 0)
                (void) rmdir(path);
}

/* In a container, root would leave files that the daemon cannot read either. */
static int fail_database(const Paths *paths, int error, char **reterr_text) {
        g_autofree char *advice =
                        is_in_container() ? directory_owner_advice(paths->config_dir, error) : NULL;

        return FAIL(-ENOENT, reterr_text, "Cannot use %s: %s.%s", paths->database, g_strerror(-error),
                        advice && *advice ? advice : " Run the command as root, on a node of the cluster.");
}

int recovery_become_owner(const Paths *paths, char **reterr_text) {
        struct stat owner, directory;

        if (stat(paths->database, &owner) < 0 && (errno != ENOENT || stat(paths->config_dir, &owner) < 0))
                return fail_database(paths, -errno, reterr_text);
        /* The owner of the directory could link the database to a file of root. */
        if (stat(paths->state_dir, &directory) >= 0 && directory.st_uid != 0)
                owner = directory;
        if (geteuid() == 0 && owner.st_uid != 0) {
                g_autofree char *mark_directory = g_path_get_dirname(paths->mark);

                make_directory(paths->state_dir, &owner);
                make_directory(mark_directory, &owner);
        }
        if (geteuid() == 0 && owner.st_uid != 0 &&
                        (setgroups(0, NULL) < 0 || setgid(owner.st_gid) < 0 || setuid(owner.st_uid) < 0 ||
                                        prctl(PR_SET_DUMPABLE, 0) < 0))
                return FAIL(-EPERM, reterr_text, "Cannot become the owner of %s: %s.", paths->database,
                                g_strerror(errno));
        return 0;
}

static int open_files(Recovery *recovery, bool *reterr_is_damaged, char **reterr_text) {
        _cleanup_(paths_freep) Paths *paths = NULL;
        int r;

        r = paths_new(&paths);
        if (r >= 0)
                r = recovery_become_owner(paths, reterr_text);
        if (r < 0)
                return r;

        r = identity_files_open_at(TAKE_PTR(paths), &recovery->files, reterr_is_damaged, reterr_text);
        if (r == -EBUSY) {
                g_free(*reterr_text);
                return FAIL(r, reterr_text, "The daemon is running. Run \"%s\" first.",
                                DAEMON_COMMAND("stop"));
        }
        if (r >= 0 && !identity_files_is_initialized(recovery->files))
                return FAIL(-ENOENT, reterr_text,
                                "This node is not initialized, so there is nothing to recover.");
        return r;
}

int recovery_new(Recovery **ret, bool *reterr_is_damaged, char **reterr_text) {
        _cleanup_(recovery_freep) Recovery *recovery = g_new0(Recovery, 1);
        const Peer *self;
        int r;

        r = open_files(recovery, reterr_is_damaged, reterr_text);
        if (r >= 0)
                r = sd_event_new(&recovery->event);
        if (r < 0)
                return r;

        r = identity_files_open_database(
                        recovery->files, recovery->event, &recovery->store, &recovery->durable, reterr_text);
        if (r < 0) {
                *reterr_is_damaged = r == -ENOENT || r == -EBADMSG || r == -ESTALE;
                return r;
        }

        self = recovery_survivor(recovery);
        if (!self || self->joining)
                return FAIL(-EINVAL, reterr_text,
                                "This node was removed, or never finished joining. Recover another node, or "
                                "restore a backup.");
        if (value_n_voters(recovery_value(recovery)) == 1)
                return FAIL(-EINVAL, reterr_text,
                                "This node is the only voter, so it needs no recovery. Start the daemon.");
        *ret = TAKE_PTR(recovery);
        return 0;
}

Recovery *recovery_free(Recovery *recovery) {
        if (!recovery)
                return NULL;

        (void) store_free(recovery->store);
        (void) durable_free(recovery->durable);
        (void) identity_files_close(recovery->files);
        (void) sd_event_unref(recovery->event);
        g_free(recovery);
        return NULL;
}

int recovery_ask_others(const Recovery *recovery, RollCall *ret) {
        return roll_call(recovery->event, recovery->files, recovery_value(recovery), ret);
}

static char *next_id(void *userdata) {
        return random_id();
}

/* Plans the change as the leader of the next term would. */
static int apply(const Recovery *recovery, Change change, Value **value, char **reterr_text) {
        _cleanup_(change_answer_freep) ChangeAnswer *answer = NULL;
        _cleanup_(delta_freep) Delta *delta = NULL, *more = NULL;
        _cleanup_(value_unrefp) Value *next = NULL;
        g_autofree char *id = random_id();

        change.id = id;
        change.origin = recovery->files->config->node_id;
        change.asked_at = now_realtime();
        change_plan(*value, &change, change.asked_at, change.origin, next_id, NULL, &delta, &answer);
        if (!delta)
                return FAIL(-EINVAL, reterr_text, "%s", answer->text);
        next = value_apply(*value, delta);
        more = alerts_on_change(*value, next, change.origin, recovery->durable->term + 1, change.asked_at);
        (void) value_unref(*value);
        *value = value_apply(next, more);
        return 0;
}

int recovery_commit(Recovery *recovery, char **reterr_text) {
        _cleanup_(value_unrefp) Value *value = value_ref(recovery->durable->accepted);
        g_autoptr(GPtrArray) peers = value_in_order(value, RECORD_PEER);
        _cleanup_(secret_freep) char *secret = random_secret();
        int r;

        r = apply(recovery, (Change){ .kind = CHANGE_SECRET, .secret = secret }, &value, reterr_text);
        FOREACH (const Peer, peer, peers)
                if (r >= 0 && peer != recovery_survivor(recovery))
                        r = apply(recovery,
                                        (Change){ .kind = CHANGE_REMOVE,
                                                        .object_kind = (char *) peer_type.name,
                                                        .target = peer->node_id },
                                        &value, reterr_text);
        if (r < 0)
                return r;
        return state_write(recovery->files, TAKE_PTR(recovery->store),
                        state_batch(value, recovery->durable->term + 1, recovery->durable->accepted_seq + 1),
                        reterr_text);
}
