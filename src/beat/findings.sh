# SPDX-License-Identifier: LGPL-2.1-or-later
# shellcheck shell=sh disable=SC2034,SC2154 # variables are checked in the joined script
# ---- host: what each finder uses ----

is_ignored() { # NAME
        printf '%s\n' "$ignored" | while IFS= read -r pattern; do
                # shellcheck disable=SC2254
                case $1 in
                "$pattern" | $pattern | $pattern.service | ${pattern%/}) echo yes && break ;;
                esac
        done | grep -q yes
}

# A finding is one short line without a semicolon.
print_finding() { # NAME REST
        printf '%.100s%s' "$1" "$2" | tr ';\001-\037' ',?' && echo
}

# Prints what the last look has found, if that begins with the text.
was_found() {
        printf '%s\n' "$previous" | start=$(print_finding "$1" "$2") awk '
                index($0, ENVIRON["start"]) == 1 { print; found = 1 }
                END { exit !found }'
}
