/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "bus/private-socket.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/file.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#include "api/container.h"
#include "api/paths.h"
#include "base/limits.h"
#include "base/list.h"
#include "base/names.h"
#include "bus/objects.h"
#include "loop/journal.h"
#include "store/access.h"
#include "store/error.h"

#define LISTEN_BACKLOG 64

typedef struct SocketKind {
        const char *variable; /* that sets the path */
        mode_t mode;
        unsigned connections_max;
        bool unprivileged;
} SocketKind;

static const SocketKind control_kind = {
        .variable = ENV_SOCKET,
        .mode = 0600,
        .connections_max = BUS_CONNECTIONS_MAX,
};

/* Each connection has its own limits on calls, so there are few. A web server needs one. */
static const SocketKind unprivileged_kind = {
        .variable = ENV_UNPRIVILEGED_SOCKET,
        .mode = 0666,
        .connections_max = 8,
        .unprivileged = true,
};

struct PrivateSocket {
        Bus *bus;
        const SocketKind *kind;
        int fd;
        char *path; /* NULL if systemd owns the socket */
        dev_t device;
        ino_t inode;
        sd_event_source *source;
};

/* ---- connections ---- */

static unsigned n_connections(const PrivateSocket *s) {
        unsigned n = 0;

        FOREACH (const Connection, c, s->bus->connections)
                n += c->private && c->unprivileged == s->kind->unprivileged;
        return n;
}

/* connected_fd: consumed */
static int serve(const PrivateSocket *s, int connected_fd, const struct ucred *peer) {
        _cleanup_(closep) int fd = connected_fd;
        _cleanup_(sd_bus_unrefp) sd_bus *sd = NULL;
        Connection *connection;
        sd_id128_t id;
        int r;

        r = sd_id128_randomize(&id);
        if (r < 0)
                return r;
        r = sd_bus_new(&sd);
        if (r < 0)
                return r;
        r = sd_bus_set_fd(sd, fd, fd);
        if (r < 0)
                return r;
        (void) TAKE_FD(fd); /* now closed with the bus */
        r = sd_bus_set_server(sd, /* b= */ true, id);
        if (r < 0)
                return r;
        /* Otherwise sd-bus rejects a client whose PID it cannot see, as from another container. The kernel
         * still gives the UID of such a client, and on_connect() has checked it. */
        r = sd_bus_set_anonymous(sd, s->kind->unprivileged || peer->pid == 0);
        if (r < 0)
                return r;
        r = sd_bus_negotiate_fds(sd, !s->kind->unprivileged);
        if (r < 0)
                return r;
        r = sd_bus_set_trusted(sd, !s->kind->unprivileged); /* on_connect() checked the UID */
        if (r < 0)
                return r;

        r = connection_new(s->bus, sd, /* private= */ true, peer->uid, peer->pid, &connection);
        if (r < 0)
                return r;
        connection->unprivileged = s->kind->unprivileged;
        r = sd_bus_start(sd);
        if (r >= 0)
                r = sd_bus_attach_event(sd, s->bus->event, SD_EVENT_PRIORITY_NORMAL);
        if (r < 0)
                connection_close(connection, strerror(-r));
        return 0;
}

static int on_connect(sd_event_source *source, int listen_fd, uint32_t events, void *userdata) {
        PrivateSocket *s = userdata;
        _cleanup_(closep) int fd = -1;
        struct ucred peer;
        socklen_t size = sizeof(peer);
        int r;

        fd = accept4(listen_fd, NULL, NULL, SOCK_CLOEXEC | SOCK_NONBLOCK);
        if (fd < 0)
                return 0; /* the client disconnected, or no descriptor is free */
        if (getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &peer, &size) < 0)
                return 0;
        if (!s->kind->unprivileged && peer.uid != 0 && peer.uid != geteuid()) {
                journal_debug("Rejected user %u on the private socket.", (unsigned) peer.uid);
                return 0;
        }
        if (n_connections(s) >= s->kind->connections_max) {
                journal_debug("Rejected a client: the socket already has %u connections.",
                                s->kind->connections_max);
                return 0;
        }
        r = serve(s, TAKE_FD(fd), &peer);
        if (r < 0)
                journal_debug("Cannot serve a client of the private socket: %s.", strerror(-r));
        return 0;
}

/* ---- listening ---- */

/* Keeps two starting daemons from removing each other's socket. After a second, continues without the
 * lock. */
static int lock_folder(const char *folder) {
        int fd;

        fd = open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
        for (unsigned i = 0; fd >= 0 && i < 40; i++) {
                if (flock(fd, LOCK_EX | LOCK_NB) >= 0)
                        break;
                g_usleep(25 * 1000);
        }
        return fd;
}

/* Returns 1 if a process is listening, 0 if not, or a negative errno. */
static int is_answered(const struct sockaddr_un *address, socklen_t size) {
        _cleanup_(closep) int fd = -1;

        fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
        if (fd < 0)
                return -errno;
        if (connect(fd, (const struct sockaddr *) address, size) >= 0)
                return 1;
        if (errno == ECONNREFUSED || errno == ENOENT)
                return 0;
        return errno == EAGAIN ? 1 : -errno; /* EAGAIN: the listener's backlog is full */
}

/* On a host, a socket may be in a shared directory such as /run, which must keep its owner. */
static bool is_in_own_directory(const char *path) {
        g_autofree char *directory = g_path_get_dirname(path);
        _cleanup_(paths_freep) Paths *paths = NULL;

        return is_in_container() || (paths_new(&paths) >= 0 && strcmp(directory, paths->config_dir) == 0);
}

/* action: such as "listen on" */
static int fail_path(
                int r, const char *action, const SocketKind *kind, const char *path, char **reterr_text) {
        g_autofree char *advice = is_in_own_directory(path) ? file_owner_advice(path, r) : NULL;

        if (advice && *advice)
                return FAIL(r, reterr_text, "Cannot %s %s: %s.%s", action, path, strerror(-r), advice);
        return FAIL(r, reterr_text,
                        "Cannot %s %s: %s. Set %s to a path where this user can create a socket.", action,
                        path, strerror(-r), kind->variable);
}

static int remove_stale(const SocketKind *kind, const char *path, const struct sockaddr_un *address,
                socklen_t size, char **reterr_text) {
        struct stat st;
        int r;

        if (lstat(path, &st) < 0)
                return errno == ENOENT ? 0 : fail_path(-errno, "use", kind, path, reterr_text);
        if (!S_ISSOCK(st.st_mode))
                return FAIL(-EEXIST, reterr_text, "%s exists and is not a socket. Move it, or set %s.", path,
                                kind->variable);
        r = is_answered(address, size);
        if (r < 0)
                return fail_path(r, "check whether another daemon is listening on", kind, path, reterr_text);
        if (r > 0)
                return FAIL(-EADDRINUSE, reterr_text,
                                "Another daemon is listening on %s. Stop it, or set %s to another path.",
                                path, kind->variable);
        if (unlink(path) < 0 && errno != ENOENT)
                return fail_path(-errno, "remove the old socket", kind, path, reterr_text);
        return 0;
}

static int bind_path(const SocketKind *kind, const char *path, int *ret, char **reterr_text) {
        struct sockaddr_un address = { .sun_family = AF_UNIX };
        _cleanup_(closep) int fd = -1, folder_fd = -1;
        g_autofree char *folder = g_path_get_dirname(path);
        socklen_t size;
        int r;

        if (strlen(path) >= sizeof(address.sun_path))
                return FAIL(-ENAMETOOLONG, reterr_text,
                                "The socket path %s is longer than %zu bytes. Set %s to a shorter path.",
                                path, sizeof(address.sun_path) - 1, kind->variable);
        (void) memcpy(address.sun_path, path, strlen(path) + 1);
        size = (socklen_t) (offsetof(struct sockaddr_un, sun_path) + strlen(path) + 1);

        if (!kind->unprivileged && g_mkdir_with_parents(folder, 0700) < 0)
                return FAIL(-errno, reterr_text, "Cannot create the directory %s: %s.", folder,
                                strerror(errno));
        folder_fd = lock_folder(folder);
        r = remove_stale(kind, path, &address, size, reterr_text);
        if (r < 0)
                return r;

        fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
        if (fd < 0)
                return FAIL(-errno, reterr_text, "Cannot use %s: %s.", path, strerror(errno));
        /* chmod() does not race: connect() fails until listen(). */
        if (bind(fd, (const struct sockaddr *) &address, size) < 0 || chmod(path, kind->mode) < 0 ||
                        listen(fd, LISTEN_BACKLOG) < 0)
                return fail_path(-errno, "listen on", kind, path, reterr_text);
        *ret = TAKE_FD(fd);
        return 0;
}

static int socket_new(Bus *bus, const SocketKind *kind, int control_fd, const char *path,
                PrivateSocket **ret, char **reterr_text) {
        _cleanup_(closep) int fd = control_fd;
        PrivateSocket *s;
        struct stat st;
        int r;

        assert(bus);
        assert(ret);
        assert(fd >= 0 || path);

        if (fd >= 0) {
                (void) fcntl(fd, F_SETFL, fcntl(fd, F_GETFL) | O_NONBLOCK);
                path = NULL;
        } else {
                r = bind_path(kind, path, &fd, reterr_text);
                if (r < 0)
                        return r;
        }

        s = g_new0(PrivateSocket, 1);
        *s = (PrivateSocket){ .bus = bus, .kind = kind, .fd = TAKE_FD(fd) };
        if (path && stat(path, &st) >= 0) {
                s->path = g_strdup(path);
                s->device = st.st_dev;
                s->inode = st.st_ino;
        }
        r = sd_event_add_io(bus->event, &s->source, s->fd, EPOLLIN, on_connect, s);
        if (r < 0) {
                (void) private_socket_free(s);
                return FAIL(r, reterr_text, "Cannot watch the private socket: %s.", strerror(-r));
        }
        (void) sd_event_source_set_description(s->source, "private-socket");
        *ret = s;
        return 0;
}

int private_socket_new(Bus *bus, int control_fd, const char *path, PrivateSocket **ret, char **reterr_text) {
        return socket_new(bus, &control_kind, control_fd, path, ret, reterr_text);
}

int private_socket_new_unprivileged(Bus *bus, const char *path, PrivateSocket **ret, char **reterr_text) {
        if (!g_path_is_absolute(path))
                return FAIL(-EINVAL, reterr_text, ENV_UNPRIVILEGED_SOCKET " must be an absolute path.");
        return socket_new(bus, &unprivileged_kind, /* control_fd= */ -1, path, ret, reterr_text);
}

PrivateSocket *private_socket_free(PrivateSocket *socket) {
        struct stat st;

        if (!socket)
                return NULL;

        (void) sd_event_source_disable_unref(socket->source);
        /* Another daemon may have replaced the socket. */
        if (socket->path && lstat(socket->path, &st) >= 0 && st.st_dev == socket->device &&
                        st.st_ino == socket->inode)
                (void) unlink(socket->path);
        (void) close_fd(socket->fd);
        g_free(socket->path);
        g_free(socket);
        return NULL;
}
