/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Writes the files of a status page for a web server, which may read them at any moment. */

#include <errno.h>
#include <glib/gstdio.h>
#include <string.h>

#include "base/names.h"
#include "ctl/call.h"
#include "ctl/confirm.h"
#include "ctl/output.h"
#include "ctl/verbs.h"
#include "page/page.h"
#include "wire/codec.h"

#define BADGE_MAX_BYTES 8192
/* The data of the last run. All of it is public. */
#define COPY_NAME ".page.json"
/* The checksum of the ID by which the last run named the page. The ID itself is not public. */
#define KEY_NAME ".page.key"
#define COPY_MAX_BYTES (64 << 20)

/* NULL unless it is a regular file of at most `max` bytes. */
static GBytes *read_small(const char *path, size_t max) {
        GStatBuf st;
        char *bytes;
        size_t size;

        if (g_lstat(path, &st) < 0 || !S_ISREG(st.st_mode) || (size_t) st.st_size > max ||
                        !g_file_get_contents(path, &bytes, &size, /* error= */ NULL))
                return NULL;
        return g_bytes_new_take(bytes, size);
}

static bool is_current(const char *path, const PageFile *file) {
        g_autoptr(GBytes) old = read_small(path, g_bytes_get_size(file->bytes));

        return old && g_bytes_equal(old, file->bytes);
}

static bool replace(const char *path, const PageFile *file, GError **error) {
        size_t size;
        const char *bytes = g_bytes_get_data(file->bytes, &size);

        return g_file_set_contents_full(
                        path, bytes, (gssize) size, G_FILE_SET_CONTENTS_CONSISTENT, 0644, error);
}

/* An unchanged file keeps its date, so tools that upload the directory skip it. */
static ExitStatus write_file(const char *directory, const PageFile *file) {
        g_autofree char *path = g_build_filename(directory, file->path, NULL),
                        *parent = g_path_get_dirname(path);
        g_autoptr(GError) error = NULL;

        if (is_current(path, file))
                return STATUS_DONE;
        if (g_mkdir_with_parents(parent, 0755) < 0)
                return fail(STATUS_FAILED, "Cannot create the directory %s: %s.", parent, g_strerror(errno));
        if (!replace(path, file, &error))
                return fail(STATUS_FAILED, "Cannot write the page: %s.", error->message);
        return STATUS_DONE;
}

/* The badge of a removed service would show its last state for ever. Other files are left alone. */
static ExitStatus remove_old_badges(const char *directory, const GPtrArray *files) {
        g_autofree char *badges = g_build_filename(directory, PAGE_BADGES, NULL);
        g_autoptr(GDir) listing = g_dir_open(badges, /* flags= */ 0, /* error= */ NULL);
        const char *name;

        while (listing && (name = g_dir_read_name(listing))) {
                g_autofree char *relative = g_build_filename(PAGE_BADGES, name, NULL),
                                *path = g_build_filename(badges, name, NULL);
                g_autoptr(GBytes) old =
                                page_file_find(files, relative) ? NULL : read_small(path, BADGE_MAX_BYTES);

                if (old && g_str_has_prefix(g_bytes_get_data(old, NULL), PAGE_BADGE_START) &&
                                g_unlink(path) < 0 && errno != ENOENT)
                        return fail(STATUS_FAILED, "Cannot remove %s: %s.", path, g_strerror(errno));
        }
        return STATUS_DONE;
}

/* After an error, which has been printed. A missing file is better than one that stays green. On a full
 * disk, the old files also make room for the new ones. */
static void remove_and_write(const char *directory, const GPtrArray *files) {
        FOREACH (const PageFile, file, files) {
                g_autofree char *path = g_build_filename(directory, file->path, NULL);

                if (!is_current(path, file))
                        (void) g_unlink(path);
        }
        FOREACH (const PageFile, file, files) {
                g_autofree char *path = g_build_filename(directory, file->path, NULL);

                if (!is_current(path, file))
                        (void) replace(path, file, /* error= */ NULL);
        }
}

static ExitStatus write_files(const char *directory, const GPtrArray *files) {
        ExitStatus status = STATUS_DONE, removal;

        for (unsigned i = 0; status == STATUS_DONE && i < files->len; i++)
                status = write_file(directory, files->pdata[i]);
        removal = remove_old_badges(directory, files);
        if (status == STATUS_DONE)
                return removal;
        remove_and_write(directory, files);
        return status;
}

static ExitStatus write_copy(const char *directory, const PageData *data) {
        char *json = codec_encode_text(&page_data_type, data);
        g_autoptr(GBytes) bytes = g_bytes_new_take(json, strlen(json));

        return write_file(directory, &(PageFile){ .path = (char *) COPY_NAME, .bytes = bytes });
}

static GBytes *key_of(const char *id) {
        char *key = g_compute_checksum_for_string(G_CHECKSUM_SHA256, id, -1);

        return g_bytes_new_take(key, strlen(key));
}

static ExitStatus write_key(const char *directory, const char *id_or_name, const PageData *data) {
        g_autofree char *path = g_build_filename(directory, KEY_NAME, NULL);
        g_autoptr(GBytes) key = key_of(id_or_name);

        if (g_strcmp0(id_or_name, data->name) != 0)
                return write_file(directory, &(PageFile){ .path = (char *) KEY_NAME, .bytes = key });
        (void) g_unlink(path);
        return STATUS_DONE;
}

static bool is_copy_of(const char *directory, const char *id_or_name, const PageData *data) {
        g_autofree char *path = g_build_filename(directory, KEY_NAME, NULL);
        g_autoptr(GBytes) key = key_of(id_or_name), stored = read_small(path, g_bytes_get_size(key));

        return g_strcmp0(id_or_name, data->name) == 0 || (stored && g_bytes_equal(stored, key));
}

static void remove_files(const char *directory, const GPtrArray *files) {
        FOREACH (const PageFile, file, files) {
                g_autofree char *path = g_build_filename(directory, file->path, NULL);

                if (g_unlink(path) < 0 && errno != ENOENT)
                        warn("Cannot remove %s: %s.", path, g_strerror(errno));
        }
}

/* NULL: there is none, or it is damaged. */
static PageData *read_copy(const char *directory) {
        g_autofree char *path = g_build_filename(directory, COPY_NAME, NULL);
        g_autoptr(GBytes) copy = read_small(path, COPY_MAX_BYTES);
        void *data = NULL;

        if (copy)
                (void) codec_decode(&page_data_type, g_bytes_get_data(copy, NULL), g_bytes_get_size(copy),
                                &data, /* reterr_text= */ NULL);
        return data;
}

/* Without the figures that grow while all is well. */
static char *news_of(const PageData *data) {
        _cleanup_(page_data_freep) PageData *news = page_data_copy(data);

        news->at = 0;
        FOREACH (PageService, service, news->services) {
                service->up = service->up > 0;
                object_clear_field(object_field(&page_service_type, "hours"), service);
        }
        return codec_encode_text(&page_data_type, news);
}

/* Most files have the time in them. Rewriting them every minute would wear out an SD card. */
static bool is_still_true(const PageData *copy, const PageData *data, usec_t refresh) {
        g_autofree char *before = NULL, *after = NULL;

        if (!copy || data->at < copy->at || data->at - copy->at >= refresh)
                return false;
        before = news_of(copy);
        after = news_of(data);
        return g_str_equal(before, after);
}

/* The files of the last run must not stay green, and those of a removed page must go. name: if set, only a
 * copy of this page is taken. */
static void outdate_files(const char *directory, const char *name, bool is_removed) {
        g_autofree char *path = g_build_filename(directory, COPY_NAME, NULL);
        _cleanup_(page_data_freep) PageData *data = read_copy(directory);
        g_autoptr(GPtrArray) files = NULL;

        if (!data)
                return;
        if (name && !is_copy_of(directory, name, data))
                return;
        page_data_outdate(data);
        files = page_render(data);
        if (!is_removed) {
                (void) write_files(directory, files);
                return;
        }
        remove_files(directory, files);
        (void) g_unlink(path);
        (void) write_key(directory, data->name, data);
}

/* A timer must not start a daemon that an administrator has stopped. */
static ExitStatus get_page(Context *context, const char *name, Answer **ret, bool *reterr_is_removed) {
        g_autofree char *json = client_arguments("name", name, NULL);
        ClientOptions options = client_options(context);
        ClientError error = {};
        ExitStatus status;

        options.may_start = false;
        if (!context->client && client_new(&options, /* event= */ NULL, &context->client, &error) < 0)
                return error_print(&error);
        status = daemon_try(context, "GetPage", json, ret, &error);
        *reterr_is_removed = g_strcmp0(error.name, BUS_ERROR_NOT_FOUND) == 0;
        return error.name ? error_print(&error) : status;
}

static const Flag write_flags[] = {
        { .name = "refresh",
                        .type = FLAG_TEXT,
                        .value = "DURATION",
                        .standard = "15m",
                        .help = "Rewrite an unchanged page this often" },
        {},
};

static ExitStatus run_write(Context *context, const Arguments *arguments) {
        const char *name = arguments_word(arguments, 0), *directory = arguments_word(arguments, 1);
        _cleanup_(answer_freep) Answer *answer = NULL;
        g_autoptr(GPtrArray) files = NULL;
        const char *refresh_text = arguments_text(arguments, "refresh") ?: write_flags[0].standard;
        _cleanup_(page_data_freep) PageData *copy = NULL;
        const PageData *data;
        bool is_removed = false;
        ExitStatus status;
        usec_t refresh;

        if (usec_from_duration(refresh_text, &refresh) < 0)
                return fail(STATUS_USAGE, "--refresh needs a duration, such as 5m.");
        if (!*directory)
                return fail(STATUS_USAGE, "The name of the directory is empty.");
        status = get_page(context, name, &answer, &is_removed);
        if (status != STATUS_DONE) {
                outdate_files(directory, status == STATUS_NO_DAEMON ? NULL : name, is_removed);
                return status;
        }
        if (!answer || !answer->page)
                return fail(STATUS_FAILED, "The daemon's answer has no page.");

        copy = read_copy(directory);
        data = is_still_true(copy, answer->page, refresh) ? copy : answer->page;
        files = page_render(data);
        status = write_files(directory, files);
        if (status == STATUS_DONE)
                status = write_copy(directory, data);
        if (status == STATUS_DONE)
                status = write_key(directory, name, answer->page);
        if (status == STATUS_DONE)
                confirm_phrase(context, "wrote page %s to %s (%u files)", answer->page->name, directory,
                                files->len);
        return status;
}

const Verb verb_page_write = {
        .name = "page write",
        .args = "ID|NAME DIRECTORY",
        .help = "Write the files of a page for a web server",
        .flags = write_flags,
        .listed_by = "ListPages",
        .run = run_write,
};
