/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* SIGHUP, `systemctl reload`: everything that is read from files is looked at again, now. */

#include <assert.h>

#include "base/names.h"
#include "manager/document-file.h"
#include "manager/identity-files.h"
#include "manager/internal.h"
#include "manager/journal.h"
#include "manager/prober.h"
#include "net/network.h"
#include "store/nodefile.h"

/* It says who this node is and where it listens: nothing to be changed under a running cluster. */
static void compare_node(const IdentityFiles *files) {
        _cleanup_(node_config_freep) NodeConfig *config = NULL;
        g_autofree char *error = NULL;
        int r;

        r = node_load(files->paths, &config, &error);
        if (r < 0)
                journal_event(EVENT_WARNING, NULL, "The next start will fail: %s",
                                error ?: FILE_NODE " is missing.");
        else if (!node_config_equal(config, files->config))
                journal_event(EVENT_WARNING, NULL,
                                "%s/" FILE_NODE
                                " has changed. To apply it, run \"systemctl restart quptime\".",
                                files->paths->config_dir);
}

void manager_reload(Manager *m) {
        assert(m);

        if (identity_files_is_initialized(m->files))
                compare_node(m->files);
        if (m->prober)
                prober_reload(m->prober);
        network_reload(m->network);
        if (m->file)
                document_file_reload(m->file);
        journal_event(EVENT_RELOADED, NULL, "Reloaded the configuration.");
        manager_touch_status(m);
}
