/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "effects/resolvers-file.h"

#include <string.h>

#include "base/limits.h"
#include "net/dns-memory.h"
#include "node/identity-files.h"
#include "store/file.h"
#include "wire/codec.h"

typedef struct Resolvers {
        char **reached_internet;
} Resolvers;

static const Field resolvers_fields[] = {
        FIELD(Resolvers, reached_internet, FIELD_STRV, .max = DNS_MEMORY_MAX),
};
static const ObjectType resolvers_type = OBJECT_TYPE(Resolvers, "resolvers", resolvers_fields);

typedef struct Writing {
        char *path, *text;
} Writing;

static char *path_of(const LocalNode *local) {
        return g_build_filename(local->files->paths->state_dir, "resolvers.json", NULL);
}

char **resolvers_file_read(const LocalNode *local) {
        g_autofree char *path = path_of(local), *text = NULL;
        Resolvers *resolvers;
        char **servers;
        size_t size;

        if (file_read(path, SMALL_FILE_MAX_BYTES, &text, &size) < 0 ||
                        codec_decode(&resolvers_type, text, size, (void **) &resolvers, NULL) < 0)
                return NULL;
        servers = TAKE_PTR(resolvers->reached_internet);
        (void) object_free(&resolvers_type, resolvers);
        return servers;
}

static void write_file(void *userdata) {
        const Writing *writing = userdata;

        (void) file_replace(writing->path, writing->text, strlen(writing->text), 0600);
}

static void on_written(void *userdata, int error) {
        g_autofree Writing *writing = userdata;

        g_free(writing->path);
        g_free(writing->text);
}

void resolvers_file_write(LocalNode *local, char **servers) {
        const Writing writing = { path_of(local),
                codec_encode_text(&resolvers_type, &(Resolvers){ servers }) };

        store_run(local->store, write_file, on_written, g_memdup2(&writing, sizeof writing));
}
