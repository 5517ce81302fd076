# SPDX-License-Identifier: LGPL-2.1-or-later
# shellcheck shell=sh disable=SC2034,SC2154 # variables are checked in the joined script
# ---- host --test: the way to each node ----

describe_encryption() {
        if has_pin || [ -z "$beat_path" ]; then
                echo 'Beats are encrypted.'
        else
                echo 'Beats are not encrypted, because the URL file has no pin. "quctl check urls" prints one.'
        fi
}

# Such a host goes down with its node, even after the cluster has grown into other networks.
depends_on_one_private_node() {
        [ -n "$beat_path" ] && [ "$n_untried" = 1 ] && is_private "$answering_ip" && ! is_loopback "$answering_ip"
}

test_node() { # LABEL URL SUFFIX [CURL_OPTION...]
        label=$1
        shift
        ask_node "$@"
        printf '%s\n' "$label$node: $outcome"
        [ "$outcome" = OK ] || return
        filter_addresses "$node" && working_nodes=$working_nodes$addresses
        beat_working="$beat_working $1"
        plan_route
        if [ -n "$left_out" ]; then
                warn "That address is private, so these nodes are not learned:$left_out." \
                        'To use them, save the lines of "quctl check urls NAME" in each URL file here.'
        elif depends_on_one_private_node; then
                warn "That address is private, so this host will not learn nodes with public addresses." \
                        'If you add one, save the lines of "quctl check urls NAME" in each URL file here.'
        fi
}

# Then a line of the file that fails belongs to no present node.
all_listed_nodes_work() {
        for address in ${listed_nodes:-unknown}; do
                has_word "$working_nodes" "$address" || return
        done
}

# Sets beat_next. Each answer may change the route.
find_untested_url() {
        for beat_next in $beat_route; do
                has_word "$beat_tested" "$beat_next" || return 0
        done
        return 1
}

# The node that answers last gets this host's later beats, and a DOWN for a missed beat names that node if it is dead.
# So the test ends with the node that a regular report would have reached.
return_to_usual_node() { # SUFFIX [CURL_OPTION...]
        for beat_next in $beat_usual_route; do
                has_word "$beat_working" "$beat_next" || continue
                [ "$beat_next" = "${beat_working##* }" ] || ask_node "$beat_next" "$@"
                return
        done
}

# Prints the answer of each node. Fails if a node of the file does not take the beat, unless that node was removed.
send_to_each() ( # SUFFIX [CURL_OPTION...]
        set -f
        describe_encryption
        plan_route
        beat_usual_route=$beat_route beat_working=''
        beat_tested='' failed_schemes='' working_nodes='' listed_nodes='' n_learned=0
        for beat_next in $beat_urls; do
                beat_tested="$beat_tested $beat_next"
                test_node '' "$beat_next" "$@" || failed_schemes="$failed_schemes ${beat_next%%:*}"
        done
        while [ "$n_learned" -lt 20 ] && find_untested_url; do
                beat_tested="$beat_tested $beat_next" n_learned=$((n_learned + 1))
                test_node 'learned node ' "$beat_next" "$@"
        done
        return_to_usual_node "$@"

        [ -n "$failed_schemes" ] || exit 0
        if all_listed_nodes_work && ! has_word "$failed_schemes" https; then
                warn "All present nodes answer. To drop the others, save the lines of \"quctl check urls NAME\" as $beat_url_file."
                exit 0
        fi
        warn 'Each node must run quptime-http-public.socket, and be reachable. See quptime-servers(7).' \
                'If the nodes have changed, save the new lines of "quctl check urls NAME".'
        exit 1
)
