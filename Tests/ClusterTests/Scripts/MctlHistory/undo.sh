# shellcheck shell=bash
# Prints what mctl says and its exit status, without what differs from run to run.
mctl() { { timeout 150 $MCTL "$@" 2>&1; echo "status $?"; } | sed -E 's/(revision|--to) [0-9]+/\1 N/g; s/[-0-9]{10}T[:0-9]{8}Z/TIME/g'; }
value() { k get configmap app -o 'jsonpath={.data.colour}'; echo; }
revision() { k get "$@" -o 'jsonpath={.metadata.resourceVersion}'; }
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
{ $MCTL history secret/token --revision "$(revision secret token)"; $MCTL diff --since "$first" secrets; } | grep -E '^[-+]  k:'

echo "== job"; k create job once --image "$image" -- true >/dev/null; k delete job once >/dev/null; mctl undo job/once

echo "== restart"; $M stop $F >/dev/null; timeout 100 $M up $F --detach >/dev/null
changes configmap/app | sed -n 3p; $M status --data-dir $D/data | grep -oE '^history +the last|of 128 MiB' | tr -s ' '
