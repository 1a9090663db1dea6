# shellcheck shell=bash

# await_servers ADDRESS...: waits until node-2 sees exactly these API servers behind the Service `kubernetes`.
await_servers() {
    await endpointslice/kubernetes "[.endpoints[].addresses[]] | join(\" \") == \"$*\"" -s https://172.30.0.12:6443
}

# fill DIRECTORY: takes all the free space of a file system with the file `filler`.
fill() { ! cat /dev/zero >> $1/filler 2> /dev/null; }

# use_up_reserve DIRECTORY: writes through node-2 until node-1, whose store is in the directory, runs out of space.
use_up_reserve() {
    local deadline=$((SECONDS + PATIENCE)) pki=$D/data/nodes/node-2/pki/etcd
    while [ $SECONDS -lt $deadline ] && fill $1; do
        head -c 1MB /dev/zero | etcdctl --cacert $pki/ca.crt --cert $pki/client.crt --key $pki/client.key \
            --endpoints https://172.30.0.12:2379 put ballast &> /dev/null || sleep 0.2
        grep -q 'no space left' $D/state/nodes/node-1/martlet.log && return
    done
    return 1
}

# ask_as_worker: makes a request as the components of node-4 do, through that node's balancer.
ask_as_worker() {
    node exec node-4 -- kubectl --kubeconfig $D/data/nodes/node-4/pki/kubelet.conf --request-timeout 2s \
        get node node-4 -o name
}

# survive FAULT NODE: hits a control plane, and starts it again once the load's writer and the worker are served.
survive() { fault_$1 $2 && writes_go_on && until_true ask_as_worker && until_true node start $2 && writes_go_on; }

# start_member NUMBER COMMAND: runs a member of a store of three. `${member[ADDRESS]}` is then its process.
start_member() {
    local client=127.0.0.1:1379$1 peer=127.0.0.1:1380$1
    "${@:2}" --name m$1 --data-dir $PWD/m$1 --initial-cluster-state new \
        --initial-cluster m1=http://127.0.0.1:13801,m2=http://127.0.0.1:13802,m3=http://127.0.0.1:13803 \
        --listen-client-urls http://$client --advertise-client-urls http://$client \
        --listen-peer-urls http://$peer --initial-advertise-peer-urls http://$peer &> m$1.log &
    declare -gA member
    member[http://$client]=$!
    disown
}

# create_maps FIRST LAST: creates numbered ConfigMaps, and adds the names of the acknowledged to the file `created`.
create_maps() {
    seq -f '{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "c%g"}}' $1 $2 |
        kubectl create --validate=false -f - -o name >> created
}
