/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "store/environment.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "base/file-text.h"
#include "base/limits.h"
#include "base/names.h"
#include "base/secret.h"
#include "model/peer.h"
#include "store/error.h"
#include "store/file.h"
#include "wire/codec.h"

void environment_fill_in_defaults(void) {
        static const char *const names[] = { ENV_NAME, ENV_ADVERTISE };

        for (size_t i = 0; i < G_N_ELEMENTS(names); i++) {
                g_autofree char *opening = g_strconcat("${", names[i], ":-", NULL), *fallback = NULL;
                const char *value = environment_get(names[i]);

                if (!value || !g_str_has_prefix(value, opening) || !g_str_has_suffix(value, "}"))
                        continue;
                fallback = g_strndup(value + strlen(opening), strlen(value) - strlen(opening) - 1);
                (void) setenv(names[i], fallback, /* overwrite= */ true);
        }
}

const char *environment_get(const char *name) {
        const char *value = getenv(name);

        return value && *value ? value : NULL;
}

static int apply_field(const Field *field, NodeConfig *config, char **reterr_text) {
        g_autofree char *upper = g_ascii_strup(field->name, -1), *why = NULL;
        g_autofree char *variable = g_strconcat(ENV_PREFIX, upper, NULL);
        g_autoptr(GString) json = g_string_new(NULL);
        const char *value = environment_get(variable);

        if (!value)
                return 0;
        if (g_str_equal(field->name, "advertise") && address_split(value, NULL, NULL) < 0)
                return FAIL(-EINVAL, reterr_text,
                                "%s is invalid. Use host:port, such as alpha.example.com:9901.", variable);
        if (g_str_equal(field->name, "bind_port") &&
                        !g_ascii_string_to_unsigned(value, 10, 1, UINT16_MAX, NULL, NULL))
                return FAIL(-EINVAL, reterr_text, "%s is invalid. Use a number from 1 to 65535.", variable);

        g_string_printf(json, "{\"%s\":", field->name);
        codec_append_text(json, value);
        g_string_append_c(json, '}');
        if (codec_update(&node_config_type, json->str, json->len, config, /* ret_named= */ NULL, &why) < 0)
                return FAIL(-EINVAL, reterr_text, "%s is invalid: %s.", variable, why);
        return 0;
}

int environment_apply(NodeConfig *config, char **reterr_text) {
        int r = 0;

        for (size_t i = 0; i < node_config_type.n_fields && r >= 0; i++) {
                const Field *field = &node_config_type.fields[i];

                if (!(field->flags & FIELD_SECRET) && !g_str_has_suffix(field->name, "_id"))
                        r = apply_field(field, config, reterr_text);
        }
        return r;
}

static int read_text(const char *path, char **ret) {
        g_autofree char *bytes = NULL;
        size_t size;
        int r;

        r = file_read(path, SMALL_FILE_MAX_BYTES, &bytes, &size);
        if (r < 0)
                return r;

        r = file_text_decode(bytes, size, ret);
        explicit_bzero(bytes, size);
        return r;
}

int environment_cluster_secret(char **ret, char **reterr_text) {
        const char *path = environment_get(ENV_CLUSTER_SECRET_FILE);
        _cleanup_(secret_freep) char *secret = g_strdup(environment_get(ENV_CLUSTER_SECRET));
        int r;

        if (path && secret)
                return FAIL(-EINVAL, reterr_text,
                                "Set only one of " ENV_CLUSTER_SECRET " and " ENV_CLUSTER_SECRET_FILE ".");
        r = path ? read_text(path, &secret) : 0;
        if (r == -EBADMSG)
                return FAIL(-EINVAL, reterr_text,
                                "The file in " ENV_CLUSTER_SECRET_FILE
                                " is not UTF-8 text. Save it as UTF-8.");
        if (r < 0) /* without the path, which may be the secret in the wrong variable */
                return FAIL(r, reterr_text, "Cannot read the file in " ENV_CLUSTER_SECRET_FILE ": %s.",
                                g_strerror(-r));
        if (secret && (!*g_strstrip(secret) || strlen(secret) > SECRET_FIELD_MAX_BYTES ||
                                      !g_utf8_validate(secret, -1, NULL)))
                return FAIL(-EINVAL, reterr_text, "%s must provide the secret that \"quctl init\" printed.",
                                path ? ENV_CLUSTER_SECRET_FILE : ENV_CLUSTER_SECRET);
        *ret = TAKE_PTR(secret);
        return 0;
}
