# SPDX-License-Identifier: LGPL-2.1-or-later
# shellcheck shell=sh disable=SC2034,SC2154 # variables are checked in the joined script
# ---- host: what each finder uses ----

# Prints each line twice: as it is, because a name may contain anything, and without its comment and quotes.
# Accepts what editors and clipboards add: a byte order mark, UTF-16, CR, no-break spaces and typographic quotes.
read_ignore_file() {
        invisible=$(printf '\357\273\277|\342\200\213') space=$(printf '([[:space:]]|\302\240)')
        quote=$(printf '("|\047|\342\200[\230-\236])')
        tr -d '\000\376\377' <"$beat_ignore_file" | tr '\r' '\n' | sed -E "
                s/$invisible//g; s/^$space+//; s/$space+\$//; /^(#|\$)/d; p
                s/$space+#.*//; s/^$quote(.*)$quote\$/\\2/"
} 2>/dev/null

matches() { # NAME LINE PATTERN
        # shellcheck disable=SC2254
        case $1 in
        $2 | "$3" | "$3.service" | $3 | $3.service | ${3%/}) return 0 ;;
        esac
        return 1
}

is_ignored() { # NAME
        printf '%s\n' "$ignored" | (
                while read -r line && read -r pattern; do
                        ! matches "$1" "$line" "$pattern" || exit 0
                done
                exit 1
        )
} 2>/dev/null

# A finding is one short line without a semicolon. It begins with its subject, and a colon follows only a failed unit.
# Its text must not change while it lasts, or it counts as a new one.
print_finding() { # NAME REST
        printf '%.100s%s' "$1" "$2" | tr ';\001-\037' ',?' && echo
}

# Prints what the last look has found, if that begins with the text.
was_found() {
        printf '%s\n' "$previous" | start=$(print_finding "$1" "$2") awk '
                index($0, ENVIRON["start"]) == 1 { print; found = 1 }
                END { exit !found }'
}

# Keeps a finder's notes for the next look.
remember() ( # TOPIC LINES
        umask 077
        if [ -n "$2" ]; then
                mkdir -p "$beat_state_dir" && printf '%s\n' "$2" >"$state_file.$1"
        elif [ -e "$state_file.$1" ]; then
                rm "$state_file.$1"
        fi
        exit 0 # save_state warns
) 2>/dev/null

recall() { # TOPIC
        [ ! -e "$state_file.$1" ] || cat "$state_file.$1"
}
