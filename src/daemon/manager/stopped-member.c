/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "manager/stopped-member.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <syslog.h>
#include <unistd.h>

#include "loop/journal.h"
#include "manager/internal.h"
#include "membership/recovery.h"
#include "node/remains.h"
#include "store/nodefile.h"

#define EXIT_DEPARTURE 100 /* plus the Departure; any other status is a failure */

static void on_left(void *userdata, Departure departure, const ManagerAnswer *refusal) {
        if (refusal)
                (void) fprintf(stderr,
                                "%s\nThe daemon is not running. Start it if a command must run on this "
                                "node.\n",
                                refusal->text);
        loop_quit(userdata, refusal ? EXIT_FAILURE : EXIT_DEPARTURE + (int) departure);
}

/* DEPARTURE_WAIT: the node must run to find out. */
static Departure read_files(const Paths *paths) {
        _cleanup_(remains_freep) Remains *remains = remains_read(paths);

        if (remains_n_nodes(remains) <= 1)
                return DEPARTURE_ALONE;
        return remains->config && remains->durable ? DEPARTURE_WAIT : DEPARTURE_DAMAGED;
}

static int run_node(void) {
        _cleanup_(loop_freep) Loop *loop = NULL;
        _cleanup_(manager_freep) Manager *m = NULL;
        _cleanup_(paths_freep) Paths *paths = NULL;
        g_autofree char *error = NULL;
        Departure departure;

        if (paths_new(&paths) < 0 || recovery_become_owner(paths, &error) < 0)
                return EXIT_DEPARTURE + DEPARTURE_ALONE; /* there are no files */
        departure = read_files(paths);
        if (departure != DEPARTURE_WAIT)
                return EXIT_DEPARTURE + (int) departure;

        journal_set_level(LOG_CRIT);
        (void) signal(SIGPIPE, SIG_IGN);
        if (loop_new(&loop) < 0 ||
                        manager_new(loop, &(ManagerOptions){ .paths = TAKE_PTR(paths), .only_leaves = true },
                                        &m, &error) < 0 ||
                        manager_start(m, &error) < 0)
                return EXIT_DEPARTURE + DEPARTURE_DAMAGED;

        (void) prctl(PR_SET_PDEATHSIG, SIGKILL); /* the change of the user would have cleared it */
        (void) fputs("Contacting the other nodes, to leave the cluster first.\n", stderr);
        m->leaving = leaving_start(&m->local, /* is_original= */ false, on_left, loop);
        return loop_run(loop);
}

static char *read_node_id(void) {
        _cleanup_(node_config_freep) NodeConfig *config = NULL;
        _cleanup_(paths_freep) Paths *paths = NULL;
        g_autofree char *error = NULL;

        if (paths_new(&paths) < 0 || node_load(paths, &config, &error) < 0)
                return NULL;
        return g_strescape(config->node_id, NULL);
}

/* The node runs in a child, because it must be the owner of the files. The caller may need to be root to
 * move those that have the wrong owner. */
int stopped_member_leave(Departure *ret, char **ret_node_id) {
        const pid_t child = fork();
        int status, departure;

        if (child == 0)
                _exit(run_node());
        if (child < 0 || waitpid(child, &status, 0) < 0) {
                (void) fprintf(stderr, "Cannot start the node: %s.\n", g_strerror(errno));
                return -ECHILD;
        }
        departure = WIFEXITED(status) ? WEXITSTATUS(status) - EXIT_DEPARTURE : -1;
        if (departure < 0 || departure >= _DEPARTURE_MAX)
                return -ECANCELED;

        *ret = departure;
        *ret_node_id = read_node_id();
        return 0;
}
