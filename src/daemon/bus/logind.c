/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "bus/logind.h"

#include <fcntl.h>

#include "base/names.h"
#include "loop/journal.h"

#define RETRY_FIRST_USEC USEC_PER_SEC
#define RETRY_MAX_USEC (60 * USEC_PER_SEC)

struct Logind {
        Manager *manager;
        sd_bus *bus; /* borrowed */
        sd_bus_slot *match;
        sd_bus_slot *call;
        sd_event_source *retry;
        usec_t pause_usec; /* before the next retry */
        int inhibitor_fd;
        bool is_subscribed;
        bool is_shutting_down;
        bool has_warned;
};

static int on_retry(sd_event_source *source, uint64_t usec, void *userdata) {
        Logind *logind = userdata;

        logind->retry = sd_event_source_disable_unref(logind->retry);
        logind_update(logind);
        return 0;
}

/* polkit may be installed later, or may have been too slow to start. */
static void retry(Logind *logind) {
        (void) sd_event_add_time_relative(sd_bus_get_event(logind->bus), &logind->retry, CLOCK_MONOTONIC,
                        logind->pause_usec, logind->pause_usec / 8, on_retry, logind);
        logind->pause_usec = MIN(logind->pause_usec * 2, RETRY_MAX_USEC);
}

static void warn_once(Logind *logind, const char *reason) {
        if (sd_bus_is_open(logind->bus) <= 0)
                return; /* the loss of the bus has its own message */
        if (!logind->has_warned)
                journal_event(EVENT_WARNING, NULL,
                                "Cannot delay shutdowns, so a reboot of this host may be reported as DOWN: "
                                "%s. Retrying. polkit must run, and allow " LOGIND_NAME
                                ".inhibit-delay-shutdown.",
                                reason);
        logind->has_warned = true;
}

static int on_inhibited(sd_bus_message *m, void *userdata, sd_bus_error *reterr) {
        const sd_bus_error *error = sd_bus_message_get_error(m);
        const bool lacks_logind = sd_bus_error_has_name(error, SD_BUS_ERROR_SERVICE_UNKNOWN);
        Logind *logind = userdata;
        int fd;

        logind->call = sd_bus_slot_unref(logind->call);
        if (!error && sd_bus_message_read_basic(m, 'h', &fd) > 0)
                logind->inhibitor_fd = fcntl(fd, F_DUPFD_CLOEXEC, 3);
        if (logind->inhibitor_fd >= 0) {
                logind->pause_usec = RETRY_FIRST_USEC;
                logind->has_warned = false;
                return 0;
        }
        if (!lacks_logind)
                warn_once(logind, error ? error->message ?: error->name : "no file descriptor");
        retry(logind);
        return 0;
}

/* Before init there is no cluster to notify. That also matters to a new installation: apt may start this
 * daemon while polkitd is unpacked, but has no user yet. logind would start polkit, which would fail. */
static bool is_wanted(const Logind *logind) {
        ManagerStatus status;

        manager_status(logind->manager, &status);
        return status.initialized && logind->is_subscribed && !logind->is_shutting_down;
}

void logind_update(Logind *logind) {
        int r;

        if (logind->inhibitor_fd >= 0 || logind->call || logind->retry || !is_wanted(logind))
                return;
        r = sd_bus_call_method_async(logind->bus, &logind->call, LOGIND_NAME, LOGIND_PATH, LOGIND_INTERFACE,
                        "Inhibit", on_inhibited, logind, "ssss", "shutdown", "quptime",
                        "Announce the shutdown to the cluster", "delay");
        if (r < 0) {
                warn_once(logind, g_strerror(-r));
                retry(logind);
        }
}

static int on_prepare(sd_bus_message *m, void *userdata, sd_bus_error *reterr) {
        Logind *logind = userdata;
        int active;

        /* Any user can address a signal to this daemon. The bus verifies the sender only of broadcasts. */
        if (sd_bus_message_get_destination(m) || sd_bus_message_read_basic(m, 'b', &active) <= 0)
                return 0;
        logind->is_shutting_down = active;
        if (active) {
                manager_prepare_shutdown(logind->manager, logind->inhibitor_fd);
                logind->inhibitor_fd = -1;
        } else {
                manager_cancel_shutdown(logind->manager);
                logind_update(logind);
        }
        return 0;
}

static int on_subscribed(sd_bus_message *m, void *userdata, sd_bus_error *reterr) {
        Logind *logind = userdata;

        logind->is_subscribed = !sd_bus_message_is_method_error(m, NULL);
        logind_update(logind);
        return 0;
}

Logind *logind_new(sd_bus *system_bus, Manager *manager) {
        Logind *logind = g_new(Logind, 1);

        *logind = (Logind){
                .manager = manager, .bus = system_bus, .pause_usec = RETRY_FIRST_USEC, .inhibitor_fd = -1
        };
        (void) sd_bus_match_signal_async(system_bus, &logind->match, LOGIND_NAME, LOGIND_PATH,
                        LOGIND_INTERFACE, "PrepareForShutdown", on_prepare, on_subscribed, logind);
        return logind;
}

Logind *logind_free(Logind *logind) {
        if (!logind)
                return NULL;

        (void) sd_bus_slot_unref(logind->match);
        (void) sd_bus_slot_unref(logind->call);
        (void) sd_event_source_disable_unref(logind->retry);
        (void) close_fd(logind->inhibitor_fd);
        g_free(logind);
        return NULL;
}
