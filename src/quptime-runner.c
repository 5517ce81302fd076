/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* quptime-runner runs plug-ins and alert commands for the daemon, under another user. It forks a worker for
 * each connection. While all workers are busy, connections wait in the socket's backlog. */

#include <errno.h>
#include <glib.h>
#include <poll.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <systemd/sd-daemon.h>

#include "base/cleanup.h"
#include "base/names.h"
#include "runner/worker.h"

#define USAGE                                                                                               \
        "Usage: quptime-runner [--user]\n"                                                                  \
        "Runs plug-ins and alert commands for quptimed. systemd starts it: see \"man quptime-runner\".\n"

static bool read_limit(const char *name, const char *standard, guint64 *ret) {
        if (g_ascii_string_to_unsigned(g_getenv(name) ?: standard, 10, 1, 1000000, ret, NULL))
                return true;
        (void) fprintf(stderr, "error: %s is invalid. Use a number from 1 to 1000000, such as %s.\n", name,
                        standard);
        return false;
}

static void interrupt(int number) {
}

static int serve(const WorkerSettings *settings, int listen_fd, uint64_t workers_max) {
        uint64_t n_workers = 0;
        sigset_t child, usual;

        (void) sigemptyset(&child);
        (void) sigaddset(&child, SIGCHLD);
        (void) sigprocmask(SIG_BLOCK, &child, &usual);
        (void) signal(SIGCHLD, interrupt);
        for (;;) {
                _cleanup_(closep) int fd = -1;
                pid_t pid;

                while (n_workers > 0 && waitpid(-1, NULL, n_workers < workers_max ? WNOHANG : 0) > 0)
                        n_workers--;
                if (ppoll(&(struct pollfd){ .fd = listen_fd, .events = POLLIN }, 1, NULL, &usual) >= 0)
                        fd = accept4(listen_fd, NULL, NULL, SOCK_CLOEXEC);
                if (fd < 0 && (errno == EINTR || errno == EAGAIN || errno == ECONNABORTED))
                        continue;
                if (fd < 0)
                        return -errno;

                pid = fork();
                if (pid == 0) {
                        (void) close(listen_fd);
                        (void) signal(SIGCHLD, SIG_DFL);
                        (void) sigprocmask(SIG_SETMASK, &usual, NULL);
                        worker_serve(settings, fd);
                        _exit(0);
                }
                n_workers += pid > 0;
        }
}

int main(int argc, char *argv[]) {
        g_auto(GStrv) directories = g_strsplit(g_getenv(ENV_PROGRAMS) ?: "", ":", -1);
        const char *option = argc == 2 ? argv[1] : "";
        const bool user = g_str_equal(option, "--user");
        guint64 workers_max, memory_mib;
        int r;

        if (g_str_equal(option, "--version"))
                return printf("quptime-runner version %s\n", QUPTIME_VERSION) < 0;
        if (g_str_equal(option, "--help"))
                return fputs(USAGE, stdout) < 0;
        if ((argc > 1 && !user) || sd_listen_fds(/* unset_environment= */ true) != 1 ||
                        sd_is_socket(SD_LISTEN_FDS_START, AF_UNIX, SOCK_SEQPACKET, /* listening= */ 1) <=
                                        0) {
                (void) fputs(USAGE, stderr);
                return 2;
        }
        if (!read_limit(ENV_PROGRAMS_MAX, "256", &workers_max) ||
                        !read_limit(ENV_PROGRAM_MEMORY, "512", &memory_mib))
                return 2;

        /* The programs have the same user. They must not trace the runner or take its sockets. */
        (void) prctl(PR_SET_DUMPABLE, 0);
        r = serve(&(WorkerSettings){ .directories = directories,
                                  .owner = user ? geteuid() : 0,
                                  .memory_bytes = memory_mib * 1024 * 1024 },
                        SD_LISTEN_FDS_START, workers_max);
        (void) fprintf(stderr, "error: Cannot accept a connection: %s.\n", g_strerror(-r));
        return 1;
}
