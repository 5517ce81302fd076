/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "core/edit.h"

#include <assert.h>
#include <string.h>

#include "alerts/change-warnings.h"
#include "base/list.h"
#include "base/uuid.h"
#include "cluster/leftovers.h"
#include "cluster/side-effects.h"
#include "core/edits.h"
#include "model/setting.h"
#include "wire/codec.h"
#include "wording/template-rules.h"

#define FILE_DEADLINE_USEC (15 * USEC_PER_SEC)  /* of one proposal */
#define FOUND_PATIENCE_USEC (30 * USEC_PER_SEC) /* for a master */
/* A client waits for 90 s, which is more than the first two together. */
#define TURN_PATIENCE_USEC (60 * USEC_PER_SEC)
#define SENT_DEADLINE_USEC (20 * USEC_PER_SEC) /* of all proposals of one text */
#define RETRIES_USEC (15 * USEC_PER_SEC)       /* after conflicts; the last proposal needs time too */
#define CATCH_UP_USEC (100 * USEC_PER_MSEC)    /* for the change that has caused a conflict */
#define PREVIEWS_AT_ONCE 2                     /* they share one thread with the text whose turn it is */
#define EDIT_MIN_BYTES ((size_t) 256 * 1024)   /* at which a smaller text is counted */

typedef enum StepKind {
        STEP_DONE, /* committed, or nothing to change */
        STEP_PROPOSE,
        STEP_REJECT
} StepKind;

typedef struct Step {
        StepKind kind;
        Change *change;        /* PROPOSE */
        char *differences;     /* PROPOSE: one line per difference */
        GPtrArray *list;       /* PROPOSE, when the text was judged: the same as Differences */
        char *removed_peer;    /* PROPOSE, when the text was judged: the node ID, or NULL */
        ChangeOutcome outcome; /* REJECT */
        char *reason;          /* REJECT: a sentence */
} Step;

struct EditJob {
        uint64_t number;
        EditSource source;
        char *text;
        size_t size;
        char *last_text;
        uint64_t base_version;
        bool adopt;
        bool add;
        bool replace;
        char *owner;
        GPtrArray *presets;
        usec_t now;         /* CLOCK_REALTIME */
        char *removed_peer; /* to be removed after the configuration is committed */

        /* a snapshot from the start of the job */
        Value *value;
        bool has_leader;
        ChangeAnswer *answer; /* to the last proposal; NULL: none yet */
        uint64_t seed;
        GPtrArray *warnings;

        Step step;
};

EditResult *edit_result_free(EditResult *result) {
        if (!result)
                return NULL;

        g_free(result->text);
        g_free(result->edited);
        g_clear_pointer(&result->differences, g_ptr_array_unref);
        g_clear_pointer(&result->warnings, g_ptr_array_unref);
        g_free(result);
        return NULL;
}

static void step_done(Step *step) {
        (void) change_free(step->change);
        g_free(step->differences);
        g_clear_pointer(&step->list, g_ptr_array_unref);
        g_free(step->removed_peer);
        g_free(step->reason);
        *step = (Step){ 0 };
}

EditJob *edit_job_free(EditJob *job) {
        if (!job)
                return NULL;

        step_done(&job->step);
        (void) value_unref(job->value);
        (void) change_answer_free(job->answer);
        g_clear_pointer(&job->warnings, g_ptr_array_unref);
        g_clear_pointer(&job->presets, g_ptr_array_unref);
        g_free(job->text);
        g_free(job->last_text);
        g_free(job->owner);
        g_free(job->removed_peer);
        g_free(job);
        return NULL;
}

/* ---- judging ---- */

static Step reject(ChangeOutcome outcome, const char *reason) {
        return (Step){ .kind = STEP_REJECT, .outcome = outcome, .reason = g_strdup(reason) };
}

static Step remove_peer(EditJob *job) {
        Change *change = change_new();

        change->kind = CHANGE_REMOVE;
        change->object_kind = g_strdup("peer");
        change->target = TAKE_PTR(job->removed_peer);
        return (Step){ .kind = STEP_PROPOSE, .change = change };
}

static bool changes_pages(const GPtrArray *differences) {
        FOREACH (const Difference, difference, differences)
                if (g_str_equal(difference_noun(difference), page_type.name))
                        return true;
        return false;
}

/* Proposes the configuration first, then the removal of a peer. */
static Step propose(EditJob *job, const HandEdit *edit, uint64_t version) {
        Step step;

        g_free(job->removed_peer);
        job->removed_peer = g_strdup(edit->removed_peer);
        if (edit->changes_document) {
                const bool with_pages = changes_pages(edit->differences);
                Document sent = *edit->merged;

                sent.pages = with_pages ? sent.pages : NULL;
                step = (Step){ .kind = STEP_PROPOSE, .change = change_new() };
                step.change->kind = with_pages ? CHANGE_DOCUMENT_WITH_PAGES : CHANGE_DOCUMENT;
                step.change->base_version = version;
                step.change->restores = job->adopt;
                object_copy_field(object_field(&change_type, "presets"), step.change,
                                &(Change){ .presets = job->presets });
                step.change->body = codec_encode_text_as(&document_type, &sent, CODEC_PEOPLE);
        } else
                step = remove_peer(job);
        step.differences = document_diff_text(edit->differences);
        step.list = g_ptr_array_ref(edit->differences);
        step.removed_peer = g_strdup(edit->removed_peer);
        return step;
}

/* of both callbacks of hand_edit_judge() */
typedef struct Callbacks {
        EditJob *job;
        kept_text_t kept_text;
        void *userdata;
} Callbacks;

static char *next_id(void *userdata) {
        return uuid_new(&((Callbacks *) userdata)->job->seed);
}

static const char *kept_text_of(uint64_t version, void *userdata) {
        const Callbacks *callbacks = userdata;

        return callbacks->kept_text(version, callbacks->userdata);
}

static bool may_drop_notifications(const Difference *difference) {
        static const char *const fields[] = { "disabled", "smtp_to", SETTING_TO, NULL };

        return g_str_equal(difference_noun(difference), alert_type.name) &&
               (difference->kind != DIFFERENCE_CHANGED ||
                               g_strv_contains(fields, difference_field(difference)));
}

static void count_dropped(const Value *value, const HandEdit *edit) {
        const char *counted = NULL;

        FOREACH (Difference, difference, edit->differences)
                if (may_drop_notifications(difference) && g_strcmp0(difference->id, counted) != 0) {
                        difference->n_dropped = change_n_dropped(value, edit->merged, difference->id);
                        counted = difference->id;
                }
}

/* Consumes the value. A change that the master will refuse changes nothing. */
static Value *try_change(Value *value, const Change *change, Callbacks *callbacks) {
        _cleanup_(value_unrefp) Value *before = value;
        _cleanup_(change_answer_freep) ChangeAnswer *answer = NULL;
        _cleanup_(delta_freep) Delta *delta = NULL;
        Change dated = *change;

        dated.asked_at = callbacks->job->now;
        change_plan(before, &dated, dated.asked_at, /* leader= */ "", next_id, callbacks, &delta, &answer);
        return delta ? value_apply(before, delta) : TAKE_PTR(before);
}

/* Only the planner knows all that follows from a change, so this plans it as the master will. */
static void warn_of_side_effects(Callbacks *callbacks, const Step *step) {
        EditJob *job = callbacks->job;
        const Change removal = {
                .kind = CHANGE_REMOVE, .object_kind = (char *) "peer", .target = job->removed_peer
        };
        _cleanup_(value_unrefp) Value *after = NULL;

        if (step->change->kind != CHANGE_DOCUMENT_WITH_PAGES && !side_effects_are_possible(job->value))
                return;
        after = try_change(value_ref(job->value), step->change, callbacks);
        if (removal.target)
                after = try_change(after, &removal, callbacks);
        side_effects_warn(job->value, after, job->warnings);
        leftovers_note(job->value, after, step->list);
}

static Step judge(EditJob *job, kept_text_t kept_text, void *userdata) {
        Callbacks callbacks = { job, kept_text, userdata };
        _cleanup_(borrowed_document_freep) Document *current = value_borrow_document(job->value);
        _cleanup_(hand_edit_freep) HandEdit *edit = hand_edit_judge(&(HandEditInput){
                        .text = job->text,
                        .size = job->size,
                        .in_place = job->source == EDIT_SAVED || job->source == EDIT_FOUND,
                        .asked = job->source == EDIT_SENT,
                        .base_version = job->base_version,
                        .adopt = job->adopt,
                        .add = job->add,
                        .replace = job->replace,
                        .owner = job->owner,
                        .presets = job->presets,
                        .warnings = job->warnings,
                        .now = job->now,
                        .last_text = job->last_text,
                        .current = current,
                        .kept_text = kept_text_of,
                        .next_id = next_id,
                        .userdata = &callbacks,
        });
        _cleanup_(diagnostic_freep) Diagnostic *fault = NULL;
        g_autofree char *too_new = NULL;
        Step step;

        if (edit->verdict == HAND_EDIT_NOTHING)
                return (Step){ .kind = STEP_DONE };
        if (edit->verdict != HAND_EDIT_PROPOSE)
                return reject(edit->why == HAND_EDIT_WRONG ? CHANGE_INVALID : CHANGE_CONFLICT, edit->reason);
        too_new = change_level_refusal(job->value, &document_type, edit->merged);
        if (too_new) {
                g_autofree char *reason = g_strconcat(too_new, " " CHANGE_LEVEL_HINT, NULL);

                return reject(CHANGE_REFUSED, reason);
        }
        if (edit->merged && document_templates_validate(edit->merged, current, &fault) < 0) {
                g_autofree char *reason = g_strdup_printf("%s: line %u, column %u of the template: %s",
                                fault->field, fault->line, fault->column, fault->text);

                return reject(CHANGE_INVALID, reason);
        }
        if (edit->merged) {
                change_warn(job->value, edit->merged, job->now, job->warnings);
                count_dropped(job->value, edit);
        }
        if (!job->has_leader)
                return reject(CHANGE_NO_QUORUM, "No quorum."); /* the core adds the cause */
        step = propose(job, edit, current->version);
        edit = hand_edit_free(edit); /* the planner decodes its own copy of every check */
        warn_of_side_effects(&callbacks, &step);
        return step;
}

void edit_job_run(EditJob *job, kept_text_t kept_text, void *userdata) {
        const ChangeAnswer *answer;

        assert(job);

        answer = job->answer;
        if (answer && answer->outcome == CHANGE_DONE && answer->text)
                g_ptr_array_add(job->warnings,
                                diagnostic_new(0, 0, /* field= */ NULL, g_strdup(answer->text)));
        /* After a conflict, merge with the newer configuration. */
        if (!answer || answer->outcome == CHANGE_CONFLICT) {
                g_ptr_array_set_size(job->warnings, 0);
                job->step = judge(job, kept_text, userdata);
        } else if (answer->outcome != CHANGE_DONE)
                job->step = reject(answer->outcome, answer->text ?: "");
        else
                job->step = job->removed_peer ? remove_peer(job) : (Step){ .kind = STEP_DONE };
}

/* ---- edits in progress ---- */

/* A proposal is a whole configuration, which the master refuses if any other change came first. So the texts
 * of clients take turns on each node. After a conflict with another node or a smaller change, the text is
 * judged again. Each such conflict means that another change has succeeded, so the tries are limited by
 * time, and not by their number. */

typedef enum Phase {
        PHASE_WAITING, /* for a master */
        PHASE_QUEUED,  /* for its turn */
        PHASE_READY,   /* to be judged */
        PHASE_JUDGING, /* the job is running */
        PHASE_JUDGED,
        PHASE_PROPOSED,
        PHASE_OVERTAKEN, /* by another change */
        PHASE_BEHIND     /* this node does not have that change yet */
} Phase;

typedef struct Edit {
        uint64_t number;
        Phase phase;
        EditJob *job; /* NULL while it runs */
        EditSource source;
        size_t size; /* of its text */
        char *remove_node, *cause, *user;
        bool check_only, change_peers;
        uint64_t expected;
        usec_t patience; /* the end of PHASE_WAITING, PHASE_QUEUED or PHASE_BEHIND */
        usec_t began;    /* its turn */
} Edit;

struct Edits {
        GPtrArray *list; /* of Edit */
        uint64_t seed;
};

static void edit_free(void *p) {
        Edit *edit = p;

        (void) edit_job_free(edit->job);
        g_free(edit->remove_node);
        g_free(edit->cause);
        g_free(edit->user);
        g_free(edit);
}

Edits *edits_new(uint64_t seed) {
        Edits *edits = g_new0(Edits, 1);

        edits->seed = seed;
        edits->list = g_ptr_array_new_with_free_func(edit_free);
        return edits;
}

Edits *edits_free(Edits *edits) {
        if (!edits)
                return NULL;

        g_ptr_array_unref(edits->list);
        g_free(edits);
        return NULL;
}

static Edit *find(const Edits *edits, uint64_t number) {
        for (unsigned i = 0; i < edits->list->len; i++)
                if (((Edit *) g_ptr_array_index(edits->list, i))->number == number)
                        return g_ptr_array_index(edits->list, i);
        return NULL;
}

uint64_t edits_add(Edits *edits, const EditRequest *request, uint64_t number, usec_t now) {
        Edit *edit = g_new0(Edit, 1);
        EditJob *job = edit->job = g_new0(EditJob, 1);

        job->number = number;
        job->source = request->source;
        job->text = g_strndup(request->text, request->size);
        job->size = request->size;
        job->last_text = g_strdup(request->last_text);
        job->base_version = request->base_version;
        job->adopt = request->adopt;
        job->add = request->add;
        job->replace = request->replace;
        job->owner = g_strdup(request->owner);
        job->presets = request->presets ? g_ptr_array_ref(request->presets) : NULL;
        job->warnings = diagnostic_list_new();
        job->now = request->now;

        edit->number = number;
        edit->phase = request->source == EDIT_FOUND ? PHASE_WAITING : PHASE_QUEUED;
        edit->source = request->source;
        edit->size = request->size;
        edit->expected = request->expected;
        edit->remove_node = g_strdup(request->remove_node);
        edit->cause = g_strdup(request->cause ?: "hand edit");
        edit->user = g_strdup(request->user);
        edit->check_only = request->check_only;
        edit->change_peers = request->change_peers;
        edit->patience = now + (request->source == EDIT_FOUND ? FOUND_PATIENCE_USEC : TURN_PATIENCE_USEC);
        g_ptr_array_add(edits->list, edit);
        return number;
}

void edits_judged(Edits *edits, EditJob *job) {
        Edit *edit = find(edits, job->number);

        if (!edit) {
                (void) edit_job_free(job);
                return;
        }
        edit->job = job;
        edit->phase = PHASE_JUDGED;
}

void edits_answered(Edits *edits, uint64_t number, const ChangeAnswer *answer) {
        Edit *edit = find(edits, number);

        if (!edit)
                return;
        (void) change_answer_free(edit->job->answer);
        edit->job->answer = change_answer_copy(answer);
        edit->phase = answer->outcome == CHANGE_CONFLICT ? PHASE_OVERTAKEN : PHASE_READY;
}

static EditsWant give_out(Edits *edits, Edit *edit, const Value *value, bool has_leader) {
        EditJob *job = TAKE_PTR(edit->job);

        step_done(&job->step);
        (void) value_unref(job->value);
        job->value = value_ref((Value *) value);
        job->has_leader = has_leader || edit->check_only; /* a preview needs no quorum */
        job->seed = uuid_seed(&edits->seed);
        edit->phase = PHASE_JUDGING;
        return (EditsWant){ .kind = EDITS_JUDGE, .number = edit->number, .job = job };
}

static EditsWant finish(Edits *edits, Edit *edit, ChangeOutcome outcome, char *text) {
        EditResult *result = g_new0(EditResult, 1);
        EditsWant want = { .kind = EDITS_DONE, .number = edit->number, .result = result };
        EditJob *job = edit->job;

        result->outcome = outcome;
        result->text = text;
        if (outcome != CHANGE_DONE && job->source != EDIT_SENT)
                result->edited = TAKE_PTR(job->text);
        if (edit->check_only && outcome == CHANGE_DONE)
                result->differences = TAKE_PTR(job->step.list);
        if (outcome == CHANGE_DONE)
                result->warnings = TAKE_PTR(job->warnings);
        g_ptr_array_remove(edits->list, edit);
        return want;
}

/* A client must explicitly allow removing or changing a peer. Returns an error that the caller frees, or
 * NULL. */
static char *find_unasked(const Edit *edit, const Step *step) {
        if (edit->job->source != EDIT_SENT)
                return NULL;
        if (step->removed_peer && g_strcmp0(step->removed_peer, edit->remove_node) != 0)
                return g_strdup_printf("The configuration leaves out peer %s. Run \"quctl node remove %s\", "
                                       "or set the option remove_node.",
                                step->removed_peer, step->removed_peer);
        for (unsigned i = 0; step->list && !edit->change_peers && i < step->list->len; i++) {
                const Difference *difference = g_ptr_array_index(step->list, i);

                if (difference->kind != DIFFERENCE_REMOVED &&
                                strcmp(difference_noun(difference), peer_type.name) == 0)
                        return g_strdup_printf("The configuration changes peer %s. Run \"quctl node edit\", "
                                               "or set the option change_peers.",
                                        difference->name);
        }
        return NULL;
}

/* A client asks its user, and reports what was done, from the preview. */
static bool is_unexpected(const Edit *edit, const Step *step) {
        const bool has_committed = edit->job->answer && edit->job->answer->outcome == CHANGE_DONE;
        uint64_t sum = 0;

        if (edit->expected == 0 || has_committed)
                return false;
        FOREACH (const Difference, difference, step->list)
                sum += difference_hash(difference);
        return sum != edit->expected;
}

static EditsWant act(Edits *edits, Edit *edit, usec_t now) {
        Step *step = &edit->job->step;
        char *unasked;
        EditsWant want;

        if (step->kind == STEP_REJECT)
                return finish(edits, edit, step->outcome, TAKE_PTR(step->reason));
        if (is_unexpected(edit, step))
                return finish(edits, edit, CHANGE_CONFLICT,
                                g_strdup("Another change has altered the plan. Nothing was changed."));
        if (step->kind == STEP_DONE || edit->check_only)
                return finish(edits, edit, CHANGE_DONE, NULL);
        unasked = find_unasked(edit, step);
        if (unasked)
                return finish(edits, edit, CHANGE_REFUSED, unasked);

        want = (EditsWant){ .kind = EDITS_PROPOSE,
                .number = edit->number,
                .change = TAKE_PTR(step->change),
                .differences = TAKE_PTR(step->differences),
                .deadline = edit->source == EDIT_SENT ? edit->began + SENT_DEADLINE_USEC
                                                      : now + FILE_DEADLINE_USEC };
        want.change->cause = g_strdup(edit->cause);
        want.change->user = g_strdup(edit->user);
        edit->phase = PHASE_PROPOSED;
        return want;
}

static bool has_turn(const Edits *edits, const Edit *edit) {
        const unsigned at_once = edit->check_only ? PREVIEWS_AT_ONCE : 1;
        unsigned n_before = 0;

        if (edit->source != EDIT_SENT)
                return true;
        FOREACH (const Edit, other, edits->list) {
                if (other == edit || n_before == at_once)
                        break;
                n_before += other->source == EDIT_SENT && other->check_only == edit->check_only;
        }
        return n_before < at_once;
}

static bool has_newer_version(const Edit *edit, const Value *value) {
        return value_meta(value)->version != value_meta(edit->job->value)->version;
}

/* Ends a wait of the edit, if its time has come. Returns why the edit has failed instead, or NULL. */
static const char *advance(const Edits *edits, Edit *edit, const Value *value, bool has_leader, usec_t now) {
        if (edit->phase == PHASE_OVERTAKEN) {
                if (now >= edit->began + RETRIES_USEC)
                        return "Other changes kept coming first. Nothing was changed. Try again when there "
                               "are fewer.";
                edit->phase = PHASE_BEHIND;
                edit->patience = now + CATCH_UP_USEC;
        }
        if (edit->phase == PHASE_BEHIND && (has_newer_version(edit, value) || now >= edit->patience))
                edit->phase = PHASE_READY;

        if (edit->phase == PHASE_QUEUED && now >= edit->patience)
                return "Earlier configurations have kept this node busy for a minute. Nothing was changed. "
                       "Try again later.";
        if ((edit->phase == PHASE_QUEUED && has_turn(edits, edit)) ||
                        (edit->phase == PHASE_WAITING && (has_leader || now >= edit->patience))) {
                edit->phase = PHASE_READY;
                edit->began = now;
        }
        return NULL;
}

EditsWant edits_next(Edits *edits, const Value *value, bool has_leader, usec_t now) {
        FOREACH (Edit, edit, edits->list) {
                const char *failure = advance(edits, edit, value, has_leader, now);

                if (failure)
                        return finish(edits, edit, CHANGE_REFUSED, g_strdup(failure));
                if (edit->phase == PHASE_JUDGED)
                        return act(edits, edit, now);
                if (edit->phase == PHASE_READY)
                        return give_out(edits, edit, value, has_leader);
        }
        return (EditsWant){ EDITS_NOTHING };
}

usec_t edits_deadline(const Edits *edits) {
        usec_t deadline = USEC_INFINITY;

        for (unsigned i = 0; i < edits->list->len; i++) {
                const Edit *edit = g_ptr_array_index(edits->list, i);

                if (edit->phase == PHASE_WAITING || edit->phase == PHASE_QUEUED ||
                                edit->phase == PHASE_BEHIND)
                        deadline = MIN(deadline, edit->patience);
        }
        return deadline;
}

size_t edits_bytes(const Edits *edits) {
        size_t bytes = 0;

        FOREACH (const Edit, edit, edits->list)
                bytes += MAX(edit->size, EDIT_MIN_BYTES);
        return bytes;
}
