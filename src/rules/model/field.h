/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Each object type has one table of fields. JSON, YAML, diff, merge, D-Bus, quctl's options, the forms and
 * the manuals all read that table, so a new field is one line.
 *
 * An object is a plain struct. It owns everything it points to. */

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include <glib.h>

#include "base/cleanup.h"
#include "base/list.h"
#include "base/strtab.h"
#include "base/usec.h"
#include "model/level.h"

typedef enum FieldType {
        FIELD_STRING,   /* char *; NULL and "" are both empty */
        FIELD_BOOL,     /* bool */
        FIELD_UINT,     /* uint64_t, at most INT64_MAX */
        FIELD_INT,      /* int64_t */
        FIELD_DURATION, /* usec_t; encoded as a Go duration */
        FIELD_USEC,     /* usec_t, an instant or an age; an integer of microseconds */
        FIELD_TIME,     /* usec_t, CLOCK_REALTIME; RFC 3339 text */
        FIELD_ENUM,     /* int (an enum), its name from field->names */
        FIELD_STRV,     /* char **; NULL and {NULL} are both empty */
        FIELD_OBJECT,   /* pointer to an object of field->object, or NULL */
        FIELD_LIST,     /* GPtrArray * of objects of field->object, or NULL */
        FIELD_JSON      /* char *, one JSON value as text, carried as it is */
} FieldType;

typedef enum FieldFlags {
        FIELD_REQUIRED = 1 << 0,   /* decode fails without it */
        FIELD_SECRET = 1 << 1,     /* never shown: {kept: true} and "***" */
        FIELD_INTERNAL = 1 << 2,   /* stored and replicated, but hidden from users */
        FIELD_KEEP_EMPTY = 1 << 3, /* written even when empty, false or 0 */
        FIELD_FIXED = 1 << 4,      /* cannot be edited after creation (id, type) */
        FIELD_CREDENTIAL = 1 << 5, /* a secret that may be a credential's name: model/credential.h */
        FIELD_NEEDED = 1 << 6,     /* users must set it for a new object */
        FIELD_WORD = 1 << 7,       /* `quctl … add` takes it as an argument, not as an option */
        FIELD_TEXT = 1 << 8,       /* of several lines: forms have a large input, quctl also takes a file */
        FIELD_SHOWN = 1 << 9,      /* internal, but readable with CODEC_SHOWN */
        FIELD_LIVE = 1 << 10,      /* changes all the time, so clients are not notified of changes */
        FIELD_ALERTS = 1 << 11,    /* names or ids of alerts */
        FIELD_NO_PROBE = 1 << 12,  /* of a check: does not affect a probe, so votes survive an edit */
        FIELD_FILE = 1 << 13,      /* the content of a file: quctl takes the file's name, forms omit it */
        FIELD_REPEATED = 1 << 14, /* each use of the option adds an entry or a line, which may have commas */
        FIELD_NUMERIC = 1 << 15,  /* a string that users may also write as a number */
        FIELD_PROXY = 1 << 16,    /* a URL whose login is secret: model/proxy.h */
        FIELD_TERM = 1 << 17,     /* of a message: a term of the consensus, which plausibility.c limits */
        FIELD_SEQ = 1 << 18,      /* likewise, a position within a term */
        FIELD_ZERO_EMPTY = 1 << 26, /* a FIELD_NUMERIC for which 0 means empty */
        FIELD_NODES = 1 << 25,      /* names or IDs of nodes */
        FIELD_SCHEDULE = 1 << 23,   /* a calendar expression or a cron line */
        FIELD_SETTINGS = 1 << 24,   /* a list of Setting, which users see as fields of the object itself */
        FIELD_YIELDS = 1 << 19,   /* of an alert, and younger than presets: a preset's field wins the name */
        FIELD_ANY_NAME = 1 << 20, /* Field.newer also applies between nodes, so a new name needs no level */
        FIELD_TOKEN = 1 << 21,    /* a token of the HTTP API may set it, and read it unless it is secret */
} FieldFlags;

#define FIELDS_MAX 128 /* of one type */

typedef struct ObjectType ObjectType;

typedef struct Field {
        const char *name; /* in YAML, JSON and on the bus */
        FieldType type;
        size_t offset;
        unsigned flags;
        size_t max; /* bytes of a text, elements of a list; 0: DETAIL_MAX_BYTES or 1024 elements */
        const StrTab *names;
        /* An enumeration that clients read, and that a later daemon may extend: the offset of a char * for a
         * name that is unknown here. The value is then `standard`, or 0. */
        size_t newer;
        const ObjectType *object;
        /* For quctl, the forms and the manuals. A field without help has no option. */
        const char *help;
        const char *option;   /* NULL: the name, with dashes */
        const char *alias;    /* a short name that quctl also accepts, as qu does; only without option */
        const char *value;    /* placeholder in help: "DURATION"; NULL for a flag */
        const char *standard; /* the default, as text */
        /* Only these kinds have it: "http tcp". All others: "!beat". NULL: all. A word may also be a trait,
         * such as DIALING_KINDS of model/kinds.h. */
        const char *kinds;
        /* The field that has this option for other kinds, and takes what users enter here for those. */
        const char *twin;
        /* bytes of an entry of a FIELD_STRV, which may then contain tabs; 0: DETAIL_MAX_BYTES */
        size_t entry_max;
        /* The level of the release that added the field, if that is above LEVEL_MIN. Until the cluster has
         * that level, a change that fills the field is refused. So empty must mean the former behaviour. */
        uint64_t since;
        /* Likewise, if only some values are new, such as a name of an enumeration: the level of the object's
         * value, which is not empty. */
        uint64_t (*value_since)(const void *object);
} Field;

struct ObjectType {
        const char *name; /* for messages: "check", "alert" */
        size_t size;
        const Field *fields;
        size_t n_fields;
};

/* The codec reads and writes a member as its FieldType says, so another C type would corrupt the object.
 * This selects by the address, because an array would otherwise pass for a pointer. */
#define FIELD_FITS(member, type)                                                                            \
        _Generic(&(member),                                                                                 \
                        char **: (type) == FIELD_STRING || (type) == FIELD_JSON,                            \
                        const char **: false,                                                               \
                        bool *: (type) == FIELD_BOOL,                                                       \
                        uint64_t *: (type) == FIELD_UINT || (type) == FIELD_DURATION ||                     \
                                        (type) == FIELD_USEC || (type) == FIELD_TIME,                       \
                        int64_t *: (type) == FIELD_INT,                                                     \
                        int *: (type) == FIELD_ENUM,                                                        \
                        unsigned *: (type) == FIELD_ENUM,                                                   \
                        char ***: (type) == FIELD_STRV,                                                     \
                        GPtrArray **: (type) == FIELD_LIST,                                                 \
                        default: (type) == FIELD_OBJECT && FIELD_IS_POINTER(member))
#define FIELD_IS_POINTER(member)                                                                            \
        (__builtin_classify_type(member) == __builtin_classify_type((void *) 0) &&                          \
                        __builtin_types_compatible_p(typeof(member), typeof((void) 0, (member))))
/* offsetof(), if the member fits. The struct lets an expression contain an assertion. */
#define FIELD_OFFSET(struct_type, member, type)                                                             \
        (offsetof(struct_type, member) + 0 * sizeof(struct {                                                \
                static_assert(FIELD_FITS(((struct_type *) nullptr)->member, type),                          \
                                #struct_type "." #member " does not have the C type of " #type);            \
                char unused;                                                                                \
        }))

#define FIELD(struct_type, member, field_type, ...)                                                         \
        FIELD_AS(#member, struct_type, member, field_type, __VA_ARGS__)
/* for a field whose external name differs from the member's */
#define FIELD_AS(outside, struct_type, member, field_type, ...)                                             \
        { .name = (outside),                                                                                \
                .type = (field_type),                                                                       \
                .offset = FIELD_OFFSET(struct_type, member, field_type),                                    \
                __VA_ARGS__ }
#define OBJECT_TYPE(struct_type, outside, table)                                                            \
        {                                                                                                   \
                .name = (outside), .size = sizeof(struct_type), .fields = (table),                          \
                .n_fields = G_N_ELEMENTS(table)                                                             \
        }

/* lifecycle: all zero; free accepts NULL and returns NULL; copy is deep and of NULL is NULL */
void *object_new(const ObjectType *type);
void *object_free(const ObjectType *type, void *object);
void *object_copy(const ObjectType *type, const void *object);
void object_clear_field(const Field *field, void *object);
/* to's field becomes a deep copy of from's */
void object_copy_field(const Field *field, void *to, const void *from);
GPtrArray *object_list_new(const ObjectType *type); /* the owning field frees the elements */

/* questions */
bool field_is_of_kind(const Field *field, const char *kind);         /* kind: of a check or alert, "http" */
const Field *object_field(const ObjectType *type, const char *name); /* NULL: unknown */
const char *object_kind(const ObjectType *type, const void *object); /* its field "type", or NULL */
const char *object_newer_name(const Field *field, const void *object); /* see Field.newer; or NULL */
const char *object_enum_name(const Field *field, const void *object);  /* known or not */
bool object_field_is_empty(const Field *field, const void *object);
/* The first field, at any depth, whose value needs more than this level. The object may be NULL. */
const Field *object_find_newer(const ObjectType *type, const void *object, uint64_t level);
bool object_field_equal(const Field *field, const void *a, const void *b);
bool object_equal(const ObjectType *type, const void *a, const void *b); /* every field; NULL equals NULL */
/* Multi-line fields may contain line breaks and tabs. */
const char *field_allowed_controls(const Field *field);
/* Suggests a field for a mistyped name. NULL if more than a third of the name differs. */
const char *object_nearest_field(const ObjectType *type, const char *name);

/* Placeholder for a secret that keeps its value: `{kept: true}` in YAML and on D-Bus. Validation rejects it,
 * so config/secrets.h must restore the value first. */
#define SECRET_KEPT "\001kept"

/* pointer to the field's value: FIELD_AT(const uint64_t, field, object) */
#define FIELD_AT(value_type, field, base) ((value_type *) (void *) ((char *) (base) + (field)->offset))

/* Makes noun_new(), noun_free(), noun_copy(), noun_equal(), noun_freep() and noun_free_item() over
 * `noun##_type`. */
#define DECLARE_OBJECT(Type, noun)                                                                          \
        extern const ObjectType noun##_type;                                                                \
        __attribute__((unused)) static inline Type *noun##_new(void) {                                      \
                return object_new(&noun##_type);                                                            \
        }                                                                                                   \
        __attribute__((unused)) static inline Type *noun##_free(Type *object) {                             \
                return object_free(&noun##_type, object);                                                   \
        }                                                                                                   \
        __attribute__((unused)) static inline Type *noun##_copy(const Type *object) {                       \
                return object_copy(&noun##_type, object);                                                   \
        }                                                                                                   \
        __attribute__((unused)) static inline bool noun##_equal(const Type *a, const Type *b) {             \
                return object_equal(&noun##_type, a, b);                                                    \
        }                                                                                                   \
        DEFINE_CLEANUP(Type, noun##_free)
