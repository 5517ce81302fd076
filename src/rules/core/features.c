/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Which features the members lack, and the refusal of a change until all members have the level of its
 * fields (Field.gate). An older master would store such a change unchecked, so the node that submits it
 * applies the rule. */

#include <string.h>

#include "base/uuid.h"
#include "core/state.h"
#include "model/kinds.h"
#include "wire/codec.h"
#include "wire/scan.h"

static const uint64_t feature_levels[_FEATURE_MAX] = {
        [FEATURE_CORRECTED_PRESETS] = LEVEL_THIRD_RELEASE,
        [FEATURE_PROBES] = LEVEL_THIRD_RELEASE,
        [FEATURE_NOTE_PARTS] = LEVEL_NINTH_RELEASE,
        [FEATURE_KEEPS_STATE] = LEVEL_FOURTH_RELEASE,
        [FEATURE_ALERT_SETTINGS] = LEVEL_FOURTH_RELEASE,
        [FEATURE_ACCOUNTS] = LEVEL_FIFTH_RELEASE,
        [FEATURE_UNSTABLE] = LEVEL_SIXTH_RELEASE,
        [FEATURE_FAILED_TESTS] = LEVEL_SIXTH_RELEASE,
        [FEATURE_PAGE_AT_ROOT] = LEVEL_SIXTH_RELEASE,
        [FEATURE_ONLY_BY_NAME] = LEVEL_SEVENTH_RELEASE,
        [FEATURE_REASONS] = LEVEL_SEVENTH_RELEASE,
        [FEATURE_PATIENT_ROUNDS] = LEVEL_SEVENTH_RELEASE,
        [FEATURE_REPORTS] = LEVEL_SEVENTH_RELEASE,
        [FEATURE_GUARD] = LEVEL_SEVENTH_RELEASE,
        [FEATURE_RECEIVERS] = LEVEL_SEVENTH_RELEASE,
        [FEATURE_NEW_FACTS] = LEVEL_EIGHTH_RELEASE,
        [FEATURE_WORSE] = LEVEL_NINTH_RELEASE,
        [FEATURE_VANTAGE] = LEVEL_TWELFTH_RELEASE,
};

static bool is_below(const Core *core, const char *node_id, uint64_t needed, bool with_unknown) {
        const uint64_t level = levels_get(core, node_id);

        return level == LEVEL_NONE ? with_unknown : level < needed;
}

static const Peer *find_member_below(const Core *core, uint64_t level, bool with_unknown) {
        size_t n;
        Record *const *peers = value_slice(core->value, RECORD_PEER, &n);

        for (size_t i = 0; i < n; i++)
                if (is_below(core, peers[i]->id, level, with_unknown))
                        return peers[i]->object;
        return NULL;
}

bool feature_is_lacked_by(const Core *core, Feature feature, const char *node_id) {
        return is_below(core, node_id, feature_levels[feature], /* with_unknown= */ false);
}

bool feature_is_lacked(const Core *core, Feature feature) {
        /* The first new fact locks out early releases, and a member that was never connected may run one. */
        const bool with_unknown = feature == FEATURE_NEW_FACTS && !value_has_new_facts(core->value);

        return find_member_below(core, feature_levels[feature], with_unknown);
}

static const char *name_of_member_without(const Core *core, Feature feature) {
        const Peer *peer = core->value ? find_member_below(core, feature_levels[feature],
                                                         /* with_unknown= */ false)
                                       : NULL;

        return peer ? peer_name(peer) : NULL;
}

const char *core_older_sender(const Core *core) {
        return name_of_member_without(core, FEATURE_ALERT_SETTINGS);
}

const char *core_older_reporter(const Core *core) {
        return name_of_member_without(core, FEATURE_REPORTS);
}

const char *core_older_page_server(const Core *core) {
        return name_of_member_without(core, FEATURE_PAGE_AT_ROOT);
}

const char *core_older_root_server(const Core *core) {
        return name_of_member_without(core, FEATURE_ONLY_BY_NAME);
}

const char *core_older_receiver(const Core *core) {
        return name_of_member_without(core, FEATURE_NEW_FACTS);
}

GHashTable *core_older_probers(const Core *core) {
        const uint64_t needed = check_kinds_highest_level();
        Record *const *peers;
        GHashTable *levels;
        size_t n;

        if (!core->value || !find_member_below(core, needed, /* with_unknown= */ false))
                return NULL;
        levels = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
        peers = value_slice(core->value, RECORD_PEER, &n);
        for (size_t i = 0; i < n; i++)
                if (is_below(core, peers[i]->id, needed, /* with_unknown= */ false))
                        g_hash_table_insert(levels, g_strdup(peers[i]->id),
                                        GSIZE_TO_POINTER(levels_get(core, peers[i]->id)));
        return levels;
}

const char *core_unmeasuring_master(const Core *core) {
        const char *master = consensus_leader(core->consensus);

        return feature_is_lacked_by(core, FEATURE_VANTAGE, master) ? value_node_name(core->value, master)
                                                                   : NULL;
}

const FailedTest *core_failed_test(const Core *core, const char *alert_id) {
        if (feature_is_lacked_by(core, FEATURE_FAILED_TESTS, consensus_leader(core->consensus)))
                return NULL;
        return value_object(core->value, RECORD_FAILED_TEST, alert_id);
}

static char *any_id(void *seed) {
        return uuid_new(seed);
}

/* Adds the keys of a JSON value, at any depth. The scanner limits the depth. */
static bool collect_keys(Scan *scan, GHashTable *keys) {
        const char bracket = scan_peek(scan);
        bool first = true;
        ScanText key;
        int r;

        if (bracket != '{' && bracket != '[')
                return scan_skip(scan) >= 0;
        if (scan_enter(scan, bracket) < 0)
                return false;
        while ((r = scan_next(scan, bracket == '{' ? '}' : ']', &first)) > 0) {
                if (bracket == '{') {
                        if (scan_name(scan, &key) < 0)
                                return false;
                        g_hash_table_add(keys, scan_text_value(&key, /* ret_size= */ NULL));
                }
                if (!collect_keys(scan, keys))
                        return false;
        }
        return r == 0;
}

/* Of malformed JSON, the keys before the mistake. */
static GHashTable *keys_of(const char *body) {
        GHashTable *keys = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
        _cleanup_(scan_done) Scan scan = {};

        if (scan_init(&scan, body, strlen(body)) >= 0)
                (void) collect_keys(&scan, keys);
        return keys;
}

/* A field that the change names, and a member that lacks its level. */
typedef struct ClosedGate {
        const ObjectType *type;
        const Field *field;
        const FieldGate *rule;
        const Peer *peer;
} ClosedGate;

static void add_closed_gates(const Core *core, const ObjectType *type, GHashTable *keys, GArray *gates) {
        for (const Field *field = type->fields; field < type->fields + type->n_fields; field++) {
                if (field->gate.level == LEVEL_NONE || !g_hash_table_contains(keys, field->name))
                        continue;
                for (const FieldGate *rule = &field->gate; rule; rule = rule->next) {
                        const Peer *peer = find_member_below(core, rule->level, /* with_unknown= */ true);

                        if (peer)
                                g_array_append_val(gates, ((ClosedGate){ type, field, rule, peer }));
                }
        }
}

static GArray *find_closed_gates(const Core *core, const Change *change) {
        GArray *gates = g_array_new(/* zero_terminated= */ false, /* clear_= */ false, sizeof(ClosedGate));
        g_autoptr(GHashTable) keys = NULL;

        if (!change->body || !find_member_below(core, LEVEL_OWN, /* with_unknown= */ true))
                return gates;
        keys = keys_of(change->body);
        if (change->kind == CHANGE_HISTORY)
                add_closed_gates(core, &history_change_type, keys, gates);
        for (RecordKind kind = 0; kind < RECORD_NEWER; kind++)
                add_closed_gates(core, record_object_type(kind), keys, gates);
        return gates;
}

static bool needs_level(const ClosedGate *gate, const void *object, const void *before) {
        if (object_field_is_empty(gate->field, object))
                return false;
        if (gate->rule->applies)
                return gate->rule->applies(object, before);
        return !before || !object_field_equal(gate->field, before, object);
}

static bool is_brought(const ClosedGate *gate, const Value *value, const Delta *delta) {
        if (gate->type == &history_change_type) /* a request, which is not stored */
                return !delta_is_empty(delta);
        FOREACH (const DeltaOp, op, delta->ops) {
                if (!op->record || record_object_type(op->kind) != gate->type)
                        continue;
                if (needs_level(gate, op->record->object, value_object(value, op->kind, op->id)))
                        return true;
        }
        return false;
}

static const FieldGate edit_checks_gate = {
        .level = LEVEL_ELEVENTH_RELEASE,
        .what = "Many checks can be changed at once",
        .instead = "Until then, change one check after the other.",
};

static ChangeAnswer *refuse(
                const Core *core, const Change *change, const FieldGate *gate, const Peer *peer) {
        ChangeAnswer *answer = change_answer_new();

        answer->id = g_strdup(change->id);
        answer->outcome = CHANGE_REFUSED;
        answer->version = value_meta(core->value)->version;
        answer->text = g_strdup_printf("%s only if every node supports it. Node %s %s%s%s", gate->what,
                        peer_name(peer),
                        levels_get(core, peer->node_id) == LEVEL_NONE
                                        ? "has not been connected to this node yet. Start or remove it."
                                        : "runs an older version. Upgrade or remove it.",
                        gate->instead ? " " : "", gate->instead ?: "");
        return answer;
}

/* The level of the kind of the check that the change adds or edits. LEVEL_NONE: it has no such check. */
static uint64_t level_of_changed_check(const Value *value, const Change *change) {
        _cleanup_(check_freep) Check *added = check_new();
        const Check *edited;

        if (!change->body || g_strcmp0(change->object_kind, check_type.name) != 0)
                return LEVEL_NONE;
        if (change->kind == CHANGE_EDIT) {
                edited = value_check(value, change->target ?: "");
                return edited ? check_kinds[edited->type].level : LEVEL_NONE;
        }
        (void) codec_update(&check_type, change->body, strlen(change->body), added, /* ret_named= */ NULL,
                        /* reterr_text= */ NULL);
        return change->kind == CHANGE_ADD ? check_kinds[added->type].level : LEVEL_NONE;
}

/* An older master cannot validate a type that it does not know. It would store any target of an edit, even
 * an invalid connection string with its password. A valid change has Change.planned instead. */
static bool needs_own_validation(const Core *core, const Change *change) {
        if (change->planned || !core->value ||
                        !find_member_below(core, check_kinds_highest_level(), /* with_unknown= */ false))
                return false;
        return find_member_below(
                        core, level_of_changed_check(core->value, change), /* with_unknown= */ false);
}

ChangeAnswer *features_refusal(const Core *core, const Change *change) {
        _cleanup_(change_answer_freep) ChangeAnswer *planned = NULL;
        _cleanup_(delta_freep) Delta *delta = NULL;
        g_autoptr(GArray) gates = NULL;
        uint64_t seed = 0;

        if (change->kind == CHANGE_EDIT_CHECKS) {
                /* If a member that was never connected is an older master, it refuses this kind itself. */
                const Peer *older =
                                find_member_below(core, edit_checks_gate.level, /* with_unknown= */ false);

                return older ? refuse(core, change, &edit_checks_gate, older) : NULL;
        }

        gates = find_closed_gates(core, change);
        /* Planning is slow, and this node's value may be stale. So only the master judges other changes. */
        if (gates->len == 0 && !needs_own_validation(core, change))
                return NULL;

        change_plan(core->value, change, change->asked_at, change->origin, any_id, &seed, &delta, &planned);
        if (planned->outcome == CHANGE_INVALID) /* an older master might not see the mistake */
                return TAKE_PTR(planned);
        for (unsigned i = 0; delta && i < gates->len; i++) {
                const ClosedGate *gate = &g_array_index(gates, ClosedGate, i);

                if (is_brought(gate, core->value, delta))
                        return refuse(core, change, gate->rule, gate->peer);
        }
        return NULL;
}
