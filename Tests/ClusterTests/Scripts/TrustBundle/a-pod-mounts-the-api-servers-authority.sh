# shellcheck shell=bash
gates=ClusterTrustBundle=true,ClusterTrustBundleProjection=true
timeout 100 $M up $F --detach --sample --feature-gates=$gates >/dev/null
pod() {
    echo "---
    {apiVersion: v1, kind: Pod, metadata: {name: $1}, spec: {containers: [{name: c,
        image: 'martlet.local/hello:1', volumeMounts: [{name: v, mountPath: /v}]}],
        volumes: [{name: v, projected: {sources: [$2]}}]}}" | k create -f - >/dev/null
}
signer=kubernetes.io/kube-apiserver-serving
pod found "{clusterTrustBundle: {signerName: $signer, labelSelector: {}, path: ca}},
    {clusterTrustBundle: {signerName: $signer, optional: true, path: unselected}}"
pod missing "{clusterTrustBundle: {name: absent, path: ca}}"
k wait --for=condition=Ready pod/found --timeout=100s >/dev/null
echo "== found"
[ "$(k exec found -- cat /v/ca)" = "$(cat $D/data/pki/ca.crt)" ] && echo same
k exec found -- cat /v/unselected && echo empty
echo "== missing"
event() { k get events -o jsonpath='{..message}' | grep -o -m1 'clustertrustbundle[^ ]* [^ ]* not found'; }
eventually event | head -1
