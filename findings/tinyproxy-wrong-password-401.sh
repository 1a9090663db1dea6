#!/bin/bash
# tinyproxy 1.11.1 answers a wrong proxy password with 401 and WWW-Authenticate, which belong to the origin server. RFC 9110
# §11.7.1 and §15.5.8 ask for 407 and Proxy-Authenticate, as it sends when the password is missing. A client that sends plain
# HTTP through it takes the answer for the origin's, so an image pull blames the registry's credentials.
#
# Output seen:
#     no password: 407 Proxy-Authenticate
#     wrong password: 401 WWW-Authenticate
set -euo pipefail
directory=$(mktemp -d)
printf '%s\n' 'Port 23128' 'Listen 127.0.0.1' 'BasicAuth ada sesame' > "$directory/conf"
tinyproxy -d -c "$directory/conf" > /dev/null &
trap 'kill $!; rm -rf "$directory"' EXIT
ask() {
    curl -si --retry 5 --retry-connrefused --noproxy '' -x "http://${1}127.0.0.1:23128" http://example.test/ |
        grep -oP '^HTTP/\S+ \K\d+|^\w+-Authenticate' | xargs
}
seen="no password: $(ask '')
wrong password: $(ask ada:wrong@)"
echo "$seen"
[ "$seen" = 'no password: 407 Proxy-Authenticate
wrong password: 401 WWW-Authenticate' ]
