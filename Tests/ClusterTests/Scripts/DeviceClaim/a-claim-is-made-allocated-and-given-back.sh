# shellcheck shell=bash
mkdir -p /run/cdi; mount -t tmpfs cdi /run/cdi
timeout 100 $M up $F --detach --sample --feature-gates=DRADeviceTaintRules=true \
    --kube-apiserver-arg runtime-config=resource.k8s.io/v1beta1=true > $D/up 2>&1 || { cat $D/up; exit; }
node=$(k get nodes -o jsonpath='{.items[0].metadata.name}')
$PYTHON $GUIDE/Resources/example-driver.py $node --kubelet-dir $D/data/kubelet > $D/driver 2>&1 &
k create namespace dra >/dev/null; until_true k -n dra get serviceaccount default
manifest() { awk -v wanted=$1 '/^```/ { inside = /yaml/ && ++count == wanted; next } inside' $GUIDE/Devices.md; }
create() { sed '1i ---' | k -n dra create -f - "$@"; }
shows() { k -n dra get $1 -o jsonpath="$2" | grep -o "$3"; }

echo "== claim"; manifest 1 | create >/dev/null
eventually k -n dra exec picky -- ls /scratch || { cat $D/driver; k -n dra get events; exit; }
shows resourceclaims.v1beta1.resource.k8s.io '{..results[0].request}' 'disk/.*'
echo "== extended"
for name in plain waiting; do
    echo "{apiVersion: v1, kind: Pod, metadata: {name: $name}, spec: {terminationGracePeriodSeconds: 1, containers:
        [{name: c, image: 'martlet.local/hello:1', resources: {limits: {example.com/scratch: 1}}}]}}" | create >/dev/null
    [ $name = waiting ] || eventually k -n dra exec $name -- ls /scratch
done
eventually shows pod/waiting '{..message}' '1 cannot allocate all claims'
echo "== health"
health='{range .status.containerStatuses[0].allocatedResourcesStatus[*]}{.name} {..health} {..message}{end}'
eventually shows pod/picky "$health" '.* Healthy'
k -n dra exec picky -- sh -c '> /scratch/large/broken'; eventually shows pod/picky "$health" 'Unhealthy.*'
echo "== pod resources"
$PYTHON -c 'import grpc, sys; print(grpc.insecure_channel(sys.argv[1]).unary_unary(sys.argv[2])(b""))' \
    unix://$D/data/kubelet/pod-resources/kubelet.sock /v1.PodResourcesLister/List | grep -o 'directory=[a-z]*'

echo "== node"
as="--as system:node:other --as-group system:nodes"
slice() {
    echo "{apiVersion: resource.k8s.io/v1, kind: ResourceSlice, metadata: {name: $1},
        spec: {driver: d.io, nodeName: $2, pool: {name: $1, resourceSliceCount: 1}}}" | create $as
}
slice own other; slice foreign $node | grep -o 'can only create ResourceSlice with the same'
claim=$(k -n dra get pod picky -o jsonpath='{.status.resourceClaimStatuses[0].resourceClaimName}')
k -n dra get resourceclaim $claim $as | grep -o 'no relationship found'
k get resourceslices $as --field-selector spec.nodeName=other -o name

echo "== taint"; manifest 2 | create >/dev/null
eventually shows devicetaintrule/repair '{..message}' '1 pod would be evicted'
k patch devicetaintrule repair -p '{"spec": {"taint": {"effect": "NoExecute"}}}' >/dev/null
eventually shows pods '{.items[*].metadata.name}' '^plain waiting$'
k delete devicetaintrule repair >/dev/null; eventually k -n dra exec waiting -- ls -d /scratch/large
echo "== namespace"; k delete namespace dra >/dev/null
k get resourceclaims,resourceclaimtemplates -A; ls /run/cdi
