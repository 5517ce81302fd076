/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The daemon keeps running without its files, so their loss would show only at the next start. */
#include <errno.h>
#include <unistd.h>

#include "api/container.h"
#include "base/names.h"
#include "base/secret.h"
#include "diagnosis/diagnosis.h"
#include "node/identity-files.h"
#include "node/remains.h"
#include "store/nodefile.h"
#include "store/schema.h"

#define NAME "next start"

/* The file never shrinks. It must not be opened here, because closing it would drop SQLite's lock. */
static char *database_problem(const IdentityFiles *files) {
        const char *path = files->paths->database;
        struct stat now;

        if (stat(path, &now) < 0)
                return g_strdup_printf("%s: %s", path, g_strerror(errno));
        if (now.st_ino != files->database.st_ino)
                return g_strdup_printf("%s was replaced", path);
        if (now.st_size < files->database.st_size || now.st_size % REGISTER_PAGE_BYTES != 0)
                return g_strdup_printf("%s was cut short", path);
        return NULL;
}

static char *node_problem(const IdentityFiles *files) {
        _cleanup_(node_config_freep) NodeConfig *config = NULL;
        char *error = NULL;

        if (node_load(files->paths, &config, &error) < 0)
                return error;
        if (g_strcmp0(config->node_id, files->config->node_id) != 0 ||
                        g_strcmp0(config->state_id, files->config->state_id) != 0)
                return g_strdup_printf("node_id or state_id in %s/" FILE_NODE " has changed",
                                files->paths->config_dir);
        return NULL;
}

static char *key_problem(const IdentityFiles *files) {
        g_autofree char *next = paths_config(files->paths, FILE_NEXT_KEY), *cert = NULL, *why = NULL;
        _cleanup_(identity_freep) TransportIdentity *identity = NULL;
        _cleanup_(secret_freep) char *key = NULL;

        if (access(next, F_OK) >= 0) /* the key is being replaced */
                return NULL;
        if (keys_load(files->paths, &key, &cert, &why) < 0)
                return TAKE_PTR(why);
        if (identity_load(files->config->node_id, key, cert, &identity, &why) < 0)
                return g_strdup_printf("%s/" DIR_KEYS ": %s", files->paths->config_dir, why);
        if (!fingerprint_equal(identity_fingerprint(identity), identity_fingerprint(files->identity)))
                return g_strdup_printf(
                                "%s/" DIR_KEYS " has another key than the daemon", files->paths->config_dir);
        return NULL;
}

static char *trust_problem(const IdentityFiles *files) {
        _cleanup_(trust_file_freep) TrustFile *trust = NULL;
        char *error = NULL;

        (void) trust_load(files->paths, &trust, &error);
        return error;
}

static void report(GPtrArray *findings, char *problem_consumed, const char *remedy) {
        g_autofree char *problem = problem_consumed;

        if (problem)
                finding_add(findings, NAME, GRADE_FAIL, remedy, "%s", problem);
}

/* The cluster may need the vote of this node to remove it, and a damaged node does not start again. */
static char *rebuild_advice(const LocalNode *local) {
        const size_t n_nodes = local_count(local, RECORD_PEER);
        g_autofree char *command = remains_remedy(n_nodes, local_node_name(local));

        if (n_nodes > 1 && local_has_quorum(local))
                return g_strdup("run \"quctl node reset\" while the daemon still runs, then join the "
                                "cluster again");
        return g_strdup_printf("run \"%s\" and %s", DAEMON_COMMAND("stop"), command);
}

void diagnosis_check_files(const LocalNode *local, GPtrArray *findings) {
        g_autofree char *rebuild = rebuild_advice(local);
        g_autofree char *correct = g_strconcat("correct the file, or ", rebuild, NULL);

        report(findings, database_problem(local->files), rebuild);
        report(findings, node_problem(local->files), correct);
        report(findings, key_problem(local->files),
                        local_n_counting(local) < value_n_voters(local->value)
                                        ? "keep this daemon running, because it still has its key; a new "
                                          "key needs all nodes, so start or replace the missing ones"
                                        : "run \"quctl node rotate-key\" while the daemon still has its "
                                          "key");
        report(findings, trust_problem(local->files), "delete the file; the daemon writes it again");
}
