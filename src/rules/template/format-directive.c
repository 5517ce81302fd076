/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "template/format-directive.h"

#include <assert.h>
#include <errno.h>
#include <string.h>

#include "template/quote.h"
#include "template/run.h"
#include "template/rune.h"

/* fixed, because all nodes must render the same text */
#define POINTER_SHOWN UINT64_C(0xc000010000)

static void put_datum(Printer *printer, const Datum *datum, gunichar verb, unsigned depth);

/* ---- appending ---- */

void put(Printer *printer, const char *bytes, size_t n) {
        if (printer->is_full || n > printer->max - printer->to->len) {
                printer->is_full = true;
                return;
        }
        g_string_append_len(printer->to, bytes, (gssize) n);
}

void put_text(Printer *printer, const char *text) {
        put(printer, text, strlen(text));
}

static void put_rune(Printer *printer, gunichar rune) {
        char bytes[4];

        put(printer, bytes, rune_encode(rune, bytes));
}

void put_padding(Printer *printer, int n) {
        size_t at = printer->to->len;

        if (n <= 0)
                return;
        if (printer->is_full || (size_t) n > printer->max - at) {
                printer->is_full = true;
                return;
        }
        g_string_set_size(printer->to, at + (size_t) n);
        memset(printer->to->str + at, printer->zero && !printer->minus ? '0' : ' ', (size_t) n);
}

void put_padded(Printer *printer, const char *bytes, size_t n) {
        int n_padding = 0;

        if (printer->has_width && printer->width > 0) {
                size_t n_runes = rune_count(bytes, n);

                n_padding = n_runes < (size_t) printer->width ? printer->width - (int) n_runes : 0;
        }
        printer->n_steps += n / STEP_BYTES;
        if (!printer->minus)
                put_padding(printer, n_padding);
        put(printer, bytes, n);
        if (printer->minus)
                put_padding(printer, n_padding);
}

void put_padded_with_blanks(Printer *printer, const char *bytes, size_t n) {
        bool zero = printer->zero;

        printer->zero = false;
        put_padded(printer, bytes, n);
        printer->zero = zero;
}

/* ---- error forms ---- */

void clear_directive(Printer *printer) {
        printer->minus = printer->plus = printer->sharp = printer->space = printer->zero = false;
        printer->plus_v = printer->sharp_v = printer->has_width = printer->has_precision = false;
        printer->width = printer->precision = 0;
}

/* "%!d(string=x)": the verb is invalid for the type. The flags still apply. */
static void put_bad_verb(Printer *printer, gunichar verb) {
        Datum operand = printer->operand;

        printer->is_erroring = true;
        put_text(printer, "%!");
        put_rune(printer, verb);
        put_text(printer, "(");
        if (operand.type) {
                put_text(printer, operand.type->name);
                put_text(printer, "=");
                put_operand(printer, &operand, 'v');
        } else
                put_text(printer, "<nil>");
        put_text(printer, ")");
        printer->is_erroring = false;
}

void put_error(Printer *printer, gunichar verb, const char *error) {
        put_text(printer, "%!");
        put_rune(printer, verb);
        put_text(printer, error);
}

/* ---- values ---- */

/* Uses String() or GoString() if the type has the method and the verb is valid for strings. */
static bool put_by_method(Printer *printer, const Datum *datum, gunichar verb) {
        g_autoptr(GString) text = NULL;

        if (printer->is_erroring)
                return false;
        if (verb == 'w') {
                put_bad_verb(printer, verb);
                return true;
        }
        if (printer->sharp_v) {
                if (!datum->type->to_go_string)
                        return false;
                text = g_string_new(NULL);
                datum->type->to_go_string(datum, text);
                verb = 's';
        } else {
                if (!datum->type->to_string || verb == 0 || verb >= 0x80 || !strchr("vsxXq", (int) verb))
                        return false;
                text = g_string_new(NULL);
                datum->type->to_string(datum, text);
        }
        printer->n_steps += text->len * CONVERTED_STEPS;
        if (put_string(printer, (Bytes){ text->str, text->len }, verb) < 0)
                put_bad_verb(printer, verb);
        return true;
}

static void put_list(Printer *printer, const Datum *datum, gunichar verb, unsigned depth) {
        const TemplateList *list = &datum->list;

        if (printer->sharp_v) {
                put_text(printer, datum->type->name);
                if (!list->items) {
                        put_text(printer, "(nil)");
                        return;
                }
        }
        put_text(printer, printer->sharp_v ? "{" : "[");
        for (size_t i = 0; i < list->n; i++) {
                Datum item = datum_string(list->items[i].bytes, list->items[i].n);

                if (i > 0)
                        put_text(printer, printer->sharp_v ? ", " : " ");
                put_datum(printer, &item, verb, depth + 1);
        }
        put_text(printer, printer->sharp_v ? "}" : "]");
}

static void put_struct(Printer *printer, const Datum *datum, gunichar verb, unsigned depth) {
        const DatumType *type = datum->type;

        if (printer->sharp_v)
                put_text(printer, type->name);
        put_text(printer, "{");
        for (size_t i = 0; i < type->n_fields && !type->fields[i].is_silent; i++) {
                const DatumField *field = &type->fields[i];
                Datum value = datum_field(datum, field);

                if (i > 0)
                        put_text(printer, printer->sharp_v ? ", " : " ");
                if (printer->plus_v || printer->sharp_v) {
                        put_text(printer, field->name);
                        put_text(printer, ":");
                }
                /* Go calls no methods on unexported fields */
                put_datum(printer, &value, verb, field->is_private ? 0 : depth + 1);
        }
        put_text(printer, "}");
}

static void put_pointer(Printer *printer, const Datum *datum, gunichar verb) {
        uint64_t value = datum->object ? POINTER_SHOWN : 0;

        switch (verb) {
        case 'v':
                if (printer->sharp_v) {
                        put_text(printer, "(");
                        put_text(printer, datum->type->name);
                        put_text(printer, ")(");
                        if (value == 0)
                                put_text(printer, "nil");
                        else
                                put_pointer_number(printer, value, /* leading_0x= */ true);
                        put_text(printer, ")");
                } else if (value == 0)
                        put_padded(printer, "<nil>", strlen("<nil>"));
                else
                        put_pointer_number(printer, value, !printer->sharp);
                break;
        case 'p':
                put_pointer_number(printer, value, !printer->sharp);
                break;
        case 'b':
        case 'o':
        case 'd':
        case 'x':
        case 'X':
                (void) put_integer(printer, value, /* is_signed= */ false, verb);
                break;
        default:
                put_bad_verb(printer, verb);
        }
}

/* The value itself, without its methods. */
static void put_bare(Printer *printer, const Datum *datum, gunichar verb, unsigned depth) {
        int r = 0;

        switch (datum->type->kind) {
        case KIND_BOOL:
                r = put_bool(printer, datum->boolean, verb);
                break;
        case KIND_INT:
                r = put_integer(printer, datum->natural, /* is_signed= */ true, verb);
                break;
        case KIND_UINT:
                r = put_integer(printer, datum->natural, /* is_signed= */ false, verb);
                break;
        case KIND_FLOAT:
                r = put_float(printer, datum->real, verb);
                break;
        case KIND_COMPLEX:
                r = put_complex(printer, datum->real, datum->imaginary, verb);
                break;
        case KIND_STRING:
                r = put_string(printer, datum->text, verb);
                break;
        case KIND_LIST:
                put_list(printer, datum, verb, depth);
                break;
        case KIND_STRUCT:
                put_struct(printer, datum, verb, depth);
                break;
        case KIND_POINTER:
                if (depth == 0 && datum->object && datum->type->element) {
                        Datum target = datum_follow(datum);

                        put_text(printer, "&");
                        put_datum(printer, &target, verb, depth + 1);
                } else
                        put_pointer(printer, datum, verb);
                break;
        }
        if (r < 0)
                put_bad_verb(printer, verb);
}

/* depth 0: its methods were tried already */
static void put_datum(Printer *printer, const Datum *datum, gunichar verb, unsigned depth) {
        printer->n_steps++;
        printer->operand = *datum;
        if (depth > 0 && put_by_method(printer, datum, verb))
                return;
        put_bare(printer, datum, verb, depth);
}

static bool is_plain(const DatumType *type) {
        return type == &type_bool || type == &type_int || type == &type_int64 || type == &type_uint8 ||
               type == &type_uint64 || type == &type_float64 || type == &type_complex128 ||
               type == &type_string;
}

void put_operand(Printer *printer, const Datum *operand, gunichar verb) {
        printer->operand = *operand;
        if (!operand->type) {
                if (verb == 'T' || verb == 'v')
                        put_padded(printer, "<nil>", strlen("<nil>"));
                else
                        put_bad_verb(printer, verb);
        } else if (verb == 'T')
                (void) put_string(printer, (Bytes){ operand->type->name, strlen(operand->type->name) }, 's');
        else if (verb == 'p' && (datum_is(operand, KIND_POINTER) || datum_is(operand, KIND_LIST))) {
                Datum address = { .type = operand->type };

                address.object = datum_is_nil(operand) ? NULL : operand;
                put_pointer(printer, &address, verb);
        } else if (verb == 'p')
                put_bad_verb(printer, verb);
        else if (is_plain(operand->type) || !put_by_method(printer, operand, verb))
                put_datum(printer, operand, verb, 0);
}
