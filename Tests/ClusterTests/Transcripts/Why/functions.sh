# shellcheck shell=bash
# The functions with which the batches of public faults are set up and scored.

use manifests

# workload KIND NAME CONTAINER [POD [SPEC]]: applies a workload or a pod with one container. All fields are YAML in flow
# style, and replace the defaults.
workload() { "$PYTHON" $HERE/workload.py "$IMAGE" "$@" | apply; }

# happened REASON: waits for an event.
happened() { await events 'length > 0' --field-selector reason=$1; }

# restarted [COUNT]: waits until a container has restarted so often.
restarted() { await pods "any(.[].status | (.containerStatuses, .initContainerStatuses)[]?; .restartCount >= ${1:-1})"; }

# fault NAME OBJECT PATTERN: runs the commands of its input in a new namespace, in the background. `mctl why` is right
# about the object if its answer matches the pattern.
fault() {
    local commands=$(cat)
    [[ $1 =~ ^(${ONLY:-.*})$ ]] || return 0
    (
        export NS=$1 KUBECONFIG=$D.harness/$1.kubeconfig
        cp $D/kubeconfig $KUBECONFIG && quietly kubectl config set-context --current --namespace $NS &&
            quietly kubectl create namespace $NS && await serviceaccount/default '. != null' || exit
        # In a condition, `set -e` would have no effect.
        (set -e; eval "$commands") > $1.setup 2>&1
        local status=$?
        [ $status = 0 ] || { echo "$1: the setup has failed: $(head -n 5 $1.setup)"; exit; }
        # While all faults of a batch are set up at once, the node may be too slow for `why`, which then says so.
        for _ in 1 2 3; do
            mctl why $2 > $1.answer 2>&1
            grep -q 'no answer within' $1.answer || break
        done
        grep -qiE -- "$3" <(grep -v ^Checked: $1.answer) || [[ $1 =~ ^($UNSOLVED)$ ]] || { echo "$1: missed"; cat $1.answer; }
        [ -z "$ANSWERS" ] || cp $1.answer "$ANSWERS"
        kubectl delete deployments,statefulsets,daemonsets,cronjobs,jobs,pods --all --wait=false &> /dev/null
    ) > $1.result 2>&1 &
    faults+=($!)
}

# score BATCH: prints the faults of a batch whose causes `mctl why` does not name, with its answers.
score() {
    faults=()
    . $HERE/batch-$1.sh
    wait "${faults[@]}"
    cat ./*.result
}
