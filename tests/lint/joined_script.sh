#!/bin/sh
# SPDX-License-Identifier: LGPL-2.1-or-later
# joined_script.sh ROOT: quptime-beat is what its sources give.
exec "$1/tools/join-beat" --check
