/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "archive/unsaved-times.h"

#include <pthread.h>
#include <string.h>

typedef struct Hour {
        usec_t start;
        GHashTable *times; /* check ID -> UnsavedTime, which contains the key */
} Hour;

struct UnsavedTimes {
        pthread_mutex_t mutex;
        Hour hours[UNSAVED_HOURS_MAX]; /* in the order in which they began */
        size_t n_hours;
};

UnsavedTimes *unsaved_times_new(void) {
        UnsavedTimes *unsaved = g_new0(UnsavedTimes, 1);

        (void) pthread_mutex_init(&unsaved->mutex, NULL);
        return unsaved;
}

UnsavedTimes *unsaved_times_free(UnsavedTimes *unsaved) {
        if (!unsaved)
                return NULL;

        for (size_t i = 0; i < unsaved->n_hours; i++)
                g_hash_table_unref(unsaved->hours[i].times);
        (void) pthread_mutex_destroy(&unsaved->mutex);
        g_free(unsaved);
        return NULL;
}

/* NULL: there is no room for another hour. */
static Hour *ensure_hour(UnsavedTimes *unsaved, usec_t start) {
        for (size_t i = 0; i < unsaved->n_hours; i++)
                if (unsaved->hours[i].start == start)
                        return &unsaved->hours[i];
        if (unsaved->n_hours == UNSAVED_HOURS_MAX)
                return NULL;

        unsaved->hours[unsaved->n_hours] =
                        (Hour){ start, g_hash_table_new_full(g_str_hash, g_str_equal, NULL, g_free) };
        return &unsaved->hours[unsaved->n_hours++];
}

static ResponseTime *ensure_time(Hour *hour, const char *check_id) {
        UnsavedTime *found = g_hash_table_lookup(hour->times, check_id);

        if (!found) {
                const size_t size = strlen(check_id) + 1;

                found = g_malloc(sizeof *found + size);
                found->time = (ResponseTime){ .start = hour->start };
                memcpy(found->check_id, check_id, size);
                (void) g_hash_table_insert(hour->times, found->check_id, found);
        }
        return &found->time;
}

static void merge(UnsavedTimes *unsaved, const char *check_id, usec_t start, const ResponseTime *time) {
        Hour *hour;

        (void) pthread_mutex_lock(&unsaved->mutex);
        hour = ensure_hour(unsaved, start);
        if (hour)
                response_time_merge(ensure_time(hour, check_id), time);
        (void) pthread_mutex_unlock(&unsaved->mutex);
}

void unsaved_times_add(UnsavedTimes *unsaved, const char *check_id, usec_t at, usec_t duration) {
        const ResponseTime one = { .count = 1, .sum = duration, .minimum = duration, .maximum = duration };

        merge(unsaved, check_id, at - at % USEC_PER_HOUR, &one);
}

void unsaved_times_return_hour(UnsavedTimes *unsaved, usec_t start, GHashTable *times) {
        GHashTableIter iter;
        void *value;

        g_hash_table_iter_init(&iter, times);
        while (g_hash_table_iter_next(&iter, NULL, &value)) {
                const UnsavedTime *one = value;

                merge(unsaved, one->check_id, start, &one->time);
        }
}

size_t unsaved_times_get(UnsavedTimes *unsaved, const char *check_id, ResponseTime ret[UNSAVED_HOURS_MAX]) {
        size_t n = 0;

        (void) pthread_mutex_lock(&unsaved->mutex);
        for (size_t i = 0; i < unsaved->n_hours; i++) {
                const UnsavedTime *found = g_hash_table_lookup(unsaved->hours[i].times, check_id);

                if (found)
                        ret[n++] = found->time;
        }
        (void) pthread_mutex_unlock(&unsaved->mutex);
        return n;
}

/* Returns an index; n_hours: none. Only one hour can be the spared one. */
static size_t find_unspared(const UnsavedTimes *unsaved, usec_t spared) {
        return unsaved->n_hours > 0 && unsaved->hours[0].start == spared - spared % USEC_PER_HOUR ? 1 : 0;
}

bool unsaved_times_has_hour(UnsavedTimes *unsaved, usec_t spared) {
        bool found;

        (void) pthread_mutex_lock(&unsaved->mutex);
        found = find_unspared(unsaved, spared) < unsaved->n_hours;
        (void) pthread_mutex_unlock(&unsaved->mutex);
        return found;
}

GHashTable *unsaved_times_take_hour(UnsavedTimes *unsaved, usec_t spared, usec_t *ret_start) {
        GHashTable *times = NULL;
        size_t i;

        (void) pthread_mutex_lock(&unsaved->mutex);
        i = find_unspared(unsaved, spared);
        if (i < unsaved->n_hours) {
                *ret_start = unsaved->hours[i].start;
                times = unsaved->hours[i].times;
                unsaved->n_hours--;
                memmove(unsaved->hours + i, unsaved->hours + i + 1, (unsaved->n_hours - i) * sizeof(Hour));
        }
        (void) pthread_mutex_unlock(&unsaved->mutex);
        return times;
}
