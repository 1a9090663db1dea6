# shellcheck shell=bash
timeout 200 $M up $F --nodes 3 --sample >/dev/null
k delete deploy/hello service/hello --now >/dev/null
where() { k get pod $1 -o jsonpath='{.spec.nodeName}{"\n"}'; }
volumes() { ls $D/data/nodes/$1/volumes 2>/dev/null | wc -l; }
echo "== made"
claim a 1Mi; pod a a 'nodeSelector: {kubernetes.io/hostname: node-2}'; runs a
k exec a -- sh -c 'echo mine > /v/f'; echo $(volumes node-1) $(volumes node-2) $(volumes node-3)
echo "== followed"
k delete pod a >/dev/null; pod a a; runs a; where a
claim b 1Mi 'dataSource: {kind: PersistentVolumeClaim, name: a}'
pod b b 'affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100,
    preference: {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-3]}]}}]}}'
runs b; where b; k exec b -- cat /v/f
echo "== rights"
for right in 'create pv' 'list pvc' 'create nodes/node-2 --subresource proxy'; do
    kubectl auth can-i $right --as system:node:node-3 --as-group system:nodes 2>/dev/null | cut -c 1-2
done
echo "== reclaimed"
k delete pods a b >/dev/null; $M node stop node-2 --data-dir $D/data >/dev/null; k delete pvc a b >/dev/null
until_true is 'Released Released' pv '.items[*].status.phase'; volumes node-2
$M node start node-2 --data-dir $D/data >/dev/null; until_true has_none pv; volumes node-2
