#!/bin/sh
# SPDX-License-Identifier: LGPL-2.1-or-later
# javascript.sh eslint|tsc FOLDER: Debian's linter finds nothing, by the settings in that folder.
set -eu

if [ ! -x "/usr/bin/$1" ]; then
        echo "needs the packages eslint and node-typescript; run tools/setup --linters"
        exit 77
fi
export NODE_PATH=/usr/share/nodejs # only Debian's own Node.js looks there by itself
cd "$2"
case "$1" in
eslint) exec /usr/bin/eslint --format unix . ;;
tsc) exec /usr/bin/tsc --project . ;;
*) exit 2 ;;
esac
