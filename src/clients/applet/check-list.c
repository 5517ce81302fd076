/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "applet/check-list.h"

#include "base/list.h"

#define WIDGETS "quptime-widgets" /* data of a GtkListItem */

struct CheckList {
        GtkListView *view;
        const Board *board;
        GtkFilter *filter; /* borrowed from the model, like the sorter */
        GtkSorter *sorter;
        GPtrArray *bound; /* of GtkListItem */
        char **words;
};

/* ---- rows ---- */

static GtkLabel *add_label(GtkWidget *box, const char *css_class, int lines) {
        GtkWidget *label = g_object_new(GTK_TYPE_LABEL, "xalign", 0.0, "ellipsize", PANGO_ELLIPSIZE_END,
                        "wrap", lines > 1, "wrap-mode", PANGO_WRAP_WORD_CHAR, "lines", lines, NULL);

        gtk_widget_add_css_class(label, css_class);
        gtk_box_append(GTK_BOX(box), label);
        return GTK_LABEL(label);
}

static void on_setup(GtkListItemFactory *factory, GtkListItem *item, CheckList *list) {
        GtkWidget *box = gtk_box_new(GTK_ORIENTATION_HORIZONTAL, 12);
        GtkWidget *texts = gtk_box_new(GTK_ORIENTATION_VERTICAL, 2);
        CheckWidgets *widgets = g_new0(CheckWidgets, 1);

        widgets->icon = GTK_IMAGE(gtk_image_new());
        widgets->name = add_label(texts, "heading", 1);
        widgets->detail = add_label(texts, "body", 2);
        widgets->state = add_label(texts, "state", 2);
        widgets->acknowledge = gtk_button_new_with_label("Acknowledge");
        /* Otherwise Down would move to the button, and Enter would press it instead of opening the row. */
        gtk_widget_set_focusable(widgets->acknowledge, FALSE);
        gtk_widget_set_valign(widgets->acknowledge, GTK_ALIGN_CENTER);
        gtk_widget_set_hexpand(texts, TRUE);
        gtk_box_append(GTK_BOX(box), GTK_WIDGET(widgets->icon));
        gtk_box_append(GTK_BOX(box), texts);
        gtk_box_append(GTK_BOX(box), widgets->acknowledge);
        gtk_list_item_set_child(item, box);
        g_object_set_data_full(G_OBJECT(item), WIDGETS, widgets, g_free);
}

static void show_item(const CheckList *list, GtkListItem *item) {
        check_widgets_show(g_object_get_data(G_OBJECT(item), WIDGETS), gtk_list_item_get_item(item),
                        list->board);
}

static void on_bind(GtkListItemFactory *factory, GtkListItem *item, CheckList *list) {
        g_ptr_array_add(list->bound, item);
        show_item(list, item);
}

static void on_unbind(GtkListItemFactory *factory, GtkListItem *item, CheckList *list) {
        (void) g_ptr_array_remove_fast(list->bound, item);
}

static void on_activate(GtkListView *view, unsigned position, void *userdata) {
        g_autoptr(Row) row = g_list_model_get_item(G_LIST_MODEL(gtk_list_view_get_model(view)), position);

        (void) gtk_widget_activate_action(GTK_WIDGET(view), "app.details", "s", row->id);
}

/* ---- order and search ---- */

static int compare(const void *a, const void *b, void *userdata) {
        return row_compare(a, b);
}

static gboolean matches(void *item, void *userdata) {
        const CheckList *list = userdata;
        const Row *row = item;

        return !row->is_hidden && row_matches(row, list->words);
}

static void scroll_to_top(const CheckList *list) {
        if (check_list_length(list) > 0)
                (void) gtk_widget_activate_action(GTK_WIDGET(list->view), "list.scroll-to-item", "u", 0);
}

void check_list_update(CheckList *list) {
        const RowChange change = list->board->change;
        GtkAdjustment *scroll = gtk_scrollable_get_vadjustment(GTK_SCROLLABLE(list->view));

        if (change & ROW_NEW_PLACE)
                gtk_sorter_changed(list->sorter, GTK_SORTER_CHANGE_DIFFERENT);
        if (change & ROW_NEW_PLACE || (change && list->words))
                gtk_filter_changed(list->filter, GTK_FILTER_CHANGE_DIFFERENT);
        /* GTK keeps the former first row in place, which would hide a new outage above it. */
        if (change & ROW_NEW_PLACE && gtk_adjustment_get_value(scroll) < 1)
                scroll_to_top(list);
        FOREACH (GtkListItem, item, list->bound)
                show_item(list, item);
}

void check_list_search(CheckList *list, const char *text) {
        g_strfreev(list->words);
        list->words = *text ? row_fold(text) : NULL;
        gtk_filter_changed(list->filter, GTK_FILTER_CHANGE_DIFFERENT);
        scroll_to_top(list);
}

unsigned check_list_length(const CheckList *list) {
        return g_list_model_get_n_items(G_LIST_MODEL(gtk_list_view_get_model(list->view)));
}

static int compare_positions(const void *a, const void *b) {
        return (int) gtk_list_item_get_position(*(GtkListItem *const *) a) -
               (int) gtk_list_item_get_position(*(GtkListItem *const *) b);
}

void check_list_describe(const CheckList *list, GString *text) {
        g_ptr_array_sort(list->bound, compare_positions);
        FOREACH (GtkListItem, item, list->bound) {
                g_string_append(text, "row\t");
                check_widgets_describe(g_object_get_data(G_OBJECT(item), WIDGETS), text);
        }
}

/* ---- lifecycle ---- */

CheckList *check_list_new(GtkListView *view, const Board *board) {
        g_autoptr(GtkListItemFactory) factory = gtk_signal_list_item_factory_new();
        g_autoptr(GtkNoSelection) model = NULL;
        CheckList *list = g_new0(CheckList, 1);
        GListModel *rows = g_object_ref(G_LIST_MODEL(board->rows));

        list->view = view;
        list->board = board;
        list->bound = g_ptr_array_new();
        list->sorter = GTK_SORTER(gtk_custom_sorter_new(compare, NULL, NULL));
        list->filter = GTK_FILTER(gtk_custom_filter_new(matches, list, NULL));
        rows = G_LIST_MODEL(gtk_sort_list_model_new(rows, list->sorter));
        rows = G_LIST_MODEL(gtk_filter_list_model_new(rows, list->filter));
        model = gtk_no_selection_new(rows);

        g_signal_connect(factory, "setup", G_CALLBACK(on_setup), list);
        g_signal_connect(factory, "bind", G_CALLBACK(on_bind), list);
        g_signal_connect(factory, "unbind", G_CALLBACK(on_unbind), list);
        g_signal_connect(view, "activate", G_CALLBACK(on_activate), NULL);
        gtk_list_view_set_factory(view, factory);
        gtk_list_view_set_model(view, GTK_SELECTION_MODEL(model));
        return list;
}

CheckList *check_list_free(CheckList *list) {
        if (!list)
                return NULL;

        /* GTK may keep a row, such as that with the focus, and unbind it after the list is gone. */
        (void) g_signal_handlers_disconnect_by_data(gtk_list_view_get_factory(list->view), list);
        gtk_list_view_set_model(list->view, NULL);
        gtk_list_view_set_factory(list->view, NULL);
        g_ptr_array_unref(list->bound);
        g_strfreev(list->words);
        g_free(list);
        return NULL;
}
