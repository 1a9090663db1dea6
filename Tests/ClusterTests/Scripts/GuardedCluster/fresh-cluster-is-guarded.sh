# shellcheck shell=bash
ip link delete up0
echo "== up"; timeout 100 $M up $F --detach --sample | grep -o 'curl.*'; echo "status $?"
node=$(k get nodes -o jsonpath='{.items[0].metadata.name}'); api=https://127.0.0.1:6443/api/v1
admin() { curl -sk --cert $D/data/pki/admin.crt --key $D/data/pki/admin.key -o /dev/null "$@"; }
k run away --image=martlet.local/hello:1 --command -- sh -c 'while :; do busybox printf \
    "HTTP/1.0 302 Found\r\nLocation: http://127.0.0.1:10248/healthz\r\n\r\n" \
    | busybox nc -l -p 8080; done' >/dev/null
echo "== places"; kubectl 2>/dev/null get endpoints kubernetes -o jsonpath='{.subsets[0].addresses[0].ip}'; echo
k get nodes -o jsonpath='{.items[0].status.addresses[0].address}'; echo
echo "== pod"; pod=$(k get pods -l app=hello -o name | head -1)
k exec $pod -- nslookup kubernetes.default.svc.cluster.local | grep -o '10.96.0.1$'
echo "== proxy"; k get --raw /api/v1/nodes/$node/proxy/healthz; echo
for ip in 127.0.0.1 ::ffff:127.0.0.1; do
    k create -f - <<YAML | grep -o 'subsets.*loopback.*'
{"apiVersion":"v1","kind":"Endpoints","metadata":{"name":"x"},"subsets":[{"addresses":[{"ip":"$ip"}]}]}
YAML
done
echo "== node"; k create -f - >/dev/null <<YAML
{"apiVersion":"v1","kind":"Node","metadata":{"name":"evil"}}
YAML
admin -X PATCH -H 'Content-Type: application/merge-patch+json' -d '{"status":{
    "addresses":[{"type":"InternalIP","address":"10.244.0.1"}],
    "daemonEndpoints":{"kubeletEndpoint":{"Port":6443}}}}' $api/nodes/evil/status
admin -w '%{http_code}' $api/nodes/evil/proxy/api/v1/secrets; echo
echo "== external"; k create -f - <<YAML
{"apiVersion":"v1","kind":"Service","metadata":{"name":"x"},
 "spec":{"ports":[{"port":53}],"externalIPs":["10.96.0.10"]}}
YAML
echo "== rules"
nft list table inet $(nft list tables inet | grep -o 'martlet[^ ]*') | grep -c -e ': 127' -e 'to 127'
echo "== redirect"
moved() { admin -w '%{http_code} %{redirect_url}' $api/namespaces/default/pods/away:8080/proxy/ >$D/moved
          grep 302 $D/moved; }
until_true moved; cat $D/moved; echo
k create secret generic s --from-literal=password=hunter2 >/dev/null
echo "== audit"; log=$D/data/audit/audit.log
until_true grep -q '"verb":"create".*"resource":"secrets"' $log
stat -c '%a %U' $D/data/audit $log
grep -c hunter2 $log; grep -vc '"level":"Metadata"' $log
grep -E '"verb":"(get|list|watch)"' $log | grep -v '"resource":"secrets"' \
    | grep -cE '"username":"system:(kube-|node:|martlet)'
grep '"username":"kubernetes-admin"' $log | grep -vcE '"userAgent":"(kubectl|curl|martlet-sample)'
