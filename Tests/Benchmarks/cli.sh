#!/bin/bash
# `make bench NAME=cli`: mctl beside the kubectl on the PATH on one cluster, and what the dashboard costs.
# shellcheck source=common.sh
. "$(dirname "$0")/common.sh"
mctl=${M%/*}/mctl
up --detach

# objects COUNT CONTENT: prints so many manifests.
objects() { jq -nc "range($1) | {apiVersion: \"v1\", metadata: {name: \"object-\(.)\", labels: {app: \"bench\"}}} + $2"; }
# measure ROW CONTENDER COMMAND: runs it five times, or as often as it can begin within half a minute.
measure() {
    local end=$((SECONDS + 30))
    for _ in 1 2 3 4 5; do
        [ $SECONDS -lt $end ] || break
        # Each run has other ConfigMaps to apply.
        objects 500 "{kind: \"ConfigMap\", data: {run: \"$EPOCHREALTIME\"}}" > $D/maps.json
        CONTENDER=$2 timed "$1" must /usr/bin/time -f %M -o $D/memory "${@:3}"
        report "$1" "peak memory (MiB)" $(($(cat $D/memory) / 1024)) $2
    done
}
row() { measure "$1" $CONTENDER $mctl "${@:2}"; measure "$1" kubectl kubectl "${@:2}"; }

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
$here/dashboard.py "${access[@]}" || exit
kill $server
measure "why -A, get pods -A of 5,000" $CONTENDER sh -c "$mctl why -A; [ \$? = 2 ]"
measure "why -A, get pods -A of 5,000" kubectl kubectl get pods -A

objects 5000 "$pods" | $mctl create -n kube-public -f - >/dev/null
row "get pods -A of 10,000 pods" get pods -A
$mctl delete pods --all -A --wait=false >/dev/null

# charts true|false: restarts the cluster, and reports what its API server and its node cost in three idle minutes.
charts() {
    must $M stop $F
    up --detach --kube-apiserver-arg history-usage-charts=$1
    # The first scrape, within a minute of the start, also looks up the process of each container.
    sleep 70
    local pids=$(pgrep -x 'martlet-api|martlet-node')
    local before=$(cpu_of $pids); sleep 180
    report "100 idle pods, charts: $1" "CPU in a minute (ms)" $((($(cpu_of $pids) - before) / 3))
    report "100 idle pods, charts: $1" "API server's memory (MiB)" $(memory_of $(pgrep -x martlet-api))
}
[ -z "${QUICK:-}" ] || exit 0
up --detach --sample
must mctl scale deployment/hello --replicas 100
must mctl rollout status deployment/hello --timeout 5m
charts true
charts false
