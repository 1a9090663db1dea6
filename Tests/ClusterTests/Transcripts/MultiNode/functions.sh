# shellcheck shell=bash

# run_on NODE POD IMAGE [FLAG...]: runs a pod on a chosen node.
run_on() {
    kubectl run $2 --image $3 "${@:4}" --overrides '{"spec": {"nodeName": "'$1'", "terminationGracePeriodSeconds": 1}}'
}

# tunnel_name STATE_DIRECTORY: prints the name of a node's tunnel device, as `ClusterOptions.tunnelName` derives it.
tunnel_name() {
    local hash=2166136261 digits=({0..9} {a..z}) byte suffix
    for byte in $(printf %s $1 | od -An -v -tu1); do hash=$(((hash ^ byte) * 16777619 & 0xffffffff)); done
    for (( ; hash > 0; hash /= 36)); do suffix=${digits[hash % 36]}$suffix; done
    echo mtunnel-$suffix
}

# status_with TOKEN: prints the status of the API server's answer to a request with a bearer token.
status_with() {
    curl -s -o /dev/null -w '%{http_code}\n' --cacert $D/data/pki/ca.crt --oauth2-bearer $1 https://127.0.0.1:6443/api
}

# interrupt STEP ARGUMENT...: runs martlet on the host `near`, and kills it as soon as it reports a step.
interrupt() {
    local output process
    exec {output}< <(exec nsenter -t ${host[near]} -n -u $M "${@:2}" --data-dir $D/near --state-dir $D/near-state)
    process=$!
    grep -qF -- "$1" <&$output || return
    kill -KILL $process 2> /dev/null
    wait $process 2> /dev/null
    exec {output}<&-
}

# await_event POD PATTERN: waits for an Event of a pod whose message matches a regular expression.
await_event() { await events "any(.message | test(\"$2\"))" --field-selector involvedObject.name=$1; }

# search_images NODE [CLIENT]: prints the status of a search among a node's images, with a certificate of node-1.
search_images() {
    local pki=$D/data/nodes/node-1/pki
    curl -s -o /dev/null -w '%{http_code}\n' --cacert $pki/ca.crt ${2:+--cert $pki/$2.crt --key $pki/$2.key} \
        -d '{"platform": {"os": "linux", "architecture": "amd64"}, "keys": []}' \
        https://$(address_of $1):10250/images/search
}

# write_inventory STATE: gives the cloud provider an inventory in which the machine `spare` has this state.
write_inventory() { sed "s/state: running/state: $1/" $HERE/inventory.yaml > inventory.new && mv inventory{.new,}; }

# start_provider: runs the cloud provider in the background, as the process $provider.
start_provider() {
    martlet cloud-provider --config $PWD/inventory --address $D/cloud.sock --state-file $D/cloud.json --routes \
        >> provider.log 2>&1 &
    provider=$!
    disown
}
