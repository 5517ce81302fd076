/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The peer port from quptime.socket. systemd does not read node.yaml, so the daemon compares the two. A node
 * that listens on the wrong port would be unreachable. */

#include <glib.h>
#include <stddef.h>
#include <stdint.h>
#include <systemd/sd-event.h>

/* Returns the port of the first socket, or 0 if it is not an IP socket. */
uint16_t activation_port(const int *fds, size_t n_fds);

/* Checks that one socket has the port, and that none is a wildcard unless bind is. Otherwise returns
 * -EADDRNOTAVAIL, with the required drop-in in the message. directory contains node.yaml. */
int activation_check(const int *fds, size_t n_fds, const char *bind, uint16_t port, const char *directory,
                char **reterr_text);

/* Closes incoming connections until the array is freed, so that clients of an uninitialized node do not
 * hang. The sockets must outlive the array. */
GPtrArray *activation_reject_all(sd_event *event, const int *fds, size_t n_fds);
