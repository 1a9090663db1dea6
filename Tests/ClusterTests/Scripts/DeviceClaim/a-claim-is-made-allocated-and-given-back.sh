# shellcheck shell=bash
timeout 100 $M up $F --detach --feature-gates=DynamicResourceAllocation=true >/dev/null
node=$(k get nodes -o jsonpath='{.items[0].metadata.name}')
k create namespace dra >/dev/null; until_true k -n dra get serviceaccount default
api() { echo "--- {apiVersion: resource.k8s.io/v1beta1, kind: $1, metadata: {name: $2}, spec: $3}"; }
slice() {
    api ResourceSlice $1 "{driver: d.io, $2, pool: {name: $1, resourceSliceCount: 1}, devices: [$3]}"
}
apply() { sed 's/^--- /---\n/' | k -n dra create -f - "$@"; }
pod() {
    echo "--- {apiVersion: v1, kind: Pod, metadata: {name: $1}, spec: {containers: [{name: c,
        image: never-pulled, resources: {claims: [{name: gpu}]}}],
        resourceClaims: [{name: gpu, resourceClaimTemplateName: one}]}}" | apply >/dev/null
}
event() { k -n dra get events --field-selector reason=$1 -o jsonpath='{..message}' | grep -o -m1 "$2"; }
claims() { k -n dra get resourceclaims --no-headers | awk '{ print substr($1, 1, 6), $2 }'; }
{
    api DeviceClass gpu '{}'; slice net 'allNodes: true' '{name: d0, basic: {}}'
    api ResourceClaimTemplate one '{spec: {devices: {requests: [{name: r, deviceClassName: gpu}]}}}'
} | apply >/dev/null
echo "== first"; pod a
eventually event FailedPrepareDynamicResources 'plugin name d.io not found' | head -1
pod b; eventually event FailedScheduling '1 cannot allocate all claims' | head -1; claims
echo "== node"
as="--as system:node:other --as-group system:nodes"
slice own 'nodeName: other' '' | apply $as
slice foreign "nodeName: $node" '' | apply $as | grep -o 'can only create ResourceSlice with the same'
claim=$(k -n dra get pod a -o jsonpath='{.status.resourceClaimStatuses[0].resourceClaimName}')
k -n dra get resourceclaim $claim $as | grep -o 'no relationship found'
k get resourceslices $as --field-selector spec.nodeName=other -o name
echo "== second"; k -n dra delete pod a --force >/dev/null
moved() { [ "$(claims)" = 'b-gpu- allocated,reserved' ]; }; until_true moved; claims
echo "== namespace"; k -n dra delete pod b --force >/dev/null; k delete namespace dra >/dev/null
k get resourceclaims,resourceclaimtemplates -A
