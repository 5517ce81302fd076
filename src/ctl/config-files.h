/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Combines the files of "--replace" into one document, and remembers where each entry came from. */

#include "ctl/context.h"
#include "model/document-list.h"

typedef struct ConfigFiles {
        Document *document;
        GPtrArray *files;
        GHashTable *origins; /* by path in the document: "checks[7]", "resolvers" */
        size_t size;
        /* for each list: the label of a file that has it as `[]` and has no entries at all, or NULL */
        const char *emptied_by[DOCUMENT_N_LISTS];
} ConfigFiles;

void config_files_done(ConfigFiles *files);

/* Adds a file, "-", or all YAML files below a directory. Replaces {file: PATH} by the content. Prints its
 * errors. */
ExitStatus config_files_add(ConfigFiles *files, Context *context, const char *path);
/* Rewrites "line 9:3: checks[7].name: …" about the combined text to name its file and line. Returns NULL for
 * other errors. The caller frees. */
char *config_files_locate(const ConfigFiles *files, const char *combined, const char *error);
