/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "page/page.h"

#include <assert.h>

#include "model/page.h"
#include "page/formats.h"

#define TYPE_HTML "text/html; charset=utf-8"
#define TYPE_JSON "application/json"
#define TYPE_SVG "image/svg+xml"

static const struct {
        const char *path;
        const char *content_type;
        Syntax syntax;
        void (*write)(Writer *out, View *view);
} formats[] = {
        { PAGE_SUMMARY, TYPE_JSON, SYNTAX_JSON, summary_write },
        { PAGE_STATUS, TYPE_JSON, SYNTAX_JSON, status_write },
        { PAGE_COMPONENTS, TYPE_JSON, SYNTAX_JSON, components_write },
        { PAGE_INCIDENTS, TYPE_JSON, SYNTAX_JSON, incidents_write },
        { PAGE_UNRESOLVED, TYPE_JSON, SYNTAX_JSON, unresolved_write },
        { PAGE_FEED, "application/atom+xml; charset=utf-8", SYNTAX_MARKUP, feed_write },
        { PAGE_BADGE, TYPE_SVG, SYNTAX_MARKUP, page_badge_write },
};

static void page_file_free(void *p) {
        PageFile *file = p;

        g_free(file->path);
        g_bytes_unref(file->bytes);
        g_free(file);
}

static void add_file(GPtrArray *files, const char *path, const char *content_type, Writer *writer) {
        PageFile *file = g_new(PageFile, 1);

        *file = (PageFile){
                .path = g_strdup(path), .content_type = content_type, .bytes = writer_end(writer)
        };
        g_ptr_array_add(files, file);
}

/* The data is not trusted, and may give no name. */
static void add_badge(GPtrArray *files, GHashTable *taken, View *view, const PageService *service,
                const char *wanted) {
        g_autofree char *slug = page_badge_name(wanted);
        const char *name = view_text(view, "%s", slug);
        Writer state = writer_begin(SYNTAX_MARKUP), availability = writer_begin(SYNTAX_MARKUP);

        for (unsigned i = 2; g_hash_table_contains(taken, name); i++)
                name = view_text(view, "%s-%u", slug, i);
        g_hash_table_add(taken, (char *) name);
        badge_write(&state, view, service);
        add_file(files, view_text(view, PAGE_BADGES "/%s.svg", name), TYPE_SVG, &state);
        availability_badge_write(&availability, view, service);
        add_file(files, view_text(view, PAGE_BADGES "/%s" PAGE_AVAILABILITY_SUFFIX, name), TYPE_SVG,
                        &availability);
}

GPtrArray *page_render(const PageData *data) {
        GPtrArray *files = g_ptr_array_new_with_free_func(page_file_free);
        g_autoptr(GHashTable) taken = g_hash_table_new(g_str_hash, g_str_equal);
        Writer html = writer_begin(SYNTAX_MARKUP), still = writer_begin(SYNTAX_MARKUP);
        View view, english; /* programs read the JSON files, so these stay English */

        assert(data);

        view_init(&english, data);
        view_init(&view, data);
        view_translate(&view);
        html_write(&html, &still, &view);
        add_file(files, PAGE_INDEX, TYPE_HTML, &html);
        add_file(files, PAGE_STILL, TYPE_HTML, &still);
        for (size_t i = 0; i < G_N_ELEMENTS(formats); i++) {
                Writer writer = writer_begin(formats[i].syntax);

                formats[i].write(&writer, formats[i].syntax == SYNTAX_JSON ? &english : &view);
                add_file(files, formats[i].path, formats[i].content_type, &writer);
        }
        FOREACH (const PageService, service, data->services) {
                if (!service->badges)
                        add_badge(files, taken, &view, service, service->label);
                for (char **name = service->badges; name && *name; name++)
                        add_badge(files, taken, &view, service, *name);
        }
        view_done(&view);
        view_done(&english);
        return files;
}

const PageFile *page_file_find(const GPtrArray *files, const char *path) {
        FOREACH (const PageFile, file, files)
                if (g_str_equal(file->path, path))
                        return file;
        return NULL;
}
