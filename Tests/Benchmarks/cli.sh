#!/bin/bash
# `make bench-cli`: mctl beside kubectl on one cluster, in namespaces of this machine. Each figure is the best of five.
# Usage: cli.sh MARTLET KUBECTL
set -uo pipefail
export PATH=$PATH:/usr/sbin:/sbin
[ $$ = 1 ] || exec unshare --mount --net --pid --fork --mount-proc --kill-child "$BASH" "$0" "$@"
M=$(realpath "$1") kubectl=$2 D=$(mktemp -d)
F="--data-dir $D/data --state-dir $D/state --kubeconfig $D/kubeconfig" mctl=${M%martlet}mctl
export KUBECONFIG=$D/kubeconfig KUBECACHEDIR=$D/cache
trap '$M reset --force $F >/dev/null; rm -rf $D' EXIT
trap exit INT TERM
printf '%s\n' 'link set lo up' 'link add eth0 up type bridge' 'address add 192.0.2.1/24 dev eth0' \
    'route add default via 192.0.2.2' | ip -batch -
$M up --detach $F > $D/up 2>&1 || { tail $D/up >&2; exit 1; }

# objects COUNT CONTENT: prints so many manifests.
objects() { jq -nc "range($1) | {apiVersion: \"v1\", metadata: {name: \"object-\(.)\", labels: {app: \"bench\"}}} + $2"; }
# Prints a command's milliseconds and peak MiB. Each run has other ConfigMaps to apply.
measure() {
    for _ in 1 2 3 4 5; do
        objects 500 "{kind: \"ConfigMap\", data: {run: \"$EPOCHREALTIME\"}}" > $D/maps.json
        local start=${EPOCHREALTIME/./}
        /usr/bin/time -f %M -o $D/memory "$@" >/dev/null || exit
        echo $(((${EPOCHREALTIME/./} - start) / 1000)) $(($(cat $D/memory) / 1024))
    done | sort -n | head -n 1
}
# shellcheck disable=SC2183 # Each measurement has two words.
row() { local name=$1; shift; printf '%-30s %6s ms %4s MiB %6s ms %4s MiB\n' "$name" $(measure $mctl "$@") $(measure $kubectl "$@"); }

printf '%-30s %18s %18s\n' '' mctl kubectl
row "start (version --client)" version --client
row "get nodes" get nodes
row "apply of 500 changed objects" apply -f $D/maps.json
objects 10000 '{kind: "Pod", spec: {schedulerName: "nobody", containers: [{name: "c", image: "none:1"}]}}' | $mctl create -f - >/dev/null
row "get pods -A of 10,000 pods" get pods -A
