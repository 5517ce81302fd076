# SPDX-License-Identifier: LGPL-2.1-or-later
# shellcheck shell=sh disable=SC2034,SC2154 # variables are checked in the joined script
# ---- sending ----

# Accepts what editors and clipboards add: a byte order mark, UTF-16, CR, quotes, and a curl command around the URL.
list_urls() (
        LC_ALL=C tr '\200-\377' ' ' <"$beat_url_file" | tr -d '\000' | grep -v '^[[:space:]]*#' |
                grep -oE "https?://[^[:space:]\"'\\\$?#;<>]+" | sed 's,/*$,,' | grep '://[^/]*/.'
) 2>/dev/null

can_send() {
        if ! command -v curl >/dev/null; then
                warn "Cannot report, because curl is not installed."
        elif [ ! -f "$beat_url_file" ] || [ ! -r "$beat_url_file" ]; then
                warn "Cannot report, because $beat_url_file is not a file that this user can read."
        elif ! list_urls >/dev/null; then
                warn "Cannot report, because $beat_url_file has no URL such as http://NODE:9902/beat/CHECK/TOKEN."
        else
                return 0
        fi
        return 1
}

# Prints the node and its answer. A node needs up to 7 seconds during a failover.
send_to() ( # URL SUFFIX [CURL_OPTION...]
        url=$1 suffix=$2
        shift 2
        answer=$(echo "url = \"$url/$suffix\"" |
                curl -q -gsS --max-time 10 -o /dev/null -w 'HTTP status %{http_code}' -K - "$@" 2>&1)
        node=${url#*://} && node=${node%%/*} && node=${node##*@}
        case $answer in
        'HTTP status 2'??) echo "$node: OK" && exit 0 ;;
        'HTTP status 404' | 'HTTP status 429') answer="$answer: the check does not exist, or the token is wrong" ;;
        curl:*) answer=$(printf '%s\n' "$answer" | grep -m 1 '^curl:') ;;
        esac
        printf '%s: %s\n' "$node" "$answer"
        exit 1
)

# Tries the nodes in turn. Prints their answers if none takes the beat.
send() ( # SUFFIX [CURL_OPTION...]
        set -f
        answers=
        for url in $(list_urls); do
                answers="$answers${answers:+; }$(send_to "$url" "$@")" && exit 0
        done
        printf '%s\n' "$answers"
        exit 1
)
