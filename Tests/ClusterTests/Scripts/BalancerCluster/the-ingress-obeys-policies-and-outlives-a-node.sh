# shellcheck shell=bash
if [[ $vip = *:* ]]; then host=[$vip] pods=fd00:10:244::/56; else host=$vip pods=10.244.0.0/16; fi
# With this grace period, nothing below can be the node controller's work.
$M up $F --nodes 3 --sample --pod-cidr $pods --network-backend $backend --load-balancer-pool $vip \
    --ingress-addresses auto --nodeport-addresses primary \
    --kube-controller-manager-arg node-monitor-grace-period=1h > $D/up 2>&1 || { cat $D/up; exit; }
k label node node-1 node.kubernetes.io/exclude-from-external-load-balancers= >/dev/null
policy() {
    kubectl apply -f - >/dev/null <<< "---
        {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: $1}, spec: {podSelector: {}, $2}}"
}
policy deny 'policyTypes: [Ingress, Egress]'
for number in 1 2 3; do
    k run web-$number --image=martlet.local/hello:1 --labels=app=web \
        --overrides='{"spec": {"nodeName": "node-'$number'"}}' >/dev/null
done
k wait --for=condition=Ready pod -l app=web --timeout=120s >/dev/null
k expose pod web-1 --name web --port 8080 --type NodePort >/dev/null
k create ingress web --rule '/*=web:8080' >/dev/null
port=$(get web '{.spec.ports[0].nodePort}')
declare -A hosts
for name in node-{1,2,3}; do
    hosts[$name]=$(k get node $name -o jsonpath='{.status.addresses[0].address}' | sed 's/.*:.*/[&]/')
done
# spread HOST: the number of pods that answer 60 requests, unless one fails or takes as long as a lost SYN would.
spread() {
    local urls=(); for _ in {1..60}; do urls+=("http://$1/"); done
    curl -gsf --fail-early -m 0.9 -H 'Connection: close' "${urls[@]}" > $D/answers && sort -u $D/answers | wc -l
}
reaches() { until_true prints "^$1" spread $2 && echo $1; }
# survives NODE OTHER: cuts a node off, and waits until another's node port and the ingress avoid it.
survives() {
    local start=$(milliseconds) target; fault_cut $1 >/dev/null
    for target in "${hosts[$2]}:$port" "$host"; do
        reaches 2 "$target"; echo "$1 $target $(($(milliseconds) - start))" >> $D/times
    done
}
set -f
echo "== address"
status() { k get ingress web -o jsonpath='{.status.loadBalancer.ingress[*].ip}'; }
until_true prints $vip status; status; echo
echo "== denied"
hangs() { ask $1 3 >/dev/null; [ $? = 28 ]; }
for name in node-{1,2,3}; do until_true hangs ${hosts[$name]} && echo denied; done
echo "== allowed"
policy ingress 'ingress: [{from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}},
    podSelector: {matchLabels: {k8s-app: martlet-ingress}}}], ports: [{port: 8080}]}]'
for target in "${hosts[@]}" $host; do reaches 3 $target; done
echo "== others"
# A node reaches only its own pod. A client that it masquerades reaches none, whatever its TTL.
for pod in $(k get pods -l app=web -o jsonpath='{.items[*].status.podIP}'); do
    [[ $pod != *:* ]] || pod=[$pod]; node exec node-2 -- curl -gs -m 2 http://$pod:8080/
done | grep -c ^web
echo 255 | tee /proc/sys/net/ipv4/ip_default_ttl $(find /proc/sys/net/ipv6/conf -name hop_limit) >/dev/null
for _ in {1..8}; do ask ${hosts[node-2]}:$port 0.3; done | grep -c ^web
echo "== dead worker"
k delete networkpolicy --all >/dev/null; reaches 3 ${hosts[node-1]}:$port >/dev/null
holder=node-2; prints " $vip/" node exec $holder -- ip -o address || holder=node-3
survives $holder node-1
k get node $holder -o jsonpath='{.status.conditions[?(@.type=="Ready")].status}'; echo
until_true prints $holder k get events --field-selector reason=NodeUnreachable && echo told
echo "== back"; node start $holder >/dev/null; reaches 3 ${hosts[node-1]}:$port
echo "== dead control plane"; reaches 3 ${hosts[$holder]}:$port >/dev/null; survives node-1 $holder
echo "== times"; cat $D/times
