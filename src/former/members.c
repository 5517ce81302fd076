/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "former/members.h"

#include <string.h>

#include "base/cron.h"
#include "base/text.h"
#include "model/alert.h"
#include "model/check.h"
#include "model/document.h"

#define HOST_CHARACTERS G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS ".-_:%"

struct FormerMember {
        const ObjectType *type;
        const char *name;
        int (*read)(const FormerMember *member, Decoder *decoder, const Place *place, void *object);
        const char *field;                         /* that has the value today */
        const char *stand_in;                      /* if it is the same for all values */
        char *(*make_stand_in)(const char *value); /* otherwise; the caller frees */
};

/* ---- pairs ---- */

/* Some fields take more values than they did at first. Such a value was stored in a member of its own, and
 * the field got a stand-in that every release accepted:
 *
 *   "target": "b__cher.test:443", "target_wide": "bücher.test:443"
 *
 * If a user edited the field on a node that did not know the member, that node kept the member. So the
 * member counts only beside its own stand-in. */

static char *stand_in_target(const char *target) {
        return g_str_equal(target, ".") ? g_strdup("_") : g_strcanon(g_strdup(target), HOST_CHARACTERS, '_');
}

/* The calendar expression of a cron line. NULL: it is none. */
static char *stand_in_schedule(const char *line) {
        _cleanup_(cron_times_done) CronTimes times = {};
        g_autofree char *message = NULL;

        if (!cron_is_line(line) || cron_translate(line, &times, &message) < 0)
                return NULL;
        return TAKE_PTR(times.expression);
}

static char *field_as_text(const Field *field, const void *object) {
        if (object_field_is_empty(field, object))
                return g_strdup("");
        return field->type == FIELD_STRV ? g_strjoinv("\n", *FIELD_AT(char **const, field, object))
                                         : g_strdup(*FIELD_AT(char *const, field, object));
}

static int read_pair(const FormerMember *member, Decoder *decoder, const Place *place, void *object) {
        const Field *field = object_field(member->type, member->field);
        g_autofree char *found = field_as_text(field, object), *value = NULL, *stand_in = NULL;
        void *carrier = object_new(member->type);
        int r;

        r = decoder_read_value(decoder, field, &(Place){ .parent = place, .name = member->name }, carrier);
        value = field_as_text(field, carrier);
        stand_in = member->make_stand_in ? member->make_stand_in(value) : g_strdup(member->stand_in);
        if (g_strcmp0(stand_in, found) == 0)
                object_copy_field(field, object, carrier);
        (void) object_free(member->type, carrier);
        return r;
}

/* ---- others ---- */

/* An alert with a preset had its later fields nested in one member, apart from the preset's settings. */
static int read_nested(const FormerMember *member, Decoder *decoder, const Place *parent, void *alert) {
        const Place place = { .parent = parent, .name = member->name };
        const size_t mark = decoder->scan.n_names;
        bool first = true;
        ScanText key;
        int r;

        if (scan_peek(&decoder->scan) != '{' || scan_enter(&decoder->scan, '{') < 0)
                return decoder_fail_type(decoder, &place, "a mapping");
        while ((r = scan_next(&decoder->scan, '}', &first)) > 0 && scan_name(&decoder->scan, &key) >= 0) {
                g_autofree char *name = scan_text_value(&key, /* ret_size= */ NULL);
                const Field *field = object_field(member->type, name);

                if (!field || !(field->flags & FIELD_YIELDS))
                        return decoder_fail(decoder, &place, "it has a field that an alert does not have");
                scan_remember(&decoder->scan, &key);
                if (scan_peek(&decoder->scan) == 'n' && scan_literal(&decoder->scan, "null") >= 0)
                        continue;
                object_clear_field(field, alert);
                r = decoder_read_value(
                                decoder, field, &(Place){ .parent = &place, .name = field->name }, alert);
                if (r < 0)
                        return r;
        }
        return r == 0 && scan_forget(&decoder->scan, mark) >= 0 ? 0 : decoder_fail_syntax(decoder, &place);
}

static int drop(const FormerMember *member, Decoder *decoder, const Place *place, void *object) {
        return 0;
}

static const FormerMember members[] = {
        { &check_type, "target_wide", read_pair, "target", .make_stand_in = stand_in_target },
        { &check_type, "dns_record_wide", read_pair, "dns_record", "TXT" },
        { &check_type, "dns_answers_wide", read_pair, "dns_answers", "*" },
        { &check_type, "resolvers_wide", read_pair, "resolvers", "" },
        { &check_type, "json_comparisons_wide", read_pair, "json_comparisons", ". exists" },
        { &check_type, "schedule_cron", read_pair, "schedule", .make_stand_in = stand_in_schedule },
        { &maintenance_type, "schedule_cron", read_pair, "schedule", .make_stand_in = stand_in_schedule },
        { &alert_type, "newer_fields", read_nested },
        { &node_config_type, "join_key", drop }, /* in node.yaml of format 0: a hash of the cluster secret */
};

const FormerMember *former_member_find(const ObjectType *type, const ScanText *name) {
        for (const FormerMember *member = members; member < members + G_N_ELEMENTS(members); member++)
                if (member->type == type && strlen(member->name) == name->size &&
                                memcmp(member->name, name->text, name->size) == 0)
                        return member;
        return NULL;
}

int former_member_read(const FormerMember *member, Decoder *decoder, const Place *place, void *object) {
        const bool is_null = scan_peek(&decoder->scan) == 'n';

        return is_null ? 0 : member->read(member, decoder, place, object);
}
