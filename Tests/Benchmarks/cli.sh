#!/bin/bash
# `make bench NAME=cli`: mctl beside kubectl on one cluster, in namespaces of this machine, and what the dashboard costs.
# Each time is the best of five runs, or of those that begin within half a minute.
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
    local end=$((SECONDS + 30))
    for _ in 1 2 3 4 5; do
        [ $SECONDS -lt $end ] || break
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
row "the same, server-side" apply --server-side --force-conflicts -f $D/maps.json
pods='{kind: "Pod", spec: {schedulerName: "nobody", containers: [{name: "c", image: "none:1"}]}}'
objects 5000 "$pods" | $mctl create -f - >/dev/null

$mctl dashboard --no-browser > $D/dashboard &
server=$!
until grep -q code $D/dashboard; do kill -0 $server || exit; sleep 0.1; done
mapfile -t access < <(awk '{ print $NF }' $D/dashboard)
"$(dirname "$0")/dashboard.py" "${access[@]}" > $D/browser || exit
kill $server
# shellcheck disable=SC2183 # Each measurement has two words.
printf '%-30s %6s ms %4s MiB %6s ms %4s MiB\n' "why -A, get pods -A of 5,000" \
    $(measure sh -c "$mctl why -A; [ \$? = 2 ]") $(measure $kubectl get pods -A)

objects 5000 "$pods" | $mctl create -n kube-public -f - >/dev/null
row "get pods -A of 10,000 pods" get pods -A
cat $D/browser
$mctl delete pods --all -A --wait=false >/dev/null

ticks() { for pid in $(pgrep -x 'martlet-api|martlet-node'); do cat "/proc/$pid/stat"; done | awk '{ sum += $14 + $15 } END { print sum }'; }
# charts true|false: restarts the cluster, and prints what its API server and its node cost in three idle minutes.
charts() {
    $M stop $F >/dev/null && $M up --detach $F --kube-apiserver-arg history-usage-charts=$1 > $D/up 2>&1 || exit
    # The first scrape, within a minute of the start, also looks up the process of each container.
    sleep 70
    local before; before=$(ticks); sleep 180
    printf '%-30s %6s ms of CPU a minute, API server %s KiB\n' "100 idle pods, charts: $1" $((($(ticks) - before) * 10 / 3)) \
        "$(awk '/RssAnon/ { print $2 }' "/proc/$(pgrep -x martlet-api)/status")"
}
[ -z "${QUICK:-}" ] || exit 0
$M up --detach --sample $F >/dev/null && $mctl scale deployment/hello --replicas 100 >/dev/null &&
    $mctl rollout status deployment/hello --timeout 5m >/dev/null || exit
charts true
charts false
