# SPDX-License-Identifier: LGPL-2.1-or-later
# shellcheck shell=sh disable=SC2034,SC2154 # variables are checked in the joined script
# ---- sending ----

beat_deadline=''  # the second by which all nodes must have been tried, if a caller waits
beat_delay=''     # the seconds by which a timer may delay the job, if that is known
beat_rejecting='' # the nodes that have rejected the check or its token, and are not asked again

# Such a curl still obeys --insecure, so any host would get the token.
curl_ignores_pins() {
        case $(exec curl -q --version </dev/null 2>&1) in
        *' '[Rr]ustls* | *' BearSSL'*) return 0 ;;
        esac
        return 1
}

# Also loads the URL file.
can_send() {
        if ! command -v curl >/dev/null; then
                warn "Cannot report, because curl is not installed."
        elif [ ! -f "$beat_url_file" ] || [ ! -r "$beat_url_file" ]; then
                warn "Cannot report, because $beat_url_file is not a file that this user can read."
        elif load_url_file; [ -z "$beat_urls" ]; then
                warn "Cannot report, because $beat_url_file has no URL such as http://NODE:9902/beat/CHECK/TOKEN." \
                        'Save the lines of "quctl check urls NAME" there.'
        elif has_damaged_pin; then
                warn "Cannot report, because the pin in $beat_url_file is damaged. Copy it from \"quctl check urls\"."
        elif has_pin && [ -n "$beat_path" ] && curl_ignores_pins; then
                warn "Cannot report, because a curl with Rustls or BearSSL ignores the pin. Install one with OpenSSL or GnuTLS."
        else
                return 0
        fi
        return 1
}

# Sets seconds to an equal share of the time that is left. A node needs up to 7 seconds during a failover.
share_time() { # NUMBER_OF_SHARES
        seconds=10
        [ -n "$beat_deadline" ] || return 0
        read_clock
        seconds=$(((beat_deadline - beat_clock) / $1))
        if [ $seconds -gt 10 ]; then seconds=10; elif [ $seconds -lt 1 ]; then seconds=0.5; fi
}

# Prints the headers, any error, and two lines of its own. Call it in a subshell.
call_curl() { # URL [CURL_OPTION...]
        beat_url=$1
        shift
        if [ "${beat_url%%:*}" = http ] && has_pin; then
                beat_rest=${beat_url#http://} && address=${beat_rest%%/*}
                contains "${address##*[]@]}" : || address=$address:80
                beat_url=https://$address/${beat_rest#*/}
                set -- "$@" --insecure --pinnedpubkey "$beat_pins" # the pin replaces the certificate authority
        fi
        share_time "$n_untried"
        set -- curl -q -gsS --max-time "$seconds" -o /dev/null -D - \
                -w '\nIP address %{remote_ip}\nHTTP status %{http_code}\n' -K - "$@" -H "Known-Nodes: $n_known"
        [ -z "$beat_delay" ] || set -- "$@" -H "Start-Delay: $beat_delay"
        # curl may wait for a name server beyond its own limit.
        [ "$beat_timeout" != clean ] || set -- timeout --foreground -s KILL "${seconds%.*}.9" "$@"
        echo "url = \"$beat_url\"" | LC_NUMERIC=C "$@" 2>&1 | tail -c 8192
}

# Sets outcome, answering_ip, answered_list and is_from_node.
parse_answer() { # OUTPUT_OF_CURL
        beat_lines=$1 error='' outcome='no answer' answering_ip='' answered_list='' is_from_node=''
        while take_line; do
                beat_text=${beat_text%%[[:cntrl:]]*}
                case $beat_text in
                curl:*) error=${error:-$(printf %.300s "$beat_text")} ;;
                'HTTP status '???) outcome=$beat_text ;;
                'IP address '*) answering_ip=${beat_text##* } ;;
                'Beat-Nodes: '*) answered_list=${beat_text#* } ;;
                [Pp]ing-[Bb]ody-[Ll]imit:*) is_from_node=yes ;;
                esac
        done
        outcome=${error:-$outcome}
}

add_advice() {
        case $outcome in
        'HTTP status 404' | 'HTTP status 429')
                outcome="$outcome: the check does not exist, or the token is wrong; see \"quctl check urls\""
                ;;
        curl:*CONNECT*) outcome="$outcome; to bypass the proxy, add the node to no_proxy" ;;
        'curl: (90)'*) outcome='this host has another key; compare the pin with that of "quctl check urls"' ;;
        'curl: (60)'*) ! has_pin || outcome="$outcome; the pin applies only to URLs with http://" ;;
        'curl: (35)'*) ! has_pin || outcome="$outcome; the node may lack the key" ;;
        esac
}

name_node() { # URL
        node=${1#*://} && node=${node%%/*} && node=${node##*@}
}

# Sets node and outcome. Call plan_route first.
ask_node() { # URL SUFFIX [CURL_OPTION...]
        beat_asked=$1 suffix=$2 left_out=
        shift 2
        name_node "$beat_asked"
        parse_answer "$(call_curl "$beat_asked/$suffix" "$@")"
        case $outcome in
        'HTTP status 2'??)
                outcome=OK
                # Nothing is written while a job runs, because tar fails if a directory changes.
                if [ "${suffix%%\?*}" != start ] && [ "$beat_asked" = "http://$node/$beat_path" ]; then
                        learn_nodes "$node" "$answering_ip" "$answered_list"
                fi
                return 0
                ;;
        'HTTP status 404' | 'HTTP status 429') # a proxy may say that itself, while its node reboots
                if [ "${beat_asked%%:*}" = http ] || [ -n "$is_from_node" ]; then
                        beat_rejecting="$beat_rejecting $node"
                fi
                ;;
        'HTTP status 4'??) is_filtered=yes ;;
        esac
        add_advice
        return 1
}

# Tries the nodes in turn. If none takes the beat, it sets and prints answers. Sets is_rejected if all have rejected it,
# and is_filtered if a proxy may have refused its text.
send() { # SUFFIX [CURL_OPTION...]
        set -f
        plan_route
        answers='' is_rejected=yes is_filtered=''
        for beat_next in $beat_route; do
                if ask_node "$beat_next" "$@"; then
                        answers='' is_rejected=''
                        return 0
                fi
                answers="$answers${answers:+; }$node: $outcome" n_untried=$((n_untried - 1))
                has_word "$beat_rejecting" "$node" || is_rejected=
        done
        printf '%s\n' "$answers"
        return 1
}
