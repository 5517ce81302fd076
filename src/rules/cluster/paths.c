/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "cluster/paths.h"

#include <assert.h>
#include <string.h>

#include "base/list.h"
#include "base/text.h"
#include "cluster/dependencies.h"
#include "config/own-host.h"
#include "model/proxy.h"

const Check *check_path(const Value *value, const Check *check) {
        const Check *path = check_has_path(check) ? dependencies_find(value, check->via) : nullptr;

        return path && !path->disabled ? path : nullptr;
}

const Check *check_dead_path(const Value *value, const Check *check) {
        const Check *path = check_path(value, check);

        return path && value_is_down(value, path->id) ? path : nullptr;
}

static int compare_with_reference(const void *record, const void *reference) {
        return strcmp(((const Check *) ((const Record *) record)->object)->via, reference);
}

/* Appends the checks whose `via` is this text, until the list has so many. */
static void add_users(const Value *value, const char *reference, size_t at_most, GPtrArray *checks) {
        size_t n;
        Record *const *records = value_index(value, RECORD_CHECK, VALUE_WITH_PATH, &n);

        if (!text_is_set(reference))
                return;
        for (size_t i = sorted_seek((void *const *) records, n, 0, compare_with_reference, reference);
                        i < n && checks->len < at_most && compare_with_reference(records[i], reference) == 0;
                        i++)
                g_ptr_array_add(checks, records[i]->object);
}

static GPtrArray *find_users(const Value *value, const Check *path, size_t at_most) {
        GPtrArray *checks = g_ptr_array_new();

        assert(path);

        add_users(value, path->name, at_most, checks);
        if (g_strcmp0(path->id, path->name) != 0)
                add_users(value, path->id, at_most, checks);
        return checks;
}

bool check_is_path(const Value *value, const Check *path) {
        g_autoptr(GPtrArray) first = nullptr;
        size_t n;

        (void) value_index(value, RECORD_CHECK, VALUE_WITH_PATH, &n);
        if (n == 0)
                return false;
        first = find_users(value, path, /* at_most= */ 1);
        return first->len > 0;
}

GPtrArray *checks_behind(const Value *value, const Check *path) {
        return find_users(value, path, SIZE_MAX);
}

/* For a node in a container, that port is not on loopback. But it is the proxy of the checks behind it. */
bool path_is_tunnel(const Value *value, const Check *path) {
        g_autoptr(GPtrArray) behind = checks_behind(value, path);

        FOREACH (const Check, check, behind)
                if (proxy_is_set(check->proxy))
                        return true;
        return behind->len > 0 && names_own_host(path->target);
}
