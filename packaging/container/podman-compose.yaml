# SPDX-License-Identifier: LGPL-2.1-or-later
# podman-compose adds this file to compose.yaml, and Docker ignores it.
# In a read-only container, Podman 5 mounts a tmpfs on /var/tmp, which hides the volume in some starts. Backups there would be lost.
# The node gains no right by this: its user may write only to the temporary directories, which Podman keeps writable anyway.
services:
  node:
    read_only: false
