# shellcheck shell=bash
echo "== unsafe label"
$M up $F --ingress-node-selector kubernetes.io/hostname=a 2>&1 | grep -o 'may set.*itself,'
label='node-role.kubernetes.io/ingress'
up() { timeout 100 $M up $F --node-ip 192.0.2.1 --ingress-node-selector $label --detach > $D/up 2>&1; }
up || { cat $D/up; exit; }
node=$(k get nodes -o jsonpath='{.items[0].metadata.name}')
can() { k auth can-i -n kube-system "$@" | cut -d ' ' -f 1; }
reads() { can get secrets/martlet-ingress --as system:node:$node --as-group system:nodes; }
claims() { k -n kube-system get configmap martlet-ingress-hosts -o jsonpath='{.data.claims}'; }
for name in thief owner; do
    k create namespace $name; k -n $name create ingress web --rule "$name.test/*=web:80"
    until_true eval "claims | grep $name"
done >/dev/null
echo "== not chosen"; reads; pgrep -fc "haproxy.* $D/"
echo "== chosen"; k label node $node $label= >/dev/null
eventually eval "curl -si --noproxy '*' -H 'Host: owner.test' 192.0.2.1 | grep -om 1 503"
reads; eventually eval "k -n owner get ingress web -o jsonpath='{..ip}' | grep -o 192.0.2.1"
echo "== restarted"
kill -9 $(cat $D/state/martlet.pid); until_true up
k -n thief patch ingress web --type json \
    -p '[{"op": "replace", "path": "/spec/rules/0/host", "value": "owner.test"}]' >/dev/null
eventually eval "k -n thief get events | grep -om 1 'belongs to the namespace owner'"
claims
echo "== controller"
for request in 'list secrets' 'create secrets' 'update secrets/other' 'create pods' 'update ingresses'; do
    can $request --as system:martlet:ingress-controller
done
echo "== dismissed"; k label node $node $label- >/dev/null
until_true test ! -e $D/state/ingress; pgrep -fc "haproxy.* $D/"; reads
