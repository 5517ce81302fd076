#!/bin/sh
# SPDX-License-Identifier: LGPL-2.1-or-later
# Compares the page's declarations with the output of declarations.c, or renews them.
#   declarations.sh GENERATOR FILE compare|renew
set -eu

file="$2"
current="$("$1")"

if [ "$3" = renew ]; then
        printf '%s\n' "$current" >"$file"
elif ! printf '%s\n' "$current" | diff -u "$file" -; then
        echo "$file does not match the tables in C."
        echo 'Run "ninja -C build cockpit-declarations" to renew it. "tools/test lint-tsc" then shows what the page must change.'
        exit 1
fi
