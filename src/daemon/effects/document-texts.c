/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "effects/document-texts.h"

#include <assert.h>

#include "base/limits.h"
#include "cluster/recent-versions.h"
#include "config/yaml.h"
#include "store/store.h"

static const char file_comment[] =
                "The cluster configuration. Edit it on any node, or use quctl. The cluster sets "
                "version,\nupdated_at and updated_by. Do not remove the last line.";
static const char masked_comment[] =
                "The cluster configuration, from \"quctl config show\". {kept: true} replaces a secret "
                "and\nleaves it unchanged. To apply your changes, run \"quctl config apply\".";

struct DocumentTexts {
        LocalNode *local;
        RecentVersions *recent;
        char *text; /* without secrets; NULL if not cached */
        uint64_t version;
        bool making;
        GPtrArray *waiting; /* of Call */
};

/* ---- making ---- */

typedef struct Making {
        Value *value;
        bool masked;
        char *text;
        uint64_t version;
        document_text_done_t done;
        void *userdata;
} Making;

char *document_text(const Value *value, bool masked) {
        _cleanup_(borrowed_document_freep) Document *document = value_borrow_document(value);

        return yaml_emit(&document_type, document, masked ? masked_comment : file_comment,
                        YAML_END_MARK | YAML_WITH_ZONES | (masked ? YAML_MASK_SECRETS : 0));
}

static void make(void *userdata) { /* on the computing thread */
        Making *making = userdata;
        const ClusterMeta *meta = value_meta(making->value);

        making->version = meta ? meta->version : 0;
        making->text = document_text(making->value, making->masked);
}

static void on_made(void *userdata, int error) {
        Making *making = userdata;

        making->done(making->userdata, making->text, making->version);
        (void) value_unref(making->value);
        g_free(making);
}

void document_text_make(LocalNode *local, bool masked, document_text_done_t done, void *userdata) {
        Making *making = g_new0(Making, 1);

        *making = (Making){
                .value = value_ref(local->value), .masked = masked, .done = done, .userdata = userdata
        };
        store_compute(local->store, make, on_made, making);
}

/* ---- judging ---- */

typedef struct Judging {
        LocalNode *local;
        Store *store;
        RecentVersions *recent;
        EditJob *job;
        char *kept; /* the last result of kept_text() */
} Judging;

static const char *kept_text(uint64_t version, void *userdata) {
        Judging *judging = userdata;
        _cleanup_(value_unrefp) Value *value = NULL;

        g_clear_pointer(&judging->kept, g_free);
        if (store_get_document(judging->store, version, &judging->kept) == 0)
                return judging->kept;

        g_free(judging->kept);
        value = recent_versions_restore(judging->recent, version);
        judging->kept = value ? document_text(value, /* masked= */ false) : NULL;
        return judging->kept;
}

static void judge(void *userdata) { /* on the computing thread */
        Judging *judging = userdata;

        edit_job_run(judging->job, kept_text, judging);
}

static void on_judged(void *userdata, int error) {
        Judging *judging = userdata;
        LocalNode *local = judging->local;

        if (local->core) {
                core_judged(local->core, instant_now(), judging->job);
                local_run(local);
        } else
                (void) edit_job_free(judging->job);
        (void) recent_versions_free(judging->recent);
        g_free(judging->kept);
        g_free(judging);
}

void document_texts_judge(DocumentTexts *texts, EditJob *job) {
        LocalNode *local = texts->local;
        Judging *judging = g_new0(Judging, 1);

        *judging = (Judging){ .local = local,
                .store = local->store,
                .recent = recent_versions_copy(texts->recent),
                .job = job };
        store_compute(local->store, judge, on_judged, judging);
}

/* ---- reading ---- */

DocumentTexts *document_texts_new(LocalNode *local) {
        DocumentTexts *texts = g_new0(DocumentTexts, 1);

        assert(local);

        texts->local = local;
        texts->recent = recent_versions_new();
        texts->waiting = g_ptr_array_new();
        return texts;
}

DocumentTexts *document_texts_free(DocumentTexts *texts) {
        if (!texts)
                return NULL;

        assert(texts->waiting->len == 0);
        g_ptr_array_unref(texts->waiting);
        (void) recent_versions_free(texts->recent);
        g_free(texts->text);
        g_free(texts);
        return NULL;
}

static void answer(Call *call, const char *text, uint64_t version) {
        call_answer(call, &(ManagerAnswer){ .outcome = CHANGE_DONE, .text = text, .version = version });
}

static void on_text(void *userdata, char *text, uint64_t version) {
        DocumentTexts *texts = userdata;
        const ClusterMeta *meta = value_meta(texts->local->value);

        texts->making = false;
        for (unsigned i = 0; i < texts->waiting->len; i++)
                answer(g_ptr_array_index(texts->waiting, i), text, version);
        g_ptr_array_set_size(texts->waiting, 0);
        g_free(texts->text);
        texts->text = text;
        texts->version = version;
        if (!meta || meta->version != version)
                g_clear_pointer(&texts->text, g_free);
}

void document_texts_read(DocumentTexts *texts, Call *call) {
        assert(texts);

        if (texts->text) {
                answer(call, texts->text, texts->version);
                return;
        }
        if (texts->waiting->len >= DOCUMENT_READERS_MAX) { /* any user may call, and each gets a copy */
                call_fail(call, CHANGE_REFUSED,
                                "%d clients are already waiting for the cluster configuration. Try again in "
                                "a moment.",
                                DOCUMENT_READERS_MAX);
                return;
        }
        g_ptr_array_add(texts->waiting, call);
        if (texts->making)
                return; /* shares the result, which may be slightly out of date */
        texts->making = true;
        document_text_make(texts->local, /* masked= */ true, on_text, texts);
}

void document_texts_committed(DocumentTexts *texts, const Value *before) {
        const ClusterMeta *meta;

        assert(texts);

        meta = value_meta(texts->local->value);
        recent_versions_add(texts->recent, before, texts->local->value);
        if (!meta || meta->version != texts->version)
                g_clear_pointer(&texts->text, g_free);
}
