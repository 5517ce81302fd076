/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "ctl/deprecated.h"

#include <errno.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "base/names.h"
#include "base/secret.h"
#include "ctl/call.h"
#include "ctl/confirm.h"
#include "ctl/json.h"
#include "ctl/output.h"
#include "model/setting.h"
#include "wire/codec.h"

/* ---- trust remove ---- */

static ExitStatus run_trust_remove(Context *context, const Arguments *arguments) {
        const char *id = arguments_word(arguments, 0);
        g_autofree char *json = client_arguments("node_id", id, NULL);
        _cleanup_(client_error_done) ClientError error = { 0 };
        _cleanup_(answer_freep) Answer *answer = NULL;
        ExitStatus status;

        status = daemon_try(context, "RemoveTrust", json, &answer, &error);
        if (status != STATUS_DONE && g_strcmp0(error.name, BUS_ERROR_NOT_FOUND) != 0)
                return error.text ? error_print(&error) : status;
        confirm_phrase(context, "no entry for %s", confirm_subject(context, id));
        if (context->json != JSON_OFF)
                json_print("{}", context->json);
        return STATUS_DONE;
}

const Verb verb_trust_remove = {
        .name = "trust remove",
        .args = "ID|NAME",
        .help = "Deprecated: use \"node remove\"",
        .more = "A node trusts exactly the nodes of its cluster.\n"
                "So this command fails for those nodes, and does nothing for any other.\n",
        .listed_by = "ListPeers",
        .run = run_trust_remove,
};

/* ---- config check --adopt ---- */

/* Runs the quptime-import beside this program, which in turn runs this quctl. */
static bool run_importer(int input_fd, char **ret_output, GError **reterr) {
        g_autofree char *self = NULL, *directory = NULL, *program = NULL, *path = NULL, *input = NULL;
        g_auto(GStrv) environment = NULL;
        int status;

        self = g_file_read_link("/proc/self/exe", reterr);
        if (!self)
                return false;
        directory = g_path_get_dirname(self);
        program = g_build_filename(directory, "quptime-import", NULL);
        input = g_strdup_printf("/proc/self/fd/%d", input_fd);
        path = g_strjoin(":", directory, g_getenv("PATH"), NULL);
        environment = g_environ_setenv(g_get_environ(), "PATH", path, /* overwrite= */ TRUE);
        return g_spawn_sync(/* working_directory= */ NULL, (char *[]){ program, (char *) "qu", input, NULL },
                               environment, G_SPAWN_LEAVE_DESCRIPTORS_OPEN, /* child_setup= */ NULL,
                               /* user_data= */ NULL, ret_output, /* standard_error= */ NULL, &status,
                               reterr) &&
               g_spawn_check_wait_status(status, reterr);
}

ExitStatus deprecated_adopt(char **text) {
        _cleanup_(closep) int fd = memfd_create("cluster.yaml", /* flags= */ 0);
        _cleanup_(secret_freep) char *converted = NULL;
        g_autoptr(GError) error = NULL;
        const size_t size = strlen(*text);

        if (fd < 0 || write(fd, *text, size) != (ssize_t) size)
                return fail(STATUS_FAILED, "Cannot pass the file to quptime-import: %s.", g_strerror(errno));
        if (!run_importer(fd, &converted, &error))
                return fail(STATUS_FAILED, "quptime-import cannot repair the file: %s.", error->message);

        warn("The file needs these repairs. To import it, run \"quptime-import qu FILE\".");
        (void) secret_free(*text);
        *text = TAKE_PTR(converted);
        return STATUS_DONE;
}

/* ---- JSON ---- */

static void append_alert(GString *json, const AlertInfo *info) {
        const Setting *url = alert_setting(&info->alert, "url");

        if (!alert_setting(&info->alert, "owed")) /* a user's preset may have such a field */
                g_string_append_printf(json, ",\"owed\":%" G_GUINT64_FORMAT, info->pending);
        append_name(json, "discord_webhook");
        if (url && g_strcmp0(info->alert.type_name, "discord") == 0)
                codec_encode_field(setting_field(url), url, CODEC_SHOWN, json);
        else
                g_string_append(json, "null");
}

void deprecated_append_members(GString *json, const ObjectType *type, const void *object) {
        if (type == &alert_info_type)
                append_alert(json, object);
        else if (type == &delivery_report_type)
                deprecated_append_delivery(json, ((const DeliveryReport *) object)->notice);
}

void deprecated_append_status(GString *json, const NodeInfo *node) {
        append_field(json, "node", node->node_id ?: "");
}

void deprecated_append_delivery(GString *json, const char *notification_id) {
        append_field(json, "notice", notification_id ?: "");
}

/* The output can be edited and applied. So only {kept: true} is repeated, which yields to a new value under
 * either name. */
void deprecated_complete_configuration(Tree *configuration) {
        static const char pair[] = "discord_webhook: {kept: true}";
        const Tree *alerts = tree_get(configuration, "alerts");

        FOREACH (Tree, alert, alerts ? alerts->items : NULL) {
                const Tree *type = tree_get(alert, "type"), *url = tree_get(alert, "url");
                _cleanup_(diagnostic_freep) Diagnostic *ignored = NULL;
                _cleanup_(tree_freep) Tree *added = NULL;

                if (!type || type->kind != TREE_SCALAR || !g_str_equal(type->text, "discord") || !url ||
                                !tree_get(url, "kept") ||
                                tree_parse(pair, strlen(pair), &added, &ignored) < 0)
                        continue;
                /* Before the others, because an older node takes the last of the two. */
                g_ptr_array_insert(alert->items, 0, g_ptr_array_steal_index(added->items, 1));
                g_ptr_array_insert(alert->items, 0, g_ptr_array_steal_index(added->items, 0));
        }
}
