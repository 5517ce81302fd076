/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The daemon defines some functions of its libraries itself, so that no TLS server can block the event loop.
 * The dynamic linker prefers these definitions. Each such function
 * - finds the library's own definition by REPLACED(),
 * - is listed in net/meson.build, which exports it,
 * - is tried at start by diagnosis/guard-check.c, because static linking bypasses it without a sign
 *   (except gnutls_init(), which only saves time),
 * - and is described in docs/development/threats.md. */

#include <dlfcn.h>
#include <glib.h>

#define REPLACED(name)                                                                                      \
        __extension__({                                                                                     \
                static void *_replaced_;                                                                    \
                if (!g_atomic_pointer_get(&_replaced_))                                                     \
                        g_atomic_pointer_set(&_replaced_, dlsym(RTLD_NEXT, G_STRINGIFY(name)));             \
                (__typeof__(&(name))) g_atomic_pointer_get(&_replaced_);                                    \
        })
