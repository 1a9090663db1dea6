# shellcheck shell=bash
# Functions for the tests of persistent volumes.

# pod_with_claim NAME SIZE [CLAIM_FIELDS [POD_FIELDS]]: applies a claim, and a pod of the same name that has it at /v.
pod_with_claim() {
    apply << END
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: $1},
 spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: $2}}, $3}}
---
{apiVersion: v1, kind: Pod, metadata: {name: $1}, spec: {terminationGracePeriodSeconds: 0,
 containers: [{name: c, image: "$IMAGE", volumeMounts: [{name: v, mountPath: /v}]}],
 volumes: [{name: v, persistentVolumeClaim: {claimName: $1}}], $4}}
END
}

# snapshot NAME CLAIM: creates a VolumeSnapshot.
snapshot() {
    apply << END
{apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshot, metadata: {name: $1},
 spec: {source: {persistentVolumeClaimName: $2}}}
END
}

# volume_of CLAIM: the name of a claim's PersistentVolume.
volume_of() { kubectl get pvc $1 -o jsonpath='{.spec.volumeName}'; }

# starts: prints a line for each volume of database.yaml, with the pod's name for each start that it has seen.
starts() { paste -s -d ' ' $D/data/volumes/*/data/log | sort; }

# static_volume NAME FIELDS [CLAIM_FIELDS]: applies a PersistentVolume, and a claim of the same name that is bound to it.
static_volume() {
    apply << END
{apiVersion: v1, kind: PersistentVolume, metadata: {name: $1, annotations: {$VOLUME_ANNOTATIONS}}, spec: {
 capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], $2,
 nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: ${NODE_LABEL:-kubernetes.io/os}, operator: Exists}]}]}}}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: $1}, spec: {
 volumeName: $1, storageClassName: "", accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, $3}}
END
}

# pod_with NAME VOLUME_SOURCE [POD_FIELDS [MOUNT_FIELDS]]: applies a pod that has a volume at /v.
pod_with() {
    apply << END
{apiVersion: v1, kind: Pod, metadata: {name: $1}, spec: {terminationGracePeriodSeconds: 1, volumes: [{name: v, $2}],
 containers: [{name: c, image: "$IMAGE", command: [sh, -c, "trap exit TERM; sleep 1000 & wait"],
               volumeMounts: [{name: v, mountPath: /v, $4}]}], $3}}
END
}

# claim NAME: prints the volume source for a claim.
claim() { echo "persistentVolumeClaim: {claimName: $1}"; }

# mount_failure POD: waits until a pod's volume has failed for another reason than its claim, and prints why.
mount_failure() {
    local failures='map(.message | select(contains("error processing PVC") | not))'
    set -- --field-selector involvedObject.name=$1,reason=FailedMount
    await events "$failures != []" "$@" && kubectl get events -o json "$@" | jq -r ".items | $failures | first"
}

# loop_disk NAME: makes a blank disk that lasts as long as the test, and puts its device into the variable NAME.
loop_disk() {
    local device holder
    truncate -s 16M $1.img && device=$(losetup --find --show $1.img) || return
    # shellcheck disable=SC2034 # The descriptor only has to stay open.
    exec {holder}< $device
    losetup --detach $device && printf -v $1 %s $device
}

# without_programs NAME...: gives a private machine its own /usr/sbin, which lacks these programs.
without_programs() {
    local layer=$D.harness/sbin
    mkdir $layer && mount -t tmpfs none $layer && mkdir $layer/{files,work} &&
        mount -t overlay -o lowerdir=/usr/sbin,upperdir=$layer/files,workdir=$layer/work none /usr/sbin &&
        (cd /usr/sbin && rm -f "$@")
}
