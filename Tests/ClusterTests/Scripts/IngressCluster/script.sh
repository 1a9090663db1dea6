# shellcheck shell=bash
mkdir $D/released; deploy
echo "== idle"; haproxies; k get ingressclass -o name
echo "== served"
certify first rsa:2048
k create ingress web --rule 'web.test/*=web:http,tls=web' --rule web.test/ws=web:ws \
    --rule '/etcdserverpb.KV*=web:grpc' >/dev/null
k rollout status deploy/web --timeout 140s >/dev/null
eventually get http://web.test; eventually call 80
for version in 1.1 2; do eventually get --http$version -w '%{http_version}\n' https://web.test; done
node='[2001:db8::1]' get http://web.test
grep -c -m 1 'martlet.*-ingress$' /proc/$(cat $D/state/ingress/haproxy.pid)/cgroup
echo "== status"; eventually eval "k get ingress web -o jsonpath='{..ip}' | grep -ow $address"
echo "== problem"
k create ingress bad --rule 'bad.test/*=web:http,tls=gone' >/dev/null
eventually eval "k get events --field-selector involvedObject.name=bad -o jsonpath='{..message}' | grep ."
echo "== gateway"
define GatewayClass gatewayclasses Cluster; define Gateway gateways Namespaced
define GRPCRoute grpcroutes Namespaced
object GatewayClass 'controllerName: martlet.io/ingress'
object Gateway 'gatewayClassName: web, listeners: [{name: grpc, port: 8000, protocol: HTTP}]'
object GRPCRoute 'parentRefs: [{name: web}], rules: [{backendRefs: [{name: web, port: 2379}]}]'
k wait gateway/web --for condition=Programmed --timeout 140s >/dev/null; eventually call 8000
eventually eval "k get grpcroute web -o jsonpath='{..reason}' | grep ."
echo "== why"; $MCTL why gateway/web grpcroute/web
for parent in 'name: wep' 'name: web, port: 1'; do
    apply "{apiVersion: gateway.networking.k8s.io/v1, kind: GRPCRoute, metadata: {name: lost}, spec: {parentRefs: [{$parent}]}}"
    eventually eval "$MCTL why grpcroute/lost | grep -oE 'no Gateway wep|Accepted is False'"
done
$MCTL logs gateway/web 2>&1 | grep -o 'one of its routes'
echo "== own address"
apply '{apiVersion: gateway.networking.k8s.io/v1, kind: Gateway, metadata: {name: yard},
    spec: {gatewayClassName: web, listeners: [{name: http, port: 8000, protocol: HTTP}]}}'
k wait gateway/yard --for condition=Programmed --timeout 140s >/dev/null
own=$(k get gateway yard -o jsonpath='{.status.addresses[0].value}'); [[ $own != *:* ]] || own=[$own]
eventually curl -s -m 10 --noproxy '*' -o /dev/null -w '%{http_code}\n' "http://$own:8000"
k delete gateway yard >/dev/null; k wait --for delete service/yard-martlet --timeout 140s >/dev/null

echo "== under load"
openssl ecparam -name prime256v1 > $D/curve
repeat() {
    local name=$1; shift
    until [ -e $D/end ]; do "$@" || echo failed; sleep 0.05; done > $D/load.$name 2>&1
}
repeat 1 get 'http://web.test/?[1-10]' & clients=$!
repeat 2 get --http2 'https://web.test/?[1-10]' & clients+=" $!"
repeat grpc call 8000 & clients+=" $!"
repeat ws outside /usr/bin/python3 $D/echo.py $address $D/end & clients+=" $!"
ask="import socket; s = socket.socket(socket.AF_UNIX); s.connect('$D/state/ingress/master.sock')"
ask+="; s.sendall(b'@1 show stat; quit\n'); print(s.makefile().read())"
is_drained() {
    /usr/bin/python3 -c "$ask" > $D/servers && grep -q FRONTEND $D/servers &&
        ! grep -F "$1" $D/servers | awk -F , '$5 > 0 || $18 != "MAINT"' | grep -q .
}
old=$(k get pods -o jsonpath='{range .items[*]}{.metadata.name} {.status.podIP}{"\n"}{end}')
k rollout restart deploy/web >/dev/null; k rollout status deploy/web --timeout 140s >/dev/null
while read -r name ip; do
    until_true is_drained ",$([[ $ip = *:* ]] && echo "[$ip]" || echo $ip):" || echo "$name is still used"
    touch $D/released/$name; k wait --for delete pod/$name --timeout 140s >/dev/null
done <<< "$old"
# One connection outlives a reload, and Martlet.
outside /usr/bin/python3 $D/echo.py $address $D/end hold > $D/load.held 2>&1 & clients+=" $!"
until_true grep echo $D/load.held
master=$(cat $D/state/ingress/haproxy.pid)
kill -9 $(cat $D/state/martlet.pid); until_true timeout 100 $M up $F $flags --detach
certify second ec:$D/curve
until_true eval 'get -v https://web.test 2>&1 | grep CN=second' || echo "the old certificate"
touch $D/end; wait $clients
for name in 1 2 grpc ws held; do sort -u $D/load.$name; done
[ $master = $(cat $D/state/ingress/haproxy.pid) ] || echo "another master"

echo "== repaired"; kill -9 $master; until_true eval '[ $master != $(cat $D/state/ingress/haproxy.pid) ]'
eventually get http://web.test
echo "== unused"
k delete ingress --all >/dev/null; k delete crd gateways.gateway.networking.k8s.io >/dev/null
until_true eval '! haproxies'; haproxies
echo "== port taken"
/usr/bin/python3 -c 'import signal, socket; s = socket.create_server(("", 80)); signal.pause()' & holder=$!
until_true eval 'ss -Hltn sport 80 | grep .'
k create ingress web --default-backend web:http >/dev/null
eventually eval "$M status $F | grep -o 'port 80 is taken'"; kill $holder
echo "== reset"; eventually get http://any.test
groups=$(grep -o 'martlet.*-ingress$' /proc/$(cat $D/state/ingress/haproxy.pid)/cgroup | head -n 1)
$M reset $F | tail -n 1; haproxies; ss -Hltn; find /sys/fs/cgroup -maxdepth 2 -name "$groups"
