#!/bin/bash
# `make bench NAME=develop`: what the clusters for development and tests cost. ENVTEST is the program that was built from
# envtest.go, without which that row is left out. For Kubernetes' time to its first pod, see `node`'s row `boot`.
# shellcheck disable=SC2317 # `thrice` calls the functions that it is given.
# shellcheck source=common.sh
. "$(dirname "$0")/common.sh"
set -e
export MARTLET_CLUSTERS_DIR=$D IMAGE=bench.local/idle:1
delete_all() { $M cluster list --quiet | xargs -r $M cluster delete --force > /dev/null; }
trap delete_all EXIT

# thrice ROW COMMAND: times it. The clusters that it leaves are deleted in between.
thrice() { for _ in 1 2 3; do timed "$1" must "$2"; delete_all; done; }

# envtest CONTENDER ASSETS
envtest() {
    for _ in 1 2 3; do
        read -r time kibibytes < <(KUBEBUILDER_ASSETS=$2 $ENVTEST)
        report "envtest with ten CRDs, start to stop" "time (ms)" $time $1
        report "envtest with ten CRDs, start to stop" "memory (MiB)" $((kibibytes / 1024)) $1
    done
}
if [ -n "${ENVTEST:-}" ]; then
    envtest $CONTENDER "$($M envtest --bin-dir $D/own)"
    if [ -n "$peers" ]; then
        mkdir $D/real && ln -s $peers/kube-apiserver "$(PATH=$peers:$PATH type -P etcd)" $D/real
        envtest kubernetes $D/real
    fi
fi

# The image stays in the cache for all further clusters.
$M cluster create first > /dev/null
busybox_image $IMAGE '{StopSignal: "SIGKILL"}' | $M image import --cluster first - &> /dev/null
delete_all
one_pod() { $M cluster run -- sh -c "$M mctl run one --image $IMAGE && $M mctl wait pod/one --for condition=Ready"; }
thrice "create a cluster, run a pod, delete the cluster" one_pod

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
thrice "a new cluster with 50 CRDs and 20 Ready pods, by applying them" apply_all
{ apply_all && $M cluster stop applied && $M cluster save applied && delete_all; } > /dev/null
thrice "the same as a copy of a saved cluster" clone

for number in $(seq 20); do $M cluster create idle-$number > /dev/null; done
sleep 45
report "twenty idle clusters" "anonymous memory (MiB)" $(memory_of_all)
