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
