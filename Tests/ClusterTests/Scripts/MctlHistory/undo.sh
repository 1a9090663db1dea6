# shellcheck shell=bash
# Prints what mctl says and its exit status, without what differs from run to run.
mctl() { { timeout 150 $MCTL "$@" 2>&1; echo "status $?"; } | sed -E 's/(revision|--to) [0-9]+/\1 N/g; s/[-0-9]{10}T[:0-9]{8}Z/TIME/g'; }
value() { k get configmap app -o 'jsonpath={.data.colour}'; echo; }
revision() { k get "$@" -o 'jsonpath={.metadata.resourceVersion}'; }
apply() { printf -- '---\n%s\n' "$1" | k apply -f -; }
changes() { $MCTL history "$@" | sed -E 's/^[0-9]+ +[0-9ms]+ +//; s/ +/ /g'; }

echo "== overwritten"
k create configmap app --from-literal colour=red >/dev/null; first=$(revision configmap app)
k patch configmap app -p '{"data":{"colour":"blue"}}' >/dev/null; second=$(revision configmap app)
mctl get configmap app --at "$first" -o 'jsonpath={.data.colour} '
mctl undo configmap/app --dry-run=server; value
mctl undo configmap/app; value
changes configmap/app

echo "== changed since"; k label configmap app later=yes >/dev/null
mctl undo configmap/app --revision "$second" | cut -d . -f 1
mctl undo configmap/app --to "$second"; value

echo "== diff"; mctl diff --since "$first" | grep -E '^([-+] |status)'

echo "== deleted"
image=$(k get deployment hello -o 'jsonpath={..image}'); k delete deployment hello --cascade=foreground >/dev/null
changes deployments --limit 2 2>/dev/null
mctl undo deployment/hello; k rollout status deployment/hello | tail -n 1
[ "$(k get deployment hello -o 'jsonpath={..image}')" = "$image" ] || echo "another image"

echo "== refused"
mctl undo deployment/hello | cut -d , -f 1 | sed 's/ in revision.*//'
pod=$(k get pods -l app=hello -o name | head -n 1); k delete "$pod" --now >/dev/null
mctl undo "$pod" | grep -oE 'belonged to replicaset|status.*'
mctl undo configmap/none; mctl get pods --at 100h | cut -d . -f 1; mctl get pods --at noon | cut -d : -f 1,2
mctl history secrets --as nobody | cut -d : -f 1

echo "== secrets"
k create secret generic token --from-literal k=one >/dev/null; k patch secret token -p '{"stringData":{"k":"two"}}' >/dev/null
changes secret/token | tail -n 1
{ $MCTL history secret/token --revision "$(revision secret token)" 2>/dev/null; $MCTL diff --since "$first" secrets; } | grep -E '^[-+]  k:'

echo "== job"; k create job once --image "$image" -- true >/dev/null; k delete job once >/dev/null; mctl undo job/once

echo "== not undone"
{ k create configmap held; k label configmap held a=1; k patch configmap held -p '{"metadata":{"finalizers":["example.com/a"]}}'; } >/dev/null
mctl undo configmap/held | sed -n 's/, which.*//p'

echo "== after a controller"
controller() { k label configmap shared --overwrite "$1" --as system:kube-scheduler --as-group system:masters; }
{ k create configmap shared; k label configmap shared a=1; k label configmap shared b=1; controller c=1; } >/dev/null
$MCTL undo configmap/shared -o 'jsonpath={.metadata.labels}{"\n"}'
{ k label configmap shared --overwrite a=2; controller a=3; } >/dev/null; mctl undo configmap/shared | cut -d , -f 1

echo "== while terminating"
{
    k label configmap held state=good; k delete configmap held --wait=false; k label configmap held --overwrite state=cleaned
    k patch configmap held --type merge -p '{"metadata":{"finalizers":null}}'
} >/dev/null
$MCTL undo configmap/held -o 'jsonpath={.metadata.labels.state}{"\n"}'

echo "== own status"
apply >/dev/null '{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: bills.example.com},
    spec: {group: example.com, scope: Namespaced, names: {kind: Bill, plural: bills}, versions: [{name: v1, served: true, storage: true,
        schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}'
bill() { apply "{apiVersion: example.com/v1, kind: Bill, metadata: {name: a}, status: $1}"; }
until_true bill paid; k patch bill a --type merge -p '{"status":"lost"}' >/dev/null
$MCTL undo bill/a -o 'jsonpath={.status}{"\n"}'

echo "== odd volume"
apply >/dev/null '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: odd},
    spec: {volumeName: "a b", accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}'
k delete pvc odd >/dev/null; mctl undo pvc/odd

echo "== volume"
apply >/dev/null '{apiVersion: v1, kind: PersistentVolume, metadata: {name: disk}, spec: {capacity: {storage: 1Mi},
    accessModes: [ReadWriteOnce], hostPath: {path: /nowhere}, claimRef: {namespace: default, name: former}}}'
before=$(revision pv disk)
k patch pv disk -p '{"metadata":{"labels":{"a":"1"}},"spec":{"claimRef":{"name":"present"}}}' >/dev/null
$MCTL undo pv/disk --to "$before" -o 'jsonpath={.metadata.labels}{.spec.claimRef.name}{"\n"}'

echo "== completion"; k create configmap lost >/dev/null; k delete configmap lost >/dev/null; $MCTL __complete undo cm/l

echo "== namespace"
{
    k create namespace shop; k -n shop create configmap settings; k -n shop create ingress web --rule '/=web:80'
    k -n shop create deployment web --image "$image" --replicas 0; k delete namespace shop
} >/dev/null
mctl undo -n shop configmap/settings
$MCTL undo namespace/shop 2> $D/advice | sed -E 's/revision [0-9]+/revision N/'
until_true k -n shop get serviceaccount default
eval "$(cut -d '`' -f 2 $D/advice)"
changes -n shop --limit 1 2>/dev/null | tail -n 1

echo "== restart"; $M stop $F >/dev/null; timeout 100 $M up $F --detach >/dev/null
changes configmap/app | sed -n 3p; $M status --data-dir $D/data | grep -oE '^history +reaches back|limits are .*' | tr -s ' '

echo "== off"; $M stop $F >/dev/null
echo '{apiVersion: martlet.io/v1, kind: ClusterConfiguration, history: {retention: 0s}}' > $D/off.yaml
timeout 100 $M up $F --detach --config $D/off.yaml >/dev/null; mctl history configmap/app
$M status --data-dir $D/data | grep '^history' | tr -s ' '
