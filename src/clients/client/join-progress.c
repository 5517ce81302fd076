/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "client/join-progress.h"

#include <signal.h>
#include <stdio.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#define LINE_COLUMNS 50

/* Returns false if the daemon does not answer. */
static bool show_once(Client *client) {
        _cleanup_(client_error_done) ClientError error = {};
        _cleanup_(node_info_freep) NodeInfo *node = NULL;

        if (client_read_node(client, &node, &error) < 0)
                return false;
        if (node->join_bytes > 0)
                (void) dprintf(STDERR_FILENO, "\rCopying the cluster state: %" G_GUINT64_FORMAT " kB",
                                node->join_bytes / 1000);
        return true;
}

static void show(const ClientOptions *options) {
        ClientError error = {};
        Client *client;

        (void) sleep(1);
        if (client_new(options, /* event= */ NULL, &client, &error) < 0)
                return;
        while (show_once(client))
                (void) sleep(1);
}

pid_t join_progress_start(const ClientOptions *options) {
        const pid_t parent = getpid();
        pid_t pid;

        if (!isatty(STDERR_FILENO) || options->way >= CLIENT_HOST) /* ssh would ask for a second login */
                return 0;
        pid = fork();
        if (pid != 0)
                return MAX(pid, 0);
        if (prctl(PR_SET_PDEATHSIG, SIGKILL) == 0 && getppid() == parent)
                show(options);
        _exit(0);
}

void join_progress_stop(pid_t progress) {
        if (progress == 0)
                return;
        (void) kill(progress, SIGKILL);
        (void) waitpid(progress, NULL, 0);
        (void) dprintf(STDERR_FILENO, "\r%*s\r", LINE_COLUMNS, "");
}
