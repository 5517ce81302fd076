/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* `_cleanup_(fn)` calls fn with a pointer to the variable at the end of the scope. TAKE_PTR() and TAKE_FD()
 * transfer ownership and reset the variable. */

#include <stddef.h>
#include <unistd.h>

/* unused: clang warns about a variable that exists only to be freed */
#define _cleanup_(fn) __attribute__((cleanup(fn), unused))

#define TAKE_PTR(p)                                                                                         \
        __extension__({                                                                                     \
                __typeof__(p) _taken_ = (p);                                                                \
                (p) = NULL;                                                                                 \
                _taken_;                                                                                    \
        })

#define TAKE_FD(fd)                                                                                         \
        __extension__({                                                                                     \
                int _taken_fd_ = (fd);                                                                      \
                (fd) = -1;                                                                                  \
                _taken_fd_;                                                                                 \
        })

/* Defines `fn##p(type **)` for _cleanup_ and `fn##_item(void *)` for containers. fn must return NULL. */
#define DEFINE_CLEANUP(type, fn)                                                                            \
        __attribute__((unused)) static inline void fn##p(type **p) {                                        \
                if (*p)                                                                                     \
                        (void) fn(*p);                                                                      \
        }                                                                                                   \
        __attribute__((unused)) static inline void fn##_item(void *p) {                                     \
                (void) fn(p);                                                                               \
        }                                                                                                   \
        struct _cleanup_needs_semicolon_

static inline int close_fd(int fd) {
        if (fd >= 0)
                (void) close(fd);
        return -1;
}

static inline void closep(int *fd) {
        *fd = close_fd(*fd);
}
