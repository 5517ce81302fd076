# SPDX-License-Identifier: LGPL-2.1-or-later
# shellcheck shell=sh disable=SC2034,SC2154 # variables are checked in the joined script
# ---- the URL file ----

# Cuts the first line off beat_lines, and sets beat_text to it, without its indentation. Fails if none is left.
take_line() {
        [ -n "$beat_lines" ] || return
        beat_text=${beat_lines%%"$beat_newline"*}
        beat_lines=${beat_lines#"$beat_text"} && beat_lines=${beat_lines#?}
        beat_text=${beat_text#"${beat_text%%[![:space:]]*}"}
}

add_urls() { # TEXT
        beat_rest=$1
        while contains "$beat_rest" http; do
                beat_rest=${beat_rest#*http}
                beat_url=http${beat_rest%%[[:space:]\"\'\\\$?#\;\<\>]*}
                beat_url=${beat_url%"${beat_url##*[!/]}"} # without slashes at its end
                case $beat_url in
                http://*/?*) beat_path=${beat_path:-${beat_url#http://*/}} ;;
                https://*/?*) ;;
                *) continue ;;
                esac
                beat_urls=$beat_urls$beat_url$beat_newline
                beat_rest=${beat_rest#"${beat_url#http}"}
        done
}

add_pins() { # TEXT
        beat_rest=$1
        while contains "$beat_rest" sha256//; do
                beat_rest=${beat_rest#*sha256//}
                beat_key=${beat_rest%%[![:alnum:]+/]*}
                if [ ${#beat_key} = 43 ] && contains "$1" "$beat_key="; then
                        beat_pins=${beat_pins:+$beat_pins;}sha256//$beat_key=
                fi
        done
}

# Sets these variables from one copy of the file. Otherwise a beat would go in clear while the file is being rewritten.
#   beat_urls  one on each line
#   beat_pins  as curl takes them
#   beat_path  the check and token for learned nodes; empty if all URLs have https://, and so lead to a proxy
parse_urls() { # TEXT
        beat_url_text=$1 beat_lines=$1 beat_urls='' beat_pins='' beat_path=''
        while take_line; do
                add_pins "$beat_text"
                # In the curl line of quctl, https:// leads to the nodes, and not to a proxy.
                ! contains "$beat_text" --pinnedpubkey || beat_text=$(printf %s "$beat_text" | sed 's,https://,http://,g')
                [ "$beat_text" != "${beat_text#\#}" ] || add_urls "$beat_text"
        done
        # If the line breaks were lost, the URLs follow the pin in its comment.
        [ -n "$beat_urls" ] || add_urls "$(printf '%s\n' "$1" | sed -nE '/sha256[^#]*$/s,https?://, &,gp')"
}

# Accepts what editors and clipboards add: a byte order mark, UTF-16, CR, quotes, and a curl command around the URL.
load_url_file() {
        parse_urls "$(LC_ALL=C tr '\r\200-\377' '\n ' <"$beat_url_file" | tr -d '\000' | grep -iE 'http|sha')"
} 2>/dev/null

has_pin() {
        [ -n "$beat_pins" ]
}

# That must not mean plain HTTP.
has_damaged_pin() {
        ! has_pin && printf '%s\n' "$beat_url_text" | grep -qiE 'sha256//|pin[[:space:]]+sha'
}
