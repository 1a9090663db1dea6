#!/bin/bash
# `make bench NAME=restore`: the time from the start of a restore to an API that serves, and to a worker that acts on it.
# Usage: restore.sh MARTLET [DIRECTORY], where DIRECTORY has the kube-apiserver to compare with. MEGABYTES sets the
# size of the store, and ROUNDS the number of restores.
set -uo pipefail
export PATH=$PATH:/usr/sbin:/sbin ETCDCTL_API=3
M=$(realpath "$1") peers=${2:-} megabytes=${MEGABYTES:-1024} rounds=${ROUNDS:-3} here=$(dirname "$0")
if [ $$ != 1 ]; then
    for name in martlet ${peers:+kubernetes} worker; do
        SIDE=$name unshare --mount --net --pid --fork --mount-proc --kill-child "$BASH" "$0" "$@" || exit
    done
    exit
fi
D=$(mktemp -d) address=192.0.2.1 quota=$((4 << 30))
F="--data-dir $D/data --state-dir $D/state --kubeconfig $D/kubeconfig"
export KUBECONFIG=$D/kubeconfig
# shellcheck source=../ClusterTests/Functions/local-cluster.sh
. "$here/../ClusterTests/Functions/local-cluster.sh"
# shellcheck source=real-kubernetes.sh
. "$here/real-kubernetes.sh"
fail() { tail $D/*.log >&2; exit 1; }
until_true() { for _ in $(seq 1200); do "$@" >/dev/null 2>&1 && return; sleep 0.05; done; fail; }
quietly() { "$@" >> $D/commands.log 2>&1 || fail; }
mctl() { ${M%martlet}mctl "$@"; }
row() { printf '%-72s %6d ms\n' "$1" $(($(milliseconds) - start)); }
trap '[ ! -d $D/data ] || $M reset --force $F >/dev/null; rm -rf $D' EXIT
trap exit INT TERM
printf '%s\n' 'link set lo up' 'link add eth0 up type bridge' "address add $address/24 dev eth0" \
    'route add default via 192.0.2.2' | ip -batch -

# Both stores pack values of 64 kB into their pages with little waste.
fill() {
    PYTHONPATH=$here python3 -B - $D $megabytes <<'PYTHON' || fail
import secrets, sys
from apiclient import Client
client, path = Client(sys.argv[1]), "/api/v1/namespaces/default/configmaps"
item = {"metadata": {"generateName": "fill-"}, "data": {"a": secrets.token_hex(32_000)}}
client.send_all([("POST", path, item)] * (16 * int(sys.argv[2])))
client.send("POST", path, {"metadata": {"name": "last"}})
PYTHON
}
serves() { mctl get --raw /readyz && mctl get configmap last; }
size_of() { echo $(($(stat -c %s $1) >> 20)) MiB; }

measure_martlet() {
    quietly $M up --detach --quota-backend-bytes $quota $F
    fill
    quietly $M backup $D/backup --data-dir $D/data
    for _ in $(seq $rounds); do
        quietly $M reset --force $F
        sync; start=$(milliseconds)
        quietly $M restore $D/backup $F
        until_true serves
        row "martlet restore of $(size_of $D/backup), to a serving API"
    done
}

measure_kubernetes() {
    make_credentials
    start_etcd --quota-backend-bytes $quota
    start_apiserver
    until_true mctl get namespace default
    fill
    quietly etcdctl --command-timeout 10m snapshot save $D/backup
    for _ in $(seq $rounds); do
        kill -KILL $(jobs -p); wait 2>/dev/null; rm -r $D/etcd
        sync; start=$(milliseconds)
        quietly etcdctl snapshot restore $D/backup --data-dir $D/etcd
        start_etcd --quota-backend-bytes $quota
        until_true etcdctl endpoint health
        start_apiserver
        until_true serves
        row "etcdctl snapshot restore of $(size_of $D/backup), etcd and kube-apiserver"
    done
}

run() {
    local spec='{"spec": {"nodeName": "node-2", "terminationGracePeriodSeconds": 0}}'
    quietly mctl run $1 --image idle:1 --overrides "$spec" --command -- /bin/busybox sleep $2
}
runs() { pgrep -fx "/bin/busybox sleep $1"; }
has_followed() { runs 86401 && ! runs 86402; }

# The worker runs all the time. It must start the pod that the backup has, and end the one that it lacks.
measure_worker() {
    quietly $M up --nodes 2 $F
    import_image node-2 idle:1 0
    run saved 86401; until_true runs 86401
    quietly at node-1 backup $D/backup
    for _ in $(seq $rounds); do
        quietly mctl delete pod saved
        run later 86402; until_true runs 86402
        start=$(milliseconds)
        at node-1 restore --force $D/backup >> $D/commands.log &
        until_true has_followed
        row "a small restore, to a worker that runs its pods and no others"
        wait $!
    done
}

measure_$SIDE
