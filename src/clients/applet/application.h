/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The application: one instance per session. It parses the options and connects the parts: feed -> board ->
 * window, and feed -> notifications -> desktop. */

int applet_run(int argc, char *argv[]); /* the exit status */
