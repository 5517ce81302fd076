/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "wording/sample.h"

#include <assert.h>
#include <string.h>

#include "base/limits.h"
#include "former/reasons.h"
#include "model/item-note.h"
#include "model/kinds.h"
#include "model/reason.h"
#include "wire/codec.h"
#include "wording/texts.h"
#include "wording/wording.h"

enum { SAMPLE_NODES = 3 };

char *sample_detail(CheckKind kind, NoticeEvent event) {
        const bool is_good_news = event == NOTICE_RECOVERED || event == NOTICE_UP || event == NOTICE_STABLE;

        assert((size_t) kind < _CHECK_KIND_MAX);

        return g_strconcat(event == NOTICE_UNSTABLE ? "12 of the last 40 probes failed: " : "",
                        is_good_news ? check_kinds[kind].example.up : check_kinds[kind].example.down, NULL);
}

/* For the kinds whose example has other words in a default text. */
static void explain_sample(Transition *transition) {
        if (transition->check->type == CHECK_BEAT)
                (void) reasons_add(&transition->reasons,
                                &(Reason){ .kind = REASON_JOB_LATE, .limit = 25 * USEC_PER_HOUR });
        else if (transition->check->type == CHECK_NODE)
                (void) reasons_add(&transition->reasons, &(Reason){ .kind = REASON_NODE_SILENT });
}

Transition *sample_transition(CheckKind kind, NoticeEvent event, const char *node_id, usec_t when) {
        bool is_up = event == NOTICE_RECOVERED || event == NOTICE_UP || event == NOTICE_EXPIRING ||
                     event == NOTICE_RENEWED || notice_event_is_about_stability(event);
        Transition *transition = transition_new();

        assert((size_t) kind < _CHECK_KIND_MAX);

        transition->check = check_new();
        transition->check->id = g_strdup("00000000-0000-4000-8000-000000000000");
        transition->check->name = g_strdup(check_kinds[kind].example.name);
        transition->check->type = kind;
        transition->check->target = g_strdup(check_kinds[kind].example.target);
        transition->from = !is_up ? CHECK_UP : event == NOTICE_UP ? CHECK_UNKNOWN : CHECK_DOWN;
        transition->to = is_up ? CHECK_UP : CHECK_DOWN;
        transition->number = 1;
        transition->total = SAMPLE_NODES;
        transition->ok = is_up ? SAMPLE_NODES : 0;
        transition->not_ok = is_up ? 0 : SAMPLE_NODES;
        transition->detail = g_strdup(is_up ? "" : check_kinds[kind].example.down);
        if (!is_up)
                explain_sample(transition);
        transition->node_id = g_strdup(node_id);
        transition->when = when;
        return transition;
}

Notice *sample_notice(Transition *transition_consumed, NoticeEvent event, const char *id) {
        Notice *notice = notice_new();

        notice->id = g_strdup(id);
        (void) notice_add_item(notice, event, transition_consumed);
        notice->created = transition_consumed->when;
        return notice;
}

Notice *sample_event(CheckKind kind, NoticeEvent event, const char *node_id, usec_t when) {
        Notice *notice = sample_notice(sample_transition(kind, event, node_id, when), event, "sample");
        NoticeItem *item = notice->items->pdata[0];

        notice->alert_name = g_strdup("ops");
        if (event != NOTICE_DOWN)
                item->since = usec_sub(
                                when, event == NOTICE_REMINDER ? 4 * USEC_PER_HOUR : 12 * USEC_PER_MINUTE);
        if (event == NOTICE_ACKNOWLEDGED) {
                item->by = g_strdup("ann");
                item->reason = g_strdup("rebooting the host");
                item->until = when + 12 * USEC_PER_HOUR;
        } else if (event == NOTICE_EXPIRING || event == NOTICE_RENEWED)
                item->until = when + (event == NOTICE_EXPIRING ? 14 : 90) * USEC_PER_DAY;
        else if (event == NOTICE_UNSTABLE) {
                g_autofree char *detail = sample_detail(kind, event);

                transition_set_text(item->transition, detail, LEVEL_OWN);
                item_note_add_with(item, NOTED_CONFIRMED_BY, &(ItemNote){ .subject = "alpha, bravo" });
        }
        return notice;
}

MessageContext *sample_context(void) {
        _cleanup_(notice_freep) Notice *notice = sample_event(CHECK_HTTP, NOTICE_DOWN, "", USEC_PER_DAY);

        return texts_render(&(Message){ .notice = notice }, &(TextOptions){});
}

/* ---- from a file ---- */

typedef struct SampleCheck {
        char *id, *name;
        CheckKind type;
        char *target;
        usec_t interval, timeout;
        uint64_t expect_status;
        char *body_match, *description;
        char **alert_ids, **suppress_alert_ids, **tags;
} SampleCheck;

static const Field sample_check_fields[] = {
        FIELD_AS("ID", SampleCheck, id, FIELD_STRING, .max = TEMPLATE_MAX_BYTES),
        FIELD_AS("Name", SampleCheck, name, FIELD_STRING, .max = TEMPLATE_MAX_BYTES),
        FIELD_AS("Type", SampleCheck, type, FIELD_ENUM, .names = &check_kind_table),
        FIELD_AS("Target", SampleCheck, target, FIELD_STRING, .max = TEMPLATE_MAX_BYTES),
        FIELD_AS("Interval", SampleCheck, interval, FIELD_DURATION),
        FIELD_AS("Timeout", SampleCheck, timeout, FIELD_DURATION),
        FIELD_AS("ExpectStatus", SampleCheck, expect_status, FIELD_UINT),
        FIELD_AS("BodyMatch", SampleCheck, body_match, FIELD_STRING, .max = TEMPLATE_MAX_BYTES),
        FIELD_AS("AlertIDs", SampleCheck, alert_ids, FIELD_STRV),
        FIELD_AS("SuppressAlertIDs", SampleCheck, suppress_alert_ids, FIELD_STRV),
        FIELD_AS("Tags", SampleCheck, tags, FIELD_STRV),
        FIELD_AS("Description", SampleCheck, description, FIELD_STRING, .max = DESCRIPTION_MAX_BYTES,
                        .flags = FIELD_TEXT),
};
static const ObjectType sample_check_type = OBJECT_TYPE(SampleCheck, "Check", sample_check_fields);

typedef struct SampleSnapshot {
        uint64_t reports, ok_count, not_ok;
        char *detail;
} SampleSnapshot;

static const Field sample_snapshot_fields[] = {
        FIELD_AS("Reports", SampleSnapshot, reports, FIELD_UINT),
        FIELD_AS("OKCount", SampleSnapshot, ok_count, FIELD_UINT),
        FIELD_AS("NotOK", SampleSnapshot, not_ok, FIELD_UINT),
        FIELD_AS("Detail", SampleSnapshot, detail, FIELD_STRING, .max = TEMPLATE_MAX_BYTES),
};
static const ObjectType sample_snapshot_type =
                OBJECT_TYPE(SampleSnapshot, "Snapshot", sample_snapshot_fields);

typedef struct Sample {
        SampleCheck *check;
        CheckState from, to;
        char *verb;
        SampleSnapshot *snapshot;
        char *node_id;
        usec_t since, when, until;
        char *event, *incident, *alert, *node, *by, *reason, *note;
        GPtrArray *gathered;
} Sample;

static const ObjectType sample_type;

static const Field sample_fields[] = {
        FIELD_AS("Check", Sample, check, FIELD_OBJECT, .object = &sample_check_type),
        FIELD_AS("From", Sample, from, FIELD_ENUM, .names = &check_state_table),
        FIELD_AS("To", Sample, to, FIELD_ENUM, .names = &check_state_table),
        FIELD_AS("Verb", Sample, verb, FIELD_STRING, .max = TEMPLATE_MAX_BYTES),
        FIELD_AS("Snapshot", Sample, snapshot, FIELD_OBJECT, .object = &sample_snapshot_type),
        FIELD_AS("NodeID", Sample, node_id, FIELD_STRING, .max = TEMPLATE_MAX_BYTES),
        FIELD_AS("When", Sample, when, FIELD_TIME),
        FIELD_AS("Since", Sample, since, FIELD_TIME),
        FIELD_AS("Until", Sample, until, FIELD_TIME),
        FIELD_AS("Event", Sample, event, FIELD_STRING, .max = TEMPLATE_MAX_BYTES),
        FIELD_AS("Incident", Sample, incident, FIELD_STRING, .max = TEMPLATE_MAX_BYTES),
        FIELD_AS("Alert", Sample, alert, FIELD_STRING, .max = TEMPLATE_MAX_BYTES),
        FIELD_AS("Node", Sample, node, FIELD_STRING, .max = TEMPLATE_MAX_BYTES),
        FIELD_AS("By", Sample, by, FIELD_STRING, .max = TEMPLATE_MAX_BYTES),
        FIELD_AS("Reason", Sample, reason, FIELD_STRING, .max = TEMPLATE_MAX_BYTES),
        FIELD_AS("Note", Sample, note, FIELD_STRING, .max = TEMPLATE_MAX_BYTES),
        FIELD_AS("Gathered", Sample, gathered, FIELD_LIST, .object = &sample_type),
};
static const ObjectType sample_type = OBJECT_TYPE(Sample, "data", sample_fields);

static Check *to_check(SampleCheck *sample) {
        Check *check = check_new();

        if (!sample)
                return check;
        check->id = TAKE_PTR(sample->id);
        check->name = TAKE_PTR(sample->name);
        check->type = sample->type;
        check->target = TAKE_PTR(sample->target);
        check->interval = sample->interval;
        check->timeout = sample->timeout;
        if (sample->expect_status > 0)
                check->expect_status = g_strdup_printf("%" G_GUINT64_FORMAT, sample->expect_status);
        check->body_match = TAKE_PTR(sample->body_match);
        check->description = TAKE_PTR(sample->description);
        check->tags = TAKE_PTR(sample->tags);
        check->alert_ids = TAKE_PTR(sample->alert_ids);
        check->suppress_alert_ids = TAKE_PTR(sample->suppress_alert_ids);
        return check;
}

static Transition *to_transition(Sample *sample) {
        Transition *transition = transition_new();

        transition->check = to_check(sample->check);
        transition->from = sample->from;
        transition->to = sample->to;
        transition->node_id = TAKE_PTR(sample->node_id);
        transition->node_name = TAKE_PTR(sample->node);
        transition->when = sample->when;
        if (sample->snapshot) {
                transition->ok = sample->snapshot->ok_count;
                transition->not_ok = sample->snapshot->not_ok;
                transition->total = transition->ok + transition->not_ok;
                transition->detail = TAKE_PTR(sample->snapshot->detail);
        }
        return transition;
}

static NoticeEvent event_of(const Sample *sample) {
        int event = notice_event_from_verb(g_strcmp0(sample->event, "test") == 0 ? "test" : sample->verb ?: sample->event);

        if (event >= 0)
                return (NoticeEvent) event;
        if (sample->to == CHECK_UP)
                return sample->from == CHECK_DOWN ? NOTICE_RECOVERED : NOTICE_UP;
        return NOTICE_DOWN;
}

static void add_item(Notice *notice, Sample *sample, int event) {
        NoticeItem *item = notice_add_item(
                        notice, event >= 0 ? (NoticeEvent) event : event_of(sample), to_transition(sample));

        g_free(item->incident);
        item->incident = TAKE_PTR(sample->incident);
        item->since = sample->since;
        item->until = sample->until;
        item->by = TAKE_PTR(sample->by);
        item->reason = TAKE_PTR(sample->reason);
        item->note = TAKE_PTR(sample->note);
}

int sample_notice_from_json(const char *text, size_t n, int event, Notice **ret, char **reterr_text) {
        void *decoded = NULL;
        Sample *sample;
        int r;

        assert(text);
        assert(ret);

        r = codec_decode(&sample_type, text, n, &decoded, reterr_text);
        if (r < 0)
                return r;
        sample = decoded;
        *ret = notice_copy(
                        &(Notice){ .id = "sample", .alert_name = sample->alert, .created = sample->when });
        for (unsigned i = 0; sample->gathered && i < sample->gathered->len; i++)
                add_item(*ret, sample->gathered->pdata[i], event);
        if (!(*ret)->items)
                add_item(*ret, sample, event);
        former_reasons_read(&notice_type, *ret); /* the variables of a template have only sentences */
        (void) object_free(&sample_type, sample);
        return 0;
}
