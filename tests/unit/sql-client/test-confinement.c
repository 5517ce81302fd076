/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Each act is done in a child, once free and once confined. So a failure is due to the confinement. */

#include <fcntl.h>
#include <glib.h>
#include <signal.h>
#include <stdbool.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sql-client/confinement.h"

enum { EXIT_DONE, EXIT_REFUSED = 10, EXIT_UNCONFINED };

typedef bool (*act_t)(void);

static pid_t parent;
static int pair[2], unconnected;
static struct sockaddr_un listener = { .sun_family = AF_UNIX };
static socklen_t listener_size = sizeof listener;

static bool open_file(void) {
        return open("/dev/null", O_RDONLY) >= 0;
}

static bool see_file(void) {
        return access("/", F_OK) == 0;
}

static bool open_socket(void) {
        return socket(AF_UNIX, SOCK_STREAM, 0) >= 0 || socket(AF_INET, SOCK_STREAM, 0) >= 0;
}

static bool connect_socket(void) {
        return connect(unconnected, (struct sockaddr *) &listener, listener_size) == 0;
}

/* With MSG_FASTOPEN, this call would also connect a TCP socket that the server has reset. */
static bool send_to_address(void) {
        return sendto(unconnected, "x", 1, 0, (struct sockaddr *) &listener, listener_size) == 1;
}

static bool start_program(void) {
        return execl("/bin/true", "true", NULL) == 0;
}

static bool start_process(void) {
        return fork() >= 0;
}

static bool send_signal(void) {
        return kill(parent, 0) == 0;
}

static bool order_signal(void) {
        return fcntl(pair[0], F_SETOWN, parent) == 0;
}

static bool take_much_memory(void) {
        return mmap(NULL, 64 << 20, PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0) != MAP_FAILED;
}

static bool leave_daemon(void) {
        return prctl(PR_SET_PDEATHSIG, 0) == 0;
}

static bool talk(void) {
        char byte;

        return fcntl(pair[0], F_SETFL, O_NONBLOCK) == 0 && send(pair[0], "x", 1, 0) == 1 &&
               recv(pair[1], &byte, 1, 0) == 1;
}

static int exit_status_of(act_t act, bool is_confined) {
        const pid_t child = fork();
        int status;

        g_assert_cmpint(child, >=, 0);
        if (child == 0) {
                unconnected = socket(AF_UNIX, SOCK_DGRAM, 0);
                confinement_begin();
                if (is_confined && confinement_complete() < 0)
                        _exit(EXIT_UNCONFINED);
                _exit(act() ? EXIT_DONE : EXIT_REFUSED);
        }
        g_assert_cmpint(waitpid(child, &status, 0), ==, child);
        g_assert_true(WIFEXITED(status));
        return WEXITSTATUS(status);
}

static void test_refused(const void *act) {
        g_assert_cmpint(exit_status_of((act_t) act, /* is_confined= */ false), ==, EXIT_DONE);
        g_assert_cmpint(exit_status_of((act_t) act, /* is_confined= */ true), ==, EXIT_REFUSED);
}

static void test_talk(void) {
        g_assert_cmpint(exit_status_of(talk, /* is_confined= */ true), ==, EXIT_DONE);
}

static bool leaves_no_core(void) {
        struct rlimit limit;

        return prctl(PR_GET_DUMPABLE) == 0 && getrlimit(RLIMIT_CORE, &limit) == 0 && limit.rlim_max == 0;
}

static void test_no_core(void) {
        g_assert_cmpint(exit_status_of(leaves_no_core, /* is_confined= */ false), ==, EXIT_DONE);
}

int main(int argc, char **argv) {
        const int listening = socket(AF_UNIX, SOCK_DGRAM, 0);

        g_test_init(&argc, &argv, NULL);
        parent = getpid();
        g_assert_no_errno(listening);
        g_assert_no_errno(socketpair(AF_UNIX, SOCK_STREAM, 0, pair));
        /* The kernel chooses a name. */
        g_assert_no_errno(bind(listening, (struct sockaddr *) &listener, sizeof listener.sun_family));
        g_assert_no_errno(getsockname(listening, (struct sockaddr *) &listener, &listener_size));

        g_test_add_data_func("/sql-client/confinement/open-file", open_file, test_refused);
        g_test_add_data_func("/sql-client/confinement/see-file", see_file, test_refused);
        g_test_add_data_func("/sql-client/confinement/open-socket", open_socket, test_refused);
        g_test_add_data_func("/sql-client/confinement/connect-socket", connect_socket, test_refused);
        g_test_add_data_func("/sql-client/confinement/send-to-address", send_to_address, test_refused);
        g_test_add_data_func("/sql-client/confinement/start-program", start_program, test_refused);
        g_test_add_data_func("/sql-client/confinement/start-process", start_process, test_refused);
        g_test_add_data_func("/sql-client/confinement/send-signal", send_signal, test_refused);
        g_test_add_data_func("/sql-client/confinement/order-signal", order_signal, test_refused);
        g_test_add_data_func("/sql-client/confinement/take-much-memory", take_much_memory, test_refused);
        g_test_add_data_func("/sql-client/confinement/leave-daemon", leave_daemon, test_refused);
        g_test_add_func("/sql-client/confinement/talk", test_talk);
        g_test_add_func("/sql-client/confinement/no-core", test_no_core);
        return g_test_run();
}
