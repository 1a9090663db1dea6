#!/bin/bash
# `make bench NAME=restore`: the time from the start of a restore to an API that serves, and to a worker that acts on it.
# MEGABYTES sets the size of the store.
# shellcheck source=common.sh
. "$(dirname "$0")/common.sh"
megabytes=${MEGABYTES:-$(size 1024 100)} quota=$((4 << 30))

# Both stores pack values of 64 kB into their pages with little waste.
fill() {
    must python3 - $megabytes <<'PYTHON'
import secrets, sys
from apiclient import Client
client, path = Client(), "/api/v1/namespaces/default/configmaps"
item = {"metadata": {"generateName": "fill-"}, "data": {"a": secrets.token_hex(32_000)}}
client.send_all([("POST", path, item)] * (16 * int(sys.argv[1])))
client.send("POST", path, {"metadata": {"name": "last"}})
PYTHON
}
serves() { mctl get --raw /readyz && mctl get configmap last; }
# Reports the restore that began at $start.
report_restore() {
    report "restore of $megabytes MB" "API serves (ms)" $(($(milliseconds) - start))
    report "restore of $megabytes MB" "backup (MiB)" $(($(stat -c %s $D/backup) >> 20))
}

measure_martlet() {
    up --detach --quota-backend-bytes $quota
    fill
    must $M backup $D/backup --data-dir $D/data
    for _ in 1 2 3; do
        must $M reset --force $F
        sync; start=$(milliseconds)
        must $M restore $D/backup $F
        until_true serves
        report_restore
    done
}

measure_kubernetes() {
    make_credentials
    start_etcd --quota-backend-bytes $quota
    start_apiserver
    until_true mctl get namespace default
    fill
    must etcdctl --command-timeout 10m snapshot save $D/backup
    for _ in 1 2 3; do
        kill -KILL $(jobs -p); wait 2>/dev/null; rm -r $D/etcd
        sync; start=$(milliseconds)
        must etcdctl snapshot restore $D/backup --data-dir $D/etcd
        start_etcd --quota-backend-bytes $quota
        until_true etcdctl endpoint health
        start_apiserver
        until_true serves
        report_restore
    done
}

run() {
    local spec='{"spec": {"nodeName": "node-2", "terminationGracePeriodSeconds": 0}}'
    must mctl run $1 --image idle:1 --overrides "$spec" --command -- /bin/busybox sleep $2
}
runs() { pgrep -fx "/bin/busybox sleep $1"; }
has_followed() { runs 86401 && ! runs 86402; }

# The worker runs all the time. It must start the pod that the backup has, and end the one that it lacks.
measure_worker() {
    up --nodes 2
    import_image node-2 idle:1 0
    run saved 86401; until_true runs 86401
    must at node-1 backup $D/backup
    for _ in 1 2 3; do
        must mctl delete pod saved
        run later 86402; until_true runs 86402
        start=$(milliseconds)
        at node-1 restore --force $D/backup >> $D/restore.log &
        until_true has_followed
        report "a small restore" "a worker runs its pods and no others (ms)" $(($(milliseconds) - start))
        wait $!
    done
}

if [ $CONTENDER = kubernetes ]; then
    measure_kubernetes
else
    measure_martlet
    must reset
    rm $D/backup
    measure_worker
fi
