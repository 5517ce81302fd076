/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The findings about the local host. None of them waits for the network. */

#include <arpa/inet.h>
#include <dirent.h>
#include <errno.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/statvfs.h>
#include <sys/timex.h>
#include <unistd.h>

#include "api/container.h"
#include "base/names.h"
#include "diagnosis/diagnosis.h"
#include "diagnosis/guard-check.h"
#include "effects/prober.h"
#include "effects/targets.h"
#include "net/nss-modules.h"
#include "node/identity-files.h"
#include "node/local.h"
#include "node/outsiders.h"
#include "probes/converters.h"

#define DESCRIPTORS_SPARE 256 /* besides one for each check and a few for each peer */
#define DISK_WARN_BYTES (256 * 1024 * 1024)
#define DISK_FAIL_BYTES (16 * 1024 * 1024)
#define DISK_ADVICE "check that the disk works and has free space"
#define JOURNAL_SOCKET "/run/systemd/journal/socket"

/* ProtectClock= forbids adjtimex(). The client then asks timedate1 instead. */
static void check_clock(const LocalNode *local, GPtrArray *findings) {
        struct timex now = { .modes = 0 };
        int r = adjtimex(&now);

        if (r < 0)
                return;
        if (r == TIME_ERROR || now.status & STA_UNSYNC)
                finding_add(findings, "clock", GRADE_WARN,
                                advice_for_here("enable a time service: timedatectl set-ntp true",
                                                "enable a time service on the container's host"),
                                "the system clock is not synchronised: times in notifications may be wrong");
        else
                finding_add(findings, "clock", GRADE_OK, NULL, "the system clock is synchronised");
}

static bool has_check_of_kind(const LocalNode *local, CheckKind kind) {
        size_t n;
        Record *const *records = value_slice(local->value, RECORD_CHECK, &n);

        for (size_t i = 0; i < n; i++)
                if (((const Check *) records[i]->object)->type == kind)
                        return true;
        return false;
}

static int try_socket(int family, int type, int protocol) {
        int fd = socket(family, type | SOCK_CLOEXEC, protocol);

        if (fd < 0)
                return -errno;
        (void) close(fd);
        return 0;
}

static int try_ping(int family) {
        int protocol = family == AF_INET ? IPPROTO_ICMP : IPPROTO_ICMPV6;
        int r = try_socket(family, SOCK_DGRAM, protocol);

        return r == -EACCES || r == -EPERM ? try_socket(family, SOCK_RAW, protocol) : r;
}

static void check_icmp(const LocalNode *local, GPtrArray *findings) {
        int r = try_ping(AF_INET), r6 = try_ping(AF_INET6);
        bool needed = has_check_of_kind(local, CHECK_ICMP);

        if (r < 0)
                finding_add(findings, "icmp", needed ? GRADE_FAIL : GRADE_WARN,
                                advice_for_here("sysctl -w net.ipv4.ping_group_range=\"0 65535\", and add "
                                                "the setting "
                                                "to /etc/sysctl.d/",
                                                "set the container's sysctl net.ipv4.ping_group_range to "
                                                "include its group"),
                                "echo requests are not allowed (%s): this node abstains from icmp checks",
                                g_strerror(-r));
        else
                finding_add(findings, "icmp", GRADE_OK, NULL, "echo requests are allowed%s",
                                r6 < 0 ? " (IPv4 only)" : "");
}

/* On a datagram socket, connect() looks up the route and sends nothing. */
static int try_route(int family, const char *address) {
        struct sockaddr_in in4 = { .sin_family = AF_INET, .sin_port = htons(9) };
        struct sockaddr_in6 in6 = { .sin6_family = AF_INET6, .sin6_port = htons(9) };
        int fd = socket(family, SOCK_DGRAM | SOCK_CLOEXEC, 0), r;

        if (fd < 0)
                return -errno;
        if (family == AF_INET) {
                (void) inet_pton(AF_INET, address, &in4.sin_addr);
                r = connect(fd, (const struct sockaddr *) &in4, sizeof in4) < 0 ? -errno : 0;
        } else {
                (void) inet_pton(AF_INET6, address, &in6.sin6_addr);
                r = connect(fd, (const struct sockaddr *) &in6, sizeof in6) < 0 ? -errno : 0;
        }
        (void) close(fd);
        return r;
}

/* Documentation addresses (RFC 5737, RFC 3849) use the default route. Missing IPv6 is too common to warn. */
static void check_networks(const FamilyMemory *families, GPtrArray *findings) {
        int r4 = try_route(AF_INET, "192.0.2.1"), r6 = try_route(AF_INET6, "2001:db8::1");

        if (r4 >= 0 && families->ipv4 == FAMILY_UNREACHABLE)
                finding_add(findings, "ipv4", GRADE_WARN, "check the gateway of: ip -4 route",
                                "the gateway has no uplink: this node abstains from public IPv4 targets");
        else if (r4 >= 0)
                finding_add(findings, "ipv4", GRADE_OK, NULL, "default route found");
        else
                finding_add(findings, "ipv4", GRADE_WARN, "check the routes: ip -4 route",
                                "no default route (%s): this node abstains from remote IPv4 targets",
                                g_strerror(-r4));
        if (r6 >= 0 && families->ipv6 == FAMILY_UNREACHABLE)
                finding_add(findings, "ipv6", GRADE_OK, NULL,
                                "the gateway has no uplink: this node abstains from IPv6-only targets");
        else if (r6 >= 0)
                finding_add(findings, "ipv6", GRADE_OK, NULL, "default route found");
        else
                finding_add(findings, "ipv6", GRADE_OK, NULL,
                                "no default route (%s): this node abstains from IPv6-only targets",
                                g_strerror(-r6));
}

static unsigned count_descriptors(void) {
        DIR *folder = opendir("/proc/self/fd");
        unsigned n = 0;

        while (folder && readdir(folder))
                n++;
        if (folder)
                (void) closedir(folder);
        return n > 3 ? n - 3 : 0; /* ".", "..", and that of the folder */
}

static void check_limits(const LocalNode *local, GPtrArray *findings) {
        const uint64_t used = count_descriptors(), wanted = local_count(local, RECORD_CHECK) +
                                                            4 * local_count(local, RECORD_PEER) +
                                                            DESCRIPTORS_SPARE;
        struct rlimit limit = { 0 };
        bool is_scarce;

        if (getrlimit(RLIMIT_NOFILE, &limit) < 0)
                return;
        /* One probe can need many. Above three quarters, net/dns-query.c refuses to ask. */
        is_scarce = limit.rlim_cur < wanted || used > limit.rlim_cur / 4 * 3;
        finding_add(findings, "files", is_scarce ? GRADE_WARN : GRADE_OK,
                        is_scarce ? "raise LimitNOFILE= of quptime.service, or the hard limit of the "
                                    "container or shell"
                                  : NULL,
                        "%" G_GUINT64_FORMAT " of %" G_GUINT64_FORMAT
                        " file descriptors in use; up to %" G_GUINT64_FORMAT " may be needed",
                        used, (uint64_t) limit.rlim_cur, MAX(wanted, used));
}

static void check_load(const Prober *prober, GPtrArray *findings) {
        if (prober_is_overloaded(prober))
                finding_add(findings, "load", GRADE_WARN,
                                "use longer intervals, fewer checks or a faster host",
                                "this node cannot keep up with its checks, and abstains from some");
}

/* For the kinds that need a local service. */
static void check_abstentions(const LocalNode *local, const Prober *prober, CheckKind kind,
                const char *remedy, GPtrArray *findings) {
        const char *name = check_kind_to_string(kind);
        const Check *example = NULL;
        size_t n, n_abstained = 0;
        Record *const *records = value_slice(local->value, RECORD_CHECK, &n);

        for (size_t i = 0; prober && i < n; i++) {
                const Check *check = records[i]->object;

                if (check->type == kind && prober_abstention(prober, check->id) && n_abstained++ == 0)
                        example = check;
        }
        if (example)
                finding_add(findings, name, GRADE_FAIL,
                                advice_for_here(remedy, "a container cannot run this kind of check; give "
                                                        "the check only nodes on hosts, or remove it"),
                                "this node abstains from %zu %s %s %s: %s", n_abstained, name,
                                n_abstained == 1 ? "check," : "checks, such as", example->name,
                                prober_abstention(prober, example->id));
}

static void check_targets(const Targets *targets, GPtrArray *findings) {
        if (targets_problem(targets))
                finding_add(findings, "targets", GRADE_FAIL,
                                "the targets need the system service, the system bus and polkit 0.106 or "
                                "later: see \"man quptime-targets\"",
                                "%s", targets_problem(targets));
        else if (targets)
                finding_add(findings, "targets", GRADE_OK, NULL, "the systemd targets are enabled");
}

static void check_disk(const LocalNode *local, GPtrArray *findings) {
        const char *place = local->files->paths->state_dir;
        struct statvfs st;
        uint64_t left;

        if (statvfs(place, &st) < 0)
                return; /* the directory may not exist before init */
        left = (uint64_t) st.f_bavail * st.f_frsize;
        finding_add(findings, "disk",
                        left < DISK_FAIL_BYTES   ? GRADE_FAIL
                        : left < DISK_WARN_BYTES ? GRADE_WARN
                                                 : GRADE_OK,
                        left < DISK_WARN_BYTES ? "free disk space: a node with a full disk cannot count "
                                                 "towards the quorum"
                                               : NULL,
                        "%" G_GUINT64_FORMAT " MiB free in %s", left / (1024 * 1024), place);
}

static void check_journal(const LocalNode *local, GPtrArray *findings) {
        if (access(JOURNAL_SOCKET, W_OK) >= 0)
                finding_add(findings, "journal", GRADE_OK, NULL, "logging to the journal");
        else if (is_in_container())
                finding_add(findings, "journal", GRADE_OK, NULL, "logging to the container's log");
        else
                finding_add(findings, "journal", GRADE_WARN,
                                "run quptimed as a systemd service, or collect its standard error",
                                "no journal: logging to standard error only");
}

static void check_watchdog(const LocalNode *local, GPtrArray *findings) {
        usec_t every = loop_watched(local->loop);
        g_autofree char *text = every > 0 ? usec_to_duration(every) : NULL;

        if (every > 0 && is_in_container())
                finding_add(findings, "watchdog", GRADE_OK, NULL, "the daemon ends if it hangs");
        else if (every > 0)
                finding_add(findings, "watchdog", GRADE_OK, NULL, "systemd is notified every %s", text);
        else if (g_getenv("NOTIFY_SOCKET"))
                finding_add(findings, "watchdog", GRADE_WARN, "set WatchdogSec=20s in quptime.service",
                                "disabled: systemd cannot detect a hanging daemon");
        else
                finding_add(findings, "watchdog", GRADE_OK, NULL,
                                "not used: the daemon was not started by systemd");
}

static void check_libraries(GPtrArray *findings) {
        g_autofree const char **problems = guard_check();

        for (const char **problem = problems; *problem; problem++)
                finding_add(findings, "libraries", GRADE_WARN, GUARD_REMEDY, "%s", *problem);
}

static void check_converters(GPtrArray *findings) {
        const char *missing = converters_find_missing();

        if (missing)
                finding_add(findings, "charsets", GRADE_WARN,
                                "install the archive again, or the gconv modules of the C library, and "
                                "restart quptime",
                                "no converter for %s: this node abstains if it must search such a page",
                                missing);
}

static void check_nss(const char *database, const char *effect, GPtrArray *findings) {
        g_autofree char *problem = nss_modules_problem(NSSWITCH_CONF, database);

        if (problem)
                finding_add(findings, "nss", GRADE_WARN,
                                "install quptime from packages or from source, or repair the module",
                                "%s: %s", problem, effect);
}

static void check_authorities(const LocalNode *local, GPtrArray *findings) {
        const char *file;
        const unsigned n = authorities_count(local->network->authorities, &file);

        if (n > 0)
                finding_add(findings, "ca", GRADE_OK, NULL, "%u CA certificates in %s", n, file);
        else
                finding_add(findings, "ca", GRADE_FAIL,
                                advice_for_here("install the package ca-certificates",
                                                "mount CA certificates there, or add them to the image"),
                                "no CA certificates in %s, so this node cannot verify servers", file);
}

/* An open note has a finding of its own. */
static void add_quorum(const ManagerStatus *status, GPtrArray *findings) {
        g_autofree char *hint = g_strndup(status->hint, status->cluster_hint_length);

        finding_add(findings, "cluster", *hint ? GRADE_WARN : GRADE_OK,
                        *hint ? "run \"quctl status\" for details" : NULL,
                        "%s%s%u of %u nodes live, master elected", hint, *hint ? "; " : "", status->live,
                        status->n_voters);
}

static const char *quorum_advice(const LocalNode *local, const ManagerStatus *status) {
        if (status->live >= status->need)
                return "an election takes a few seconds; if it lasts longer, follow the findings about the "
                       "other nodes, or see \"man quptime-recovery\"";
        if (outsiders_has_unknown(local->outsiders, now_boottime()))
                return "this node rejects an unknown node that names this cluster; if nodes were replaced "
                       "while this one was off, run \"quctl doctor\" on a new node; otherwise see \"man "
                       "quptime-recovery\"";
        return "start the other nodes, or follow the findings about them; if they are lost, see \"man "
               "quptime-recovery\"";
}

static void check_removed_hosts(const LocalNode *local, GPtrArray *findings) {
        g_autofree char *hosts = outsiders_removed(local->outsiders, now_boottime(), local->value);

        if (hosts)
                finding_add(findings, "removed nodes", GRADE_WARN,
                                "run \"quctl node reset\" on each of these hosts",
                                "still running, so two clusters may send notifications: %s", hosts);
}

static void check_cluster(LocalNode *local, GPtrArray *findings) {
        ManagerStatus status;

        local_status(local, &status);
        if (!status.initialized) {
                finding_add(findings, "cluster", GRADE_WARN, "quctl init", "this node is not initialized");
                return;
        }
        if (core_heartbeat_is_stopped(local->core, local_time(local)))
                finding_add(findings, "heartbeat", GRADE_FAIL,
                                "repair the failing alert; the calls then resume",
                                "the calls of the heartbeat URL have stopped, because notifications do not "
                                "arrive");
        else if (core_heartbeat_problem(local->core))
                finding_add(findings, "heartbeat", GRADE_FAIL,
                                finding_change(local, "check the service, or correct the URL with \"quctl "
                                                      "cluster edit --heartbeat-url-file -\""),
                                "no node can call the heartbeat URL: %s", core_heartbeat_problem(local->core));
        if (core_is_removed(local->core))
                finding_add(findings, "cluster", GRADE_FAIL,
                                "run \"quctl node reset\"; to rejoin, run \"quctl node invite\" on another "
                                "node",
                                "this node was removed from its cluster");
        else if (local_may_be_removed(local))
                finding_add(findings, "cluster", GRADE_FAIL,
                                "run \"quctl node list\" on the other nodes; if it is missing there, run "
                                "\"quctl node reset\" here",
                                "another node reports that this node was removed");
        else if (!status.quorum && status.n_voters == 1)
                finding_add(findings, "cluster", GRADE_FAIL,
                                advice_for_here(DISK_ADVICE "; see \"journalctl -u quptime\"",
                                                DISK_ADVICE "; see \"docker logs quptime\""),
                                "no quorum: the only node cannot store changes");
        else if (!status.quorum)
                finding_add(findings, "cluster", GRADE_FAIL, quorum_advice(local, &status),
                                "%s: %u of %u nodes live, %u needed",
                                status.live < status.need ? "no quorum" : "no master", status.live,
                                status.n_voters, status.need);
        else
                add_quorum(&status, findings);
}

void diagnosis_check_host(LocalNode *local, const DiagnosisParts *parts, GPtrArray *findings) {
        check_cluster(local, findings);
        check_removed_hosts(local, findings);
        if (local->core)
                diagnosis_check_files(local, findings);
        check_clock(local, findings);
        check_icmp(local, findings);
        check_networks(prober_families(parts->prober), findings);
        check_limits(local, findings);
        check_load(parts->prober, findings);
        check_abstentions(local, parts->prober, CHECK_EXEC,
                        "set up the runner as in \"man quptime-runner\", or correct the command", findings);
        check_abstentions(local, parts->prober, CHECK_UNIT,
                        "check that systemd and the system bus are running: systemctl status dbus",
                        findings);
        check_targets(parts->targets, findings);
        check_disk(local, findings);
        check_journal(local, findings);
        check_watchdog(local, findings);
        check_libraries(findings);
        check_converters(findings);
        check_nss("hosts", "this node abstains from short and .local names that it cannot find", findings);
        check_nss("passwd", "users of that module are recorded by their UID", findings);
        check_authorities(local, findings);
}
