/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/reason.h"

#include <assert.h>
#include <string.h>

#include "base/limits.h"
#include "base/text.h"

static_assert(REASON_LIST_MAX >= PEERS_MAX + 8, "a summary has room for all voters");

DEFINE_STRTAB(fault, Fault, "unknown", "target", "node", "settings", "service");
static_assert(G_N_ELEMENTS(fault_names) == _FAULT_MAX, "each fault has a name");

#define KIND_ROW(kind, name, fault) [kind] = { name, fault },
static const struct {
        const char *name;
        Fault fault;
} kinds[] = { REASON_KINDS(KIND_ROW) };
DEFINE_STRTAB_OF(reason_kind, ReasonKind, kinds);

/* Clients get the sentence in `text`, so they need no internal field. */
static const Field reason_fields[] = {
        FIELD(Reason, kind, FIELD_ENUM, .names = &reason_kind_table, .newer = offsetof(Reason, newer_kind),
                        .flags = FIELD_ANY_NAME),
        FIELD(Reason, fault, FIELD_ENUM, .names = &fault_table, .newer = offsetof(Reason, newer_fault),
                        .flags = FIELD_ANY_NAME),
        FIELD(Reason, text, FIELD_STRING),
        FIELD(Reason, addition, FIELD_STRING, .flags = FIELD_INTERNAL),
        FIELD(Reason, quote, FIELD_STRING, .flags = FIELD_INTERNAL),
        FIELD(Reason, hint, FIELD_STRING, .flags = FIELD_INTERNAL),
        FIELD(Reason, status, FIELD_UINT),
        FIELD(Reason, limit, FIELD_USEC, .flags = FIELD_INTERNAL),
        FIELD(Reason, subject, FIELD_STRING),
        FIELD(Reason, field, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(Reason, up, FIELD_UINT, .flags = FIELD_INTERNAL),
        FIELD(Reason, down, FIELD_UINT, .flags = FIELD_INTERNAL),
        FIELD(Reason, body_age, FIELD_STRING, .flags = FIELD_INTERNAL),
        FIELD(Reason, quotes_body, FIELD_BOOL, .flags = FIELD_INTERNAL),
        FIELD(Reason, last_beat, FIELD_USEC, .flags = FIELD_INTERNAL),
        FIELD(Reason, lacks_first_beat, FIELD_BOOL, .flags = FIELD_INTERNAL),
        FIELD(Reason, abstains, FIELD_BOOL),
        FIELD(Reason, votes, FIELD_UINT),
};
const ObjectType reason_type = OBJECT_TYPE(Reason, "reason", reason_fields);

Fault reason_fault(const Reason *reason) {
        assert(reason->kind < _REASON_KIND_MAX);
        return reason->fault != FAULT_UNKNOWN ? reason->fault : kinds[reason->kind].fault;
}

bool reason_measures_time(const Reason *reason) {
        if (!reason)
                return false;
        return reason->kind == REASON_TOO_SLOW ||
               (reason->kind == REASON_WRONG_ANSWER && g_strcmp0(reason->subject, REASON_SUBJECT_RTT) == 0);
}

/* The text after a time such as "0.012 second" or "80ms", or the whole text if it begins with none. */
static const char *skip_time(const char *text) {
        static const char *const units[] = { "ms", "s", "sec", "secs", "second", "seconds" };
        const char *unit = text + strspn(text, "0123456789.");

        if (!g_ascii_isdigit(*text))
                return text;
        if (*unit == ' ')
                unit++;
        for (size_t i = 0; i < G_N_ELEMENTS(units); i++)
                if (g_str_has_prefix(unit, units[i]) && !g_ascii_isalpha(unit[strlen(units[i])]))
                        return unit + strlen(units[i]);
        return text;
}

/* Many plug-ins print their response time, whatever has failed. */
static bool plugins_say_the_same(const Reason *a, const Reason *b) {
        const char *p, *q;

        if (!a || !b || a->kind != REASON_PLUGIN_FAILED || b->kind != REASON_PLUGIN_FAILED)
                return false;
        if (a->status != b->status || !a->quote || !b->quote)
                return false;
        p = skip_time(a->quote);
        q = skip_time(b->quote);
        while (*p && *p == *q) {
                p = skip_time(p + 1);
                q = skip_time(q + 1);
        }
        return *p == *q;
}

/* A vote without a reason counts with the others by its detail. */
typedef enum Progress { PROGRESS_NO_ADDRESS, PROGRESS_SILENCE, PROGRESS_REFUSAL, PROGRESS_ANSWER } Progress;

static Progress progress_of(const Reason *reason) {
        switch (reason ? reason->kind : REASON_OTHER) {
        case REASON_NO_SUCH_HOST:
        case REASON_LOOKUP_FAILED:
                return PROGRESS_NO_ADDRESS;
        case REASON_TIMEOUT:
        case REASON_OTHER: /* such as an unreachable host */
                return PROGRESS_SILENCE;
        case REASON_CONNECTION_REFUSED:
                return PROGRESS_REFUSAL;
        default:
                return PROGRESS_ANSWER;
        }
}

bool reason_says_more(const Reason *reason, const Reason *other) {
        return progress_of(reason) > progress_of(other);
}

bool votes_share_cause(
                const char *detail, const Reason *reason, const char *other_detail, const Reason *other) {
        return g_str_equal(detail ?: "", other_detail ?: "") || plugins_say_the_same(reason, other) ||
               (reason_measures_time(reason) && reason_measures_time(other));
}

bool reason_is_refused_login(const Reason *reason) {
        return reason && (reason->kind == REASON_TOKEN_REFUSED || reason->kind == REASON_LOGIN_REFUSED);
}

bool reason_is_missing_beat(const Reason *reason) {
        return reason &&
               (reason->kind == REASON_JOB_LATE || reason->kind == REASON_SERVER_LATE ||
                               reason->kind == REASON_JOB_UNFINISHED || reason->kind == REASON_JOB_TOO_LONG);
}

bool reason_lacks_network(const Reason *reason) {
        return reason->kind == REASON_NO_INTERNET || reason->kind == REASON_NO_ROUTE ||
               reason->kind == REASON_RESOLVER_FAILS || reason->kind == REASON_RESOLVER_SILENT;
}

static size_t text_size(const char *text, size_t max) {
        size_t size = strlen("\"\"");

        if (strlen(text) > max)
                return G_MAXINT;
        for (const char *p = text; *p; p++)
                size += (uint8_t) *p < ' ' ? strlen("\\u0000") : *p == '"' || *p == '\\' ? 2 : 1;
        return size;
}

static size_t value_size(const Field *field, const Reason *reason) {
        switch (field->type) {
        case FIELD_STRING:
                return text_size(*FIELD_AT(char *const, field, reason), field->max ?: DETAIL_MAX_BYTES);
        case FIELD_ENUM:
                return text_size(object_enum_name(field, reason), NAME_MAX_BYTES);
        default:
                return strlen("9223372036854775807");
        }
}

size_t reason_size(const Reason *reason) {
        uint64_t size = strlen("{}");

        for (const Field *field = reason_fields; field < reason_fields + reason_type.n_fields; field++)
                if (!object_field_is_empty(field, reason))
                        size += strlen(field->name) + strlen("\"\":,") + value_size(field, reason);
        return MIN(size, G_MAXINT);
}

/* ---- lists ---- */

GPtrArray *reasons_new(void) {
        return g_ptr_array_new_full(/* reserved_size= */ 1, reason_free_item);
}

void reasons_clear(GPtrArray **reasons) {
        if (*reasons)
                g_ptr_array_set_free_func(*reasons, reason_free_item);
        g_clear_pointer(reasons, g_ptr_array_unref);
}

GPtrArray *reasons_copy(const GPtrArray *reasons) {
        GPtrArray *copy = NULL;

        FOREACH (const Reason, reason, reasons)
                (void) reasons_add(&copy, reason);
        return copy;
}

size_t reasons_size(const GPtrArray *reasons) {
        uint64_t size = strlen("[]");

        FOREACH (const Reason, reason, reasons)
                size += reason_size(reason) + strlen(",");
        return MIN(size, G_MAXINT);
}

Reason *reasons_add(GPtrArray **reasons, const Reason *reason) {
        Reason *copy = reason_copy(reason);

        assert(reason);

        if (!*reasons)
                *reasons = reasons_new();
        g_ptr_array_add(*reasons, copy);
        return copy;
}

const Reason *reasons_find(const GPtrArray *reasons, ReasonKind kind) {
        FOREACH (const Reason, reason, reasons)
                if (reason->kind == kind)
                        return reason;
        return NULL;
}

static bool is_failing_vote(const Reason *reason) {
        return reason->votes > 0 && !reason->abstains;
}

unsigned reasons_count_failures(const GPtrArray *reasons) {
        unsigned n = 0;

        FOREACH (const Reason, reason, reasons)
                n += is_failing_vote(reason);
        return n;
}

char *reasons_join(const GPtrArray *reasons, reason_word_t word, const void *userdata) {
        g_autoptr(GString) line = g_string_new(NULL);
        bool follows_failure = false;
        const unsigned n_failures = reasons_count_failures(reasons);

        FOREACH (const Reason, reason, reasons) {
                g_autofree char *sentence = word(reason, userdata);

                if (line->len > 0)
                        g_string_append(line, follows_failure && is_failing_vote(reason) ? ", " : "; ");
                follows_failure = is_failing_vote(reason);
                g_string_append(line, follows_failure && !*sentence ? "failed" : sentence);
                if (follows_failure && n_failures > 1)
                        g_string_append_printf(line, " (%" G_GUINT64_FORMAT ")", reason->votes);
        }
        return text_clean(line->str, DETAIL_MAX_BYTES);
}
