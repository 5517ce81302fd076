/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "store/credential.h"

#include <assert.h>
#include <errno.h>
#include <string.h>

#include "base/cleanup.h"
#include "base/limits.h"
#include "base/text.h"
#include "model/credential.h"
#include "store/error.h"
#include "store/file.h"

static int refuse(int r, const char *name, const char *why, char **reterr_text) {
        return FAIL(r, reterr_text, "the credential \"%s\" %s", name, why);
}

/* Editors and echo append a newline. */
static void strip_line_end(char *text, size_t *size) {
        if (*size > 0 && text[*size - 1] == '\n')
                text[--*size] = 0;
}

int credential_read(const char *directory, const char *name, char **ret, char **reterr_text) {
        return credential_read_lines(directory, name, "", ret, reterr_text);
}

int credential_read_lines(const char *directory, const char *name, const char *controls, char **ret,
                char **reterr_text) {
        _cleanup_(secret_freep) char *text = NULL;
        g_autofree char *path = NULL;
        size_t size;
        int r;

        assert(name);
        assert(ret);

        if (!credential_name_is_valid(name)) /* it becomes part of a path */
                return refuse(-EINVAL, "?", "has an invalid name", reterr_text);
        if (!directory || !*directory)
                return refuse(-ENOENT, name, "is missing on this node", reterr_text);

        path = g_build_filename(directory, name, NULL);
        r = file_read(path, SECRET_FIELD_MAX_BYTES + 1, &text, &size);
        if (r == -ENOENT)
                return refuse(r, name, "is missing on this node", reterr_text);
        if (r == -EFBIG)
                return refuse(r, name, "is too long for a secret", reterr_text);
        if (r < 0)
                return refuse(r, name, g_strerror(-r), reterr_text);

        if (strlen(text) != size) {
                explicit_bzero(text, size);
                return refuse(-EBADMSG, name, "contains a zero byte", reterr_text);
        }
        strip_line_end(text, &size);
        if (size == 0)
                return refuse(-EBADMSG, name, "is empty", reterr_text);
        if (size > SECRET_FIELD_MAX_BYTES)
                return refuse(-EFBIG, name, "is too long for a secret", reterr_text);
        if (!g_utf8_validate(text, (gssize) size, NULL) || text_has_control(text, controls))
                return refuse(-EBADMSG, name,
                                *controls ? "is not plain UTF-8 text" : "is not a single line of UTF-8 text",
                                reterr_text);

        *ret = TAKE_PTR(text);
        return 0;
}
