# A comment is not for users: it's "the relay".
warn "Node ${leader:-x} of $words is $(printf '%s\n' "the leader")."
[ $# = 0 ] || echo Start anew >&2
awk '{ n = split($0, words) } # the relay
        END { print "units were given up" }'
