/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Runs the applet as quptime-applet.service, so that systemd restarts it after a crash or a hang. */

/* Starts the unit and waits for it. Does nothing in a session without systemd, or if the unit would get
 * another display, SSH agent or configuration than this process. The caller then runs the applet itself. */
void unit_start(void);

void unit_feed_watchdog(void); /* from now on, in the default main loop */
