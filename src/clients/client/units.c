/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "client/units.h"

#include <arpa/inet.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <systemd/sd-daemon.h>

#define SYSTEMD "org.freedesktop.systemd1"
#define UNITS_PATH "/org/freedesktop/systemd1/unit"
#define TCP_LISTEN " 0A " /* the state in /proc/net/tcp */

/* ---- properties ---- */

static char *path_of(const char *unit) {
        char *path = NULL;

        (void) sd_bus_path_encode(UNITS_PATH, unit, &path);
        return path;
}

static bool unit_has(sd_bus *bus, const char *unit, const char *property, const char *wanted) {
        g_autofree char *path = path_of(unit), *value = NULL;

        return sd_bus_get_property_string(bus, SYSTEMD, path, SYSTEMD ".Unit", property, NULL, &value) >=
                               0 &&
               g_str_equal(value, wanted);
}

static char **unit_list(sd_bus *bus, const char *unit, const char *property) {
        g_autofree char *path = path_of(unit);
        char **list = NULL;

        (void) sd_bus_get_property_strv(bus, SYSTEMD, path, SYSTEMD ".Unit", property, NULL, &list);
        return list;
}

bool unit_is_installed(sd_bus *bus, const char *unit) {
        return bus && unit_has(bus, unit, "LoadState", "loaded");
}

char **unit_addresses(sd_bus *bus, const char *unit) {
        _cleanup_(sd_bus_message_unrefp) sd_bus_message *reply = NULL;
        g_autoptr(GStrvBuilder) addresses = g_strv_builder_new();
        g_autofree char *path = path_of(unit);
        const char *kind, *address;

        if (!unit_has(bus, unit, "ActiveState", "active") ||
                        sd_bus_get_property(bus, SYSTEMD, path, SYSTEMD ".Socket", "Listen", NULL, &reply,
                                        "a(ss)") < 0 ||
                        sd_bus_message_enter_container(reply, 'a', "(ss)") <= 0)
                return NULL;
        while (sd_bus_message_read(reply, "(ss)", &kind, &address) > 0)
                if (g_str_equal(kind, "Stream") && (*address == '[' || g_ascii_isdigit(*address)) &&
                                strchr(address, ':'))
                        g_strv_builder_add(addresses, address);
        return g_strv_builder_end(addresses);
}

/* ---- the kernel's view ---- */

/* The form of proc(5): ": 0100007F:26AE ". NULL: the address has another form. */
static char *kernel_text(const char *address) {
        const bool is_ipv6 = *address == '[';
        const char *colon = strrchr(address, ':');
        g_autofree char *host = g_strndup(address + is_ipv6, (size_t) (colon - address) - (is_ipv6 ? 2 : 0));
        uint32_t words[4];
        GString *text;

        if (inet_pton(is_ipv6 ? AF_INET6 : AF_INET, host, words) != 1)
                return NULL;
        text = g_string_new(": ");
        for (unsigned i = 0; i < (is_ipv6 ? 4U : 1U); i++)
                g_string_append_printf(text, "%08X", words[i]);
        g_string_append_printf(text, ":%04lX ", strtoul(colon + 1, NULL, 10));
        return g_string_free(text, /* free_segment= */ FALSE);
}

/* After an edit, systemd shows the new address although it has not opened it. False if that is not known. */
static bool is_closed(const char *address) {
        g_autofree char *wanted = kernel_text(address), *line = NULL;
        FILE *table = wanted ? fopen(*address == '[' ? "/proc/net/tcp6" : "/proc/net/tcp", "re") : NULL;
        bool is_open = false;
        size_t size = 0;

        if (!table)
                return false;
        while (!is_open && getline(&line, &size, table) > 0)
                is_open = strstr(line, wanted) && strstr(line, TCP_LISTEN);
        (void) fclose(table);
        return !is_open;
}

/* ---- findings ---- */

/* Consumes both texts. */
static void add_finding(GPtrArray *findings, const char *unit, char *detail, char *remedy) {
        Finding *finding = finding_new();

        finding->name = g_strdup(g_str_has_suffix(unit, ".timer") ? "timer" : "socket");
        finding->verdict = g_strdup("warn");
        finding->detail = detail;
        finding->remedy = remedy;
        g_ptr_array_add(findings, finding);
}

/* systemd does not start the socket of a service that runs without it. */
static char *restart_remedy(const char *unit) {
        if (g_str_has_suffix(unit, ".socket") && !g_str_has_prefix(unit, "quptime-http"))
                return g_strdup_printf(
                                "run \"systemctl stop quptime\" and \"systemctl restart %s quptime\"", unit);
        return g_strdup_printf("run \"systemctl restart %s\"", unit);
}

static void diagnose_running(sd_bus *bus, const char *unit, bool is_here, GPtrArray *findings) {
        g_auto(GStrv) addresses = is_here ? unit_addresses(bus, unit) : NULL;
        g_auto(GStrv) services = g_str_has_suffix(unit, ".timer") ? unit_list(bus, unit, "Triggers") : NULL;

        for (char **address = addresses; address && *address; address++)
                if (is_closed(*address))
                        add_finding(findings, unit,
                                        g_strdup_printf("%s was changed, and does not listen on %s yet",
                                                        unit, *address),
                                        restart_remedy(unit));
        for (char **service = services; service && *service; service++)
                if (unit_has(bus, *service, "ActiveState", "failed"))
                        add_finding(findings, unit, g_strdup_printf("the last run of %s failed", *service),
                                        g_strdup_printf("see \"journalctl -u %s\"", *service));
}

static void diagnose(sd_bus *bus, const char *unit, bool is_here, GPtrArray *findings) {
        if (unit_has(bus, unit, "ActiveState", "active"))
                diagnose_running(bus, unit, is_here, findings);
        else if (unit_has(bus, unit, "LoadState", "not-found"))
                add_finding(findings, unit, g_strdup_printf("%s is enabled, but not installed", unit),
                                g_strdup_printf("install its package, or run \"systemctl disable %s\"",
                                                unit));
        else if (!unit_has(bus, unit, "LoadState", "masked"))
                add_finding(findings, unit, g_strdup_printf("%s is enabled, but does not run", unit),
                                restart_remedy(unit));
}

/* These targets want the enabled units. The list of unit files would lack the instances of a template. */
void units_diagnose(sd_bus *bus, bool is_here, GPtrArray *findings) {
        static const char *const targets[] = { "sockets.target", "timers.target" };

        for (size_t i = 0; i < G_N_ELEMENTS(targets); i++) {
                g_auto(GStrv) units = unit_list(bus, targets[i], "Wants");

                /* A container may have the bus of its host, but another network. */
                for (char **unit = units; unit && *unit; unit++)
                        if (g_str_has_prefix(*unit, "quptime"))
                                diagnose(bus, *unit, is_here && sd_booted() > 0, findings);
        }
}
