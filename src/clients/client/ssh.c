/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "client/ssh.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <glib.h>

#include "base/cleanup.h"

#define HOST_MAX_BYTES 512
#define PIPE_BYTES (64 * 1024) /* all that a pipe holds */
/* With "ControlMaster auto", the user's own sessions would travel through this ssh, and end with it. It
 * still uses a master that exists. */
#define NO_MASTER "-oControlMaster=no"

struct Ssh {
        GPid pid;
        int errors_fd;
};

bool ssh_host_is_valid(const char *host) {
        const size_t n = strspn(host, G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "._-@:[]%");

        return n > 0 && n <= HOST_MAX_BYTES && host[n] == '\0' && host[0] != '-';
}

/* ssh accepts a port only in a URI. A text with several colons and no brackets is an IPv6 address. */
static char *destination_of(const char *host) {
        const char *colon = strchr(host, ':');
        const bool is_uri = strchr(host, '[') || (colon && colon == strrchr(host, ':'));

        return g_strconcat(is_uri ? "ssh://" : "", host, NULL);
}

static int spawn(Ssh *ssh, const char *host, int fd) {
        g_autofree char *destination = destination_of(host);
        const char *const argv[] = { "ssh", "-xT", NO_MASTER, "-oBatchMode=yes", "-oConnectTimeout=10",
                "-oServerAliveInterval=5", "-oServerAliveCountMax=3", "-oClearAllForwardings=yes", "--",
                destination, "systemd-stdio-bridge", NULL };
        g_autoptr(GError) error = NULL;

        if (!g_spawn_async_with_pipes_and_fds(/* working_directory= */ NULL, argv, /* envp= */ NULL,
                            G_SPAWN_SEARCH_PATH | G_SPAWN_DO_NOT_REAP_CHILD, NULL, NULL, fd, fd, -1, NULL,
                            NULL, 0, &ssh->pid, NULL, NULL, &ssh->errors_fd, &error))
                return error->code == G_SPAWN_ERROR_NOENT ? -ENOENT : -ENOEXEC;
        return fcntl(ssh->errors_fd, F_SETFL, O_NONBLOCK) < 0 ? -errno : 0;
}

static int start_bus(int *fd, sd_bus **ret) {
        _cleanup_(sd_bus_close_unrefp) sd_bus *bus = NULL;
        int r;

        r = sd_bus_new(&bus);
        if (r >= 0)
                r = sd_bus_set_fd(bus, *fd, *fd);
        if (r < 0)
                return r;
        *fd = -1; /* the bus owns it */

        r = sd_bus_set_bus_client(bus, /* b= */ 1);
        if (r >= 0)
                r = sd_bus_start(bus);
        if (r < 0)
                return r;

        *ret = TAKE_PTR(bus);
        return 0;
}

int ssh_open(const char *host, Ssh **ret, sd_bus **ret_bus) {
        _cleanup_(closep) int ours = -1, its = -1;
        int fds[2], r;
        Ssh *ssh;

        if (!ssh_host_is_valid(host))
                return -EINVAL;
        if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, fds) < 0)
                return -errno;
        ours = fds[0];
        its = fds[1];

        ssh = g_new(Ssh, 1);
        *ssh = (Ssh){ .errors_fd = -1 };
        r = spawn(ssh, host, its);
        if (r >= 0)
                r = start_bus(&ours, ret_bus);
        if (r < 0) {
                (void) ssh_free(ssh);
                return r;
        }
        *ret = ssh;
        return 0;
}

Ssh *ssh_free(Ssh *ssh) {
        if (!ssh)
                return NULL;

        if (ssh->pid > 0 && kill(ssh->pid, SIGKILL) == 0)
                (void) TEMP_FAILURE_RETRY(waitpid(ssh->pid, NULL, 0));
        closep(&ssh->errors_fd);
        g_free(ssh);
        return NULL;
}

/* ---- on a terminal ---- */

/* Cuts the text at its first such character, and returns what follows. NULL: it has none. */
static char *cut_at(char *text, char separator) {
        char *found = strchr(text, separator);

        if (!found)
                return NULL;
        *found = '\0';
        return found + 1;
}

/* The forms of systemctl -H: [USER@]HOST[:PORT][/CONTAINER], or HOST:CONTAINER. NULL: it has none of
 * them. */
static GStrv terminal_command(const char *text) {
        g_autoptr(GStrvBuilder) command = g_strv_builder_new();
        g_autofree char *start = g_strdup(text), *destination = NULL, *option = NULL;
        char *container = cut_at(start, '/'), *address = cut_at(start, '[');
        char *rest = address ? cut_at(address, ']') : start;
        char *port = rest ? cut_at(rest, ':') : NULL;

        if (!rest)
                return NULL;
        if (port && !g_ascii_string_to_unsigned(port, 10, 0, UINT16_MAX, NULL, NULL)) {
                if (container)
                        return NULL;
                container = TAKE_PTR(port);
        }
        /* The remote shell reads the name of the container. */
        if (container && container[strspn(container, G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "._-")])
                return NULL;

        destination = g_strconcat(start, address, NULL);
        g_strv_builder_add_many(command, "ssh", "-xT", NO_MASTER, NULL);
        if (port)
                g_strv_builder_add_many(command, "-p", port, NULL);
        g_strv_builder_add_many(command, "--", destination, "systemd-stdio-bridge", NULL);
        if (container && *container) {
                option = g_strconcat("--machine=", container, NULL);
                g_strv_builder_add(command, option);
        }
        return g_strv_builder_end(command);
}

int ssh_open_on_terminal(const char *host, sd_bus **ret) {
        _cleanup_(sd_bus_close_unrefp) sd_bus *bus = NULL;
        g_auto(GStrv) command = terminal_command(host);
        int r;

        if (!command)
                return -EINVAL;
        r = sd_bus_new(&bus);
        if (r >= 0)
                r = sd_bus_set_exec(bus, command[0], command);
        if (r >= 0)
                r = sd_bus_set_bus_client(bus, /* b= */ 1);
        if (r >= 0)
                r = sd_bus_start(bus);
        if (r < 0)
                return r;

        *ret = TAKE_PTR(bus);
        return 0;
}

/* ---- errors ---- */

typedef enum Cause {
        CAUSE_OTHER,
        CAUSE_REJECTED,
        CAUSE_HOST_KEY,
        CAUSE_NAME,
        CAUSE_NO_NETWORK,
        CAUSE_NO_BRIDGE
} Cause;

static Cause cause_of(const char *error) {
        static const struct {
                const char *phrase;
                Cause cause;
        } phrases[] = {
                /* Without the list of methods, "Permission denied" is about a socket or a file. */
                { "Permission denied (", CAUSE_REJECTED },
                { "Too many authentication failures", CAUSE_REJECTED },
                { "Host key verification failed", CAUSE_HOST_KEY },
                { "Could not resolve hostname", CAUSE_NAME },
                { "Network is unreachable", CAUSE_NO_NETWORK },
                { "systemd-stdio-bridge", CAUSE_NO_BRIDGE }, /* each shell has its own "not found" */
        };

        for (size_t i = 0; i < G_N_ELEMENTS(phrases); i++)
                if (strstr(error, phrases[i].phrase))
                        return phrases[i].cause;
        return CAUSE_OTHER;
}

bool ssh_is_rejection(const char *error) {
        return cause_of(error) == CAUSE_REJECTED;
}

bool ssh_fits_offline(const char *error) {
        const Cause cause = cause_of(error);

        return cause == CAUSE_NAME || cause == CAUSE_NO_NETWORK;
}

char *ssh_login_command(const char *host) {
        g_autofree char *destination = destination_of(host);

        return g_strconcat("ssh ", destination, NULL);
}

static char *next_step(Cause cause, const char *host) {
        g_autofree char *login = ssh_login_command(host);

        switch (cause) {
        case CAUSE_REJECTED:
                return g_strdup("Load your key with \"ssh-add\", or install it with \"ssh-copy-id\".");
        case CAUSE_HOST_KEY:
                return g_strdup_printf("Run \"%s\" in a terminal to check the host key.", login);
        case CAUSE_NAME:
                return g_strdup("Check the host name and your network.");
        case CAUSE_NO_BRIDGE:
                return g_strdup("Choose a node that runs systemd.");
        default:
                return g_strdup_printf("Try \"%s\" in a terminal.", login);
        }
}

char *ssh_explain(const char *error, const char *host) {
        g_autofree char *step = next_step(cause_of(error), host);

        return g_strconcat(error, g_str_has_suffix(error, ".") ? " " : ". ", step, NULL);
}

char *ssh_read_error(Ssh *ssh) {
        g_autofree char *text = g_malloc0(PIPE_BYTES + 1);
        char *line = text;

        if (read(ssh->errors_fd, text, PIPE_BYTES) <= 0 || !*g_strchomp(text))
                return NULL;
        for (char *end; (end = strchr(line, '\n')); line = end + 1) {
                *end = '\0';
                if (cause_of(line) != CAUSE_OTHER)
                        break;
        }
        return g_utf8_make_valid(g_strchomp(line), -1);
}
