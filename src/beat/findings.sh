# SPDX-License-Identifier: LGPL-2.1-or-later
# shellcheck shell=sh disable=SC2034,SC2154 # variables are checked in the joined script
# ---- host: what each finder uses ----

# Prints each line twice: as it is, because a name may contain anything, and without its comment and quotes.
# Accepts what editors and clipboards add: a byte order mark, UTF-16, CR, no-break spaces and typographic quotes.
read_ignore_file() {
        [ -e "$beat_ignore_file" ] || return 0
        invisible=$(printf '\357\273\277|\342\200\213') space=$(printf '([[:space:]]|\302\240)')
        quote=$(printf '("|\047|\342\200[\230-\236])')
        tr -d '\000\376\377' <"$beat_ignore_file" | tr '\r' '\n' | sed -E "
                s/$invisible//g; s/^$space+//; s/$space+\$//; /^(#|\$)/d; p
                s/$space+#.*//; s/^$quote(.*)$quote\$/\\2/; s/^[[:blank:]]+//; s/[[:blank:]]+\$//"
} 2>/dev/null

matches() { # NAME LINE PATTERN
        # shellcheck disable=SC2254
        case $1 in
        $2 | "$3" | "$3.service" | $3 | $3.service | ${3%/}) return 0 ;;
        esac
        return 1
}

# This runs for each mount, so it starts no process.
is_ignored() { # NAME
        unread=${ignored:+$ignored$beat_newline}
        while [ -n "$unread" ]; do
                as_written=${unread%%"$beat_newline"*} && unread=${unread#*"$beat_newline"}
                as_cleaned=${unread%%"$beat_newline"*} && unread=${unread#*"$beat_newline"}
                ! matches "$1" "$as_written" "$as_cleaned" || return 0
        done
        return 1
}

# A finding is one short line without a semicolon. It begins with its subject, and a colon follows only a failed unit.
# Its text must not change while it lasts, or it counts as a new one.
print_finding() { # NAME REST
        printf '%.100s%s' "$1" "$2" | tr ';\001-\037' ',?' && echo
}

# Prints what the last look has found, if that begins with the text.
was_found() { # NAME REST
        [ -n "$previous" ] || return 1
        printf '%s\n' "$previous" | start=$(print_finding "$1" "$2") awk '
                index($0, ENVIRON["start"]) == 1 { print; found = 1 }
                END { exit !found }'
}

# New findings come first, and the others keep their order. So a limit cuts off only the oldest.
order_findings() { # PREVIOUS_LINES
        sort -u | previous=$1 awk '
                BEGIN { n = split(ENVIRON["previous"], old, "\n"); for (i = 1; i <= n; i++) is_old[old[i]] = 1 }
                { if ($0 in is_old) remains[$0] = 1; else print }
                END { for (i = 1; i <= n; i++) if (old[i] in remains) print old[i] }'
}

# Keeps a finder's notes for the next look.
remember() { # TOPIC LINES
        if [ -n "$2" ]; then
                (umask 077 && printf '%s\n' "$2" >"$state_file.$1")
        elif [ -e "$state_file.$1" ]; then
                rm "$state_file.$1"
        fi
        return 0 # save_state warns
} 2>/dev/null

has_notes() { # TOPIC
        [ -e "$state_file.$1" ]
}

recall() { # TOPIC
        ! has_notes "$1" || cat "$state_file.$1"
}
