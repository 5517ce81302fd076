/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Starts and ends one quptime-probe. */

#include <stdbool.h>
#include <systemd/sd-event.h>

#include "probes/login-packet.h"

typedef struct LoginProgram LoginProgram;

/* packet: borrowed for the call. It is NULL once the program has ended or has sent nonsense; free the
 * program then. */
typedef void (*login_packet_t)(void *userdata, const LoginPacket *packet);

/* request: none of its parts is NULL. server_fd: borrowed; -1: the program gets no connection.
 * Returns -ENOENT if the program is not installed. */
int login_program_start(sd_event *event, const char *const request[_LOGIN_PART_MAX], int server_fd,
                login_packet_t on_packet, void *userdata, LoginProgram **ret);
void login_program_reply(LoginProgram *program, bool is_granted);
/* Kills the process, and reaps it later without blocking the loop. No call-back follows. NULL is fine. */
LoginProgram *login_program_free(LoginProgram *program);
/* Closes a server_fd, whatever options the program has set. Returns -1, and accepts it. */
int login_program_close_server(int fd);

extern const char login_program_installed[]; /* its path; the build generates this */
