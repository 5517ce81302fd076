/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Reads files with a size limit, and replaces them atomically and durably. The temporary file is ".NAME.new"
 * in the same directory. A fixed name is safe because directory_lock() allows only one writer. */

#include <stddef.h>
#include <sys/types.h>

/* -EFBIG past max; -EISDIR, -EACCES, … as open(2) has it; -EINVAL: no regular file. The text is
 * NUL-terminated; caller frees. */
int file_read(const char *path, size_t max, char **ret, size_t *ret_size);
int file_replace(const char *path, const char *text, size_t size, mode_t mode);

/* Replaces the file and returns its old content, or NULL if it did not exist. If the old file is unreadable,
 * nothing is changed. */
int file_exchange(const char *path, const char *text, size_t size, mode_t mode, size_t max, char **ret_old,
                size_t *ret_old_size);

/* Renames path to path + suffix. If that exists, appends ".1", ".2" and so on. */
int file_archive(const char *path, const char *suffix, char **ret_moved_to);
/* The same, but the file also keeps its name. */
int file_keep(const char *path, const char *suffix, char **ret_kept_as);
/* Returns "owner root, group adm, mode 0644", for error messages. */
char *file_describe(const char *path);

int directory_sync(const char *path);              /* makes renames durable */
int directory_make(const char *path, mode_t mode); /* with its parents (0700); 0 when it exists */
/* A lock that dies with the process; -EBUSY: another process holds it. Returns the descriptor. */
int directory_lock(const char *path);
