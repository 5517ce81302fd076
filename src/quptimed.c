/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The daemon: connects the manager to the bus, and runs in the foreground until SIGTERM or SIGINT. */

#include <errno.h>
#include <getopt.h>
#include <glib.h>
#include <inttypes.h>
#include <malloc.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <syslog.h>
#include <systemd/sd-daemon.h>
#include <time.h>
#include <unistd.h>

#include "api/container.h"
#include "api/paths.h"
#include "base/loglevel.h"
#include "base/names.h"
#include "bus/bus.h"
#include "loop/journal.h"
#include "loop/loop.h"
#include "loop/timing.h"
#include "loop/watchdog.h"
#include "manager/manager.h"
#include "manager/rebuild.h"
#include "manager/stopped-member.h"
#include "membership/leaving.h"
#include "membership/recovery.h"
#include "node/identity-files.h"
#include "probes/converters.h"
#include "store/access.h"
#include "store/environment.h"
#include "store/file.h"
#include "store/schema.h"

#define PEER_FDS_MAX 16
#define EXIT_CONFIG 78 /* systemd.exec(5): CONFIG; the unit does not try again */

typedef struct Arguments {
        bool private_only; /* no shared bus */
        bool session_bus;
        bool reset;
        bool recover;
        bool force;
} Arguments;

static void usage(FILE *to) {
        (void) fputs("quptimed [OPTION…]\n\n"
                     "Run one node of the quptime uptime monitor in the foreground.\n"
                     "Configuration: $QUPTIME_DIR, /etc/quptime (root) or ~/.config/quptime.\n\n"
                     "  --private-only  Serve only the private socket, not the bus\n"
                     "  --user          Serve the session bus instead of the system bus\n"
                     "  --reset         Reset a stopped node, and exit\n"
                     "  --recover       Continue as the only node after a loss of nodes or files\n"
                     "  --force         With --reset or --recover: ignore the other nodes\n"
                     "  --version       Show the version\n"
                     "  -h, --help      Show this help\n",
                        to);
}

/* Returns 1 to continue, or 0 to exit with *ret_code. */
static int parse(int argc, char **argv, Arguments *arguments, int *ret_code) {
        static const struct option options[] = {
                { "private-only", no_argument, NULL, 'p' },
                { "user", no_argument, NULL, 'u' },
                { "version", no_argument, NULL, 'v' },
                { "help", no_argument, NULL, 'h' },
                { "reset", no_argument, NULL, 'r' },
                { "recover", no_argument, NULL, 'R' },
                { "force", no_argument, NULL, 'f' },
                { NULL, 0, NULL, 0 },
        };
        int c;

        *ret_code = 0;
        while ((c = getopt_long(argc, argv, "h", options, NULL)) >= 0)
                switch (c) {
                case 'p':
                        arguments->private_only = true;
                        break;
                case 'u':
                        arguments->session_bus = true;
                        break;
                case 'r':
                        arguments->reset = true;
                        break;
                case 'R':
                        arguments->recover = true;
                        break;
                case 'f':
                        arguments->force = true;
                        break;
                case 'v':
                        (void) puts("quptimed version " QUPTIME_VERSION);
                        return 0;
                case 'h':
                        usage(stdout);
                        return 0;
                default:
                        usage(stderr);
                        *ret_code = 2;
                        return 0;
                }
        if (optind < argc || (arguments->force && !arguments->reset && !arguments->recover)) {
                (void) fprintf(stderr, "quptimed: Unexpected argument.\n");
                usage(stderr);
                *ret_code = 2;
                return 0;
        }
        return 1;
}

/* Keeps secrets out of core dumps, and away from other processes of this user. */
static void keep_secrets(void) {
        (void) umask(0077);
        (void) setrlimit(RLIMIT_CORE, &(struct rlimit){ 0, 0 });
        (void) prctl(PR_SET_DUMPABLE, 0);
}

/* By default, each thread has a heap of its own, so the loop could not reuse what a large edit has freed.
 * And once a large buffer is freed, glibc puts all later ones into the heap, where they leave holes.
 * Small blocks that are kept unmerged only delay the next large allocation. */
static void limit_heap(void) {
        (void) mallopt(M_ARENA_MAX, 1);
        (void) mallopt(M_MXFAST, 0);
        (void) mallopt(M_MMAP_THRESHOLD, 256 * 1024);
        (void) mallopt(M_TRIM_THRESHOLD, 1024 * 1024);
}

/* free() returns only the end of the heap to the system. So the memory of a mass outage or of a large change
 * would stay resident for good. */
static int on_trim(sd_event_source *source, uint64_t usec, void *userdata) {
        (void) malloc_trim(0);
        (void) sd_event_source_set_time_relative(source, USEC_PER_MINUTE);
        return sd_event_source_set_enabled(source, SD_EVENT_ONESHOT);
}

static void trim_heap_regularly(Loop *loop) {
        (void) sd_event_add_time_relative(loop_event(loop), /* ret= */ NULL, CLOCK_MONOTONIC,
                        USEC_PER_MINUTE, /* accuracy= */ USEC_PER_SEC, on_trim, /* userdata= */ NULL);
}

/* Each probe needs a descriptor. The usual soft limit of 1024 only protects programs that call select().
 * The daemon, quptime-probe and their libraries use poll and epoll. */
static void raise_descriptor_limit(void) {
        struct rlimit limit;

        if (getrlimit(RLIMIT_NOFILE, &limit) < 0 || limit.rlim_cur == limit.rlim_max)
                return;
        limit.rlim_cur = limit.rlim_max;
        (void) setrlimit(RLIMIT_NOFILE, &limit);
}

/* The daemon writes only below its own directories. Invalid paths are reported later. */
static void place_temporary_files(void) {
        _cleanup_(paths_freep) Paths *paths = NULL;

        if (paths_new(&paths) >= 0)
                schema_keep_temporary_files_in(paths->state_dir);
}

static int on_signal(sd_event_source *source, const struct signalfd_siginfo *info, void *userdata) {
        loop_quit(userdata, 0);
        return 0;
}

/* Follows the protocol of Type=notify-reload (systemd.service(5)), which systemd 252 also accepts. */
static int on_hangup(sd_event_source *source, const struct signalfd_siginfo *info, void *userdata) {
        (void) sd_notifyf(0, "RELOADING=1\nMONOTONIC_USEC=%" PRIi64, g_get_monotonic_time());
        manager_reload(userdata);
        (void) sd_notify(0, "READY=1");
        return 0;
}

/* In a terminal, SIGHUP keeps its default action and stops the daemon. */
static int watch_hangup(Loop *loop, Manager *manager) {
        sigset_t set;
        int r;

        if (isatty(STDIN_FILENO))
                return 0;
        (void) sigemptyset(&set);
        (void) sigaddset(&set, SIGHUP);
        (void) sigprocmask(SIG_BLOCK, &set, NULL);
        r = sd_event_add_signal(loop_event(loop), NULL, SIGHUP, on_hangup, manager);
        return MIN(r, 0);
}

static int watch_signals(Loop *loop) {
        sigset_t set;
        int r;

        (void) sigemptyset(&set);
        (void) sigaddset(&set, SIGTERM);
        (void) sigaddset(&set, SIGINT);
        (void) sigprocmask(SIG_BLOCK, &set, NULL);
        (void) signal(SIGPIPE, SIG_IGN);
        r = sd_event_add_signal(loop_event(loop), NULL, SIGTERM, on_signal, loop);
        if (r >= 0)
                r = sd_event_add_signal(loop_event(loop), NULL, SIGINT, on_signal, loop);
        return r;
}

/* An unnamed socket is recognized by its address family. */
static bool is_control(int fd, const char *name) {
        if (strcmp(name, FD_NAME_PEER) == 0)
                return false;
        return strcmp(name, FD_NAME_CONTROL) == 0 || sd_is_socket(fd, AF_UNIX, SOCK_STREAM, 1) > 0;
}

/* Sorts the sockets from systemd, and returns the number of peer sockets. */
static size_t take_sockets(int *control_fd, int peer_fds[static PEER_FDS_MAX]) {
        g_auto(GStrv) names = NULL;
        int n = sd_listen_fds_with_names(/* unset_environment= */ true, &names);
        size_t n_peer = 0;

        for (int i = 0; i < n; i++) {
                int fd = SD_LISTEN_FDS_START + i;

                if (is_control(fd, names[i]) && *control_fd < 0)
                        *control_fd = fd;
                else if (!is_control(fd, names[i]) && n_peer < PEER_FDS_MAX)
                        peer_fds[n_peer++] = fd;
                else
                        (void) close_fd(fd); /* so that its clients do not hang */
        }
        return n_peer;
}

static void on_ready(void *userdata) {
        (void) sd_notify(0, "READY=1");
}

/* Whether a restart would fail in the same way. */
static bool is_permanent(int r) {
        switch (-r) {
        case EINVAL: /* an invalid file */
        case EBADMSG:
        case EFBIG:
        case ENOENT:
        case EACCES:
        case EPERM:
        case ESTALE:        /* a replaced database */
        case EUCLEAN:       /* a wrong node_id */
        case ENOTSUP:       /* a database of a newer version */
        case EADDRNOTAVAIL: /* the socket unit and node.yaml differ */
                return true;
        default:
                return false;
        }
}

static int refuse(const char *text, int r) {
        const char *why = text ?: g_strerror(-r);
        const int first_line = (int) strcspn(why, "\n"); /* a second line would be another variable */

        journal_event(EVENT_START_REFUSED, NULL, "%s", why);
        (void) sd_notifyf(0, "ERRNO=%d\nSTATUS=refused to start: %.*s", -r, first_line, why);
        return is_permanent(r) ? EXIT_CONFIG : EXIT_FAILURE;
}

static int refuse_files(const Paths *paths, const char *error, int r) {
        g_autofree char *text = error ? remains_advise(paths, error) : NULL;

        return refuse(text, r);
}

static int run(const Arguments *arguments) {
        _cleanup_(loop_freep) Loop *loop = NULL;
        _cleanup_(paths_freep) Paths *paths = NULL;
        _cleanup_(manager_freep) Manager *manager = NULL;
        _cleanup_(bus_freep) Bus *bus = NULL;
        _cleanup_(watchdog_freep) Watchdog *watchdog = nullptr;
        g_autofree char *error = NULL;
        const char *level = g_getenv(ENV_LOG_LEVEL);
        int peer_fds[PEER_FDS_MAX], control_fd = -1, r;
        size_t n_peer_fds = take_sockets(&control_fd, peer_fds);

        if (level && log_level_from_string(level) < 0)
                return refuse(ENV_LOG_LEVEL
                                " is invalid. Use emerg, alert, crit, err, warning, notice, info or debug.",
                                -EINVAL);
        if (level)
                journal_set_level(log_level_from_string(level));
        r = timing_set(g_getenv("QUPTIME_TIMING"), &error);
        if (r < 0)
                return refuse(error, r);
        r = loop_new(&loop);
        if (r >= 0)
                r = watch_signals(loop);
        if (r >= 0)
                r = paths_new(&paths);
        if (r < 0)
                return refuse(NULL, r);
        r = manager_new(loop, &(ManagerOptions){ .peer_fds = peer_fds, .n_peer_fds = n_peer_fds }, &manager,
                        &error);
        if (r < 0)
                return refuse_files(paths, error, r);
        r = bus_new(loop_event(loop), manager,
                        &(BusOptions){
                                        .control_fd = control_fd,
                                        .socket_path = paths->socket,
                                        .unprivileged_path = g_getenv(ENV_UNPRIVILEGED_SOCKET),
                                        .kind = arguments->private_only  ? BUS_NONE
                                                : arguments->session_bus ? BUS_SESSION
                                                                         : BUS_SYSTEM,
                                        .ready = on_ready,
                        },
                        &bus, &error);
        if (r < 0)
                return refuse(error, r);
        r = manager_start(manager, &error);
        if (r < 0)
                return refuse_files(paths, error, r);
        r = watch_hangup(loop, manager);
        if (r >= 0)
                r = watchdog_new(loop, &watchdog);
        if (r < 0)
                return refuse(NULL, r);

        trim_heap_regularly(loop);
        r = loop_run(loop);
        (void) sd_notify(0, "STOPPING=1");
        journal_event(EVENT_STOPPED, NULL, "Stopped.");
        return r < 0 ? EXIT_FAILURE : r;
}

static int refuse_reset(const Paths *paths, int r) {
        g_autofree char *of_config = directory_owner_advice(paths->config_dir, r);
        g_autofree char *of_state = directory_owner_advice(paths->state_dir, r);
        g_autofree char *text = g_strdup_printf("Cannot reset the node in %s: %s.%s", paths->config_dir,
                        g_strerror(-r), *of_config ? of_config : of_state);

        return refuse(text, r);
}

/* Returns the lock, or a negative exit code. */
static int lock_for_reset(const Paths *paths) {
        const int lock = directory_lock(paths->config_dir);

        if (lock == -EBUSY)
                return -refuse("Another quptimed is using this directory. Stop it, or run \"quctl node "
                               "reset\" instead.",
                                lock);
        return lock < 0 ? -refuse_reset(paths, lock) : lock;
}

static int reset(bool force) {
        _cleanup_(paths_freep) Paths *paths = NULL;
        _cleanup_(closep) int lock = -1;
        g_autofree char *where = NULL, *node_id = NULL, *hint = NULL;
        Departure departure = DEPARTURE_ALONE;
        int r;

        r = paths_new(&paths);
        if (r < 0)
                return refuse(NULL, r);
        lock = lock_for_reset(paths);
        if (lock >= 0 && !force) {
                lock = close_fd(lock); /* the node takes it */
                if (stopped_member_leave(&departure, &node_id) < 0) {
                        (void) fputs("To reset this node without leaving, add --force. That can stop the "
                                     "other nodes.\n",
                                        stderr);
                        return EXIT_FAILURE;
                }
                lock = lock_for_reset(paths);
        }
        if (lock < 0)
                return -lock;

        r = identity_files_archive(paths, &where);
        if (r < 0)
                return refuse_reset(paths, r);
        (void) printf("This node was reset. The old files were moved to %s and %s.old.\nStart quptimed and "
                      "run \"quctl init\" or \"quctl join\".\n",
                        where, paths->database);
        hint = leaving_hint(departure, node_id);
        if (hint)
                (void) printf("%c%s.\n", g_ascii_toupper(*hint), hint + 1);
        else
                (void) printf("If this was the only node, \"quctl config apply --adopt %s/" FILE_CLUSTER
                              "\" then restores its checks.\n",
                                where);
        return EXIT_SUCCESS;
}

static bool confirm(const char *question, const char *expected) {
        char line[NAME_MAX_BYTES + 2];

        (void) printf("%s Type \"%s\": ", question, expected);
        (void) fflush(stdout);
        return fgets(line, sizeof line, stdin) && strcmp(g_strstrip(line), expected) == 0;
}

static void warn_of_recovery(const Value *value, const Peer *survivor) {
        g_autoptr(GPtrArray) peers = value_in_order(value, RECORD_PEER);

        (void) puts("WARNING: This removes the following nodes and blocks their keys. It cannot be "
                    "undone.\n");
        FOREACH (const Peer, peer, peers) {
                g_autofree char *name = g_strescape(peer_name(peer), NULL),
                                *address = g_strescape(peer_address_cell(peer), NULL);

                if (peer != survivor)
                        (void) printf(peer_is_outbound_only(peer) ? "  %s (%s)\n" : "  %s at %s\n", name,
                                        address);
        }
        (void) printf("\nThis node continues alone, with version %" PRIu64 " of the configuration.\n"
                      "Changes that did not reach this node are lost.\n"
                      "If the other nodes still run, or start again, two clusters send notifications.\n"
                      "If you can start a majority of the nodes, do that instead.\n\n",
                        value_meta(value)->version);
}

/* The files of a node with peers stay as they are, and the error stands. */
static int recover_files(const Paths *paths, const char *damage, int damage_code) {
        _cleanup_(remains_freep) Remains *remains = NULL;
        _cleanup_(closep) int lock = -1;
        g_autofree char *error = NULL;
        int r;

        r = lock = directory_lock(paths->config_dir);
        if (r < 0)
                return refuse(NULL, r);
        remains = remains_read(paths);
        if (remains_n_nodes(remains) != 1)
                return refuse_files(paths, damage, damage_code);
        r = rebuild_node(paths, remains, &error);
        FOREACH (const char, sentence, remains->passed_over)
                (void) puts(sentence);
        if (r < 0)
                return refuse(error, r);

        syslog(LOG_DAEMON | LOG_WARNING, "Recovered the only node from its intact files.");
        (void) printf("Recovered this node with its configuration%s. It has a new key.\n",
                        remains->has_history ? " and history" : ", but found no history");
        if (!remains->is_current)
                (void) puts("The states of checks and jobs, and pending notifications, are lost.\n"
                            "A check that is still down is reported again.");
        if (remains->n_unended > 0)
                (void) printf("Outages that were reported and have not ended: %zu. Each gets RECOVERED once "
                              "its "
                              "check is up.\n",
                                remains->n_unended);
        if (!remains->config || !remains->config->state_id)
                (void) printf("Review the address and port in the new %s/" FILE_NODE ".\n",
                                paths->config_dir);
        (void) printf("If these files are from before other nodes joined, reset this node and add it "
                      "again,\n"
                      "or two clusters send notifications. Otherwise run \"%s\".\n",
                        DAEMON_COMMAND("start"));
        return EXIT_SUCCESS;
}

/* Returns whether the recovery may continue. */
static bool ask_others(const Recovery *recovery, bool force) {
        _cleanup_(roll_call_done) RollCall call = {};
        g_autofree char *names = NULL;
        const int r = recovery_ask_others(recovery, &call);

        if (r < 0) /* that is no evidence of a majority */
                (void) fprintf(stderr, "Cannot ask the other nodes: %s.\n", g_strerror(-r));
        if (!call.names)
                return true;

        names = g_strescape(call.names, NULL);
        if (force || !(call.can_resume || call.continues)) {
                (void) printf("Still running: %s. Run \"quctl node reset\" there after the recovery.\n\n",
                                names);
                return true;
        }
        (void) fprintf(stderr,
                        "Cannot recover, because the cluster is not lost: %s answered. Nothing was "
                        "changed.\n%s\n"
                        "If the nodes run but cannot elect a master, add --force, and reset the other nodes "
                        "afterwards.\n",
                        names,
                        call.can_resume ? advice_for_here("Start the daemon with \"systemctl start "
                                                          "quptime\", and check "
                                                          "\"quctl doctor\".",
                                                          "Start the node's container, and check \"quctl "
                                                          "doctor\".")
                                        : "The cluster continues without this node. Run \"quptimed "
                                          "--reset\", and join it again.");
        return false;
}

static int recover(bool force) {
        _cleanup_(recovery_freep) Recovery *recovery = NULL;
        _cleanup_(paths_freep) Paths *paths = NULL;
        g_autofree char *error = NULL, *name = NULL;
        bool is_damaged = false;
        int r;

        r = paths_new(&paths); /* first, because they depend on the user, which recovery_new() changes */
        if (r >= 0)
                r = recovery_new(&recovery, &is_damaged, &error);
        if (is_damaged)
                return recover_files(paths, error, r);
        if (r < 0)
                return refuse(error, r);
        if (!ask_others(recovery, force))
                return EXIT_FAILURE;
        name = g_strescape(peer_name(recovery_survivor(recovery)), NULL);
        warn_of_recovery(recovery_value(recovery), recovery_survivor(recovery));
        if (!confirm("Is the majority lost permanently?", "yes") ||
                        !confirm("Make this node the only one?", name)) {
                (void) fputs("\nAborted. Nothing was changed.\n", stderr);
                return EXIT_FAILURE;
        }
        r = recovery_commit(recovery, &error);
        if (r < 0)
                return refuse(error, r);
        /* This program runs outside the service, so its output does not reach the journal. */
        syslog(LOG_DAEMON | LOG_WARNING, "Recovered from a lost majority: removed all nodes except %s.",
                        name);
        (void) printf("\nNode %s is now the only node, with a new cluster secret.\n"
                      "Run \"%s\", then \"quctl node invite\" for each new host.\n",
                        name, DAEMON_COMMAND("start"));
        return EXIT_SUCCESS;
}

int main(int argc, char **argv) {
        Arguments arguments = { 0 };
        int code;

        if (parse(argc, argv, &arguments, &code) <= 0)
                return code;
        keep_secrets();
        limit_heap();
        raise_descriptor_limit();
        environment_fill_in_defaults();
        place_temporary_files();
        converters_use_bundled();
        if (arguments.reset || arguments.recover) /* a daemon reports an invalid value */
                (void) timing_set(g_getenv("QUPTIME_TIMING"), NULL);
        code = arguments.recover ? recover(arguments.force)
               : arguments.reset ? reset(arguments.force)
                                 : run(&arguments);
        (void) sd_notify(0, "STOPPING=1");
        return code;
}
