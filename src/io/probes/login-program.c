/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "probes/login-program.h"

#include <errno.h>
#include <fcntl.h>
#include <glib.h>
#include <signal.h>
#include <spawn.h>
#include <sys/socket.h>
#include <sys/wait.h>

#include "base/cleanup.h"

/* It belongs to its event source, which outlives the probe until the process is gone. */
struct LoginProgram {
        pid_t pid;
        int fd;
        sd_event_source *io;
        login_packet_t on_packet; /* NULL: it was killed */
        void *userdata;
};

/* ---- the start ---- */

/* A daemon in a build folder or in a moved tree uses the program of the same build. */
static char *find_program(void) {
        static const char *const beside[] = { "sql-client/quptime-probe", "../libexec/quptime-probe" };
        g_autofree char *self = g_file_read_link("/proc/self/exe", NULL);
        g_autofree char *folder = self ? g_path_get_dirname(self) : NULL;

        for (size_t i = 0; folder && i < G_N_ELEMENTS(beside); i++) {
                g_autofree char *path = g_build_filename(folder, beside[i], NULL);

                if (access(path, F_OK) == 0)
                        return TAKE_PTR(path);
        }
        return g_strdup(login_program_installed);
}

/* These return a positive errno, as posix_spawn() does. */
static int arrange_descriptors(posix_spawn_file_actions_t *actions, int channel_fd, int server_fd) {
        int error = posix_spawn_file_actions_adddup2(actions, channel_fd, LOGIN_CHANNEL_FD);

        if (error == 0)
                error = posix_spawn_file_actions_addopen(actions, STDOUT_FILENO, "/dev/null", O_RDWR, 0);
        if (error == 0)
                error = posix_spawn_file_actions_adddup2(actions, STDOUT_FILENO, STDERR_FILENO);
        if (error == 0) /* without a server, the program gets /dev/null there too */
                error = posix_spawn_file_actions_adddup2(
                                actions, server_fd >= 0 ? server_fd : STDOUT_FILENO, LOGIN_SERVER_FD);
        if (error == 0)
                error = posix_spawn_file_actions_addclosefrom_np(actions, LOGIN_SERVER_FD + 1);
        return error;
}

static int unblock_signals(posix_spawnattr_t *attributes) {
        sigset_t none;

        (void) sigemptyset(&none);
        return posix_spawnattr_setsigmask(attributes, &none)
                               ?: posix_spawnattr_setflags(attributes, POSIX_SPAWN_SETSIGMASK);
}

static int spawn(int channel_fd, int server_fd, pid_t *ret) {
        g_autofree char *path = find_program();
        char *const arguments[] = { (char *) "quptime-probe", NULL }, *const environment[] = { NULL };
        posix_spawn_file_actions_t actions;
        posix_spawnattr_t attributes;
        int error;

        (void) posix_spawn_file_actions_init(&actions);
        (void) posix_spawnattr_init(&attributes);
        error = arrange_descriptors(&actions, channel_fd, server_fd) ?: unblock_signals(&attributes);
        if (error == 0)
                error = posix_spawn(ret, path, &actions, &attributes, arguments, environment);
        (void) posix_spawnattr_destroy(&attributes);
        (void) posix_spawn_file_actions_destroy(&actions);
        return -error;
}

static int send_request(int fd, const char *const request[_LOGIN_PART_MAX]) {
        struct iovec parts[_LOGIN_PART_MAX];
        const struct msghdr message = { .msg_iov = parts, .msg_iovlen = _LOGIN_PART_MAX };

        for (size_t i = 0; i < _LOGIN_PART_MAX; i++)
                parts[i] = (struct iovec){ (char *) request[i], strlen(request[i]) + 1 };
        return sendmsg(fd, &message, MSG_DONTWAIT | MSG_NOSIGNAL) < 0 ? -errno : 0;
}

/* ---- the end ---- */

/* The process has closed its socket while dying, or the whole loop ends. So the wait is short. */
static void reap(void *userdata) {
        LoginProgram *program = userdata;

        (void) kill(program->pid, SIGKILL);
        while (waitpid(program->pid, NULL, 0) < 0 && errno == EINTR)
                continue;
        (void) close_fd(program->fd);
        g_free(program);
}

LoginProgram *login_program_free(LoginProgram *program) {
        if (!program)
                return NULL;

        (void) kill(program->pid, SIGKILL);
        program->on_packet = NULL;
        (void) sd_event_source_set_floating(program->io, true);
        (void) sd_event_source_unref(program->io);
        return NULL;
}

/* The program shares the socket, and a false server may have taken it over. With SO_LINGER and unsent bytes,
 * close() would block the loop, even if the socket is non-blocking. */
int login_program_close_server(int fd) {
        if (fd >= 0)
                (void) setsockopt(fd, SOL_SOCKET, SO_LINGER, &(struct linger){}, sizeof(struct linger));
        return close_fd(fd);
}

/* ---- in between ---- */

static int on_readable(sd_event_source *source, int fd, uint32_t events, void *userdata) {
        LoginProgram *program = userdata;
        uint8_t bytes[LOGIN_PACKET_MAX_BYTES + 1];
        const ssize_t size = recv(fd, bytes, sizeof bytes, MSG_DONTWAIT);
        LoginPacket packet;

        if (size < 0 && (errno == EAGAIN || errno == EINTR))
                return 0;
        if (program->on_packet) {
                const bool is_valid = size > 0 && login_packet_decode(bytes, (size_t) size, &packet) >= 0;

                program->on_packet(program->userdata, is_valid ? &packet : NULL);
        } else if (events & EPOLLHUP)
                (void) sd_event_source_disable_unref(source);
        return 0;
}

int login_program_start(sd_event *event, const char *const request[_LOGIN_PART_MAX], int server_fd,
                login_packet_t on_packet, void *userdata, LoginProgram **ret) {
        _cleanup_(closep) int ours = -1, theirs = -1;
        LoginProgram *program;
        int pair[2], r;
        pid_t pid;

        if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, pair) < 0)
                return -errno;
        ours = pair[0];
        theirs = pair[1];
        r = send_request(ours, request);
        if (r < 0)
                return r;
        r = spawn(theirs, server_fd, &pid);
        if (r < 0)
                return r;

        program = g_new(LoginProgram, 1);
        *program = (LoginProgram){
                .pid = pid, .fd = TAKE_FD(ours), .on_packet = on_packet, .userdata = userdata
        };
        r = sd_event_add_io(event, &program->io, program->fd, EPOLLIN, on_readable, program);
        if (r < 0) {
                reap(program);
                return r;
        }
        (void) sd_event_source_set_destroy_callback(program->io, reap);

        *ret = program;
        return 0;
}

void login_program_reply(LoginProgram *program, bool is_granted) {
        const char reply = is_granted ? LOGIN_GRANTED : LOGIN_WITHHELD;

        (void) send(program->fd, &reply, 1,
                        MSG_DONTWAIT | MSG_NOSIGNAL); /* a dead program is noticed anyway */
}
