/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "page/preview.h"

#include <assert.h>

#include "page/formats.h"
#include "page/sources.h"

static const Field fields[] = {
        FIELD(PagePreview, name, FIELD_STRING),
        FIELD(PagePreview, state, FIELD_STRING),
        FIELD(PagePreview, headline, FIELD_STRING),
        FIELD(PagePreview, at_root, FIELD_BOOL),
        FIELD(PagePreview, html, FIELD_STRING),
        FIELD(PagePreview, anchor, FIELD_STRING),
};
const ObjectType page_preview_type = OBJECT_TYPE(PagePreview, "preview", fields);

PagePreview *page_preview_headline(const PageData *data) {
        PagePreview *preview;
        ServiceState state;
        View view;

        assert(data);

        view_init(&view, data);
        view_translate(&view);
        state = view_overall_state(&view);
        preview = page_preview_copy(&(PagePreview){
                        .name = data->name,
                        .state = (char *) (state == SERVICE_DEGRADED ? "degraded"
                                                                     : service_state_to_string(state)),
                        .headline = (char *) view_headline(&view),
                        .at_root = data->at_root,
        });
        view_done(&view);
        return preview;
}

bool page_preview_differs(const PagePreview *a, const PagePreview *b) {
        return g_strcmp0(a->state, b->state) != 0 || g_strcmp0(a->headline, b->headline) != 0;
}

static char *anchor_of(const PageData *data, const char *note_id) {
        g_autofree char *id = public_note_id(data, note_id);

        FOREACH (const PageIncident, incident, data->incidents)
                FOREACH (const PageUpdate, update, incident->updates)
                        if (g_str_equal(update->id, id))
                                return g_strconcat("i-", incident->id, NULL);
        return NULL;
}

PagePreview *page_preview_render(const PageData *data, const char *note_id) {
        Writer reloading = writer_begin(SYNTAX_MARKUP), still = writer_begin(SYNTAX_MARKUP);
        PagePreview *preview = page_preview_headline(data);
        View view;

        view_init(&view, data);
        view_translate(&view);
        html_write(&reloading, &still, &view);
        view_done(&view);
        g_bytes_unref(writer_end(&reloading));
        preview->html = g_string_free(still.bytes, /* free_segment= */ FALSE);
        preview->anchor = note_id ? anchor_of(data, note_id) : NULL;
        return preview;
}
