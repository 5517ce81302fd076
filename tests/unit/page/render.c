/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* render-page DATA.json DIRECTORY writes the files of a status page from a result of GetPage(). So a page
 * with 90 days of history can be looked at without a cluster. */

#include "page/page.h"
#include "wire/codec.h"

int main(int argc, char **argv) {
        g_autofree char *json = NULL, *problem = NULL;
        _cleanup_(page_data_freep) PageData *data = NULL;
        g_autoptr(GPtrArray) files = NULL;
        g_autoptr(GError) error = NULL;
        size_t size;

        if (argc != 3)
                g_error("Usage: render-page DATA.json DIRECTORY");
        if (!g_file_get_contents(argv[1], &json, &size, &error))
                g_error("%s", error->message);
        if (codec_decode_as(&page_data_type, json, size, CODEC_SHOWN, (void **) &data, &problem) < 0)
                g_error("%s", problem);

        files = page_render(data);
        FOREACH (const PageFile, file, files) {
                g_autofree char *path = g_build_filename(argv[2], file->path, NULL);
                g_autofree char *parent = g_path_get_dirname(path);
                const char *bytes = g_bytes_get_data(file->bytes, &size);

                (void) g_mkdir_with_parents(parent, 0755);
                if (!g_file_set_contents(path, bytes, (gssize) size, &error))
                        g_error("%s", error->message);
        }
        return 0;
}
