# shellcheck shell=bash
namespace() {
    unshare -n sleep infinity >/dev/null 2>&1 &
    until_true test ! /proc/$!/ns/net -ef /proc/$$/ns/net
}
namespace; outside=$!; namespace; guest=$!
out() { nsenter -t $outside -n "$@"; }
from_outside() { out curl -sfg -m 1 --noproxy '*' "$1"; }
mkdir $D/www; echo out > $D/www/index.html
ip link set up1 netns $outside; ip addr add 2001:db8::1/64 dev up0 nodad; ip -6 route add default via 2001:db8::2
out sh -c "ip addr add 192.0.2.2/24 dev up1; ip addr add 2001:db8::2/64 dev up1 nodad; ip link set up1 up
    ip route add default via 192.0.2.1; busybox httpd -p 80 -h $D/www"
ip link add docker0 up type bridge; ip addr add 172.17.0.1/16 dev docker0
ip link add guest0 up master docker0 type veth peer name eth0 netns $guest
nsenter -t $guest -n sh -c "ip addr add 172.17.0.2/16 dev eth0; ip link set eth0 up
    ip route add default via 172.17.0.1; busybox httpd -p 80 -h $D/www"
busybox httpd -p 8000 -h $D/www; echo 0 > /proc/sys/net/ipv4/ip_forward

for program in ip{,6}tables-{nft,legacy}; do close_input $program; done
iptables-nft -P FORWARD ACCEPT; ip6tables-nft -P FORWARD DROP; ip6tables-legacy -A FORWARD -j REJECT
iptables-legacy -N refuse; iptables-legacy -A refuse -m limit --limit 1/min -j LOG; iptables-legacy -A refuse -j REJECT
iptables-legacy -A FORWARD -d 198.51.100.9 -j DROP; iptables-legacy -A FORWARD -j refuse
handwritten='table inet filter; delete table inet filter; table inet filter {
    chain input { type filter hook input priority 0; iif lo accept; meta l4proto ipv6-icmp accept; jump rest; }
    chain rest { tcp dport 23 drop; meta l4proto tcp counter reject with tcp reset; drop; }
    chain forward { type filter hook forward priority 0; policy drop; }; }'
nft "$handwritten"; rules > $D/before

timeout 100 $M up $F --detach --sample > $D/up 2>&1 || cat $D/up
pod web "$(hostname)"; k create ingress web --default-backend web:80 >/dev/null
k create service loadbalancer balanced --tcp 81:8080 >/dev/null; k set selector service balanced app=web >/dev/null
echo '{"apiVersion": "networking.k8s.io/v1", "kind": "ServiceCIDR", "metadata": {"name": "more"},
    "spec": {"cidrs": ["10.32.0.0/24"]}}' | k create -f - >/dev/null
k expose pod web --name added --cluster-ip 10.32.0.7 --port 80 --target-port 8080 >/dev/null
until_true eval 'nft list ruleset | grep 10.32.0.0/24'
k wait --for=condition=Ready pod/web --timeout=120s >/dev/null
port=$(field service/web '.spec.ports[0].nodePort')
echo "== pods"
answer k exec deploy/hello -- sh -c "for host in web.default.svc.cluster.local added.default.svc.cluster.local $(field pod/web '.status.podIPs[0].ip'):8080 \
    [$(field pod/web '.status.podIPs[1].ip')]:8080 192.0.2.2 [2001:db8::2]; do wget -qO- http://\$host || exit; done"
k exec web -- sh -c 'wget -qO- http://$KUBERNETES_SERVICE_HOST:443 2>&1' | grep -c 'wget: .*\(400\|reset\|response\)'
echo "== published"
for url in {192.0.2.1,[2001:db8::1]}:{$port,80,8081} 192.0.2.1:81; do answer from_outside "$url"; done | uniq -c | xargs
echo "== closed"
for url in 192.0.2.1:{6443,10250,8000} 10.32.0.7 "$(field pod/web .status.podIP):8080" "$(field service/web .spec.clusterIP)"; do
    out curl -s -m 1 -o /dev/null -w '%{time_connect}\n' "$url" &
done | uniq -c | xargs
for url in 192.0.2.1:8000 172.17.0.2; do k exec web -- /bin/busybox timeout 1 wget -qO- $url & done | grep -cx out
echo "== places"
iptables-legacy -S FORWARD | grep -oE '(-j|-P) .*'; nft list chain inet filter rest | grep -oE 'drop|accept|reject'
echo "== reloaded"
nft "$handwritten"; ip6tables-nft -F FORWARD; iptables-legacy -D FORWARD 2; nft delete table "$(nft list tables | grep -o 'inet .*firewall')"
answer from_outside 192.0.2.1:$port; answer from_outside "[2001:db8::1]:$port"
echo "== denied"
iptables-nft -A INPUT -s 192.0.2.2 -j DROP; until_true eval 'iptables-nft -S INPUT | tail -n 1 | grep cluster'
from_outside 192.0.2.1; echo $?; iptables-nft -D INPUT -s 192.0.2.2 -j DROP
policy deny 'podSelector: {}, policyTypes: [Ingress]'; blocked deploy/hello "$(address web):8080"
k delete networkpolicy deny >/dev/null
echo "== Docker"
iptables-nft -N DOCKER; until_true eval 'iptables-nft -S FORWARD | grep cluster'; iptables-nft -S FORWARD 2>&1 | grep ^-P
answer from_outside 192.0.2.1:$port
echo "== log"
$M logs $F 2>&1 | grep -oE 'found a firewall|(added|restored) the rule|iptables-legacy -I INPUT -p tcp --dport 6443' | sort -u
echo "== reset"
$M reset $F >/dev/null; cat /proc/sys/net/ipv4/ip_forward
iptables-nft -X DOCKER; iptables-nft -P FORWARD ACCEPT; diff <(sort $D/before) <(rules | sort)
