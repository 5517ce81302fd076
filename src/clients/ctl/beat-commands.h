/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The shell commands that send beats from another host. urls: those of one check, at least one, in the order
 * in which to try them. The caller frees each result. */

/* One line for a crontab or a shell. It reports the exit status of the command before it. pin: as below. */
char *beat_command_with_curl(char *const *urls, const char *pin);
/* The URL file of quptime-beat(1). pin: of the key for beats, or NULL. */
char *beat_url_file(char *const *urls, const char *pin);
/* The NAME in a job's "/etc/NAME.url" and "quptime-beat-success@NAME.service". If the check's name would
 * need quotes in a shell, a crontab or a unit, it is simplified, as in "nightly-backup-3f9a1c". */
char *beat_name_for_job(const char *name, const char *id);
/* Lines for a shell, which save the URL file. path: needs no quotes. */
char *beat_command_to_save(const char *path, char *const *urls, const char *pin);
/* Lines for a shell, which warn if the installed script would ignore the pin. Static; empty without a
 * pin. */
const char *beat_script_test(const char *pin);
/* Lines for a root shell, which make quptime-beat(1) watch the host. */
char *beat_commands_for_server(char *const *urls, const char *pin);
