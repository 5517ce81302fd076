/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "probes/dns-reply.h"

#include <arpa/inet.h>
#include <resolv.h>

#include "base/limits.h"
#include "base/short-list.h"
#include "model/dns-answer.h"
#include "net/dns-name.h"

/* After an error, all reads return nothing. */
typedef struct Reader {
        const uint8_t *packet, *p, *end;
        bool broken;
} Reader;

static const uint8_t *take(Reader *reader, size_t n) {
        reader->broken = reader->broken || n > (size_t) (reader->end - reader->p);
        return reader->broken ? NULL : (reader->p += n) - n;
}

static uint32_t take_number(Reader *reader, size_t n) {
        const uint8_t *bytes = take(reader, n);
        uint32_t number = 0;

        for (size_t i = 0; bytes && i < n; i++)
                number = number << 8 | bytes[i];
        return number;
}

static void take_name(Reader *reader, char name[static NS_MAXDNAME]) {
        if (reader->broken || !take(reader, (size_t) dn_expand(reader->packet, reader->end, reader->p, name,
                                                            NS_MAXDNAME)))
                *name = 0;
}

static void take_text(Reader *reader, size_t n, GString *s) {
        const uint8_t *bytes = take(reader, n);

        for (size_t i = 0; bytes && i < n; i++)
                if (bytes[i] == 0)
                        g_string_append(s, "\\x00");
                else
                        g_string_append_c(s, (char) bytes[i]);
}

static void take_address(Reader *reader, int family, GString *s) {
        const uint8_t *bytes = take(reader, family == AF_INET ? NS_INADDRSZ : NS_IN6ADDRSZ);
        char text[INET6_ADDRSTRLEN];

        if (bytes)
                g_string_append(s, inet_ntop(family, bytes, text, sizeof text));
}

static void take_base64(Reader *reader, GString *s) {
        g_autofree char *text = g_base64_encode(reader->p, (size_t) (reader->end - reader->p));

        g_string_append(s, text);
        reader->p = reader->end;
}

static void take_hexadecimal(Reader *reader, size_t n, GString *s) {
        const uint8_t *bytes = take(reader, n);

        for (size_t i = 0; bytes && i < n; i++) {
                g_string_append_c(s, "0123456789abcdef"[bytes[i] >> 4]);
                g_string_append_c(s, "0123456789abcdef"[bytes[i] & 15]);
        }
}

/* RFC 5155 section 4.3 */
static void take_salt(Reader *reader, GString *s) {
        const size_t n = take_number(reader, 1);

        take_hexadecimal(reader, n, n > 0 ? s : g_string_append_c(s, '-'));
}

/* RFC 4034 section 3.2 */
static void take_date(Reader *reader, GString *s) {
        g_autoptr(GDateTime) date = g_date_time_new_from_unix_utc(take_number(reader, 4));
        g_autofree char *text = g_date_time_format(date, "%Y%m%d%H%M%S");

        g_string_append(s, text);
}

static void append_type(GString *s, unsigned number) {
        const DnsRecordType *type = dns_record_type_by_number(number);

        if (type)
                g_string_append(s, type->name);
        else
                g_string_append_printf(s, "TYPE%u", number);
}

/* RFC 4034 section 4.1.2 */
static void take_type_bitmap(Reader *reader, GString *s) {
        while (!reader->broken && reader->p < reader->end) {
                const unsigned window = take_number(reader, 1), n = take_number(reader, 1);
                const uint8_t *bytes = take(reader, n);

                for (unsigned bit = 0; bytes && bit < 8 * n && s->len <= DNS_ANSWER_MAX_BYTES; bit++)
                        if (bytes[bit / 8] & 0x80 >> bit % 8)
                                append_type(g_string_append_c(s, ' '), window * 256 + bit);
        }
}

/* ---- LOC: RFC 1876 sections 2 and 3 ---- */

static void take_angle(Reader *reader, const char *directions, GString *s) {
        const int64_t angle = (int64_t) take_number(reader, 4) - (INT64_C(1) << 31);
        const unsigned ms = (unsigned) ABS(angle); /* thousandths of a second of arc */

        g_string_append_printf(s, "%u %u %u.%03u %c ", ms / 3600000, ms / 60000 % 60, ms / 1000 % 60,
                        ms % 1000, directions[angle < 0]);
}

/* size: centimeters, as a digit and a power of ten */
static void append_size(GString *s, unsigned size) {
        const unsigned digit = size >> 4, power = size & 15;

        if (power < 2)
                g_string_append_printf(s, " 0.%02um", power == 1 ? 10 * digit : digit);
        else
                g_string_append_printf(s, " %u%.*sm", digit, (int) power - 2, "0000000");
}

static void take_location(Reader *reader, GString *s) {
        const uint8_t *head = take(reader, 4); /* the version, the size and two precisions */
        int64_t altitude_cm;

        take_angle(reader, "NS", s);
        take_angle(reader, "EW", s);
        altitude_cm = (int64_t) take_number(reader, 4) - 10000000;
        g_string_append_printf(s, "%s%u.%02um", altitude_cm < 0 ? "-" : "",
                        (unsigned) (ABS(altitude_cm) / 100), (unsigned) (ABS(altitude_cm) % 100));
        for (size_t i = 1; head && i < 4; i++)
                append_size(s, head[i]);
}

/* ---- SVCB and HTTPS ---- */

/* RFC 9460 section 14.3.2, RFC 9461 section 5 */
enum { KEY_MANDATORY, KEY_ALPN, KEY_NO_DEFAULT_ALPN, KEY_PORT, KEY_IPV4HINT, KEY_ECH, KEY_IPV6HINT };

static void append_key(GString *s, unsigned key) {
        static const char *const names[] = { "mandatory", "alpn", "no-default-alpn", "port", "ipv4hint",
                "ech", "ipv6hint", "dohpath" };

        if (key < G_N_ELEMENTS(names))
                g_string_append(s, names[key]);
        else
                g_string_append_printf(s, "key%u", key);
}

/* one entry of the list that is the value of a parameter */
static void take_entry(Reader *value, unsigned key, GString *s) {
        if (key == KEY_MANDATORY)
                append_key(s, take_number(value, 2));
        else if (key == KEY_ALPN)
                take_text(value, take_number(value, 1), s);
        else if (key == KEY_PORT)
                g_string_append_printf(s, "%u", take_number(value, 2));
        else if (key == KEY_IPV4HINT || key == KEY_IPV6HINT)
                take_address(value, key == KEY_IPV4HINT ? AF_INET : AF_INET6, s);
        else if (key == KEY_ECH)
                take_base64(value, s);
        else
                take_text(value, (size_t) (value->end - value->p), s);
}

static void take_parameters(Reader *reader, GString *s) {
        while (!reader->broken && reader->p < reader->end) {
                const unsigned key = take_number(reader, 2);
                Reader value = { .p = take(reader, take_number(reader, 2)) };

                if (reader->broken)
                        return;
                value.end = reader->p;
                append_key(g_string_append_c(s, ' '), key);
                for (char before = '='; !value.broken && value.p < value.end; before = ',')
                        take_entry(&value, key, g_string_append_c(s, before));
                reader->broken = value.broken;
        }
}

/* ---- records ---- */

/* letter: of DnsRecordType.layout */
static void take_part(Reader *reader, char letter, GString *s) {
        char text[NS_MAXDNAME];

        switch (letter) {
        case 'a':
        case 'A':
                take_address(reader, letter == 'a' ? AF_INET : AF_INET6, s);
                break;
        case 'b':
                take_base64(reader, s);
                break;
        case 'p':
                take_parameters(reader, s);
                break;
        case 'n':
                take_name(reader, text);
                g_string_append(s, *text ? text : ".");
                break;
        case 's':
        case 'S':
                do
                        take_text(reader, take_number(reader, 1), s);
                while (letter == 'S' && !reader->broken && reader->p < reader->end);
                break;
        case 't':
                take_text(reader, (size_t) (reader->end - reader->p), s);
                break;
        case 'x':
                take_hexadecimal(reader, (size_t) (reader->end - reader->p), s);
                break;
        case 'X':
                take_salt(reader, s);
                break;
        case 'D':
                take_date(reader, s);
                break;
        case 'L':
                take_location(reader, s);
                break;
        case 'M':
                take_type_bitmap(reader, s);
                break;
        case 'T':
                append_type(s, take_number(reader, 2));
                break;
        default:
                g_string_append_printf(
                                s, "%" G_GUINT32_FORMAT, take_number(reader, (size_t) (letter - '0')));
        }
}

static char *take_data(Reader *reader, const char *layout) {
        GString *s = g_string_new(NULL);

        for (const char *letter = layout; *letter; letter++)
                take_part(reader, *letter,
                                letter == layout || strchr("pM", *letter) ? s : g_string_append_c(s, ' '));
        reader->broken = reader->broken || reader->p != reader->end;
        return g_string_free(s, /* free_segment= */ FALSE);
}

/* name: whose records count; a CNAME changes it */
static void take_record(Reader *reader, const DnsRecordType *wanted, char name[static NS_MAXDNAME],
                GPtrArray *records) {
        Reader data = { .packet = reader->packet };
        char owner[NS_MAXDNAME];
        unsigned type, class;

        take_name(reader, owner);
        type = take_number(reader, 2);
        class = take_number(reader, 2);
        (void) take(reader, 4); /* TTL */
        data.p = take(reader, take_number(reader, 2));
        data.end = reader->p;
        if (reader->broken || class != ns_c_in || g_ascii_strcasecmp(owner, name) != 0)
                return;
        if (type == wanted->number)
                g_ptr_array_add(records, take_data(&data, wanted->layout));
        else if (type == ns_t_cname)
                take_name(&data, name);
        reader->broken = data.broken;
}

/* ---- comparing ---- */

/* Records contain names only in their ASCII form. */
static char *with_ascii_names(const DnsRecordType *type, const char *answer) {
        g_auto(GStrv) words = g_strsplit_set(answer, " \t", -1);

        if (!strchr(type->layout, 'n') || g_str_is_ascii(answer))
                return g_strdup(answer);
        for (char **word = words; *word; word++) {
                g_autofree char *written = *word;

                *word = strpbrk(written, "\"=") ? g_strdup(written) : dns_name_to_ascii(written);
        }
        return g_strjoinv(" ", words);
}

static int compare_records(const void *a, const void *b) {
        return g_strcmp0(*(char *const *) a, *(char *const *) b);
}

static char *missing(const DnsRecordType *type, const char *answer, const GPtrArray *records) {
        GString *s = g_string_new(NULL);

        g_string_printf(s, "no %s record \"%.*s\"; found", type->name, QUOTE_MAX_BYTES, answer);
        for (unsigned i = 0; i < MIN(records->len, 3); i++)
                g_string_append_printf(s, "%s \"%.*s\"", i > 0 ? "," : "", QUOTE_MAX_BYTES,
                                (char *) records->pdata[i]);
        short_list_end(s, records->len - MIN(records->len, 3));
        return g_string_free(s, /* free_segment= */ FALSE);
}

static char *compare(const Check *check, const DnsRecordType *type, const GPtrArray *records) {
        bool expected[DNS_RECORDS_MAX] = {};

        if (records->len == 0)
                return g_strdup_printf("no %s record", type->name);
        for (char **answer = check->dns_answers; answer && *answer; answer++) {
                g_autofree char *ascii = with_ascii_names(type, *answer);
                bool found = false;

                for (unsigned i = 0; i < records->len; i++)
                        if (dns_answer_matches(type, ascii, records->pdata[i]))
                                found = expected[i] = true;
                if (!found)
                        return missing(type, *answer, records);
        }
        for (unsigned i = 0; check->dns_exact && i < records->len; i++)
                if (!expected[i])
                        return g_strdup_printf("unexpected %s record \"%.*s\"", type->name, QUOTE_MAX_BYTES,
                                        (char *) records->pdata[i]);
        return NULL;
}

char *dns_rcode_mismatch(const Check *check, unsigned rcode) {
        const char *name = strtab_to_string(&dns_rcode_table, (int) rcode);
        const int wanted = dns_rcode(check->dns_rcode);

        if ((int) rcode == wanted)
                return NULL;
        if (!name)
                return g_strdup_printf("rcode %u", rcode);
        if (wanted > 0)
                return g_strdup_printf(
                                "rcode %s, expected %s", name, strtab_to_string(&dns_rcode_table, wanted));
        return g_strdup_printf("rcode %s", name);
}

bool dns_reply_exceeds_limit(const uint8_t *packet, size_t size) {
        Reader reader = { packet, packet, packet + size };

        (void) take(&reader, 6); /* up to the number of answers */
        return take_number(&reader, 2) > DNS_RECORDS_MAX;
}

char *dns_reply_mismatch(const Check *check, const uint8_t *packet, size_t size) {
        g_autoptr(GPtrArray) records = g_ptr_array_new_with_free_func(g_free);
        const DnsRecordType *type = dns_record_type(check->dns_record);
        Reader reader = { packet, packet, packet + size };
        const unsigned rcode = take_number(&reader, 4) & 15;
        const unsigned n_questions = take_number(&reader, 2), n_answers = take_number(&reader, 2);
        char name[NS_MAXDNAME];

        if (!reader.broken && n_questions == 0 && rcode != 0)
                return dns_rcode_mismatch(check, rcode);
        (void) take(&reader, 4); /* the sizes of the other sections */
        take_name(&reader, name);
        (void) take(&reader, NS_QFIXEDSZ);
        if (dns_reply_exceeds_limit(packet, size))
                return g_strdup_printf("reply has more than %d records, the most that quptime reads",
                                DNS_RECORDS_MAX);
        for (unsigned i = 0; i < n_answers; i++)
                take_record(&reader, type, name, records);
        if (reader.broken || n_questions != 1)
                return g_strdup("malformed reply");
        if (rcode != 0 || dns_rcode(check->dns_rcode) != 0)
                return dns_rcode_mismatch(check, rcode);
        /* Resolvers shuffle the records, and one fault must keep one text. */
        g_ptr_array_sort(records, compare_records);
        return compare(check, type, records);
}
