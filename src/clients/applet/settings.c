/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "applet/settings.h"

#include <gio/gio.h>

#include "applet/hosts.h"
#include "base/names.h"

#define SETTINGS_FILE "quptime-applet/settings.ini"
#define AUTOSTART_FILE "autostart/" APPLET_ID ".desktop"

/* A file that cannot be read is empty. */
static GKeyFile *load(const char *name) {
        g_autofree char *path = g_build_filename(g_get_user_config_dir(), name, NULL);
        GKeyFile *file = g_key_file_new();

        (void) g_key_file_load_from_file(file, path, G_KEY_FILE_KEEP_COMMENTS, NULL);
        return file;
}

static bool save(GKeyFile *file, const char *name, GError **reterr) {
        g_autofree char *path = g_build_filename(g_get_user_config_dir(), name, NULL);
        g_autofree char *folder = g_path_get_dirname(path);

        (void) g_mkdir_with_parents(folder, 0700); /* saving reports a failure */
        return g_key_file_save_to_file(file, path, reterr);
}

char *settings_hosts(void) {
        g_autoptr(GKeyFile) file = load(SETTINGS_FILE);
        g_autofree char *hosts = g_key_file_get_string(file, "Connection", "Host", NULL);

        return hosts && hosts_are_valid(hosts) ? g_steal_pointer(&hosts) : NULL;
}

bool settings_set_hosts(const char *hosts, GError **reterr) {
        g_autoptr(GKeyFile) file = load(SETTINGS_FILE);

        g_key_file_set_string(file, "Connection", "Host", hosts);
        return save(file, SETTINGS_FILE, reterr);
}

static const char *const tip_keys[] = { [TIP_NO_TRAY] = "NoTray", [TIP_START_AT_LOGIN] = "StartAtLogin" };

bool settings_has_seen(Tip tip) {
        g_autoptr(GKeyFile) file = load(SETTINGS_FILE);

        return g_key_file_get_boolean(file, "Seen", tip_keys[tip], NULL);
}

void settings_set_seen(Tip tip) {
        g_autoptr(GKeyFile) file = load(SETTINGS_FILE);

        g_key_file_set_boolean(file, "Seen", tip_keys[tip], TRUE);
        (void) save(file, SETTINGS_FILE, /* reterr= */ NULL);
}

bool settings_starts_at_login(void) {
        g_autoptr(GKeyFile) file = load(AUTOSTART_FILE);

        return g_key_file_has_group(file, G_KEY_FILE_DESKTOP_GROUP) &&
               !g_key_file_get_boolean(file, G_KEY_FILE_DESKTOP_GROUP, G_KEY_FILE_DESKTOP_KEY_HIDDEN, NULL);
}

static bool remove_autostart(GError **reterr) {
        g_autoptr(GFile) file = g_file_new_build_filename(g_get_user_config_dir(), AUTOSTART_FILE, NULL);

        return !g_file_query_exists(file, NULL) || g_file_delete(file, NULL, reterr);
}

bool settings_set_starts_at_login(bool starts, GError **reterr) {
        static const char *const entry[][2] = {
                { "Type", "Application" },
                { "Name", "quptime" },
                { "Icon", APPLET_ID },
                { "TryExec", "quptime-applet" },
                { "Exec", "quptime-applet --background" },
        };
        g_autoptr(GKeyFile) file = g_key_file_new();

        if (!starts)
                return remove_autostart(reterr);
        for (size_t i = 0; i < G_N_ELEMENTS(entry); i++)
                g_key_file_set_string(file, G_KEY_FILE_DESKTOP_GROUP, entry[i][0], entry[i][1]);
        return save(file, AUTOSTART_FILE, reterr);
}
