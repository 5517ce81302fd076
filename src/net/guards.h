/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The program replaces two functions of its libraries, so that no TLS server can block the event loop: see
 * key-cost.c and renegotiation.c. That works only if the libraries call each other through the dynamic
 * linker. */

#include <stdbool.h>
#include <stdint.h>

/* How often this thread has passed each guard. */
uint64_t key_cost_n_calls(void);
uint64_t renegotiation_n_refused(void);

/* Whether libcurl's sentence about an error says that the guard refused a second handshake. */
bool renegotiation_is_error(const char *error);
