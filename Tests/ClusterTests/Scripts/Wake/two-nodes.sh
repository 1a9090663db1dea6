# shellcheck shell=bash
timeout 300 $M up $F --nodes 2 --detach --sample > $D/up 2>&1 || { cat $D/up; exit; }
deploy node-1
apply "{apiVersion: v1, kind: Pod, metadata: {name: client, labels: {app: client}},
    spec: {nodeName: node-2, terminationGracePeriodSeconds: 1, containers: [{name: c, image: martlet.local/hello:1}]}}"
apply "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: web},
    spec: {podSelector: {matchLabels: {app: web}}, ingress: [{from: [{podSelector: {matchLabels: {app: client}}},
        {namespaceSelector: {}, podSelector: {matchLabels: {k8s-app: martlet-ingress}}}]}]}}"
apply "{apiVersion: autoscaling/v1, kind: HorizontalPodAutoscaler, metadata: {name: web},
    spec: {minReplicas: 2, maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}}"
define GatewayClass gatewayclasses Cluster; define Gateway gateways Namespaced; define HTTPRoute httproutes Namespaced
object GatewayClass 'controllerName: martlet.io/ingress'
object Gateway 'gatewayClassName: web, listeners: [{name: http, port: 8000, protocol: HTTP}]'
object HTTPRoute 'parentRefs: [{name: web}], rules: [{backendRefs: [{name: web, port: 80}]}]'
m wait --for condition=Ready pod/client --timeout 120s >/dev/null
worker=$(address_of node-2) client=$(m get pod/client -o 'jsonpath={.status.podIP}')
until_true holds $D/state/nodes/node-2; until_true eval ": </dev/tcp/$worker/8000"
ask() { m exec client -- wget -qO- http://web/cgi-bin/peer | grep -cF $client; }

echo "== pod"; ask
echo "== open connection"
m exec client -- sh -c '{ echo GET / HTTP/1.0; sleep 30; echo; sleep 5; } | busybox nc web 80' | tail -n 1
echo "== autoscaler"; sleeps; m get deploy/web -o 'jsonpath={.metadata.annotations.martlet\.io/sleeping-replicas}'; echo
echo "== ingress"; get $worker; replicas
echo "== steady requests"
generation() { m get deploy/web -o 'jsonpath={.metadata.generation}'; }
before=$(generation); get --rate 1/s "$worker/?[1-25]" | sort -u; echo $(($(generation) - before))
echo "== gateway"; sleeps; get $worker:8000
echo "== denied"; sleeps; get -m 15 $worker:30081 2>/dev/null; echo $?
echo "== restarted"; sleeps
for name in node-1 node-2; do fault_kill $name; until_true node start $name; done
until_true m exec client -- id; replicas; ask
