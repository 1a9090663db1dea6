# shellcheck shell=bash
hostname laptop; ip address flush up0
$M up $F --detach --sample > $D/up 2>&1 || { cat $D/up; exit; }
k expose deploy hello --name balanced --type LoadBalancer --port 81 --target-port 8080 >/dev/null
k create ingress hello --rule 'hello.test/*=hello:80' >/dev/null
pods() { field pods '.items[*].status.containerStatuses[0].containerID'; }; before=$(pods)
fetch() { timeout 20 kubectl exec deploy/hello -- wget -qO- http://hello; }
addresses() {
    {
        node_ips; field endpoints/kubernetes '..ip' | grep -v ^Warning
        field 'endpointslice/kube-dns -n kube-system' '..addresses[*]'
        field service/balanced .status..ip; field ingress/hello .status..ip; field pods '.items[*].status.hostIP'
    } | xargs -n 1 | uniq -c | xargs
}
serves() {
    until_true is "8 $1" addresses; addresses
    eventually fetch | cut -c 1-5; eventually get $(field service/hello .spec.clusterIP) | cut -c 1-5
    eventually get -H 'Host: hello.test' $1 | cut -c 1-5
    get --cacert $D/data/pki/ca.crt https://$1:6443/livez; echo
}
echo "== offline"; node_ips; eventually fetch | cut -c 1-5
echo "== online"; address 198.51.100.7; ip route add default via 198.51.100.1; serves 198.51.100.7
echo "== no default route"; ip route flush dev $(ip -br link show type bridge | cut -d ' ' -f 1) 10.96.0.0/12
address 10.100.0.7; serves 10.100.0.7
echo "== collision"; logged overlaps | grep -o -- '--service-cidr .* up0'
echo "== marker"; grep node-ip $D/data/.martlet
echo "== pods"; is "$before" pods && echo same; ls $D/data/crashes 2>/dev/null
echo "== renamed"; $M stop $F >/dev/null; hostname renamed; $M up $F --detach >/dev/null; k get nodes -o name
