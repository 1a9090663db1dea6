# shellcheck shell=bash
# The variables and functions that every transcript has. ../README.md lists the variables.
export M=$MARTLET_PROGRAM MCTL=${MARTLET_PROGRAM%/*}/mctl
F="--data-dir $D/data --state-dir $D/state --kubeconfig $D/kubeconfig"
IMAGE=martlet.local/hello:1
PYTHON=$ROOT/.build/tools/python/bin/python
export PATH=${M%/*}:$ROOT/.build/tools/bin:$PATH KUBECONFIG=$D/kubeconfig KUBECACHEDIR=$D.harness/cache ETCDCTL_API=3
export LC_ALL=C.UTF-8
# The clients that run while something is disturbed pause for longer in make test, which has no cores to spare.
[ "$MARTLET_LONG_TESTS" ] || GENTLE_LOAD=1

# use NAME...: loads more functions from the files of this folder.
use() {
    local harness_name
    for harness_name; do . "$ROOT/Tests/ClusterTests/Functions/$harness_name.sh" || return; done
}

use images
# Its `until_true` is for functions; a transcript has the prompt `~`.
. "$ROOT/Tests/Harness/namespaces.sh"

# quietly COMMAND: prints the output of a command only if it fails.
quietly() {
    local harness_file=$D.harness/quiet-$BASHPID-${#FUNCNAME[@]}
    "$@" > $harness_file 2>&1 && return
    set -- $?
    # A loop or a list would hide a failure without output.
    if [ -s $harness_file ]; then cat $harness_file; else echo "failed with status $1"; fi
    return $1
}

# at_terminal COMMAND: runs a shell command at a terminal on which nothing is typed. At the end of its own input,
# `script` would type an EOF, which a program that makes the terminal raw may read as a NUL.
at_terminal() {
    [ -p $D.harness/no-input ] || mkfifo $D.harness/no-input
    script -qec "$1" /dev/null <> $D.harness/no-input
}

# await RESOURCE[/NAME] CONDITION [FLAG...]: watches until a jq expression is true. With a name, its input is that
# object, or null while there is none. Without a name, it is the array of all objects that kubectl's flags select.
await() {
    local resource=${1%%/*} condition=$2 subject=. deadline=$((SECONDS + PATIENCE)) flags=("${@:3}") verdict
    [[ $1 != */* ]] || { subject=first; flags+=(--field-selector "metadata.name=${1#*/}"); }
    local program="include \"await\"; until_holds($subject | ($condition))"
    while [ $SECONDS -lt $deadline ]; do
        verdict=$(watch_once "$program" $resource "${flags[@]}")
        [ $? != 3 ] || return 1 # jq has reported a syntax error.
        [ "$verdict" != true ] || return 0
        sleep 0.3
    done
    echo "timed out: $1: $condition"
    kubectl get $resource "${flags[@]}" -o yaml --request-timeout 10s | tail -n 80
    return 1
}

# watch_once PROGRAM RESOURCE [FLAG...]: runs a jq program on a list and its watch. Call it in a subshell.
watch_once() {
    exec < <(list_and_watch "${@:2}")
    jq -n -L "$ROOT/Tests/ClusterTests/Functions" "$1"
    local status=$?
    kill $! 2> /dev/null
    return $status
}

# kubectl cannot watch from the list's version, so it misses a deletion between the two. The watch therefore ends soon.
list_and_watch() {
    exec 2> /dev/null
    kubectl get "$@" -o json --request-timeout 30s &&
        exec kubectl get "$@" -o json --watch --output-watch-events --request-timeout 5s
}

# field OBJECT JSONPATH [FLAG...]: prints fields of an object on one line.
field() { kubectl get $1 -o jsonpath="{$2}{'\n'}" "${@:3}"; }

# state_value FILE FILTER: prints what a jq filter finds in one of a node's state files, below its header line.
state_value() { tail -n +2 "$1" | jq -r "$2"; }

# event SELECTOR [FLAG...]: waits for an Event with these fields, and prints the messages of all that have them.
event() {
    await events 'length > 0' --field-selector "$@" &&
        kubectl get events -o json --field-selector "$@" | jq -r '[.items[].message] | unique[]'
}

# pod_lives [FLAG...]: prints what changes if a pod is replaced, evicted or restarted.
pod_lives() {
    kubectl get pods "$@" \
        -o custom-columns=UID:.metadata.uid,PHASE:.status.phase,RESTARTS:..restartCount,END:.metadata.deletionTimestamp
}

# apply [FLAG...]: applies the YAML of its input, which may be in flow style, without a word.
# Without validation, kubectl does not download the OpenAPI documents in order to create an object.
apply() { { echo ---; cat; } | quietly kubectl apply --validate=false -f - "$@"; }

# store ARGUMENT...: etcdctl on the store of the cluster in $D/data.
store() {
    local pki=$D/data/pki/etcd
    etcdctl --dial-timeout 60s --command-timeout 60s --endpoints https://127.0.0.1:2379 \
        --cacert $pki/ca.crt --cert $pki/client.crt --key $pki/client.key "$@"
}

# add_image [DATA_DIRECTORY]: gives a node $IMAGE, at a fraction of the cost of `--sample`.
add_image() {
    [ -e $D.harness/image.tar ] || busybox_image $IMAGE > $D.harness/image.tar
    quietly $M image import $D.harness/image.tar --data-dir ${1:-$D/data}
}

# start_cluster [FLAG...]: starts the cluster in $D/data, which has $IMAGE and no pods.
start_cluster() { quietly $M up $F --detach "$@" && add_image $D/data; }

# deploy_hello [REPLICAS]: runs the Deployment and the Service `hello` of the sample, by default with one pod.
deploy_hello() {
    apply << END && await deployment/hello rolled_out
{apiVersion: v1, kind: Service, metadata: {name: hello},
 spec: {type: NodePort, selector: {app: hello}, ports: [{port: 80, targetPort: 8080, nodePort: 30080}]}}
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: hello, labels: {app: hello}},
 spec: {replicas: ${1:-1}, selector: {matchLabels: {app: hello}}, template: {metadata: {labels: {app: hello}}, spec: {
   terminationGracePeriodSeconds: 1, containers: [{name: hello, image: "$IMAGE", ports: [{containerPort: 8080}]}]}}}}
END
}

# another_program PROGRAM [COPY [MARK]]: makes another valid version of a martlet, or prints the mark of one.
another_program() { "$ROOT/Tests/Harness/another-program.sh" "$@"; }

# move_to ADDRESS: replaces the machine's addresses, which also removes its default route.
move_to() { ip address flush up0 scope global && ip address add $1/24 dev up0; }
