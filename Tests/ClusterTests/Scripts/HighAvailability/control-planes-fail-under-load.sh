# shellcheck shell=bash
$M up $F --nodes 4 --control-planes 3 --sample > $D/up 2>&1 || { cat $D/up; exit; }
echo "== members"; eventually members_at node-3
echo "== faults"
before=$(pods); SERVER=https://172.30.0.2:6443; begin_load
# As the worker's own components ask: through its balancer.
worker() {
    node exec node-4 -- kubectl --kubeconfig $D/data/nodes/node-4/pki/kubelet.conf --request-timeout 2s \
        get node node-4 -o name
}
# Without $victims, each fault hits the store's leader.
for fault in $faults; do
    for victim in ${victims:-$(eventually leader)}; do
        fault_$fault $victim; writes_go_on
        until_true worker || echo "the worker is cut off by $fault of $victim"
        until_true node start $victim || echo "$victim is not back after $fault"
        writes_go_on
    done
done
end_load
echo "== pods"; diff <(echo "$before") <(pods) && echo same
echo "== stopped"
# A watch through the virtual IP ends cleanly, and holds nothing up.
victim=$(eventually leader); api '?watch=1' -N > $D/watch & watch=$!; until_true test -s $D/watch
at $victim stop >/dev/null; wait $watch; echo "watch $?"
other=$(eventually leader); at $other upgrade plan | tail -n 1; until_true node start $victim
echo "== left"
error at node-1 recover
at node-3 leave | tail -n 1; eventually members_at node-1
at node-4 leave | tail -n 1; eventually kubectl get nodes -o name
echo "== recovered"
k create configmap last >/dev/null
at node-2 stop >/dev/null
at node-2 reset --state-dir $D/state/nodes/node-2 | grep -o 'may need it for their quorum'
at node-1 recover | grep -E 'only member|the members|delete node'
members_at node-1; eventually kubectl get configmap last -o name
echo "== reset"
$M reset $F | tail -n 1; ip -br link | cut -d ' ' -f 1 | sort | xargs; nft list tables; pgrep -c -f $D/data
