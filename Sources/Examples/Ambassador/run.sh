#!/bin/bash
# An ambassador on localhost sends writes to the primary of a database, and reads to any member.
# shellcheck source=Sources/Examples/example.sh
. "$(dirname "$0")/../example.sh"

deploy statefulset/store deployment/client
client=(kubectl exec deployment/client -c client -- wget -qO-)
say "A write goes to the primary."
show_until "stored by" "${client[@]}" --post-data blue http://127.0.0.1:9000/cgi-bin/route
say "Reads from the same address go to any member. This one reached the replica."
show_until $'store-1\nblue' "${client[@]}" http://127.0.0.1:9000/cgi-bin/route
