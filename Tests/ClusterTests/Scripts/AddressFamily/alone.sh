# shellcheck shell=bash
ip address flush dev up0 scope global; ip address add 2001:db8:1::1/64 dev up0 nodad
ip route add default via 2001:db8:1::2
traces > $D/before
$M up $F --nodes 2 --network-backend vxlan --sample > $D/up 2>&1 || { cat $D/up; exit; }
k delete deploy hello --now >/dev/null; pod one node-1; pod two node-2
k wait --for=condition=Ready pod/one pod/two --timeout=120s
echo "== addresses"
field nodes '.items[*].status.addresses[0].address'; echo; field nodes '.items[*].spec.podCIDRs'; echo
field service/kubernetes .spec.clusterIPs; echo; field endpointslice/kubernetes .addressType; echo
k exec two -- cat /etc/resolv.conf /sys/class/net/eth0/mtu | grep -E '^(nameserver|[0-9])'
echo "== pods"
eventually fetch one [$(field pod/two .status.podIP)]:8080
k logs two | grep -qF "[$(field pod/one .status.podIP)]" && echo "not masqueraded"
echo "== services"
eventually fetch one two.default; eventually fetch two one; eventually fetch two two.default
echo "== ports"
for host in b c; do eventually get [fd00:172:30::$host]:$(field service/two '.spec.ports[0].nodePort'); done
eventually get '[fd00:172:30::c]:8081'
echo "== through the API server"
eventually k get --raw /api/v1/namespaces/default/services/two/proxy/
kubectl port-forward pod/two 8000:8080 >/dev/null 2>&1 & eventually get localhost:8000; kill $!
echo "== policy"
k create -f - >/dev/null <<'YAML'
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: only-one}
spec: {podSelector: {matchLabels: {app: two}}, ingress: [{from: [{podSelector: {matchLabels: {app: one}}}]}]}
YAML
is_closed() { ! get '[fd00:172:30::c]:8081'; }; until_true is_closed && eventually fetch one two
echo "== reset"
$M reset $F >/dev/null; traces | diff $D/before -
