/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "template/format.h"

#include <assert.h>
#include <errno.h>
#include <string.h>

#include "base/limits.h"
#include "template/format-directive.h"
#include "template/quote.h"
#include "template/run.h"
#include "template/rune.h"

#define NUMBER_MAX 1000000 /* Go's own limit of a width, a precision and an index */

/* ---- directives ---- */

/* The position in the format and in its operands. */
typedef struct Reader {
        const char *s;
        size_t i, end;
        const Datum *operands;
        size_t n, next; /* index of the next operand */
        bool is_reordered, after_index, is_index_good;
        size_t n_searched; /* bytes scanned for "]" */
} Reader;

static bool is_too_large(int64_t value) {
        return value > NUMBER_MAX || value < -NUMBER_MAX;
}

/* Reads decimal digits at *i. Returns false if there are none. On overflow, skips to the end and returns
 * false. */
static bool read_number(const char *s, size_t *i, size_t end, int *ret) {
        int value = 0;
        bool is_number = false;

        for (; *i < end && g_ascii_isdigit(s[*i]); (*i)++) {
                if (is_too_large(value)) {
                        *i = end;
                        *ret = 0;
                        return false;
                }
                value = value * 10 + (s[*i] - '0');
                is_number = true;
        }
        *ret = value;
        return is_number;
}

/* Reads "[n]". Returns false if it is malformed. The caller skips *ret_width bytes in both cases. */
static bool read_index(Reader *reader, int *ret, size_t *ret_width) {
        const char *s = reader->s + reader->i, *bracket;
        size_t n = reader->end - reader->i, i = 1;

        *ret_width = 1;
        if (n < 3)
                return false;
        bracket = memchr(s + 1, ']', n - 1);
        reader->n_searched += bracket ? (size_t) (bracket - s) : n;
        if (!bracket)
                return false;
        *ret_width = (size_t) (bracket - s) + 1;
        if (!read_number(s, &i, *ret_width - 1, ret) || i != *ret_width - 1)
                return false;
        (*ret)--;
        return true;
}

static void take_index(Reader *reader) {
        size_t width;
        int index;
        bool is_index;

        reader->after_index = false;
        if (reader->i >= reader->end || reader->s[reader->i] != '[')
                return;
        reader->is_reordered = true;
        is_index = read_index(reader, &index, &width);
        reader->i += width;
        reader->after_index = is_index;
        if (is_index && index >= 0 && (size_t) index < reader->n)
                reader->next = (size_t) index;
        else
                reader->is_index_good = false;
}

/* An operand as width or precision. */
static bool take_star(Reader *reader, int *ret) {
        const Datum *operand;

        *ret = 0;
        reader->i++;
        reader->after_index = false;
        if (reader->next >= reader->n)
                return false;
        operand = &reader->operands[reader->next++];
        if (!datum_is(operand, KIND_INT) && !(datum_is(operand, KIND_UINT) && operand->integer >= 0))
                return false;
        if (is_too_large(operand->integer))
                return false;
        *ret = (int) operand->integer;
        return true;
}

static void read_flags(Printer *printer, Reader *reader) {
        for (; reader->i < reader->end; reader->i++)
                switch (reader->s[reader->i]) {
                case '#':
                        printer->sharp = true;
                        break;
                case '0':
                        printer->zero = true;
                        break;
                case '+':
                        printer->plus = true;
                        break;
                case '-':
                        printer->minus = true;
                        break;
                case ' ':
                        printer->space = true;
                        break;
                default:
                        return;
                }
}

static void read_width(Printer *printer, Reader *reader) {
        if (reader->i < reader->end && reader->s[reader->i] == '*') {
                printer->has_width = take_star(reader, &printer->width);
                if (!printer->has_width)
                        put_text(printer, "%!(BADWIDTH)");
                if (printer->width < 0) {
                        printer->width = -printer->width;
                        printer->minus = true;
                        printer->zero = false;
                }
                return;
        }
        printer->has_width = read_number(reader->s, &reader->i, reader->end, &printer->width);
        if (reader->after_index && printer->has_width) /* as in %[3]2d */
                reader->is_index_good = false;
}

static void read_precision(Printer *printer, Reader *reader) {
        if (reader->i + 1 >= reader->end || reader->s[reader->i] != '.')
                return;
        reader->i++;
        if (reader->after_index) /* as in %[3].2d */
                reader->is_index_good = false;
        take_index(reader);
        if (reader->i < reader->end && reader->s[reader->i] == '*') {
                printer->has_precision = take_star(reader, &printer->precision);
                if (printer->precision < 0) {
                        printer->precision = 0;
                        printer->has_precision = false;
                }
                if (!printer->has_precision)
                        put_text(printer, "%!(BADPREC)");
                return;
        }
        if (!read_number(reader->s, &reader->i, reader->end, &printer->precision))
                printer->precision = 0;
        printer->has_precision = true;
}

static void put_directive(Printer *printer, Reader *reader, gunichar verb) {
        const Datum *operand;

        if (verb == '%') {
                put_text(printer, "%");
                return;
        }
        if (!reader->is_index_good) {
                put_error(printer, verb, "(BADINDEX)");
                return;
        }
        if (reader->next >= reader->n) {
                put_error(printer, verb, "(MISSING)");
                return;
        }
        operand = &reader->operands[reader->next++];
        if (!datum_is(operand, KIND_STRING)) /* precision shortens strings but pads numbers */
                printer->n_steps += (size_t) printer->precision / STEP_BYTES;
        if (printer->n_steps > TEMPLATE_STEPS_MAX)
                return; /* charge() fails */
        if (verb == 'v' || verb == 'w') {
                printer->sharp_v = printer->sharp;
                printer->sharp = false;
                printer->plus_v = printer->plus;
                printer->plus = false;
        }
        put_operand(printer, operand, verb);
}

/* Reads one directive after its percent sign. Returns false if the format ends inside the directive. */
static bool read_directive(Printer *printer, Reader *reader) {
        gunichar verb;

        clear_directive(printer);
        printer->n_steps++;
        reader->is_index_good = true;
        read_flags(printer, reader);
        take_index(reader);
        read_width(printer, reader);
        read_precision(printer, reader);
        if (!reader->after_index)
                take_index(reader);
        if (reader->i >= reader->end) {
                put_text(printer, "%!(NOVERB)");
                return false;
        }
        reader->i += rune_decode(reader->s + reader->i, reader->end - reader->i, &verb);
        put_directive(printer, reader, verb);
        return true;
}

static void put_extra(Printer *printer, const Reader *reader) {
        if (reader->is_reordered || reader->next >= reader->n)
                return;
        clear_directive(printer);
        put_text(printer, "%!(EXTRA ");
        for (size_t i = reader->next; i < reader->n; i++) {
                const Datum *operand = &reader->operands[i];

                if (i > reader->next)
                        put_text(printer, ", ");
                put_text(printer, operand->type ? operand->type->name : "<nil>");
                if (operand->type) {
                        put_text(printer, "=");
                        put_operand(printer, operand, 'v');
                }
        }
        put_text(printer, ")");
}

/* ---- the whole ---- */

/* Counts the steps for one operand. *n_before: the length of the output at the previous call. */
static int charge(Run *run, Printer *printer, size_t *n_before) {
        size_t n = printer->to->len - *n_before, n_steps = printer->n_steps;
        int r;

        if (printer->is_full)
                return run_exceed(run);
        printer->n_steps = 0;
        *n_before = printer->to->len;
        r = run_spend(run, n_steps);
        return r < 0 ? r : run_spend(run, n / PADDING_STEP_BYTES);
}

int print_format(Run *run, Bytes format, const Datum *operands, size_t n, GString *to, size_t max) {
        Printer printer = { .to = to, .max = max };
        Reader reader = { .s = format.bytes, .end = format.n, .operands = operands, .n = n };
        size_t n_before = to->len;
        int r;

        assert(run);
        assert(n_before <= max);

        r = run_spend_bytes(run, format.n);
        if (r < 0)
                return r;
        while (reader.i < reader.end && !printer.is_full) {
                const char *rest = reader.s + reader.i;
                const char *percent = memchr(rest, '%', reader.end - reader.i);
                size_t n_plain = percent ? (size_t) (percent - rest) : reader.end - reader.i;

                put(&printer, rest, n_plain);
                reader.i += n_plain;
                if (!percent)
                        break;
                reader.i++;
                if (!read_directive(&printer, &reader))
                        break;
                r = run_spend_bytes(run, reader.n_searched);
                if (r >= 0)
                        r = charge(run, &printer, &n_before);
                if (r < 0)
                        return r;
                reader.n_searched = 0;
        }
        put_extra(&printer, &reader);
        return charge(run, &printer, &n_before);
}

int print_operands(Run *run, const Datum *operands, size_t n, GString *to, size_t max) {
        Printer printer = { .to = to, .max = max };
        size_t n_before = to->len;
        int r;

        assert(run);

        for (size_t i = 0; i < n; i++) {
                if (i > 0 && !datum_is(&operands[i], KIND_STRING) &&
                                !datum_is(&operands[i - 1], KIND_STRING))
                        put_text(&printer, " ");
                put_operand(&printer, &operands[i], 'v');
                r = charge(run, &printer, &n_before);
                if (r < 0)
                        return r;
        }
        return charge(run, &printer, &n_before);
}

int print_line(Run *run, const Datum *operands, size_t n, GString *to, size_t max) {
        Printer printer = { .to = to, .max = max };
        size_t n_before = to->len;
        int r;

        assert(run);

        for (size_t i = 0; i < n; i++) {
                if (i > 0)
                        put_text(&printer, " ");
                put_operand(&printer, &operands[i], 'v');
                r = charge(run, &printer, &n_before);
                if (r < 0)
                        return r;
        }
        put_text(&printer, "\n");
        return charge(run, &printer, &n_before);
}
