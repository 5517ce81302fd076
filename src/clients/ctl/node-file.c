/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "ctl/node-file.h"

#include <errno.h>
#include <glib.h>
#include <string.h>

#include "base/limits.h"
#include "base/names.h"
#include "base/secret.h"
#include "config/yaml.h"
#include "ctl/ask.h"
#include "ctl/document.h"
#include "ctl/output.h"

#define CURRENT_WITHIN_USEC (15 * G_TIME_SPAN_SECOND)
#define LOOK_EVERY_USEC (250 * G_TIME_SPAN_MILLISECOND)

/* The configuration as the bus shows it, without the differences of layout. NULL: the text is none. */
static char *without_secrets(const char *text) {
        _cleanup_(document_freep) Document *document = NULL;

        if (yaml_parse(&document_type, text, strlen(text), (void **) &document,
                            /* reterr= */ NULL) < 0)
                return NULL;
        return yaml_emit(&document_type, document, /* comment= */ NULL, YAML_MASK_SECRETS);
}

/* *ret stays NULL if the file is not the cluster's configuration. */
static ExitStatus read_if_current(Context *context, const char *path, char **ret) {
        g_autofree char *shown = NULL, *expected = NULL, *found = NULL;
        _cleanup_(secret_freep) char *text = NULL;
        ExitStatus status;
        uint64_t version;
        int r;

        status = draft_fetch(context, &shown, &version);
        if (status != STATUS_DONE)
                return status;
        r = read_value(context, path, (size_t) DOCUMENT_MAX_BYTES, &text);
        if (r == -EACCES)
                return fail(STATUS_FAILED, "Cannot read %s, which has the secrets. Run the command as root.",
                                path);
        if (r < 0)
                return r == -ENOENT ? STATUS_DONE : read_value_fail(r, path, (size_t) DOCUMENT_MAX_BYTES);

        expected = without_secrets(shown ?: "");
        found = without_secrets(text);
        if (found && g_strcmp0(expected, found) == 0)
                *ret = TAKE_PTR(text);
        return STATUS_DONE;
}

/* The daemon writes the file some time after a change, and a hand edit may be under way. */
ExitStatus node_file_read(Context *context, const NodeInfo *node, const char *consequence, char **ret) {
        g_autofree char *path = g_build_filename(node->directory ?: "", FILE_CLUSTER, NULL);
        const int64_t deadline = g_get_monotonic_time() + CURRENT_WITHIN_USEC;

        do {
                const ExitStatus status = read_if_current(context, path, ret);

                if (status != STATUS_DONE || *ret)
                        return status;
                g_usleep(LOOK_EVERY_USEC);
        } while (g_get_monotonic_time() < deadline);
        return fail(STATUS_FAILED, "%s differs from the cluster configuration, so %s. Run \"quctl doctor\".",
                        path, consequence);
}
