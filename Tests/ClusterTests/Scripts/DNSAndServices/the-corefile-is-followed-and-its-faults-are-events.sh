# shellcheck shell=bash
timeout 100 $M up $F --detach >/dev/null
corefile() {
    kubectl -n kube-system create configmap coredns --from-literal=Corefile="$1" --dry-run=client -o json \
        | kubectl apply -f - >/dev/null
}
address() { busybox nslookup -type=a -port=10053 $1 192.0.2.1 | grep -oP '^Address: \K[0-9.]+$'; }
event() {
    k -n kube-system get events --field-selector reason=$1 -o jsonpath='{.items[0].message}' | grep line
}
metrics() { curl -sf -m 5 192.0.2.1:9153/metrics; }
corefile $'. {\n hosts {\n 192.0.2.80 registry.test\n }\n autopath\n prometheus :9153\n}'
echo "== followed"; eventually address registry.test; eventually event UnsupportedDirective
echo "== metrics"; eventually metrics | grep -c '^coredns_dns_responses_total{rcode="NOERROR"'
corefile '. {'
echo "== broken"; eventually event InvalidCorefile; eventually address registry.test
k -n kube-system delete configmap coredns >/dev/null
echo "== deleted"; until_true eval '! metrics' && address registry.test
eventually address kubernetes.default.svc.cluster.local
