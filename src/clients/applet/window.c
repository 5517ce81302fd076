/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "applet/window.h"

#include "applet/check-list.h"
#include "applet/details.h"
#include "applet/dialogs.h"
#include "applet/resources.h"
#include "applet/tips.h"

struct Window {
        const Board *board;
        const WindowObserver *observer;
        void *userdata;
        GtkBuilder *builder;
        GtkWindow *widget;
        CheckList *list;
        Tips *tips;
        Details *details;  /* NULL: the list is shown */
        GtkWidget *opener; /* had the focus before the details; weak */
        bool has_rows;
        bool welcomes;
};

static void *part(const Window *window, const char *name) {
        return BUILT(window->builder, name);
}

static void on_shown(void *userdata) {
        const Window *window = userdata;

        window->observer->shown(window->userdata);
}

static void focus_list(const Window *window) {
        gtk_window_set_focus(window->widget, NULL);
        (void) gtk_widget_child_focus(part(window, "list"), GTK_DIR_TAB_FORWARD);
}

/* ---- content ---- */

static void add_line(GString *text, const char *line) {
        if (*line)
                g_string_append_printf(text, "%s%s", text->len > 0 ? "\n" : "", line);
}

static void show_troubles(const Window *window) {
        const Summary *summary = &window->board->summary;
        g_autoptr(GString) text = g_string_new(NULL);

        for (TroubleKind kind = 0; kind < _TROUBLE_KIND_MAX; kind++) {
                const Trouble *trouble = &summary->troubles[kind];
                g_autofree char *line =
                                trouble->title ? g_strconcat(trouble->title, ". ", trouble->text, NULL)
                                               : NULL;

                /* The headline has the title of a lost connection. */
                if (line)
                        add_line(text, kind == TROUBLE_ALERTS || kind == TROUBLE_CONNECTION ? trouble->text
                                                                                            : line);
        }
        add_line(text, summary->problems);
        label_show(part(window, "troubles"), text->str);
        gtk_widget_set_visible(part(window, "banner"), text->len > 0);
        gtk_widget_set_visible(part(window, "retry"),
                        summary->troubles[TROUBLE_CONNECTION].title && !window->welcomes);
}

static void show_list_or_placeholder(const Window *window) {
        const char *page = "checks";

        if (check_list_length(window->list) == 0) {
                if (*gtk_editable_get_text(part(window, "search")))
                        page = window->board->n_unread > 0 ? "checks"
                                                           : "no-results"; /* not all are read yet */
                else if (window->board->is_current)
                        page = "no-checks";
                else if (window->board->summary.troubles[TROUBLE_CONNECTION].title)
                        page = "no-daemon";
        }
        gtk_stack_set_visible_child_name(part(window, "content"), page);
}

static void show_unread(const Window *window) {
        const unsigned n = window->board->n_unread;
        g_autofree char *text = n > 0 ? g_strdup_printf("%u more checks are not shown.", n) : NULL;

        label_show(part(window, "unread"), text ?: "");
        gtk_widget_set_visible(part(window, "unread-bar"), n > 0);
}

/* GTK gives the focus to the header bar while there is no row. */
static void focus_first_rows(Window *window) {
        const bool has_rows = check_list_length(window->list) > 0;

        if (has_rows && !window->has_rows && !window->details &&
                        !gtk_search_bar_get_search_mode(part(window, "search-bar")))
                focus_list(window);
        window->has_rows = has_rows;
}

static void show_page(Window *window);

static void update_welcome(Window *window) {
        const bool welcomes = window->board->summary.absence == ABSENCE_UNCHOSEN;

        if (welcomes == window->welcomes)
                return;
        window->welcomes = welcomes;
        show_page(window);
        if (welcomes)
                (void) gtk_widget_grab_focus(part(window, "hosts"));
}

void window_update(Window *window, bool lacks_tray, bool is_remembered) {
        const Summary *summary = &window->board->summary;
        const bool is_current = window->board->is_current;

        update_welcome(window);
        tips_update(window->tips, lacks_tray && is_current, is_remembered && is_current);
        adw_window_title_set_subtitle(part(window, "title"), summary->host ?: "");
        icon_show(part(window, "icon"), summary->state, summary->is_unstable);
        label_show(part(window, "headline"), summary->headline);
        label_show(part(window, "figures"), summary->figures);
        label_show(part(window, "attention"), summary->attention);
        show_troubles(window);
        show_unread(window);
        check_list_update(window->list);
        show_list_or_placeholder(window);
        focus_first_rows(window);
        if (window->details && !details_update(window->details))
                window_show_list(window);
        on_shown(window);
}

void window_show_toast(Window *window, const char *text) {
        g_autofree char *markup = g_markup_escape_text(text, -1);

        adw_toast_overlay_add_toast(part(window, "toasts"), adw_toast_new(markup));
}

/* ---- navigation ---- */

static void show_page(Window *window) {
        const bool is_list = !window->details && !window->welcomes;
        const char *other = window->details ? "details" : "welcome";

        gtk_stack_set_visible_child_name(part(window, "pages"), is_list ? "overview" : other);
        gtk_widget_set_visible(part(window, "back"), window->details != NULL);
        gtk_widget_set_visible(part(window, "search-button"), is_list);
        gtk_search_bar_set_key_capture_widget(
                        part(window, "search-bar"), is_list ? GTK_WIDGET(window->widget) : NULL);
        on_shown(window);
}

void window_show_details(Window *window, Row *row, Feed *feed) {
        if (!window->details)
                g_set_weak_pointer(&window->opener, gtk_window_get_focus(window->widget));
        (void) details_free(window->details);
        window->details = details_new(part(window, "details"), row, window->board, feed, on_shown, window);
        show_page(window);
        (void) gtk_widget_grab_focus(part(window, "back"));
}

void window_show_list(Window *window) {
        if (!window->details)
                return;
        window->details = details_free(window->details);
        show_page(window);
        if (!window->opener || !gtk_widget_get_root(window->opener) ||
                        !gtk_widget_grab_focus(window->opener))
                focus_list(window);
}

static void on_back(GSimpleAction *action, GVariant *argument, void *userdata) {
        window_show_list(userdata);
}

static void on_find(GSimpleAction *action, GVariant *argument, void *userdata) {
        window_show_list(userdata);
        gtk_search_bar_set_search_mode(part(userdata, "search-bar"), TRUE);
        (void) gtk_widget_grab_focus(part(userdata, "search"));
}

static void on_search(GtkEditable *entry, Window *window) {
        if (*gtk_editable_get_text(entry))
                (void) gtk_widget_activate_action(GTK_WIDGET(entry), "app.show-all", NULL);
        check_list_search(window->list, gtk_editable_get_text(entry));
        show_list_or_placeholder(window);
        on_shown(window);
}

static void on_search_mode(GtkSearchBar *bar, GParamSpec *property, const Window *window) {
        if (!gtk_search_bar_get_search_mode(bar))
                focus_list(window);
}

static void on_search_activated(GtkEditable *entry, const Window *window) {
        if (check_list_length(window->list) > 0)
                (void) gtk_widget_activate_action(part(window, "list"), "list.activate-item", "u", 0);
}

static void on_connect(GtkWidget *widget, const Window *window) {
        if (*gtk_editable_get_text(part(window, "hosts"))) /* this computer has no node */
                (void) dialog_apply_hosts(part(window, "hosts"));
}

static gboolean on_close(GtkWindow *widget, const Window *window) {
        window->observer->closed(window->userdata);
        return TRUE;
}

/* ---- lifecycle ---- */

static const GActionEntry actions[] = { { "back", on_back }, { "find", on_find } };

Window *window_new(GtkApplication *application, const Board *board, const WindowObserver *observer,
                void *userdata) {
        Window *window = g_new(Window, 1);

        *window = (Window){ board, observer, userdata,
                gtk_builder_new_from_resource(RESOURCE("window.ui")) };
        window->widget = part(window, "window");
        window->list = check_list_new(part(window, "list"), board);
        window->tips = tips_new(window->builder);
        gtk_window_set_application(window->widget, application);
        g_action_map_add_action_entries(
                        G_ACTION_MAP(window->widget), actions, G_N_ELEMENTS(actions), window);
        gtk_search_bar_connect_entry(part(window, "search-bar"), part(window, "search"));
        gtk_search_bar_set_key_capture_widget(part(window, "search-bar"), GTK_WIDGET(window->widget));
        g_signal_connect(part(window, "search"), "changed", G_CALLBACK(on_search), window);
        g_signal_connect(part(window, "search"), "activate", G_CALLBACK(on_search_activated), window);
        g_signal_connect(part(window, "search-bar"), "notify::search-mode-enabled",
                        G_CALLBACK(on_search_mode), window);
        g_signal_connect(part(window, "hosts"), "activate", G_CALLBACK(on_connect), window);
        g_signal_connect(part(window, "connect"), "clicked", G_CALLBACK(on_connect), window);
        g_signal_connect(window->widget, "close-request", G_CALLBACK(on_close), window);
        return window;
}

/* GTK may keep the widgets for a while after the window is closed. */
static void disconnect(Window *window) {
        static const char *const senders[] = { "connect", "hosts", "search", "search-bar", "window" };

        for (size_t i = 0; i < G_N_ELEMENTS(senders); i++)
                (void) g_signal_handlers_disconnect_by_data(part(window, senders[i]), window);
        for (size_t i = 0; i < G_N_ELEMENTS(actions); i++)
                g_action_map_remove_action(G_ACTION_MAP(window->widget), actions[i].name);
}

Window *window_free(Window *window) {
        if (!window)
                return NULL;

        disconnect(window);
        (void) tips_free(window->tips);
        gtk_search_bar_set_key_capture_widget(part(window, "search-bar"), NULL);
        g_clear_weak_pointer(&window->opener);
        gtk_window_set_focus(window->widget, NULL);
        (void) details_free(window->details);
        (void) check_list_free(window->list);
        gtk_window_destroy(window->widget);
        g_object_unref(window->builder);
        g_free(window);
        return NULL;
}

GtkWindow *window_widget(const Window *window) {
        return window->widget;
}

char *window_describe(const Window *window) {
        static const char *const labels[] = { "headline", "figures", "attention", "troubles", "unread" };
        GString *text = g_string_new(NULL);

        for (size_t i = 0; i < G_N_ELEMENTS(labels); i++) {
                g_autofree char *line = g_strdup(gtk_label_get_text(part(window, labels[i])));

                g_string_append_printf(text, "%s\t%s\n", labels[i], g_strdelimit(line, "\n", '\t'));
        }
        g_string_append_printf(text, "page\t%s\n", gtk_stack_get_visible_child_name(part(window, "pages")));
        g_string_append_printf(text, "host\t%s\n", adw_window_title_get_subtitle(part(window, "title")));
        tips_describe(window->tips, text);
        g_string_append_printf(text, "length\t%u\n", check_list_length(window->list));
        check_list_describe(window->list, text);
        if (window->details)
                details_describe(window->details, text);
        return g_string_free(text, /* free_segment= */ FALSE);
}
