/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* feed.atom (RFC 4287): an entry for each incident and each announced maintenance. All nodes give an entry
 * the same ID, so a reader may reach any of them. */

#include "base/text.h"
#include "page/formats.h"
#include "page/links.h"
#include "page/page.h"

/* A UUID of version 8 (RFC 9562), made from a digest. */
static const char *urn_of(View *view, const char *anchor) {
        const char *name = view_text(view, "%s%s", view->data->id ?: "", anchor);
        g_autofree char *hex = g_compute_checksum_for_string(G_CHECKSUM_SHA256, name, -1);

        return view_text(view, "urn:uuid:%.8s-%.4s-8%.3s-8%.3s-%.12s", hex, hex + 8, hex + 12, hex + 15,
                        hex + 18);
}

static const char *link_to(View *view, const char *path) {
        return view_url(view, path) ?: view_text(view, "./%s", path);
}

/* Readers keep the lines of HTML, but join those of plain text. So the content is HTML, escaped again. */
static void put_entry(Writer *out, View *view, const char *anchor, const char *title, usec_t published,
                usec_t updated, Writer *content) {

        emit(out, "<entry><id>%s</id><title>%s</title><link rel=\"alternate\" href=\"%s\"/>",
                        urn_of(view, anchor), title, link_to(view, anchor));
        emit(out,
                        "<published>%s</published><updated>%s</updated>\n<content "
                        "type=\"html\">%s</content></entry>\n",
                        view_rfc3339(view, published), view_rfc3339(view, updated), content->bytes->str);
        g_bytes_unref(writer_end(content));
}

static void put_lines(Writer *content, const char *text, bool is_by_user) {
        g_auto(GStrv) lines = g_strsplit(text ?: "", "\n", -1);

        for (char **line = lines; *line; line++) {
                emit(content, "<br>");
                if (is_by_user)
                        emit_with_links(content, *line);
                else
                        emit(content, "%s", *line);
        }
        emit(content, "</p>");
}

static void put_incident(Writer *out, View *view, const PageIncident *incident) {
        Writer content = writer_begin(SYNTAX_MARKUP);
        g_autoptr(GArray) steps = NULL;

        view->former_labels = incident->former_labels;
        steps = view_steps(view, incident);
        for (unsigned i = 0; i < steps->len; i += g_array_index(steps, Step, i).n_together) {
                const Step *step = &g_array_index(steps, Step, i);

                emit(&content, "<p><b>%s</b> %s", step->heading, view_time(view, step->at, FORM_FULL));
                put_lines(&content, view_step_text(view, step), step->is_note);
        }
        put_entry(out, view, view_text(view, "#i-%s", incident->id ?: ""),
                        view_incident_title(view, incident), incident->since, incident_updated(incident),
                        &content);
        view->former_labels = NULL;
}

GBytes *feed_entry(View *view, const PageIncident *incident) {
        Writer out = writer_begin(SYNTAX_MARKUP);

        put_incident(&out, view, incident);
        return writer_end(&out);
}

static void put_maintenance(Writer *out, View *view, const PageMaintenance *work, bool is_called_off) {
        Writer content = writer_begin(SYNTAX_MARKUP);
        const char *names, *title;

        view->former_labels = work->former_labels;
        names = view_maintained(view, work);
        view->former_labels = NULL;
        title = SAY(view, "maintenance-of", "names", names);
        if (is_called_off) {
                title = view_join(view, "colon", view_called_off(view, work), names);
                emit(&content, "<p><b>%s</b> %s</p>", view_called_off(view, work),
                                view_time(view, work->changed, FORM_FULL));
        }
        emit(&content, "<p><b>%s</b>",
                        view_range(view, work->from, work->until, work->worded ?: view->data->at));
        put_lines(&content, work->text, /* is_by_user= */ true);
        put_entry(out, view, view_text(view, "#m-%s", work->id ?: ""), title, work->announced,
                        MAX(work->announced, work->changed), &content);
}

void feed_write(Writer *out, View *view) {
        const PageData *data = view->data;
        usec_t updated = 0;

        FOREACH (const PageIncident, incident, data->incidents)
                if (!incident->not_in_feed)
                        updated = MAX(updated, incident_updated(incident));
        FOREACH (const PageMaintenance, work, data->maintenance)
                updated = MAX(updated, MAX(work->announced, work->changed));
        FOREACH (const PageMaintenance, work, data->called_off)
                if (!work->not_in_feed)
                        updated = MAX(updated, work->changed);

        emit(out, "<?xml version=\"1.0\" encoding=\"utf-8\"?>\n<feed "
                  "xmlns=\"http://www.w3.org/2005/Atom\"");
        if (text_is_set(data->language))
                emit(out, " xml:lang=\"%s\"", data->language);
        emit(out, ">\n");
        emit(out, "<id>%s</id><title>%s</title><author><name>%s</name></author><updated>%s</updated>\n",
                        urn_of(view, ""), view_title(view), view_title(view),
                        view_rfc3339(view, updated ?: data->recorded_since ?: data->at));
        if (data->incomplete)
                emit(out, "<subtitle>%s</subtitle>\n", SAY(view, "incomplete"));
        emit(out, "<link rel=\"self\" href=\"%s\"/><link rel=\"alternate\" href=\"%s\"/>\n",
                        link_to(view, PAGE_FEED), link_to(view, ""));
        FOREACH (const PageIncident, incident, data->incidents)
                if (!incident->not_in_feed)
                        put_incident(out, view, incident);
        FOREACH (const PageMaintenance, work, data->maintenance)
                put_maintenance(out, view, work, /* is_called_off= */ false);
        FOREACH (const PageMaintenance, work, data->called_off)
                if (!work->not_in_feed)
                        put_maintenance(out, view, work, /* is_called_off= */ true);
        emit(out, "</feed>\n");
}
