/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "runner/process.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/pidfd.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>

#include "net/clock.h"

#define ORPHAN_POLL_USEC (20 * USEC_PER_MSEC)

enum { FD_OUTPUT, FD_ERRORS, FD_EXIT, FD_CANCEL, _FD_MAX };

typedef struct Process {
        GPid pid; /* also of its process group */
        struct pollfd fds[_FD_MAX];
        GString *texts[FD_ERRORS + 1];
        size_t n_printed;
} Process;

/* Between fork() and exec(). */
static void set_up_child(void *userdata) {
        const ProcessSpec *spec = userdata;

        if (setsid() < 0 || prctl(PR_SET_PDEATHSIG, SIGKILL) < 0 ||
                        setrlimit(RLIMIT_DATA, &(struct rlimit){ spec->memory_bytes, spec->memory_bytes }) <
                                        0)
                _exit(126);
}

static bool spawn(Process *process, const ProcessSpec *spec, GError **reterr) {
        g_autoptr(GStrvBuilder) builder = g_strv_builder_new();
        g_auto(GStrv) argv = NULL;

        g_strv_builder_add(builder, spec->path);
        g_strv_builder_addv(builder, (const char **) spec->argv);
        argv = g_strv_builder_end(builder);
        return g_spawn_async_with_pipes_and_fds("/", (const char *const *) argv, /* envp= */ NULL,
                        G_SPAWN_FILE_AND_ARGV_ZERO | G_SPAWN_DO_NOT_REAP_CHILD, set_up_child, (void *) spec,
                        spec->input_fd, -1, -1, NULL, NULL, 0, &process->pid, NULL,
                        &process->fds[FD_OUTPUT].fd, &process->fds[FD_ERRORS].fd, reterr);
}

/* Returns whether a pipe was ready. */
static bool read_pipes(Process *process) {
        for (int i = FD_OUTPUT; i <= FD_ERRORS; i++) {
                char buffer[RUN_OUTPUT_MAX_BYTES];
                ssize_t n;

                if (!process->fds[i].revents)
                        continue;
                n = read(process->fds[i].fd, buffer, sizeof buffer);
                if (n <= 0)
                        process->fds[i].fd = close_fd(process->fds[i].fd);
                else {
                        g_string_append_len(process->texts[i], buffer, n);
                        process->n_printed += (size_t) n;
                }
                return true;
        }
        return false;
}

/* Does not wait for the pipes to close, because a background process may keep them open. */
static RunEnd watch(Process *process, usec_t deadline, const char **ret_reason) {
        for (;;) {
                usec_t left = usec_sub(deadline, now_boottime());

                if (left == 0) {
                        *ret_reason = "the program timed out";
                        return RUN_TIMED_OUT;
                }
                if (process->n_printed > PROCESS_OUTPUT_MAX_BYTES) {
                        *ret_reason = "the program printed more than 1 MiB";
                        return RUN_ABORTED;
                }
                if (process->fds[FD_EXIT].fd < 0 ||
                                poll(process->fds, _FD_MAX,
                                                (int) (MIN(left, USEC_PER_HOUR) / USEC_PER_MSEC) + 1) < 0 ||
                                process->fds[FD_CANCEL].revents) {
                        *ret_reason = "the runner cannot wait for the program";
                        return RUN_ABORTED;
                }
                if (!read_pipes(process) && process->fds[FD_EXIT].revents)
                        return RUN_EXITED;
        }
}

static bool is_own_child(pid_t pid) {
        return pid > 0 && waitid(P_PID, (id_t) pid, &(siginfo_t){}, WEXITED | WNOHANG | WNOWAIT) >= 0;
}

/* Descendants that left the process group become children of this process, their subreaper. Not every kernel
 * has /proc/thread-self/children. */
static void kill_orphans(void) {
        for (bool found = true; found && waitpid(-1, NULL, WNOHANG) >= 0;) {
                g_autoptr(GDir) proc = g_dir_open("/proc", 0, NULL);
                const char *name;

                found = false;
                while (proc && (name = g_dir_read_name(proc))) {
                        pid_t pid = atoi(name);

                        if (is_own_child(pid) && kill(pid, SIGKILL) >= 0)
                                found = waitpid(pid, NULL, 0) >= 0;
                }
        }
}

/* Returns false if a descendant still runs at the deadline. */
static bool await_orphans(usec_t deadline) {
        for (pid_t pid; (pid = waitpid(-1, NULL, WNOHANG)) >= 0;) {
                if (now_boottime() >= deadline)
                        return false;
                if (pid == 0)
                        g_usleep(ORPHAN_POLL_USEC);
        }
        return true;
}

void process_run(const ProcessSpec *spec, RunResult *result) {
        g_autoptr(GString) output = g_string_new(NULL), errors = g_string_new(NULL);
        g_autoptr(GError) error = NULL;
        Process process = { .texts = { output, errors } };
        const char *reason = NULL;
        usec_t deadline;
        bool lingers;
        int status = 0;

        (void) prctl(PR_SET_CHILD_SUBREAPER, 1);
        if (!spawn(&process, spec, &error)) {
                result->end = RUN_NOT_STARTED;
                result->errors = g_strdup(error->message);
                return;
        }
        process.fds[FD_EXIT].fd = pidfd_open(process.pid, 0);
        process.fds[FD_CANCEL].fd = spec->cancel_fd;
        for (int i = 0; i < _FD_MAX; i++)
                process.fds[i].events = POLLIN;

        deadline = usec_add(now_boottime(), spec->timeout);
        result->end = watch(&process, deadline, &reason);
        lingers = result->end == RUN_EXITED && spec->linger > 0;
        if (!lingers)
                (void) kill(-process.pid, SIGKILL); /* before waitpid(), which frees the number */
        (void) waitpid(process.pid, &status, 0);
        if (lingers && !await_orphans(MIN(deadline, now_boottime() + spec->linger)))
                (void) fprintf(stderr, "%s has exited, and its background processes were killed.\n",
                                spec->path);
        kill_orphans();
        for (int i = 0; i < FD_CANCEL; i++)
                (void) close_fd(process.fds[i].fd);

        if (reason)
                result->errors = g_strdup(reason);
        else if (WIFSIGNALED(status)) {
                result->end = RUN_ABORTED;
                result->errors = g_strdup_printf(
                                "the program was killed by SIG%s", sigabbrev_np(WTERMSIG(status)) ?: "RT");
        } else {
                result->status = (uint64_t) WEXITSTATUS(status);
                result->output = g_strdup(output->str);
                result->errors = g_strdup(errors->str);
        }
}
