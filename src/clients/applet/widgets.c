/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "applet/widgets.h"

#include "applet/resources.h"
#include "applet/text.h"
#include "display/incident.h"

#define FINDINGS_SHOWN 4

void label_show(GtkLabel *label, const char *text) {
        if (!g_str_equal(gtk_label_get_text(label), text)) /* keeps a selection */
                gtk_label_set_text(label, text);
        gtk_widget_set_visible(GTK_WIDGET(label), *text != '\0');
}

void icon_show(GtkImage *icon, RowState state, bool is_marked) {
        static const char *const classes[] = { [ROW_DOWN] = "error",
                [ROW_UNKNOWN] = "warning",
                [ROW_UP] = "success",
                [ROW_DISABLED] = "dim-label" };
        const char *class = state == ROW_UP && is_marked ? "warning" : classes[state];

        if (g_strcmp0(gtk_image_get_icon_name(icon), state_icon(state)) == 0 &&
                        gtk_widget_has_css_class(GTK_WIDGET(icon), class))
                return;
        gtk_image_set_from_icon_name(icon, state_icon(state));
        gtk_widget_set_css_classes(GTK_WIDGET(icon), (const char *[]){ class, NULL });
        gtk_accessible_update_property(
                        GTK_ACCESSIBLE(icon), GTK_ACCESSIBLE_PROPERTY_LABEL, row_state_to_string(state), -1);
}

/* label: "_" precedes its key, which only the details have. */
static void button_show(GtkWidget *button, const char *label, const char *action, const char *const *ids) {
        g_autoptr(GString) text = g_string_new(label);

        if (!gtk_button_get_use_underline(GTK_BUTTON(button)))
                (void) g_string_replace(text, "_", "", /* limit= */ 1);
        gtk_button_set_label(GTK_BUTTON(button), text->str);
        gtk_actionable_set_action_target(GTK_ACTIONABLE(button), "^as", ids);
        gtk_actionable_set_action_name(GTK_ACTIONABLE(button), action);
}

/* The button covers the checks that the row names. */
static void offer_acknowledgement(GtkWidget *button, const Row *row) {
        g_autoptr(GPtrArray) ids = g_ptr_array_new_null_terminated(1, /* element_free_func= */ NULL, TRUE);
        g_autoptr(GPtrArray) escalating = card_escalating(row->card);

        g_ptr_array_add(ids, row->id);
        FOREACH (const CardCheck, check, escalating)
                if (!g_str_equal(check->id, row->id))
                        g_ptr_array_add(ids, check->id);
        button_show(button, ids->len > 1 ? "_Acknowledge All" : "_Acknowledge", "app.acknowledge",
                        (const char **) ids->pdata);
}

/* A line for each finding of the other servers that "Acknowledge All" covers. */
static char *other_findings(const Row *row) {
        g_autoptr(GPtrArray) others = card_escalating(row_can_acknowledge(row) ? row->card : NULL);
        g_auto(GStrv) lines = NULL;
        GString *text = g_string_new(NULL);

        (void) g_ptr_array_remove(others, (void *) row_as_server(row));
        lines = card_findings_lines(others, FINDINGS_SHOWN);
        for (char **line = lines; *line; line++) {
                g_autofree char *shown = shown_text(*line);

                g_string_append_printf(text, "\n%s", shown);
        }
        return g_string_free(text, /* free_segment= */ FALSE);
}

void check_widgets_show(const CheckWidgets *widgets, const Row *row, const Board *board) {
        g_autofree char *state = row_state_text(row, board->is_current, board->now_realtime);
        g_autofree char *raw = row->state == ROW_DOWN ? card_others_text(row->card, row->id) : NULL;
        g_autofree char *others = shown_text(raw), *findings = other_findings(row);
        g_autofree char *line = g_strconcat(state, *row->holds ? " · " : "", row->holds,
                        *others ? " · " : "", others, findings, NULL);
        const bool can_acknowledge = board->is_current && row_can_acknowledge(row);
        const bool can_end = board->is_current && row_has_hold(row, HOLD_ACKNOWLEDGED);

        icon_show(widgets->icon, board->is_current || row->state == ROW_DISABLED ? row->state : ROW_UNKNOWN,
                        row->unstable_since_usec > 0 || row->late_since_usec > 0);
        label_show(widgets->name, row->name);
        label_show(widgets->detail, row->detail);
        label_show(widgets->state, line);
        gtk_widget_set_visible(widgets->acknowledge, can_acknowledge || can_end);
        if (can_acknowledge)
                offer_acknowledgement(widgets->acknowledge, row);
        else if (can_end)
                button_show(widgets->acknowledge, "_Unacknowledge", "app.unacknowledge",
                                (const char *[]){ row->id, NULL });
}

void check_widgets_describe(const CheckWidgets *widgets, GString *text) {
        g_autofree char *state = g_strdelimit(g_strdup(gtk_label_get_text(widgets->state)), "\n", ' ');

        g_string_append_printf(text, "%s\t%s\t%s\t%s\n", gtk_label_get_text(widgets->name), state,
                        gtk_label_get_text(widgets->detail),
                        gtk_widget_get_visible(widgets->acknowledge)
                                        ? gtk_button_get_label(GTK_BUTTON(widgets->acknowledge))
                                        : "");
}
