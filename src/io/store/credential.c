/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "store/credential.h"

#include <assert.h>
#include <errno.h>
#include <string.h>

#include "base/cleanup.h"
#include "base/file-text.h"
#include "base/limits.h"
#include "base/text.h"
#include "model/credential.h"
#include "store/error.h"
#include "store/file.h"

static int refuse(int r, const char *name, const char *why, char **reterr_text) {
        return FAIL(r, reterr_text, "the credential \"%s\" %s", name, why);
}

/* Takes the value from the bytes of the file. Returns the problem, or NULL. */
static const char *decode(const char *bytes, size_t size, const char *controls, char **ret) {
        _cleanup_(secret_freep) char *text = NULL;

        if (memchr(bytes, 0, size) || file_text_decode(bytes, size, &text) < 0)
                return "is not UTF-8 text; save it as UTF-8";

        if (strchr(controls, '\r')) /* a body or a key */
                file_text_chomp(text);
        else
                file_text_trim(text);
        if (!*text)
                return "is empty";
        if (text_has_control(text, controls))
                return *controls ? "is not plain UTF-8 text" : "is not a single line of UTF-8 text";
        *ret = TAKE_PTR(text);
        return NULL;
}

int credential_read(const char *directory, const char *name, char **ret, char **reterr_text) {
        return credential_read_lines(directory, name, "", ret, reterr_text);
}

int credential_read_lines(const char *directory, const char *name, const char *controls, char **ret,
                char **reterr_text) {
        _cleanup_(secret_freep) char *text = NULL;
        g_autofree char *path = NULL, *bytes = NULL;
        const char *problem;
        size_t size;
        int r;

        assert(name);
        assert(ret);

        if (!credential_name_is_valid(name)) /* it becomes part of a path */
                return refuse(-EINVAL, "?", "has an invalid name", reterr_text);
        if (!directory || !*directory)
                return refuse(-ENOENT, name, "is missing on this node", reterr_text);

        path = g_build_filename(directory, name, NULL);
        r = file_read(path, FILE_TEXT_MAX_BYTES(SECRET_FIELD_MAX_BYTES), &bytes, &size);
        if (r == -ENOENT)
                return refuse(r, name, "is missing on this node", reterr_text);
        if (r == -EFBIG)
                return refuse(r, name, "is too long for a secret", reterr_text);
        if (r < 0)
                return refuse(r, name, g_strerror(-r), reterr_text);

        problem = decode(bytes, size, controls, &text);
        explicit_bzero(bytes, size);
        if (problem)
                return refuse(-EBADMSG, name, problem, reterr_text);
        if (strlen(text) > SECRET_FIELD_MAX_BYTES)
                return refuse(-EFBIG, name, "is too long for a secret", reterr_text);

        *ret = TAKE_PTR(text);
        return 0;
}
