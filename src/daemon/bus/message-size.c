/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "bus/message-size.h"

#include <assert.h>
#include <errno.h>
#include <stdbool.h>
#include <string.h>

#include "api/json.h"

#define PART_BYTES 8 /* an estimate for a number, or a length with padding */

typedef struct MessageSize {
        size_t bytes;
        unsigned parts_left;
} MessageSize;

static bool is_text(char type) {
        return type == SD_BUS_TYPE_STRING || type == SD_BUS_TYPE_OBJECT_PATH ||
               type == SD_BUS_TYPE_SIGNATURE;
}

/* sd_bus_message_read_array() gives such arrays as they are, without a look at each element */
static bool is_block(char type, const char *contents) {
        return type == SD_BUS_TYPE_ARRAY && strlen(contents) == 1 && strchr("ynqiuxtd", *contents);
}

static int measure_all(sd_bus_message *m, MessageSize *total);

static int measure_part(sd_bus_message *m, char type, const char *contents, MessageSize *total) {
        const char *text;
        const void *block;
        uint64_t number;
        size_t size;
        int r;

        if (total->parts_left-- == 0)
                return -E2BIG;
        total->bytes += PART_BYTES;
        if (is_text(type)) {
                r = sd_bus_message_read_basic(m, type, &text);
                if (r >= 0)
                        total->bytes += strlen(text);
                return r;
        }
        if (is_block(type, contents)) {
                r = sd_bus_message_read_array(m, *contents, &block, &size);
                if (r >= 0)
                        total->bytes += size;
                return r;
        }
        if (!contents)
                return sd_bus_message_read_basic(m, type, &number);

        r = sd_bus_message_enter_container(m, type, contents);
        if (r < 0)
                return r;
        r = measure_all(m, total);
        return r < 0 ? r : sd_bus_message_exit_container(m);
}

static int measure_all(sd_bus_message *m, MessageSize *total) {
        const char *contents;
        char type;
        int r;

        while ((r = sd_bus_message_peek_type(m, &type, &contents)) > 0) {
                r = measure_part(m, type, contents, total);
                if (r < 0)
                        return r;
        }
        return r;
}

int message_measure(sd_bus_message *message, unsigned parts_max, size_t *ret) {
        MessageSize total = { .parts_left = parts_max };
        int r;

        assert(message);
        assert(ret);

        r = sd_bus_message_rewind(message, /* complete= */ true);
        if (r >= 0)
                r = measure_all(message, &total);
        if (r >= 0)
                r = sd_bus_message_rewind(message, /* complete= */ true);
        if (r < 0)
                return r;
        *ret = total.bytes;
        return 0;
}

/* ---- before a message is made ---- */

#define FORMATTED_BYTES 32 /* of a time or a duration */

static size_t aligned(size_t size, size_t alignment) {
        return (size + alignment - 1) / alignment * alignment;
}

static size_t text_size(const char *text) {
        return aligned(sizeof(uint32_t) + strlen(text ?: "") + 1, sizeof(uint32_t));
}

static size_t message_dictionary_size(const ObjectType *type, const void *object) {
        size_t size = 2 * sizeof(uint32_t); /* the length, and padding */

        for (size_t i = 0; object && i < type->n_fields; i++)
                size += message_entry_size(&type->fields[i], object);
        return size;
}

static size_t value_size(const Field *field, const void *object) {
        size_t size = sizeof(uint32_t); /* a boolean, or the length of an array */

        switch (field->type) {
        case FIELD_BOOL:
                return size;
        case FIELD_UINT:
        case FIELD_INT:
        case FIELD_USEC:
                return sizeof(uint64_t);
        case FIELD_DURATION:
        case FIELD_TIME:
                return text_size("") + (object_field_is_empty(field, object) ? 0 : FORMATTED_BYTES);
        case FIELD_ENUM:
                return text_size(object_enum_name(field, object));
        case FIELD_STRV:
                for (char *const *text = *FIELD_AT(char **const, field, object); text && *text; text++)
                        size += text_size(*text);
                return size;
        case FIELD_OBJECT:
                return message_dictionary_size(field->object, *FIELD_AT(void *const, field, object));
        case FIELD_LIST:
                FOREACH (const void, element, *FIELD_AT(GPtrArray *const, field, object))
                        size += message_dictionary_size(field->object, element);
                return size;
        default:
                return text_size(*FIELD_AT(char *const, field, object));
        }
}

size_t message_entry_size(const Field *field, const void *object) {
        const size_t name = sizeof(uint32_t) + strlen(field->name) + 1,
                     signature = 1 + strlen(field_signature(field)) + 1;

        return aligned(aligned(name + signature, sizeof(uint32_t)) + value_size(field, object),
                        sizeof(uint64_t));
}
