/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "effects/resolvers-file.h"

#include <string.h>

#include "base/limits.h"
#include "node/identity-files.h"
#include "store/file.h"
#include "wire/codec.h"

typedef struct Resolvers {
        char **reached_internet;
        FamilyState ipv4, ipv6;
} Resolvers;

static const Field resolvers_fields[] = {
        FIELD(Resolvers, reached_internet, FIELD_STRV, .max = DNS_MEMORY_MAX),
        FIELD(Resolvers, ipv4, FIELD_ENUM, .names = &family_state_table),
        FIELD(Resolvers, ipv6, FIELD_ENUM, .names = &family_state_table),
};
static const ObjectType resolvers_type = OBJECT_TYPE(Resolvers, "resolvers", resolvers_fields);

typedef struct Writing {
        char *path, *text;
} Writing;

static char *path_of(const LocalNode *local) {
        return g_build_filename(local->files->paths->state_dir, "resolvers.json", NULL);
}

void resolvers_file_read(const LocalNode *local, DnsMemory *dns, FamilyMemory *families) {
        g_autofree char *path = path_of(local), *text = NULL;
        Resolvers *resolvers;
        size_t size;

        if (file_read(path, SMALL_FILE_MAX_BYTES, &text, &size) < 0 ||
                        codec_decode(&resolvers_type, text, size, (void **) &resolvers, NULL) < 0)
                return;
        dns->servers = TAKE_PTR(resolvers->reached_internet);
        families->ipv4 = resolvers->ipv4;
        families->ipv6 = resolvers->ipv6;
        (void) object_free(&resolvers_type, resolvers);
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

void resolvers_file_write(LocalNode *local, const DnsMemory *dns, const FamilyMemory *families) {
        const Resolvers resolvers = { dns->servers, families->ipv4, families->ipv6 };
        const Writing writing = { path_of(local), codec_encode_text(&resolvers_type, &resolvers) };

        store_run(local->store, write_file, on_written, g_memdup2(&writing, sizeof writing));
}
