#!/bin/bash
# A part of `make check NAME=swiftpm`: runs the sample and the dashboard with a build's programs, in namespaces of this
# machine. It needs none of the tests' tools.
# Usage: sample.sh MARTLET, as root.
set -euo pipefail
# shellcheck source=functions.sh
. "$(dirname "$0")/functions.sh"
become_machine "$@"
M=$(realpath "$1") web=$here/../../Sources/Components/Dashboard/Web
make_cluster_directory
add_uplink

# This fails unless all replicas answer.
$M up --detach --sample $F

"${M%/*}/mctl" dashboard --no-browser > $D/dashboard &
until grep -qs code $D/dashboard; do kill -0 $! && sleep 0.1 || exit; done
{ read -r url; read -r code; } < <(awk '{ print $NF }' $D/dashboard)
browse() { curl -fsS --noproxy '*' --cookie $D/cookies --cookie-jar $D/cookies "$url$1" "${@:2}"; }

find "$web" -type f -printf '%P\n' | while read -r file; do browse "$file" | cmp - "$web/$file"; done
key=$(browse session -H 'X-Dashboard-Key: none' --json "{\"token\": \"$code\"}" | jq -r .key)
ready=$(browse k8s/apis/apps/v1/namespaces/default/deployments/hello -H "X-Dashboard-Key: $key" | jq -e .status.readyReplicas)
echo "The dashboard serves all of its files, and shows the sample with $ready ready replicas."
