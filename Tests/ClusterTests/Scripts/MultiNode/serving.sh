# shellcheck shell=bash
echo "== pods"
for name in near far; do
    k run $name --image=martlet.local/hello:1 --port=8080 \
        --overrides='{"spec": {"nodeName": "'$name'", "terminationGracePeriodSeconds": 1}}' >/dev/null
    k expose pod $name --port=80 --target-port=8080 >/dev/null
done
k wait --for=condition=Ready pod/near pod/far --timeout=120s
echo "== traffic"
fetch() { timeout 20 kubectl exec $1 -- wget -qO- http://$2.default.svc.cluster.local; }
far=$(k get service far -o jsonpath='{.spec.clusterIP}')
for name in first near far; do eventually on $name curl -sf -m 2 $far; done
eventually fetch deploy/hello far; eventually fetch far near; eventually fetch near far
echo "== routes"
routes() { ip route show proto 77 | awk '{ print $1, $3, substr($5, 1, 6) }'; }
routes; k exec far -- cat /sys/class/net/eth0/mtu
echo "== repaired"
ip link delete $(ip -br link show type vxlan | cut -d ' ' -f 1); ip route flush proto 77
address 198.51.100.3
eventually curl -sf -m 2 $far; until_true prints 10.244.1.0 routes; routes
eventually k exec far -- hostname
echo "== restarted"
at near stop >/dev/null; at near up --detach | grep -o '^Starting.*'
# With the certificate that it has, a node joins again by any token.
at far stop >/dev/null; at far $join > $D/joined || cat $D/joined
eventually fetch near far
k get pods near far -o jsonpath='{..restartCount}'; echo
echo "== reset"
for name in far near; do at $name reset | tail -n 1; on $name ip route show proto 77; done
on far ip -br link show type vxlan
k delete node near far; until_true eval '[ -z "$(routes)" ]'; routes; ip -br link show type vxlan
