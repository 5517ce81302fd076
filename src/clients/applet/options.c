/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "applet/options.h"

#include "applet/hosts.h"
#include "applet/settings.h"
#include "applet/unit.h"
#include "base/names.h"
#include "base/text.h"

#define CONTINUE (-1) /* instead of an exit status */

bool options_use_settings(const Options *options) {
        return !options->session && !options->system && !options->address &&
               (options->host || !text_is_set(g_getenv(ENV_SOCKET)));
}

ClientWay options_choose_way(const Options *options, char **ret_where) {
        const char *socket = g_getenv(ENV_SOCKET);

        *ret_where = NULL;
        if (options->session || options->system)
                return options->session ? CLIENT_USER : CLIENT_SYSTEM;
        if (options->address || (!options->host && text_is_set(socket))) {
                *ret_where = g_strdup(options->address ?: socket);
                return CLIENT_ADDRESS;
        }
        *ret_where = options->host ? g_strdup(options->host) : settings_hosts();
        return text_is_set(*ret_where) ? CLIENT_HOST : CLIENT_SYSTEM;
}

static int fail(int status, const char *text) {
        g_printerr("quptime-applet: %s\n", text);
        return status;
}

static int ask_running_instance(GActionGroup *actions, const Options *options) {
        if (options->quit) {
                g_action_group_activate_action(actions, "quit", NULL);
                return 0;
        }
        if (options->host)
                g_action_group_activate_action(actions, "host", g_variant_new_string(options->host));
        if (options->background)
                return 0;
        if (options->session || options->system || options->address)
                return fail(1, "Cannot connect to another daemon: the applet is already running. Run "
                               "\"quptime-applet --quit\" first.");
        return CONTINUE; /* it shows its window */
}

static bool belongs_in_unit(GApplication *application, const Options *options) {
        const bool is_activated = g_application_get_flags(application) & G_APPLICATION_IS_SERVICE;

        return !is_activated && !options->quit && !options->dump && options_use_settings(options);
}

static int on_options(GApplication *application, GVariantDict *parsed, const Options *options) {
        g_autoptr(GError) error = NULL;

        if (options->version) {
                g_print("quptime-applet %s\n", QUPTIME_VERSION);
                return 0;
        }
        if (options->session + options->system + (options->address != NULL) + (options->host != NULL) > 1)
                return fail(2, "Use only one of --system, --session, --address and --host.");
        if (options->host && !hosts_are_valid(options->host))
                return fail(2, "Invalid host. Use --host=[USER@]HOST[:PORT], with commas between several "
                               "hosts.");
        if (options->host && !settings_set_hosts(options->host, &error))
                return fail(1, error->message);
        if (belongs_in_unit(application, options))
                unit_start(); /* this process then only passes its options on */
        if (!g_application_register(application, NULL, &error))
                return fail(1, error->message);
        if (g_application_get_is_remote(application))
                return ask_running_instance(G_ACTION_GROUP(application), options);
        if (!options->quit)
                return CONTINUE;
        g_application_quit(application); /* registering has started it */
        return 0;
}

void options_attach(Options *options, GApplication *application) {
        const GOptionEntry entries[] = {
                { "host", 'H', 0, G_OPTION_ARG_STRING, &options->host,
                                "Connect to one of these nodes with ssh, and remember them",
                                "[USER@]HOST,…" },
                { "system", 0, 0, G_OPTION_ARG_NONE, &options->system,
                                "Connect to the daemon on the system bus", NULL },
                { "session", 0, 0, G_OPTION_ARG_NONE, &options->session,
                                "Connect to the daemon on the session bus", NULL },
                { "address", 0, 0, G_OPTION_ARG_STRING, &options->address,
                                "Connect to a socket path or a D-Bus address", "ADDRESS" },
                { "background", 0, 0, G_OPTION_ARG_NONE, &options->background, "Start without a window",
                                NULL },
                { "quit", 0, 0, G_OPTION_ARG_NONE, &options->quit, "Stop the running instance", NULL },
                { "version", 0, 0, G_OPTION_ARG_NONE, &options->version, "Show the version", NULL },
                { "dump", 0, G_OPTION_FLAG_HIDDEN, G_OPTION_ARG_FILENAME, &options->dump, "", "FILE" },
                {},
        };

        g_application_add_main_option_entries(application, entries);
        g_application_set_option_context_summary(
                        application, "Show the checks of a quptime cluster and send desktop notifications.");
        g_signal_connect(application, "handle-local-options", G_CALLBACK(on_options), options);
}

void options_done(Options *options) {
        g_free(options->address);
        g_free(options->host);
        g_free(options->dump);
}
