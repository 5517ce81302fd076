/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* MongoDB 3.6 or later: the command isMaster in an OP_MSG. It needs no login, and unlike its newer name
 * "hello", each version has it. The reply is a document of BSON 1.1. Its roles are those of the drivers'
 * specification "Server Discovery and Monitoring". */

#include <string.h>

#include "probes/dialogue.h"

#define HEADER_BYTES 16 /* size, ID, ID of the request, operation */
#define BODY_AT 21      /* after the header, the flags, and the kind of the first section */
#define REQUEST_ID 1
#define OP_MSG 2013
#define ERROR_UNAUTHORIZED 13
#define ERROR_SHUTDOWN_IN_PROGRESS 91

constexpr uint64_t ELECTION_MAX_MSEC = 45000; /* see lacks_primary() */

enum {
        BSON_DOUBLE = 0x01,
        BSON_STRING = 0x02,
        BSON_DOCUMENT = 0x03,
        BSON_ARRAY = 0x04,
        BSON_BINARY = 0x05,
        BSON_OBJECT_ID = 0x07,
        BSON_BOOL = 0x08,
        BSON_DATE = 0x09,
        BSON_NULL = 0x0a,
        BSON_INT32 = 0x10,
        BSON_TIMESTAMP = 0x11,
        BSON_INT64 = 0x12,
        BSON_DECIMAL = 0x13,
        BSON_MAX_KEY = 0x7f,
        BSON_MIN_KEY = 0xff,
};

typedef struct Element {
        uint8_t type;
        const char *name;
        const uint8_t *value;
        size_t size; /* of the value */
} Element;

/* What the reply says at its top level. */
typedef struct Hello {
        bool ok;
        bool is_primary; /* a server without a replica set and the router mongos say so, too */
        bool follows;    /* it is a secondary or an arbiter */
        bool names_set, names_primary;
        bool lacks_replica_set;
        uint64_t now_msec, last_write_msec; /* since 1970; 0: the reply lacks it */
        uint32_t delay_sec;                 /* by which the member stays behind on purpose */
        uint32_t error;
        const char *message; /* of the error, not terminated */
        size_t message_size;
} Hello;

static void mongodb_write(const DialogueRequest *request, GString *out) {
        static const char message[] = "\x37\0\0\0\1\0\0\0\0\0\0\0\xdd\7\0\0" /* the header */
                                      "\0\0\0\0\0"                           /* no flags; the body follows */
                                      "\x22\0\0\0"                           /* its size */
                                      "\x10isMaster\0\1\0\0\0"               /* isMaster: 1 */
                                      "\2$db\0\6\0\0\0admin\0"               /* $db: "admin" */
                                      "\0";

        g_string_append_len(out, message, sizeof(message) - 1);
}

/* ---- BSON ---- */

static uint32_t read_le32(const uint8_t *bytes) {
        uint32_t number;

        memcpy(&number, bytes, sizeof(number));
        return GUINT32_FROM_LE(number);
}

static uint64_t read_le64(const uint8_t *bytes) {
        return read_le32(bytes) | (uint64_t) read_le32(bytes + 4) << 32;
}

/* UINT64_MAX: no reply has such a value. Regular expressions, code and the deprecated types are among
 * those. */
static uint64_t value_size(uint8_t type, const uint8_t *value, size_t available) {
        const uint64_t stated = available >= 4 ? read_le32(value) : 0;

        switch (type) {
        case BSON_NULL:
        case BSON_MIN_KEY:
        case BSON_MAX_KEY:
                return 0;
        case BSON_BOOL:
                return 1;
        case BSON_INT32:
                return 4;
        case BSON_DOUBLE:
        case BSON_DATE:
        case BSON_TIMESTAMP:
        case BSON_INT64:
                return 8;
        case BSON_OBJECT_ID:
                return 12;
        case BSON_DECIMAL:
                return 16;
        case BSON_STRING: /* it states the size of its text and a NUL */
                return stated >= 1 ? 4 + stated : UINT64_MAX;
        case BSON_BINARY: /* it has a subtype */
                return 4 + 1 + stated;
        case BSON_DOCUMENT:
        case BSON_ARRAY: /* they state their whole size */
                return stated >= 5 ? stated : UINT64_MAX;
        default:
                return UINT64_MAX;
        }
}

/* at is before end. false: the element is invalid, or reaches beyond end. */
static bool read_element(const uint8_t *at, const uint8_t *end, Element *ret) {
        const uint8_t *name = at + 1, *name_end = memchr(name, 0, (size_t) (end - name)), *value;
        uint64_t size;

        if (!name_end)
                return false;
        value = name_end + 1;
        size = value_size(*at, value, (size_t) (end - value));
        if (size > (size_t) (end - value))
                return false;
        *ret = (Element){ *at, (const char *) name, value, (size_t) size };
        return true;
}

/* MongoDB sends "ok" as a double, and servers that imitate it use other types. */
static bool is_true(const Element *element) {
        switch (element->type) {
        case BSON_BOOL:
                return *element->value != 0;
        case BSON_INT32:
                return read_le32(element->value) != 0;
        case BSON_INT64:
        case BSON_DOUBLE:
                return read_le64(element->value) != 0;
        default:
                return false;
        }
}

/* ---- the reply ---- */

static bool has_name(const Element *element, const char *name, const char *other_name) {
        return strcmp(element->name, name) == 0 || strcmp(element->name, other_name) == 0;
}

/* 0: the document has no such date */
static uint64_t find_date(const Element *document, const char *name) {
        const uint8_t *at = document->value + 4, *end = document->value + document->size - 1;
        Element element;

        for (; at < end && read_element(at, end, &element); at = element.value + element.size)
                if (element.type == BSON_DATE && strcmp(element.name, name) == 0)
                        return read_le64(element.value);
        return 0;
}

static void hello_note(Hello *hello, const Element *element) {
        if (has_name(element, "ismaster", "isWritablePrimary"))
                hello->is_primary |= is_true(element);
        else if (has_name(element, "secondary", "arbiterOnly"))
                hello->follows |= is_true(element);
        else if (strcmp(element->name, "setName") == 0)
                hello->names_set = true;
        else if (strcmp(element->name, "primary") == 0)
                hello->names_primary = true;
        else if (strcmp(element->name, "localTime") == 0 && element->type == BSON_DATE)
                hello->now_msec = read_le64(element->value);
        else if (strcmp(element->name, "lastWrite") == 0 && element->type == BSON_DOCUMENT)
                hello->last_write_msec = find_date(element, "lastWriteDate");
        else if (has_name(element, "slaveDelay", "secondaryDelaySecs") && element->type == BSON_INT32)
                hello->delay_sec = read_le32(element->value);
        else if (strcmp(element->name, "ok") == 0)
                hello->ok = is_true(element);
        else if (strcmp(element->name, "isreplicaset") == 0)
                hello->lacks_replica_set = is_true(element);
        else if (strcmp(element->name, "code") == 0 && element->type == BSON_INT32)
                hello->error = read_le32(element->value);
        else if (strcmp(element->name, "errmsg") == 0 && element->type == BSON_STRING) {
                hello->message = (const char *) element->value + 4;
                hello->message_size = element->size - 4 - 1;
        }
}

/* false: the bytes begin with no valid document */
static bool hello_read(const uint8_t *document, size_t available, Hello *ret) {
        const uint64_t size = value_size(BSON_DOCUMENT, document, available);
        const uint8_t *end;
        Element element;
        Hello hello = {};

        if (size > available || document[size - 1] != 0)
                return false;
        end = document + size - 1;
        for (const uint8_t *at = document + 4; at < end; at = element.value + element.size) {
                if (!read_element(at, end, &element))
                        return false;
                hello_note(&hello, &element);
        }
        *ret = hello;
        return true;
}

static DialogueReply not_ready(const char *cause) {
        return (DialogueReply){ .answer = DATABASE_NOT_READY, .cause = cause };
}

/* A set has no primary during each election, which takes about 12 s, and drivers wait for its end. The time
 * of the last write shows how long the primary has been gone, because even an idle one writes at least every
 * 20 s. So a member that has no primary and a write from 30 s ago is up, and 15 s later it is down. */
static bool lacks_primary(const Hello *hello) {
        const uint64_t patience_msec = ELECTION_MAX_MSEC + (uint64_t) hello->delay_sec * 1000;
        const bool has_recent_write = hello->last_write_msec > 0 &&
                                      hello->now_msec < hello->last_write_msec + patience_msec;

        return hello->names_set && !hello->names_primary && !has_recent_write;
}

static DialogueReply hello_judge(const Hello *hello) {
        if (hello->ok && hello->follows && lacks_primary(hello))
                return not_ready("the server sees no primary in its replica set");
        if (hello->ok && (hello->is_primary || hello->follows))
                return (DialogueReply){ .answer = DATABASE_SERVES };
        if (hello->ok && hello->lacks_replica_set)
                return not_ready("the server is not yet or no longer a member of its replica set");
        if (hello->ok)
                return not_ready("the server is neither primary nor secondary, and may be recovering");
        if (hello->error == ERROR_SHUTDOWN_IN_PROGRESS)
                return not_ready("the server is shutting down");
        if (hello->error == ERROR_UNAUTHORIZED)
                return (DialogueReply){ .answer = DATABASE_REFUSES_LOGIN };
        return (DialogueReply){ .answer = DATABASE_NOT_READY,
                .cause = "the server answers with an error",
                .words = hello->message,
                .words_size = hello->message_size };
}

static bool may_be_reply(const uint8_t *bytes, size_t size) {
        if (size >= 4 && (read_le32(bytes) < BODY_AT || read_le32(bytes) > DIALOGUE_REPLY_MAX_BYTES))
                return false;
        return size < HEADER_BYTES ||
               (read_le32(bytes + 8) == REQUEST_ID && read_le32(bytes + 12) == OP_MSG);
}

static bool mongodb_read(
                const DialogueRequest *request, const uint8_t *bytes, size_t size, DialogueReply *ret) {
        const bool is_plausible = may_be_reply(bytes, size);
        Hello hello;

        if (is_plausible && (size < HEADER_BYTES || size < read_le32(bytes)))
                return false;
        if (is_plausible && bytes[BODY_AT - 1] == 0 &&
                        hello_read(bytes + BODY_AT, read_le32(bytes) - BODY_AT, &hello))
                *ret = hello_judge(&hello);
        else
                *ret = (DialogueReply){ .answer = DATABASE_OTHER_PROTOCOL };
        return true;
}

const Dialogue mongodb_dialogue = { .write = mongodb_write, .read = mongodb_read };
