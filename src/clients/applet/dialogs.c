/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "applet/dialogs.h"

#include "applet/hosts.h"
#include "applet/resources.h"
#include "applet/settings.h"
#include "applet/widgets.h"

#define APPLIED "quptime-applied" /* data of the entry: the hosts that are in use */

static void present(void *dialog, GtkWindow *parent) {
        g_object_set(dialog, "transient-for", parent, "modal", TRUE, "destroy-with-parent", TRUE, NULL);
        gtk_window_set_application(dialog, gtk_window_get_application(parent)); /* for its shortcuts */
        gtk_window_present(dialog);
}

static GtkWindow *window_of(void *widget) {
        return GTK_WINDOW(gtk_widget_get_root(widget));
}

bool dialog_apply_hosts(GtkEditable *entry) {
        g_autofree char *hosts = g_strstrip(g_strdup(gtk_editable_get_text(entry)));

        if (!hosts_are_valid(hosts)) {
                dialog_show_error(window_of(entry), "Invalid host",
                                "Enter HOST, USER@HOST or USER@HOST:PORT, with commas between several "
                                "hosts.");
                return false;
        }
        g_object_set_data_full(G_OBJECT(entry), APPLIED, g_strdup(gtk_editable_get_text(entry)), g_free);
        g_action_group_activate_action(
                        G_ACTION_GROUP(g_application_get_default()), "host", g_variant_new_string(hosts));
        return true;
}

static void on_hosts(GtkEditable *entry, void *userdata) {
        (void) dialog_apply_hosts(entry);
}

/* An invalid text keeps the window open. */
static gboolean on_close(GtkWindow *window, GtkEditable *entry) {
        const bool is_applied = g_str_equal(
                        gtk_editable_get_text(entry), g_object_get_data(G_OBJECT(entry), APPLIED));

        return !is_applied && !dialog_apply_hosts(entry);
}

static void on_login(GtkSwitch *toggle, GParamSpec *property, void *userdata) {
        const bool starts = gtk_switch_get_active(toggle);
        g_autoptr(GError) error = NULL;

        if (starts == settings_starts_at_login() || settings_set_starts_at_login(starts, &error))
                return;
        gtk_switch_set_active(toggle, !starts);
        dialog_show_error(window_of(toggle), "Cannot save the setting", error->message);
}

void dialog_show_preferences(GtkWindow *parent, const char *hosts) {
        g_autoptr(GtkBuilder) builder = gtk_builder_new_from_resource(RESOURCE("preferences.ui"));

        gtk_editable_set_text(BUILT(builder, "host"), hosts ?: "");
        g_object_set_data_full(BUILT(builder, "host"), APPLIED, g_strdup(hosts ?: ""), g_free);
        gtk_switch_set_active(BUILT(builder, "login"), settings_starts_at_login());
        g_signal_connect(BUILT(builder, "host"), "apply", G_CALLBACK(on_hosts), NULL);
        g_signal_connect(BUILT(builder, "window"), "close-request", G_CALLBACK(on_close),
                        BUILT(builder, "host"));
        g_signal_connect(BUILT(builder, "login"), "notify::active", G_CALLBACK(on_login), NULL);
        present(BUILT(builder, "window"), parent);
}

void dialog_show_about(GtkWindow *parent) {
        present(g_object_new(ADW_TYPE_ABOUT_WINDOW, "application-name", "quptime", "application-icon",
                                APPLET_ID, "version", QUPTIME_VERSION, "license-type", GTK_LICENSE_LGPL_2_1,
                                NULL),
                        parent);
}

void dialog_show_error(GtkWindow *parent, const char *title, const char *text) {
        GtkWidget *dialog = adw_message_dialog_new(parent, title, text);

        adw_message_dialog_add_response(ADW_MESSAGE_DIALOG(dialog), "close", "_Close");
        present(dialog, parent);
}
