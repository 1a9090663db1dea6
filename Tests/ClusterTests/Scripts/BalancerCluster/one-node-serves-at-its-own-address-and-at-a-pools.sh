# shellcheck shell=bash
hostname one; unshare -n sleep 900 >/dev/null 2>&1 & client=$!; outside="nsenter -n -t $client"
until_true lacks up0 $outside ip link
ip link set up1 netns $client
$outside sh -c 'ip address add 192.0.2.2/24 dev up1; ip link set up1 up'
timeout 100 $M up $F --detach --sample > $D/up 2>&1 || cat $D/up
echo "== own address"; balance web 80; answers 192.0.2.1
echo "== conflicts"; balance second 80; problem second; balance api 6443; problem api
until_true prints 6443 k get events --field-selector reason=SyncLoadBalancerFailed && echo told
k delete service api >/dev/null
change web '{"spec": {"ports": [{"name": "more", "port": 6443}, {"name": "web", "port": 80}]}}'
until_true prints 192 addresses second && lacks . addresses web && echo "the next has its turn"
k delete service web second >/dev/null
until_true lacks load-balancer-ports k get nodes -o yaml && echo "no annotation"
balance web 80
echo "== class"
k expose deployment hello --name other --type LoadBalancer --port 8080 \
    --overrides '{"spec": {"loadBalancerClass": "example.com/other"}}' >/dev/null
$MCTL why service/other 2>&1 | grep -o 'loadBalancerClass example.com/other'
$M stop $F >/dev/null
echo "== reserved"
timeout 100 $M up $F --detach --load-balancer-pool '192.0.2.240 - 192.0.2.255' 2>&1 | grep -o -m 1 '192.0.2.255, the broadcast'
echo "== pool"
timeout 100 $M up $F --detach --load-balancer-pool 192.0.2.100 > $D/up 2>&1 || cat $D/up
answers 192.0.2.100; addresses web; balance second 80; problem second
echo "== source ranges"
change web '{"spec": {"loadBalancerSourceRanges": ["198.51.100.0/24"]}}'
until_true lacks hello ask 192.0.2.100 0.3 && echo "kept out"
change web '{"spec": {"loadBalancerSourceRanges": ["192.0.2.2/32"]}}'; answers 192.0.2.100
echo "== reset"
$M reset $F >/dev/null; { ip address; ip neighbour; ip neighbour show proxy; } | grep -c 192.0.2.100
