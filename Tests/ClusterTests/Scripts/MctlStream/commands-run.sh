# shellcheck shell=bash
k apply -f $D/two.yaml >/dev/null; k create configmap cm >/dev/null
k run 'done' --image=martlet.local/hello:1 --restart=Never --command -- sh -c 'exit 0' >/dev/null
k create service clusterip bare --tcp=80 >/dev/null
k patch svc bare --type=json -p '[{"op":"remove","path":"/spec/selector"}]' >/dev/null
k wait --for=jsonpath='{.status.phase}'=Succeeded pod/done --timeout=120s >/dev/null
k wait --for=condition=Ready pod/two --timeout=120s >/dev/null
echo "== exec"
try exec pod -- sh -c 'echo out; echo err >&2; exit 7'
try exec pod -- /nope
try exec pod -c nope -- true
try exec nopod -- true
try exec -n nope pod -- true
try exec -it pod -- tty
try exec -itq pod -- cat
try exec deploy/hello -- hostname
try exec svc/hello -- hostname
try exec svc/bare -- hostname
try exec cm/cm -- hostname
try exec foo/bar -- hostname
try exec a/b/c -- hostname
try exec two -- hostname
try exec -q two -- hostname
try exec two -c b -- hostname
try exec 'done' -- hostname
try exec pod
try exec
try exec pod ls
try exec -f $D/two.yaml -- hostname
try exec --pod-running-timeout=0s pod -- true
try exec --pod-running-timeout=x pod -- true
echo $tried; tried=
echo "== ended"
m exec two -c i -- true
echo "== attach"
try attach 'done'
try attach nopod
try attach two -c nope
try attach cm/cm
try attach a b c
try attach
try attach pod nopod
echo $tried; tried=
echo "== logs"
k exec pod -- sh -c 'printf "caf\351 \377\376\n" > /proc/1/fd/1'
logged() { k logs pod | grep caf; }; until_true logged
try logs pod
try logs deploy/hello
try logs cm/cm
try logs nopod
echo $tried; tried=
echo "== kubeconfig"
named() { kubectl config view -o jsonpath="{.contexts[0].$1}"; }
printf 'contexts: [{name: other, context: {cluster: "%s", user: "%s", namespace: kube-system}}]\n' \
    "$(named context.cluster)" "$(named context.user)" > $D/other
printf 'current-context: other\nusers: [{name: "%s", user: {token: nobody}}]\n' \
    "$(named context.user)" > $D/third
own=$KUBECONFIG
for KUBECONFIG in $D/other:$own $own:$D/other $own:$D/other:$D/third     $D/other:$own:$D/third :$own: $own:$own; do
    try get pods -o name
    try get pods -o name --context=other
    try get configmaps -o json --context=other -l none=such
    try get pods -o name --context=nope
done
KUBECONFIG=$own
echo $tried; tried=
echo "== bytes"
head -c $size_bytes /dev/urandom > $D/big; sum=$(sha256sum < $D/big)
echo typed | m exec -i pod -- cat
[ "$(timeout 60 $MCTL exec -i pod -- cat < $D/big | sha256sum)" = "$sum" ] && echo same
[ "$(timeout 60 $MCTL exec -i pod -- sha256sum < $D/big)" = "$sum" ] && echo same
(read -r first; echo "first $first"; timeout 60 $MCTL exec -i pod -- cat) < <(echo one; echo two)
