#!/bin/sh
# SPDX-License-Identifier: LGPL-2.1-or-later
# The client that gdbus-codegen makes from dbus/*.xml compiles without a warning.
#   generated_client.sh ROOT COMPILER…
set -eu

root=$(realpath "$1")
shift
command -v gdbus-codegen >/dev/null || { echo "needs the package libglib2.0-dev-bin"; exit 77; }
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"

gdbus-codegen --interface-prefix org.quptime1. --c-namespace Quptime --c-generate-object-manager \
        --generate-c-code client "$root"/dbus/org.quptime1.*.xml
# shellcheck disable=SC2046 # the flags are several words
"$@" -fsyntax-only -Wall -Werror $(pkg-config --cflags gio-unix-2.0) client.c
