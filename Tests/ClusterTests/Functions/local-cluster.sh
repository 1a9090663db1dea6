# shellcheck shell=bash
# Shell functions for clusters of `martlet up --nodes`, in tests and in `make bench NAME=cluster`.
# They need $M (martlet), $D (a directory), $F (the flags for a cluster in it), $KUBECONFIG and `until_true`.
# shellcheck source=images.sh
. "${BASH_SOURCE[0]%/*}/images.sh"

# node VERB NAME [-- COMMAND]: `martlet node`. at NAME ARGUMENTS: martlet on a node, with that node's data directory.
node() { local verb=$1 name=$2; shift 2; $M node $verb $name --data-dir $D/data "$@" 2>&1; }
at() { local name=$1; shift; node exec $name -- $M "$@" --data-dir $D/data/nodes/$name; }
address_of() { echo 172.30.0.$((10 + ${1#node-})); }
holds_vip() { node exec $1 -- ip -br address | grep -q '172.30.0.2/'; }
# The control plane with the virtual IP, which is the store's leader.
leader() { for name in node-1 node-2 node-3; do holds_vip $name && echo $name && return; done; return 1; }
# The supervisor of a node, whose end is that of all its martlet processes.
process_of() { pgrep -o -f -- "up --data-dir $D/data/nodes/$1 --ready"; }
members_at() {
    local pki=$D/data/nodes/$1/pki/etcd
    etcdctl --cacert $pki/ca.crt --cert $pki/client.crt --key $pki/client.key \
        --endpoints https://$(address_of $1):2379 member list | awk -F ', ' '{ print $3, $6 == "true" ? "learner" : "voter" }' | sort
}
milliseconds() { echo $((${EPOCHREALTIME/./} / 1000)); }

# import_image NODE NAME MEGABYTES: imports an image of `make_image` on that node alone.
import_image() { make_image $2 $3; at $1 image import $D/image/image.tar > $D/image/log || cat $D/image/log; }

# api PATH [CURL ARGUMENTS]: a request about the ConfigMaps of the default namespace, to $SERVER.
api() {
    local path=$1 pki=${PKI:-$D/data/nodes/node-1/pki}; shift
    curl -s --cacert $pki/ca.crt --cert $pki/admin.crt --key $pki/admin.key \
        -H 'Content-Type: application/json' "$SERVER/api/v1/namespaces/default/configmaps$path" "$@"
}

# One client that writes and reads back, and one that watches, until `end_load`; both come again when they fail.
# $REQUEST_TIMEOUT is the writer's limit for one request, in seconds.
begin_load() {
    local pause=0.02
    [ -z "${GENTLE_LOAD:-}" ] || pause=0.2
    rm -f $D/load.*; touch $D/load.{acknowledged,failed,watched,stale}
    local version=$(api '' | jq -r .metadata.resourceVersion) run=$RANDOM
    for ((number = 0; number < 100000; number++)); do
        [ ! -e $D/load.end ] || break
        local name=load-$run-$number
        local status=$(api '' -m ${REQUEST_TIMEOUT:-2} -o /dev/null -w '%{http_code}' -d '{"metadata": {"name": "'$name'"}}')
        [ $status = 201 ] || { echo $status >> $D/load.failed; sleep $pause; continue; }
        echo $name $(milliseconds) >> $D/load.acknowledged
        [ $(api /$name -m ${REQUEST_TIMEOUT:-2} -o /dev/null -w '%{http_code}') != 404 ] || echo $name >> $D/load.stale
        sleep $pause
    done &
    writer=$!
    until [ -e $D/load.done ]; do
        api "?watch=1&timeoutSeconds=2&resourceVersion=$version" -N -m 4 |
            jq -rR 'fromjson? | select(.type == "ADDED").object.metadata | "\(.name) \(.resourceVersion)"' >> $D/load.watched
        [ ! -s $D/load.watched ] || version=$(tail -n 1 $D/load.watched | cut -d ' ' -f 2)
        sleep 0.1
    done &
    watcher=$!
    writes_go_on
}
acknowledged() { [ $(wc -l < $D/load.acknowledged) -ge $1 ]; }
writes_go_on() { until_true acknowledged $(($(wc -l < $D/load.acknowledged) + 5)) || { echo "no writes"; return 1; }; }
# The names of acknowledged writes that the input lacks.
missing() { comm -23 <(cut -d ' ' -f 1 $D/load.acknowledged | sort) <(cut -d ' ' -f 1 | sort); }
all_watched() { [ -z "$(missing < $D/load.watched)" ]; }
# Ends the load, and counts what its clients must never see.
end_load() {
    touch $D/load.end; wait $writer; until_true all_watched; touch $D/load.done; wait $watcher
    echo "lost $(api '' | jq -r '.items[].metadata.name' | missing | wc -l), stale $(wc -l < $D/load.stale)," \
        "unwatched $(missing < $D/load.watched | wc -l), watched twice $(sort $D/load.watched | uniq -d | wc -l)"
}

# The faults of a control plane, each of which `node start` ends.
fault_kill() { kill -9 $(process_of $1); }
fault_pause() { node pause $1; }
fault_cut() { node disconnect $1; }
