# shellcheck shell=bash
claim() {
    echo "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: $1},
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: $2}}, $3}}" | make
}
pod() {
    echo "{apiVersion: v1, kind: Pod, metadata: {name: $1}, spec: {terminationGracePeriodSeconds: 0,
        containers: [{name: c, image: 'martlet.local/hello:1', volumeMounts: [{name: v, mountPath: /v}]}],
        volumes: [{name: v, persistentVolumeClaim: {claimName: $2}}], $3}}" | make
}
make() { { echo ---; cat; } | k create -f - | grep -v ' created$'; }
is() { [ "$(k get $2 -o jsonpath="{$3}")" = "$1" ]; }
runs() { until_true is True pod/$1 '.status.conditions[?(@.type=="Ready")].status' || k get events; }
has_none() { [ -z "$(k get "$@" -o name)" ]; }
complaint() { k get events --field-selector involvedObject.name=$1,type=Warning -o jsonpath='{..message}'; }
complains() { complaint $1 | grep -o -m 1 -- "$2" | head -1 | grep .; }
