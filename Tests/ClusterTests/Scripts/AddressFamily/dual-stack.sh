# shellcheck shell=bash
hostname first; unshare -n sleep infinity >/dev/null 2>&1 & client=$!
is_apart() { [ $(readlink /proc/$client/ns/net) != $(readlink /proc/$$/ns/net) ]; }; until_true is_apart
outside() { nsenter -t $client -n "$@"; }
ip link set up1 netns $client; outside ip link set up1 up
outside ip address add 2001:db8:1::2/64 dev up1 nodad; outside ip address add 192.0.2.2/24 dev up1
ip address add 2001:db8:1::1/64 dev up0 nodad; ip route add default via 2001:db8:1::2
traces > $D/before
$M up $F --detach --sample > $D/up 2>&1 || { cat $D/up; exit; }
k delete deploy hello --now >/dev/null; pod web first; k wait --for=condition=Ready pod/web --timeout=120s
echo "== addresses"
field node/first .spec.podCIDRs; echo; field pod/web '.status.hostIPs[*].ip'; echo
field service/web .spec.ipFamilies; echo; field service/hello .spec.ipFamilies; echo
cat /proc/sys/net/ipv6/conf/up0/accept_ra
echo "== from the node"
read -r _ pod < <(field pod/web '.status.podIPs[*].ip')
read -r four six < <(field service/web '.spec.clusterIPs[*]')
for target in [$pod]:8080 $four [$six]; do eventually get $target; done
echo "== from outside"
for port in $(field service/web '.spec.ports[0].nodePort') 8081; do
    for host in 192.0.2.1 '[2001:db8:1::1]'; do eventually outside curl -sfg -m 2 --noproxy '*' $host:$port; done
done
outside curl -sg -m 20 --noproxy '*' --cacert $D/data/pki/ca.crt 'https://[2001:db8:1::1]:6443/livez'; echo
echo "== from a pod"
eventually fetch web [$six]
resolves() { k exec web -- nslookup -type=AAAA web.default.svc.cluster.local | grep -q " $six$"; }
until_true resolves && echo resolved
outside busybox httpd -f -p 80 -h $D >/dev/null 2>&1 & echo world > $D/index.html
eventually fetch web '[2001:db8:1::2]'
echo "== repaired"
ip link delete $(ip -br link show type bridge | cut -d ' ' -f 1); eventually get [$pod]:8080
echo "== the families stay"
$M stop $F >/dev/null; ip route delete default via 2001:db8:1::2
$M up $F --detach >/dev/null; eventually get [$six]
ip route add default via 2001:db8:1::2
echo "== reset"
$M reset $F >/dev/null; traces | diff $D/before -
