/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "sql-client/confinement.h"

#include <errno.h>
#include <fcntl.h>
#include <seccomp.h>
#include <signal.h>
#include <stddef.h>
#include <sys/prctl.h>
#include <sys/resource.h>

#define MEMORY_MAX_BYTES (16 << 20)

/* Each architecture lacks some of these. */
static const char *const allowed_calls[] = {
        /* descriptors */
        "close", "dup", "getpeername", "getsockname", "getsockopt", "poll", "ppoll", "ppoll_time64", "read",
        "recv", "recvfrom", "send", "setsockopt", "shutdown", "write",
        /* memory */
        "brk", "madvise", "mmap", "mmap2", "mremap", "munmap",
        /* the process itself */
        "clock_gettime", "clock_gettime64", "exit_group", "futex", "futex_time64", "getpid", "getrandom",
        "gettimeofday", "restart_syscall", "rt_sigprocmask", "time"
};

/* Others, such as F_SETOWN, would make the kernel send a signal to any process of the user. */
static const int allowed_fcntls[] = { F_GETFD, F_SETFD, F_GETFL, F_SETFL };

void confinement_begin(void) {
        (void) setrlimit(RLIMIT_CORE, &(struct rlimit){ 0, 0 });
        (void) prctl(PR_SET_DUMPABLE, 0);
        (void) prctl(PR_SET_PDEATHSIG, SIGKILL);
}

static int add_rules(scmp_filter_ctx filter) {
        /* That is send(). With an address and MSG_FASTOPEN, it would connect the server's socket again. */
        int r = seccomp_rule_add(filter, SCMP_ACT_ALLOW, SCMP_SYS(sendto), 1, SCMP_A4(SCMP_CMP_EQ, 0));

        for (size_t i = 0; i < sizeof allowed_calls / sizeof *allowed_calls && r >= 0; i++)
                r = seccomp_rule_add(
                                filter, SCMP_ACT_ALLOW, seccomp_syscall_resolve_name(allowed_calls[i]), 0);
        for (size_t i = 0; i < sizeof allowed_fcntls / sizeof *allowed_fcntls && r >= 0; i++) {
                const struct scmp_arg_cmp command = SCMP_A1(SCMP_CMP_EQ, (scmp_datum_t) allowed_fcntls[i]);

                r = seccomp_rule_add(filter, SCMP_ACT_ALLOW, SCMP_SYS(fcntl), 1, command);
                if (r >= 0)
                        r = seccomp_rule_add(filter, SCMP_ACT_ALLOW, SCMP_SYS(fcntl64), 1, command);
        }
        return r;
}

int confinement_complete(void) {
        scmp_filter_ctx filter;
        int r;

        if (setrlimit(RLIMIT_DATA, &(struct rlimit){ MEMORY_MAX_BYTES, MEMORY_MAX_BYTES }) < 0)
                return -errno;

        /* Any other call fails and does not kill, because a new version of a library may try one. The error
         * is ENOENT, because libpq looks for optional files and gives up at any other. */
        filter = seccomp_init(SCMP_ACT_ERRNO(ENOENT));
        if (!filter)
                return -ENOSYS;
        r = add_rules(filter);
        if (r >= 0)
                r = seccomp_load(filter);
        seccomp_release(filter);
        return r;
}
