# shellcheck shell=bash
if [[ $vip = *:* ]]; then host=[$vip] pods=fd00:10:244::/56; else host=$vip pods=10.244.0.0/16; fi
$M up $F --nodes 3 --sample --pod-cidr $pods --load-balancer-pool $vip > $D/up 2>&1 || { cat $D/up; exit; }
k patch deployment hello -p '{"spec": {"replicas": 1, "template": {"spec": {"nodeName": "node-1"}}}}' >/dev/null
k label node node-1 node.kubernetes.io/exclude-from-external-load-balancers= >/dev/null
k rollout status deployment hello >/dev/null; balance web 80
for name in node-{2,3}; do until_true prints 88b5 node exec $name -- cat /proc/net/packet || echo absent; done
holders() { for name in node-{1,2,3}; do prints " $vip/" node exec $name -- ip -o address && echo $name; done; }
station() { ip neighbour show $vip | grep -oP 'lladdr \K\S+'; }
settled() {
    holder=$(holders); [[ $holder = node-[23] ]] && prints ^hello ask $host &&
        prints "$(station)" node exec $holder -- ip link show eth0
}
moved() { [ "$(station)" != $before ] && prints ^hello ask $host 0.3; }
fault_off() { node stop $1; }
fail_over() {
    until_true settled || echo "not settled: $holder"
    before=$(station); local start=$(milliseconds)
    fault_$1 $holder; until_true moved && echo "moved"
    echo "$1 $(($(milliseconds) - start))" >> $D/times
}
