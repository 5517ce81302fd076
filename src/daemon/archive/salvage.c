/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The sections are those of SQLite's "Database File Format". */

#include "archive/salvage.h"

#include <errno.h>
#include <fcntl.h>
#include <glib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "archive/entry-table.h"
#include "base/limits.h"
#include "history/numbers.h"
#include "store/schema.h"
#include "wire/codec.h"

#define PAGE HISTORY_PAGE_BYTES
#define LINK_BYTES 4 /* the number of the next overflow page */
#define HEADER_MIN_BYTES 5
#define HEADER_MAX_BYTES 8
#define STORED_AT_ONCE_BYTES ((size_t) 1024 * 1024)

/* ---- entries ---- */

/* A row of `entry`, as the header of a record describes it (section 2.1). */
typedef struct Layout {
        size_t sum_start, sum_size;
        size_t body_start, body_size;
} Layout;

static uint64_t big_endian(const uint8_t *bytes, size_t size) {
        uint64_t number = 0;

        for (size_t i = 0; i < size; i++)
                number = number << 8 | bytes[i];
        return number;
}

/* The types are NULL for the key, two integers and a text. */
static bool read_layout(const uint8_t header[static HEADER_MAX_BYTES], Layout *ret) {
        static const size_t integer_sizes[] = { 0, 1, 2, 3, 4, 6, 8, 8, 0, 0 };
        size_t type = 0;

        if (header[0] < HEADER_MIN_BYTES || header[0] > HEADER_MAX_BYTES || header[1] != 0 ||
                        header[2] >= G_N_ELEMENTS(integer_sizes) || header[3] >= G_N_ELEMENTS(integer_sizes))
                return false;
        for (size_t i = 4; i < header[0]; i++)
                type = type << 7 | (header[i] & 0x7fU);
        if (type <= 13 || type % 2 == 0 || (type - 13) / 2 > (size_t) RECORD_BODY_MAX_BYTES)
                return false;

        ret->sum_start = header[0] + integer_sizes[header[2]];
        ret->sum_size = integer_sizes[header[3]];
        ret->body_start = ret->sum_start + ret->sum_size;
        ret->body_size = (type - 13) / 2;
        return true;
}

/* How much of a record lies on its own page (section 1.6). */
static size_t local_size(size_t size) {
        const size_t most = PAGE - 35, least = (PAGE - 12) * 32 / 255 - 23;
        size_t fitting;

        if (size <= most)
                return size;
        fitting = least + (size - least) % (PAGE - LINK_BYTES);
        return fitting <= most ? fitting : least;
}

static bool read_page(int fd, uint64_t number, uint8_t page[static PAGE]) {
        memset(page, 0, PAGE); /* the file may be cut */
        return number > 0 && pread(fd, page, PAGE, (off_t) (number - 1) * PAGE) > 0;
}

/* Joins a record with its overflow pages (section 1.7). room: the rest of its page. NULL: it is not
 * whole. */
static uint8_t *read_record(int fd, const uint8_t *start, size_t room, size_t size) {
        size_t done = local_size(size);
        g_autofree uint8_t *record = NULL;
        const uint8_t *link;
        uint8_t page[PAGE];

        if (done + (done < size ? LINK_BYTES : 0) > room)
                return NULL;
        record = g_malloc(size);
        memcpy(record, start, done);
        for (link = start + done; done < size; link = page) {
                const size_t n = MIN(size - done, PAGE - LINK_BYTES);

                if (!read_page(fd, big_endian(link, LINK_BYTES), page))
                        return NULL;
                memcpy(record + done, page + LINK_BYTES, n);
                done += n;
        }
        return g_steal_pointer(&record);
}

/* NULL: no intact entry begins at these bytes. */
static Record *find_entry(int fd, const uint8_t *start, size_t room) {
        _cleanup_(history_entry_freep) HistoryEntry *entry = NULL;
        g_autofree uint8_t *bytes = NULL;
        g_autofree char *id = NULL;
        const char *body;
        Record *record;
        Layout layout;

        if (!read_layout(start, &layout) || layout.body_start >= room || start[layout.body_start] != '{')
                return NULL;
        bytes = read_record(fd, start, room, layout.body_start + layout.body_size);
        if (!bytes)
                return NULL;
        body = (const char *) bytes + layout.body_start;
        if (codec_decode(&history_entry_type, body, layout.body_size, (void **) &entry, NULL) < 0 ||
                        (uint64_t) entry_table_checksum(
                                        entry->number, (int64_t) entry->at, body, layout.body_size) !=
                                        big_endian(bytes + layout.sum_start, layout.sum_size))
                return NULL;
        id = history_entry_id(entry->number);
        return record_decode(RECORD_ENTRY, id, body, layout.body_size, &record, NULL) < 0 ? NULL : record;
}

/* Adds the entries that are not among `found` yet, and returns their size. Unused space may have copies. */
static size_t search_page(int fd, const uint8_t page[static PAGE], GArray *found, GPtrArray *records) {
        size_t size = 0;

        for (size_t i = 0; i + HEADER_MAX_BYTES <= PAGE; i++) {
                _cleanup_(record_unrefp) Record *record = find_entry(fd, page + i, PAGE - i);
                const uint64_t number = record ? ((const HistoryEntry *) record->object)->number : 0;

                if (number == 0 || numbers_has(found, number))
                        continue;
                numbers_add(found, (HistoryRange){ number, number });
                size += record->body_size;
                g_ptr_array_add(records, TAKE_PTR(record));
        }
        return size;
}

static int copy_entries(const HistoryDb *damaged, int fd, HistoryDb *fresh) {
        g_autoptr(GPtrArray) records = g_ptr_array_new_with_free_func(record_unref_item);
        g_autoptr(GArray) found = numbers_new();
        uint8_t page[PAGE];
        struct stat file;
        size_t size = 0;
        int r;

        if (fstat(fd, &file) < 0)
                return -errno;
        for (off_t i = 0; i * PAGE < file.st_size; i++) {
                if (atomic_load(&damaged->stops))
                        return -ECANCELED;
                if (read_page(fd, (uint64_t) i + 1, page))
                        size += search_page(fd, page, found, records);
                if (size < STORED_AT_ONCE_BYTES)
                        continue;
                r = entry_table_store(fresh, records);
                if (r < 0)
                        return r;
                g_ptr_array_set_size(records, 0);
                size = 0;
        }
        return entry_table_store(fresh, records);
}

/* ---- response times ---- */

static int copy_rows(HistoryDb *damaged, const char *select, HistoryDb *fresh, const char *insert) {
        _cleanup_(history_rows_releasep) HistoryRows *rows = NULL;
        int r;

        r = history_db_select(damaged, &rows, select, "");
        while (r >= 0 && (r = history_rows_next(rows)) > 0) {
                _cleanup_(history_rows_releasep) HistoryRows *copy = NULL;

                r = history_db_select(fresh, &copy, insert, "");
                for (int i = 0; r >= 0 && i < sqlite3_column_count(rows); i++)
                        r = schema_errno(fresh->sql,
                                        sqlite3_bind_value(copy, i + 1, sqlite3_column_value(rows, i)));
                if (r >= 0)
                        r = history_rows_next(copy);
        }
        return r;
}

/* They have no checksums, so they are copied as far as SQLite can read them. Without all subjects and
 * periods, a time could pass to another check or hour. */
static void copy_response_times(HistoryDb *damaged, HistoryDb *fresh) {
        int r;

        r = schema_connect(damaged->path, &damaged->sql, /* reterr_text= */ NULL);
        if (r >= 0)
                r = history_db_begin(fresh);
        if (r >= 0)
                r = copy_rows(damaged,
                                "SELECT id, check_id FROM subject NOT INDEXED WHERE id BETWEEN 1 AND 1 << "
                                "31",
                                fresh, "INSERT OR IGNORE INTO subject (id, check_id) VALUES (?, ?)");
        if (r >= 0)
                r = copy_rows(damaged,
                                "SELECT id, length, start FROM period NOT INDEXED WHERE id BETWEEN 1 AND 1 "
                                "<< 31",
                                fresh, "INSERT OR IGNORE INTO period VALUES (?, ?, ?)");
        if (r >= 0)
                (void) copy_rows(damaged, "SELECT period, block, times FROM response", fresh,
                                "INSERT OR IGNORE INTO response VALUES (?, ?, ?)");
        (void) history_db_end(fresh, r);
        history_db_close(damaged);
}

int salvage(HistoryDb *damaged, HistoryDb *fresh) {
        int fd, r;

        copy_response_times(damaged, fresh); /* first, so that the subjects keep their numbers */
        fd = open(damaged->path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
        if (fd < 0)
                return -errno;
        r = copy_entries(damaged, fd, fresh);
        (void) close_fd(fd);
        return r;
}
