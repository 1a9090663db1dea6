# shellcheck shell=bash
timeout 100 $M up $F --detach >/dev/null
k create -f - >/dev/null <<YAML
apiVersion: v1
kind: Service
metadata: {name: echo}
spec: {type: NodePort, clusterIP: 10.96.0.77, ports: [{port: 7, nodePort: 30007, protocol: UDP}]}
YAML
echo "== flows"
for port in 7001 7002; do slice $port; both $port && echo $port; done
echo "== restart"
table=$(nft list tables inet | cut -d ' ' -f 3)
$M stop $F >/dev/null
nft "table ip $table { chain old { type nat hook output priority -101
    udp dport 7 dnat to 192.0.2.1:7001; }; }"
conntrack -F 2>/dev/null; ask 10.96.0.77 7
timeout 100 $M up $F --detach >/dev/null
both 7002 && nft list tables ip | wc -l
echo "== health"
until_true curl -sf 192.0.2.1:10256/healthz; curl -s 192.0.2.1:10256/healthz | jq .nodeEligible
curl -s 127.0.0.1:10249/metrics | grep -c '^kubeproxy_sync_proxy_rules_duration_seconds_count'
k taint nodes --all ToBeDeletedByClusterAutoscaler:NoSchedule >/dev/null
code() { curl -s -o /dev/null -w '%{http_code}\n' 192.0.2.1:10256/$1; }
until_true prints 503 code healthz; code healthz; code livez
echo "== deleted"
flows() { conntrack -L -p udp 2>/dev/null | grep -c sport=7002; }
ask 10.96.0.77 7; k delete service echo >/dev/null; until_true prints 0 flows; flows
echo "== added range"
ip route delete default
k create -f - >/dev/null <<YAML
---
{apiVersion: networking.k8s.io/v1, kind: ServiceCIDR, metadata: {name: more}, spec: {cidrs: [10.32.0.0/24]}}
---
{apiVersion: v1, kind: Service, metadata: {name: echo}, spec: {clusterIP: 10.32.0.7, ports: [{port: 7, protocol: UDP}]}}
YAML
k wait servicecidr/more --for condition=Ready --timeout 2m >/dev/null; k delete servicecidr more --wait=false >/dev/null
k wait servicecidr/more --for condition=Ready=False --timeout 2m >/dev/null; k get ip 10.32.0.7 --no-headers
eventually ask 10.32.0.7 7
# The route gives way to a network that the machine joins later.
ip address add 10.32.1.1/16 dev up0; until_true prints '' ip route show 10.32.0.0/24 || echo "the network is hidden"
ip address delete 10.32.1.1/16 dev up0; until_true ip route get 10.32.0.7 || echo "the route is not back"
k delete service echo >/dev/null; until_true prints '' ip route show 10.32.0.0/24 && k get servicecidrs -o name
echo "== reset"; nft add table ip $table; $M reset $F >/dev/null; nft list ruleset
