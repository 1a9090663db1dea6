# shellcheck shell=bash
$M up $F --nodes 2 --network-backend vxlan --sample > $D/up 2>&1 || { cat $D/up; exit; }
k delete deploy/hello --now >/dev/null
allow_web; allow_egress
start web '"nodeName": "node-2"'; k expose pod web --port=8080 >/dev/null
for name in friend stranger; do start $name '"nodeName": "node-1"'; done
start near '"nodeName": "node-2"'
k wait --for=condition=Ready pod/{web,friend,stranger,near} --timeout=120s >/dev/null
echo "== tunnel"; $M node exec node-2 --data-dir $D/data -- ip -br link show type vxlan | wc -l
echo "== ingress"
eventually reach friend $web; for name in stranger near; do blocked $name $(address web):8080; done
echo "== worker's DNS"; eventually reach web $web
echo "== egress"
eventually reach near $(address friend):8080
policy out 'podSelector: {}, policyTypes: [Egress]'; blocked near $(address friend):8080
echo "== rights"
for request in 'watch networkpolicies' 'create networkpolicies' 'list secrets' 'list pods'; do
    k auth can-i $request -A --as system:node:node-2 --as-group system:nodes | cut -d ' ' -f 1
done
