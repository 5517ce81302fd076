/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "applet/tips.h"

#include "applet/dialogs.h"
#include "applet/settings.h"
#include "applet/widgets.h"

struct Tips {
        GtkBuilder *builder;
        bool knows_tray, knows_login;
};

static const char *const buttons[] = { "tray-ok", "login-no", "login-yes" };

static void on_tray_seen(GtkButton *button, Tips *tips) {
        tips->knows_tray = true;
        settings_set_seen(TIP_NO_TRAY);
        gtk_widget_set_visible(BUILT(tips->builder, "tray-tip"), FALSE);
}

static void on_login_answered(GtkButton *button, Tips *tips) {
        g_autoptr(GError) error = NULL;

        if (button == BUILT(tips->builder, "login-yes") &&
                        !settings_set_starts_at_login(/* starts= */ true, &error)) {
                dialog_show_error(BUILT(tips->builder, "window"), "Cannot save the setting", error->message);
                return;
        }
        tips->knows_login = true;
        settings_set_seen(TIP_START_AT_LOGIN);
        gtk_widget_set_visible(BUILT(tips->builder, "login-tip"), FALSE);
}

void tips_update(Tips *tips, bool lacks_tray, bool could_start) {
        if (could_start && !tips->knows_login) /* the preferences have a switch too */
                tips->knows_login = settings_starts_at_login();
        gtk_widget_set_visible(BUILT(tips->builder, "tray-tip"), lacks_tray && !tips->knows_tray);
        gtk_widget_set_visible(BUILT(tips->builder, "login-tip"), could_start && !tips->knows_login);
}

void tips_describe(const Tips *tips, GString *text) {
        if (gtk_widget_get_visible(BUILT(tips->builder, "tray-tip")))
                g_string_append_printf(
                                text, "tip\t%s\n", gtk_label_get_text(BUILT(tips->builder, "tray-text")));
        if (gtk_widget_get_visible(BUILT(tips->builder, "login-tip")))
                g_string_append_printf(
                                text, "tip\t%s\n", gtk_label_get_text(BUILT(tips->builder, "login-text")));
}

Tips *tips_new(GtkBuilder *builder) {
        Tips *tips = g_new(Tips, 1);

        *tips = (Tips){ builder, settings_has_seen(TIP_NO_TRAY), settings_has_seen(TIP_START_AT_LOGIN) };
        g_signal_connect(BUILT(builder, "tray-ok"), "clicked", G_CALLBACK(on_tray_seen), tips);
        g_signal_connect(BUILT(builder, "login-no"), "clicked", G_CALLBACK(on_login_answered), tips);
        g_signal_connect(BUILT(builder, "login-yes"), "clicked", G_CALLBACK(on_login_answered), tips);
        return tips;
}

Tips *tips_free(Tips *tips) {
        if (!tips)
                return NULL;

        /* The offer waits for an answer, but this tip needs none. */
        if (gtk_widget_get_visible(BUILT(tips->builder, "tray-tip")))
                settings_set_seen(TIP_NO_TRAY);
        for (size_t i = 0; i < G_N_ELEMENTS(buttons); i++)
                (void) g_signal_handlers_disconnect_by_data(BUILT(tips->builder, buttons[i]), tips);
        g_free(tips);
        return NULL;
}
