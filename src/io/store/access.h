/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Why the daemon cannot use its own files, and the way out. Each advice is appended to an error message, so
 * it begins with a space. It is empty if it does not apply. The caller frees it.
 *
 * The advice changes the owner of a whole directory. So never ask about a shared one, such as /run. */

/* Applies if error is -EACCES or -EPERM, and the directory belongs to another user. */
char *directory_owner_advice(const char *directory, int error);
/* The same for a file, or else for its directory. */
char *file_owner_advice(const char *path, int error);

/* Applies if other users can access a new file even after chmod, as on NTFS, exFAT and some network shares.
 * It briefly creates an empty file. */
char *directory_mode_advice(const char *directory);

/* The command that closes a file to other users. In a container, it closes the file's whole directory. */
char *file_closing_command(const char *path);
