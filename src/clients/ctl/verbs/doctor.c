/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* quctl doctor. The daemon tests its own permissions, limits and peers. This file adds the tests that also
 * work without a daemon. No test changes anything or prompts for a password. */

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/timex.h>
#include <unistd.h>

#include "api/container.h"
#include "base/names.h"
#include "base/text.h"
#include "client/connection.h"
#include "client/service.h"
#include "client/units.h"
#include "ctl/call.h"
#include "ctl/json.h"
#include "ctl/output.h"
#include "ctl/pager.h"
#include "ctl/verbs.h"
#include "display/text.h"
#include "display/wrap.h"

#define QUESTION_USEC (10 * USEC_PER_SEC)
#define BUS_POLICY "dbus-1/system.d/" BUS_NAME ".conf"
#define POLKIT_ACTIONS "/usr/share/polkit-1/actions/" BUS_NAME ".policy"
#define TIMEDATE "org.freedesktop.timedate1"

typedef struct Doctor {
        Context *context;
        GPtrArray *findings; /* of Finding */
        sd_bus *system;      /* the bus of the daemon's machine, or NULL */
        bool answered;       /* the daemon replied */
        bool is_initialized;
} Doctor;

static void doctor_done(Doctor *doctor) {
        g_clear_pointer(&doctor->findings, g_ptr_array_unref);
        (void) sd_bus_flush_close_unref(doctor->system);
}

static void found(Doctor *doctor, const char *name, const char *verdict, const char *remedy,
                const char *format, ...) G_GNUC_PRINTF(5, 6);
static void found(Doctor *doctor, const char *name, const char *verdict, const char *remedy,
                const char *format, ...) {
        Finding *row = finding_new();
        va_list ap;

        row->name = g_strdup(name);
        row->verdict = g_strdup(verdict);
        row->remedy = g_strdup(remedy);
        va_start(ap, format);
        row->detail = g_strdup_vprintf(format, ap);
        va_end(ap);
        g_ptr_array_add(doctor->findings, row);
}

static bool has_finding(const Doctor *doctor, const char *name) {
        for (unsigned i = 0; i < doctor->findings->len; i++)
                if (g_strcmp0(((const Finding *) g_ptr_array_index(doctor->findings, i))->name, name) == 0)
                        return true;
        return false;
}

/* ---- the daemon ---- */

/* Prints no error, because an unreachable daemon is a finding. */
static int ask_daemon(Doctor *doctor, ClientError *reterr) {
        const ClientOptions options = client_options(doctor->context);
        _cleanup_(answer_freep) Answer *answer = NULL;
        _cleanup_(node_info_freep) NodeInfo *node = NULL;
        Client **client = &doctor->context->client;
        const char *enable;
        int r;

        r = client_new(&options, /* event= */ NULL, client, reterr);
        if (r >= 0)
                r = client_read_node(*client, &node, reterr);
        if (r >= 0)
                r = client_call(*client, "Diagnose", /* json= */ NULL, &answer, reterr);
        if (r < 0)
                return r;

        doctor->answered = true;
        doctor->is_initialized = node->initialized;
        found(doctor, "daemon", "ok", "", "version %s is running", node->version);
        enable = service_enable_command(*client);
        if (enable)
                found(doctor, "service", "warn", enable, NOT_ENABLED_TEXT);
        g_ptr_array_extend_and_steal(doctor->findings, answer_take(&answer->findings, finding_free_item));
        return 0;
}

/* ---- the bus of its machine ---- */

static bool is_here(const Context *context) {
        return !context->host && !context->machine;
}

static void open_system_bus(Doctor *doctor) {
        const Context *context = doctor->context;
        sd_bus *bus = context->client ? client_message_bus(context->client) : NULL;

        if (bus) {
                if (context->bus_choice != BUS_SESSION && context->bus_choice != BUS_ADDRESS)
                        doctor->system = sd_bus_ref(bus);
        } else if (is_here(context) && context->bus_choice != BUS_SESSION &&
                        sd_bus_open_system(&doctor->system) >= 0)
                (void) sd_bus_set_method_call_timeout(doctor->system, QUESTION_USEC);
}

static bool is_policy_installed(void) {
        static const char *const places[] = { "/usr/share/", "/usr/local/share/", "/etc/" };

        for (size_t i = 0; i < G_N_ELEMENTS(places); i++) {
                g_autofree char *path = g_strconcat(places[i], BUS_POLICY, NULL);

                if (access(path, F_OK) >= 0)
                        return true;
        }
        return false;
}

static void test_bus(Doctor *doctor) {
        const Context *context = doctor->context;

        if (!doctor->system)
                found(doctor, "bus", "ok", "",
                                context->bus_choice == BUS_SESSION
                                                ? "the session bus needs no access policy"
                                                : "no system bus; the private socket works without one");
        else if (client_bus_has_owner(doctor->system, BUS_NAME) > 0)
                found(doctor, "bus", "ok", "", BUS_NAME " is available on the system bus");
        else if (is_here(context) && !is_policy_installed())
                found(doctor, "bus", "ok", "",
                                "no D-Bus policy is installed; root and the daemon's user can use the "
                                "private socket");
        else
                found(doctor, "bus", "warn",
                                "run \"systemctl reload dbus\" and \"systemctl restart quptime\"; see "
                                "\"journalctl -u quptime\"",
                                "the name " BUS_NAME
                                " is missing from the system bus; only the private socket works");
}

static void test_polkit(Doctor *doctor) {
        if (!doctor->system || client_bus_has_owner(doctor->system, BUS_NAME) <= 0)
                return; /* polkit is not used */
        if (client_bus_has_owner(doctor->system, POLKIT_NAME) <= 0 &&
                        client_bus_can_start(doctor->system, POLKIT_NAME) <= 0)
                found(doctor, "polkit", "warn", "run \"apt install polkitd\", or run quctl as root",
                                "polkit is not installed; only root and the daemon's user can make changes");
        else if (is_here(doctor->context) && access(POLKIT_ACTIONS, F_OK) < 0)
                found(doctor, "polkit", "warn", "install " BUS_NAME ".policy in /usr/share/polkit-1/actions",
                                "the polkit actions of quptime are not installed, so polkit denies them");
        else
                found(doctor, "polkit", "ok", "", "polkit is available");
}

/* Returns 1 if the daemon delays shutdowns, 0 if not, or a negative errno if logind does not say. */
static int has_inhibitor(sd_bus *bus) {
        _cleanup_(sd_bus_message_unrefp) sd_bus_message *reply = NULL;
        const char *who;
        int r;

        r = sd_bus_call_method(
                        bus, LOGIND_NAME, LOGIND_PATH, LOGIND_INTERFACE, "ListInhibitors", NULL, &reply, "");
        if (r >= 0)
                r = sd_bus_message_enter_container(reply, 'a', "(ssssuu)");
        if (r < 0)
                return r;
        while ((r = sd_bus_message_read(reply, "(ssssuu)", NULL, &who, NULL, NULL, NULL, NULL)) > 0)
                if (g_str_equal(who, "quptime"))
                        return 1;
        return r;
}

static void test_inhibitor(Doctor *doctor) {
        int r;

        if (!doctor->is_initialized || !doctor->system ||
                        client_bus_has_owner(doctor->system, BUS_NAME) <= 0)
                return;
        r = has_inhibitor(doctor->system);
        if (r > 0)
                found(doctor, "reboots", "ok", "", "a shutdown waits until the cluster knows");
        else if (r == 0)
                found(doctor, "reboots", "warn",
                                "check \"systemctl status polkit\"; \"journalctl -u quptime\" has the "
                                "reason",
                                "the daemon cannot delay shutdowns, so a reboot may be reported as DOWN");
        else
                found(doctor, "reboots", "ok", "", "logind is not available, so reboots are not announced");
}

/* ---- the clock, if the daemon's sandbox hides its status ---- */

static int is_synchronized(Doctor *doctor) {
        struct timex now = { .modes = 0 };
        int value, r;

        if (doctor->system &&
                        sd_bus_get_property_trivial(doctor->system, TIMEDATE, "/org/freedesktop/timedate1",
                                        TIMEDATE, "NTPSynchronized", NULL, 'b', &value) >= 0)
                return value != 0;
        if (!is_here(doctor->context))
                return -ENODATA;
        r = adjtimex(&now);
        return r < 0 ? -errno : r != TIME_ERROR && !(now.status & STA_UNSYNC);
}

static void test_clock(Doctor *doctor) {
        int r;

        if (has_finding(doctor, "clock"))
                return;
        r = is_synchronized(doctor);
        if (r > 0)
                found(doctor, "clock", "ok", "", "the system clock is synchronized");
        else
                found(doctor, "clock", "warn",
                                advice_for_here("enable a time service: timedatectl set-ntp true",
                                                "enable a time service on the container's host"),
                                r == 0 ? "the system clock is not synchronized; times in notifications may "
                                         "be wrong"
                                       : "cannot determine whether the system clock is synchronized");
}

/* ---- showing ---- */

static unsigned count(const Doctor *doctor, const char *verdict) {
        unsigned n = 0;

        for (unsigned i = 0; i < doctor->findings->len; i++)
                n += g_strcmp0(((const Finding *) g_ptr_array_index(doctor->findings, i))->verdict,
                                     verdict) == 0;
        return n;
}

static void show_one(const Finding *row, int width, bool color) {
        g_autofree char *name = text_escape(row->name), *verdict = text_escape(row->verdict);
        g_autofree char *detail = text_escape(row->detail), *remedy = text_escape(row->remedy);
        Color of = g_str_equal(verdict, "ok")     ? COLOR_GOOD
                   : g_str_equal(verdict, "fail") ? COLOR_BAD
                                                  : COLOR_NOTICE;

        (void) printf("%s%-4s%s  %-*s  %s\n", color_start(of, color), verdict, color_end(of, color), width,
                        name, detail);
        if (*remedy)
                (void) printf("      %*s  -> %s\n", width, "", remedy);
}

static void show(const Doctor *doctor) {
        unsigned n_warn = count(doctor, "warn"), n_fail = count(doctor, "fail");
        bool color = color_wanted();
        int width = 0;

        for (unsigned i = 0; i < doctor->findings->len; i++) {
                const Finding *row = g_ptr_array_index(doctor->findings, i);

                width = MAX(width, (int) strlen(row->name ?: ""));
        }
        for (unsigned i = 0; i < doctor->findings->len; i++)
                show_one(g_ptr_array_index(doctor->findings, i), MIN(width, 20), color);
        if (doctor->context->no_legend)
                return;
        if (n_warn + n_fail == 0)
                (void) printf("(no problems found)\n");
        else
                (void) printf("(failures: %u, warnings: %u)\n", n_fail, n_warn);
}

/* A command stays on one line, because its first part alone may be a valid edit with another effect. */
static void print_remedy(const char *remedy, unsigned width) {
        static const char arrow[] = "      -> ";
        const unsigned indentation = sizeof arrow - 1;
        g_autofree char *escaped = text_escape(remedy);
        g_autofree char *wrapped = wrap_message(escaped, width > indentation ? width - indentation : 0);
        g_auto(GStrv) lines = g_strsplit(wrapped, "\n", -1);

        for (char **line = lines; *line; line++)
                (void) printf("%*s%s\n", (int) indentation, line == lines ? arrow : "", g_strchug(*line));
}

static void print_problems(const Doctor *doctor, const char *verdict, Color color) {
        FOREACH (const Finding, row, doctor->findings) {
                g_autoptr(GPtrArray) lines = NULL;
                Line *line;

                if (g_strcmp0(row->verdict, verdict) != 0)
                        continue;
                lines = lines_new();
                line = lines_add(lines);
                line_printf(line, color, "%-4s  ", verdict);
                line_hang(line);
                line_printf(line, COLOR_NONE, "%s: %s", row->name, row->detail);
                print_wrapped(lines, wanted_width(doctor->context));
                if (text_is_set(row->remedy))
                        print_remedy(row->remedy, wanted_width(doctor->context));
                (void) putchar('\n');
        }
}

static void show_for_people(const Doctor *doctor) {
        const unsigned n_ok = count(doctor, "ok");
        g_autoptr(GPtrArray) lines = lines_new();

        print_problems(doctor, "fail", COLOR_BAD);
        print_problems(doctor, "warn", COLOR_NOTICE);
        if (n_ok == doctor->findings->len)
                line_add(lines_add(lines), COLOR_GOOD, "No problems found.");
        line_printf(lines_add(lines), COLOR_NONE, "%u of %u tests passed. To list all, add --full.", n_ok,
                        doctor->findings->len);
        print_wrapped(lines, wanted_width(doctor->context));
}

static void print(Doctor *doctor) {

        if (doctor->context->json != JSON_OFF)
                json_print_list(&finding_type, doctor->findings, doctor->context->json);
        else if (!doctor->context->quiet && is_for_people(doctor->context))
                show_for_people(doctor);
        else if (!doctor->context->quiet)
                show(doctor);
}

/* Summarizes the failures on standard error, which --quiet does not suppress. */
static ExitStatus print_failures(const Doctor *doctor, ExitStatus status) {
        g_autoptr(GString) names = g_string_new(NULL);

        for (unsigned i = 0; i < doctor->findings->len; i++) {
                const Finding *row = g_ptr_array_index(doctor->findings, i);

                if (g_strcmp0(row->verdict, "fail") == 0)
                        g_string_append_printf(names, "%s%s", names->len > 0 ? ", " : "", row->name);
        }
        (void) pager_close(doctor->context);
        (void) fflush(stdout);
        return fail(status, "These tests failed: %s.", names->str);
}

static ExitStatus run_doctor(Context *context, const Arguments *arguments) {
        _cleanup_(doctor_done) Doctor doctor = { .context = context };
        _cleanup_(client_error_done) ClientError error = {};

        doctor.findings = g_ptr_array_new_with_free_func(finding_free_item);
        if (ask_daemon(&doctor, &error) < 0) {
                if (error.code == -EINVAL || error.code == -EBADMSG)
                        return error_print(&error);
                if (error.code == -ENOTCONN || error.code == -EACCES)
                        found(&doctor, "daemon", "fail", error.remedy ?: START_COMMANDS, "%s",
                                        error.problem);
                else
                        found(&doctor, "daemon", "fail",
                                        advice_for_here("run \"systemctl status quptime\", and check that "
                                                        "quctl and "
                                                        "quptimed have the same version",
                                                        "see \"docker logs quptime\""),
                                        "%s", error.text);
        }

        open_system_bus(&doctor);
        test_bus(&doctor);
        test_polkit(&doctor);
        test_inhibitor(&doctor);
        test_clock(&doctor);
        if (doctor.system)
                units_diagnose(doctor.system, is_here(context), doctor.findings);
        pager_open(context);
        print(&doctor);
        if (count(&doctor, "fail") == 0)
                return STATUS_DONE;
        return print_failures(&doctor, doctor.answered ? STATUS_FAILED : error_status(&error));
}

const Verb verb_doctor = {
        .name = "doctor",
        .help = "Diagnose problems and suggest fixes",
        .more = "This command changes nothing. The exit status is 1 if a test failed,\n"
                "and 3 if the daemon is not reachable.\n",
        .run = run_doctor,
};
