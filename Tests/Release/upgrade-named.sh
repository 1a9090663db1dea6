#!/bin/bash
# A part of `make check NAME=upgrade`: takes named clusters of one and of two nodes from a former build to this one,
# back, and forward again. They must keep their settings, the data of a claim, and the kept data of a deleted one.
# Usage: upgrade-named.sh FORMER MARTLET, as root. Each program has its shim beside it.
# shellcheck disable=SC2317 # `must` calls the functions.
set -uo pipefail
# shellcheck source=functions.sh
. "$(dirname "$0")/functions.sh"
become_machine "$@"
former=$(realpath "$1") M=$(realpath "$2") IMAGE=test.local/idle:1
make_named_clusters_directory
export KUBECONFIG=$D/kubeconfig
add_uplink

# use_claim NAME: runs a pod of that name with the claim of that name.
use_claim() {
    must kubectl apply -f - <<< "---
{apiVersion: v1, kind: Pod, metadata: {name: $1}, spec: {volumes: [{name: v, persistentVolumeClaim: {claimName: $1}}],
  containers: [{name: c, image: '$IMAGE', volumeMounts: [{name: v, mountPath: /data}]}]}}"
    must kubectl wait pod/$1 --for condition=Ready --timeout 3m
}
# fill_claim NAME: makes a claim whose file `rows` has the words "rows of NAME".
fill_claim() {
    must kubectl apply -f - <<< "---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: $1},
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}"
    use_claim $1
    must kubectl exec $1 -- sh -c "echo rows of $1 > /data/rows"
}
has_rows() { [ "$(kubectl exec $1 -- cat /data/rows)" = "rows of $1" ]; }
has_one_volume() { [ "$(kubectl get pv -o name | wc -l)" = 1 ]; }
has_settings() { [ "$(kubectl get nodes -o json | jq -c '[.items[].status.capacity.pods] | unique')" = '["77"]' ]; }

# restart_with PROGRAM: this build stops the cluster, whichever has started it.
restart_with() {
    must $M cluster stop shop
    must $1 cluster start shop
    must until_true has_rows live
    must has_settings
    must grep -rx --include rows 'rows of deleted' $MARTLET_CLUSTERS_DIR/martlet-clusters/clusters/shop/var/lib/martlet
    echo "Nodes: $nodes. $($1 --version) has the settings and both volumes."
}

for nodes in 1 2; do
    shape=$([ $nodes = 1 ] || echo --nodes $nodes)
    must $former cluster create shop $shape --kubelet-arg max-pods=77
    must $former image import --cluster shop - < <(busybox_image $IMAGE '{StopSignal: "SIGKILL"}')
    fill_claim live
    fill_claim deleted
    must kubectl delete pod/deleted pvc/deleted
    must until_true has_one_volume

    restart_with $M
    restart_with $former
    restart_with $M

    copy=$($M volume list --cluster shop | grep -om 1 'node-[0-9]/kept/[^ ]*')
    must $M volume revive default/deleted --copy "$copy" --force --cluster shop
    use_claim deleted
    must has_rows deleted
    must $M cluster delete shop --force
done
echo "The named clusters passed."
