#!/bin/bash
# `make bench NAME=develop`: what the clusters for development and tests cost. Each time is the median of three rounds.
# Usage: develop.sh MARTLET, as root.
#   KUBERNETES  a directory with the programs of Kubernetes to compare with. etcd may be on the PATH.
#   ENVTEST     the program that was built from envtest.go, without which that row is left out
# shellcheck disable=SC2317 # `median` calls the functions that it is given.
set -euo pipefail
export PATH=$PATH:/usr/sbin:/sbin
[ $$ = 1 ] || exec unshare --mount --net --pid --fork --mount-proc --kill-child "$BASH" "$0" "$@"
M=$(realpath "$1") D=$(mktemp -d) IMAGE=bench.local/idle:1
export MARTLET_CLUSTERS_DIR=$D KUBECONFIG=$D/kubeconfig KUBECACHEDIR=$D/cache
# shellcheck source=../ClusterTests/Functions/images.sh
. "$(dirname "$0")/../ClusterTests/Functions/images.sh"
delete_all() { $M cluster list --quiet | xargs -r $M cluster delete --force > /dev/null; }
trap 'delete_all; rm -rf $D $D.harness' EXIT
ip link set lo up
# kube-apiserver does not start without a default route.
ip -batch - << 'END'
link add up0 up type veth peer name up1
link set up1 up
address add 192.0.2.1/24 dev up0
route add default via 192.0.2.2
END
mkdir $D.harness

row() { printf '%-64s %s\n' "$1" "$2"; }
mctl() { $M mctl "$@"; }
middle() { sort -n | sed -n 2p; }
# median COMMAND: prints the milliseconds that it takes. The clusters that it leaves are deleted in between.
median() {
    local start
    for _ in 1 2 3; do
        start=${EPOCHREALTIME/./}
        "$@" > $D/output 2>&1 || { cat $D/output >&2; return 1; }
        echo $(((${EPOCHREALTIME/./} - start) / 1000))
        delete_all
    done | middle
}

# envtest_row NAME ASSETS
envtest_row() {
    for _ in 1 2 3; do KUBEBUILDER_ASSETS=$2 $ENVTEST; done > $D/rounds
    row "envtest with ten CRDs, start to stop: $1" \
        "$(cut -d ' ' -f 1 $D/rounds | middle) ms, $(($(cut -d ' ' -f 2 $D/rounds | middle) / 1024)) MiB"
}
if [ -n "${ENVTEST:-}" ]; then
    envtest_row Martlet "$($M envtest --bin-dir $D/own)"
    if [ -n "${KUBERNETES:-}" ]; then
        mkdir $D/real && ln -s "$(realpath $KUBERNETES/kube-apiserver)" "$(PATH=$KUBERNETES:$PATH type -P etcd)" $D/real
        envtest_row Kubernetes $D/real
    fi
fi

# The image stays in the cache for all further clusters.
$M cluster create first > /dev/null
busybox_image $IMAGE '{StopSignal: "SIGKILL"}' | $M image import --cluster first - &> /dev/null
delete_all
one_pod() { $M cluster run -- sh -c "$M mctl run one --image $IMAGE && $M mctl wait pod/one --for condition=Ready"; }
row "create a cluster, run a pod, delete the cluster: Martlet" "$(median one_pod) ms"
if [ -n "${KUBERNETES:-}" ]; then
    ${M%/*}/martlet-bench node --rows boot --kubernetes-programs $KUBERNETES --results $D/boot.tsv | tail -n 2
fi

for number in $(seq 50); do
    echo "---
{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: kind${number}s.example.com},
 spec: {group: example.com, scope: Namespaced, names: {plural: kind${number}s, kind: Kind$number},
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}"
done > $D/crds.yaml
apply_all() {
    $M cluster create applied && mctl apply --server-side -f $D/crds.yaml &&
        mctl create deployment web --image $IMAGE --replicas 20 && mctl rollout status deployment/web
}
clone() { $M cluster create cloned --from applied && mctl wait pods --all --for condition=Ready --timeout 0; }
row "a new cluster with 50 CRDs and 20 Ready pods, by applying them" "$(median apply_all) ms"
{ apply_all && $M cluster stop applied && $M cluster save applied && delete_all; } > /dev/null
row "the same as a copy of a saved cluster" "$(median clone) ms"

for number in $(seq 20); do $M cluster create idle-$number > /dev/null; done
sleep 45
memory=$(awk '$1 == "Pss_Anon:" { sum += $2 } END { print int(sum / 1024) }' /proc/[0-9]*/smaps_rollup 2> /dev/null)
row "anonymous memory of twenty idle clusters" "$memory MiB"
