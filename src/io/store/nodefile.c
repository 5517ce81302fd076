/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "store/nodefile.h"

#include <assert.h>
#include <errno.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/limits.h"
#include "base/names.h"
#include "config/yaml.h"
#include "store/access.h"
#include "store/error.h"
#include "store/file.h"

static int fail_read(int r, const char *path, char **reterr_text) {
        g_autofree char *about = NULL, *advice = NULL;

        if (r == -ENOENT)
                return FAIL(r, reterr_text, "%s does not exist.", path);
        about = file_describe(path);
        advice = file_owner_advice(path, r);
        return FAIL(r, reterr_text, "Cannot read %s (%s): %s.%s", path, about, g_strerror(-r), advice);
}

/* A secret that other users can read may have leaked. Continuing would hide that. */
static int refuse_open_to_others(const char *path, char **reterr_text) {
        g_autofree char *directory = g_path_get_dirname(path), *about = NULL, *of_mode = NULL,
                        *of_owner = NULL, *command = NULL;
        struct stat st;

        if (stat(path, &st) < 0)
                return fail_read(-errno, path, reterr_text);
        if ((st.st_mode & 0077) == 0)
                return 0;

        about = file_describe(path);
        command = file_closing_command(path);
        of_mode = directory_mode_advice(directory);
        of_owner = *of_mode ? g_strdup("") : file_owner_advice(path, -EACCES);
        return FAIL(-EACCES, reterr_text,
                        "%s is accessible to other users (%s).%s %s \"%s\".%s If the file "
                        "may have been read, see \"Change the key of a node\" in \"man "
                        "quptime-operations\".",
                        path, about, of_mode, *of_mode ? "After a move, run" : "Run", command, of_owner);
}

static int read_secret(const char *path, char **ret, size_t *ret_size, char **reterr_text) {
        int r;

        r = refuse_open_to_others(path, reterr_text);
        if (r < 0)
                return r;

        r = file_read(path, SMALL_FILE_MAX_BYTES, ret, ret_size);
        return r < 0 ? fail_read(r, path, reterr_text) : 0;
}

static int load_yaml(const ObjectType *type, const char *path, void **ret, char **reterr_text) {
        _cleanup_(diagnostic_freep) Diagnostic *diagnostic = NULL;
        _cleanup_(secret_freep) char *text = NULL;
        size_t size;
        int r;

        r = read_secret(path, &text, &size, reterr_text);
        if (r < 0)
                return r;

        r = yaml_parse(type, text, size, ret, &diagnostic);
        if (r < 0 && reterr_text)
                *reterr_text = diagnostic ? diagnostic_to_string(diagnostic, path)
                                          : g_strdup_printf("%s: %s", path, g_strerror(-r));
        return r;
}

static int save_yaml(const Paths *paths, const char *name, const ObjectType *type, const void *object) {
        g_autofree char *path = paths_config(paths, name);
        _cleanup_(secret_freep) char *text = NULL;
        int r;

        r = directory_make(paths->config_dir, 0700);
        if (r < 0)
                return r;

        text = yaml_emit(type, object, /* comment= */ NULL, /* flags= */ 0);
        return file_replace(path, text, strlen(text), 0600);
}

int node_load(const Paths *paths, NodeConfig **ret, char **reterr_text) {
        g_autofree char *path = NULL;
        _cleanup_(node_config_freep) NodeConfig *node = NULL;
        void *object;
        int r;

        assert(paths);
        assert(ret);

        path = paths_config(paths, FILE_NODE);
        r = load_yaml(&node_config_type, path, &object, reterr_text);
        if (r < 0)
                return r;

        node = object;
        if (!node->node_id || !*node->node_id)
                return FAIL(-EBADMSG, reterr_text, "%s: node_id: missing", path);

        *ret = TAKE_PTR(node);
        return 0;
}

int node_save(const Paths *paths, const NodeConfig *node) {
        assert(paths);
        assert(node);

        return save_yaml(paths, FILE_NODE, &node_config_type, node);
}

int trust_load(const Paths *paths, TrustFile **ret, char **reterr_text) {
        g_autofree char *path = NULL;
        void *object;
        int r;

        assert(paths);
        assert(ret);

        path = paths_config(paths, FILE_TRUST);
        if (access(path, F_OK) < 0 && errno == ENOENT) {
                *ret = trust_file_new();
                return 0;
        }

        r = load_yaml(&trust_file_type, path, &object, reterr_text);
        if (r < 0)
                return r;

        *ret = object;
        return 0;
}

int trust_save(const Paths *paths, const TrustFile *trust) {
        assert(paths);
        assert(trust);

        return save_yaml(paths, FILE_TRUST, &trust_file_type, trust);
}

/* The three files of a key cannot be replaced at once. So keys_replace() first writes them as one file,
 * which overrides them until they are complete. */
#define PEM_SEPARATOR "#\n"

static void unpack_next(
                const Paths *paths, const char *private_pem, const char *public_pem, const char *cert_pem) {
        g_autofree char *path = paths_config(paths, FILE_NEXT_KEY);

        if (keys_save(paths, private_pem, public_pem, cert_pem) >= 0)
                (void) unlink(path);
}

int keys_replace(const Paths *paths, const char *private_pem, const char *public_pem, const char *cert_pem) {
        _cleanup_(secret_freep) char *text =
                        g_strjoin(PEM_SEPARATOR, private_pem, public_pem, cert_pem, NULL);
        g_autofree char *path = paths_config(paths, FILE_NEXT_KEY),
                        *directory = paths_config(paths, DIR_KEYS);
        int r;

        r = directory_make(directory, 0700);
        if (r >= 0)
                r = file_replace(path, text, strlen(text), 0600);
        if (r < 0)
                return access(path, F_OK) < 0 && errno == ENOENT ? r : -ENOTRECOVERABLE;
        unpack_next(paths, private_pem, public_pem, cert_pem);
        return 0;
}

static int load_next(const Paths *paths, const char *path, char **ret_private_pem, char **ret_cert_pem,
                char **reterr_text) {
        _cleanup_(secret_freep) char *text = NULL;
        g_auto(GStrv) parts = NULL;
        int r;

        r = read_secret(path, &text, /* ret_size= */ NULL, reterr_text);
        if (r < 0)
                return r;
        parts = g_strsplit(text, PEM_SEPARATOR, 3);
        if (g_strv_length(parts) != 3)
                return fail_read(-EBADMSG, path, reterr_text);
        unpack_next(paths, parts[0], parts[1], parts[2]);
        *ret_private_pem = g_strdup(parts[0]);
        *ret_cert_pem = g_strdup(parts[2]);
        explicit_bzero(parts[0], strlen(parts[0]));
        return 0;
}

int keys_load(const Paths *paths, char **ret_private_pem, char **ret_cert_pem, char **reterr_text) {
        g_autofree char *next_path = NULL, *private_path = NULL, *cert_path = NULL, *cert_pem = NULL;
        _cleanup_(secret_freep) char *private_pem = NULL;
        int r;

        assert(paths);
        assert(ret_private_pem);
        assert(ret_cert_pem);

        next_path = paths_config(paths, FILE_NEXT_KEY);
        if (access(next_path, F_OK) >= 0)
                return load_next(paths, next_path, ret_private_pem, ret_cert_pem, reterr_text);

        private_path = paths_config(paths, FILE_PRIVATE_KEY);
        r = read_secret(private_path, &private_pem, /* ret_size= */ NULL, reterr_text);
        if (r < 0)
                return r;

        cert_path = paths_config(paths, FILE_CERTIFICATE);
        r = file_read(cert_path, SMALL_FILE_MAX_BYTES, &cert_pem, /* ret_size= */ NULL);
        if (r < 0)
                return fail_read(r, cert_path, reterr_text);

        *ret_private_pem = TAKE_PTR(private_pem);
        *ret_cert_pem = g_steal_pointer(&cert_pem);
        return 0;
}

int keys_save(const Paths *paths, const char *private_pem, const char *public_pem, const char *cert_pem) {
        const struct {
                const char *name, *pem;
                mode_t mode;
        } files[] = {
                { FILE_PRIVATE_KEY, private_pem, 0600 },
                { FILE_PUBLIC_KEY, public_pem, 0644 },
                { FILE_CERTIFICATE, cert_pem, 0644 },
        };
        g_autofree char *directory = NULL;
        int r;

        assert(paths);
        assert(private_pem);
        assert(public_pem);
        assert(cert_pem);

        r = directory_make(paths->config_dir, 0700);
        if (r < 0)
                return r;
        directory = paths_config(paths, DIR_KEYS);
        r = directory_make(directory, 0700);
        if (r < 0)
                return r;

        for (size_t i = 0; i < G_N_ELEMENTS(files); i++) {
                g_autofree char *path = paths_config(paths, files[i].name);

                r = file_replace(path, files[i].pem, strlen(files[i].pem), files[i].mode);
                if (r < 0)
                        return r;
        }
        return 0;
}
