# shellcheck shell=bash
timeout 100 $M up $F --detach --sample >/dev/null
cat > $D/pod.yaml <<'YAML'
apiVersion: v1
kind: Service
metadata: {name: each}
spec: {clusterIP: None, selector: {app: hello}, ports: [{port: 8080, name: http}]}
---
apiVersion: v1
kind: Pod
metadata: {name: client}
spec:
  restartPolicy: Never
  containers:
  - name: c
    image: martlet.local/hello:1
    command:
    - sh
    - -c
    - |
      addresses() { nslookup each.default.svc.cluster.local | grep -c "Address: 10.244"; }
      for n in $(seq 40); do [ $(addresses) = 3 ] && break; sleep 1; done
      echo addresses $(addresses)
      echo replicas $(for n in $(seq 40); do wget -qO- http://hello; done | sort -u | wc -l)
      nslookup nowhere.default.svc.cluster.local | grep -o NXDOMAIN | head -1
      ls /var/run/secrets/kubernetes.io/serviceaccount
---
apiVersion: v1
kind: Pod
metadata: {name: port}
spec:
  containers:
  - {name: c, image: "martlet.local/hello:1", ports: [{containerPort: 8080, hostPort: 8088}]}
YAML
sed -i 's/seq 40/busybox seq 40/; s/sort -u/busybox sort -u/; s/wc -l/busybox wc -l/; s/grep /busybox grep /g; s/head -1/busybox head -1/' $D/pod.yaml
k apply -f $D/pod.yaml >/dev/null
k wait --for=jsonpath='{.status.phase}'=Succeeded pod/client --timeout=120s >/dev/null
k wait --for=condition=Ready pod/port --timeout=120s >/dev/null
echo "== client"; k logs client
# Delete or change what the cluster has made itself, in the kernel, among files and in the API.
shown() {
    k get pods --field-selector=status.phase=Running -o wide --no-headers | awk '{print $1, $4, $6}'
}
pods=$(shown); node=$(k get nodes -o name | cut -d/ -f2)
cp $D/kubeconfig $D/admin; export KUBECONFIG=$D/admin
rm $D/kubeconfig $D/data/cni/10-martlet.conflist $D/state/runtime.sock
nft flush ruleset
sysctl -qw net.ipv4.ip_forward=0 net.ipv4.conf.all.route_localnet=0
ip link delete $(ip -br link show type bridge | cut -d' ' -f1)
gone() { k delete --wait=false "$@" >/dev/null; }
gone node/$node namespace/kube-node-lease clusterrole/system:kube-scheduler flowschema/probes \
    clusterrolebinding/martlet:kubelet-bootstrap
gone service/kubernetes endpointslice/kubernetes configmap/kube-root-ca.crt serviceaccount/default
gone endpoints/hello
gone endpointslice -l kubernetes.io/service-name=hello
gone -n kube-system service/kube-dns endpointslice/kube-dns configmap/extension-apiserver-authentication
echo "== back"
back() { until_true "$@" || echo "not back: $*"; }
back test -f $D/kubeconfig -a -f $D/data/cni/10-martlet.conflist -a -S $D/state/runtime.sock
for place in 192.0.2.1:30080 127.0.0.1:30080 192.0.2.1:8088; do back curl -sf -m 2 $place; done
back busybox nslookup hello.default.svc.cluster.local 10.96.0.10
back k exec deployment/hello -- wget -qO- http://hello
back k get node/$node clusterrole/system:kube-scheduler clusterrolebinding/martlet:kubelet-bootstrap \
    flowschema/probes
back k get service/kubernetes endpoints/kubernetes endpointslice/kubernetes configmap/kube-root-ca.crt \
    serviceaccount/default endpoints/hello
back k get -n kube-system service/kube-dns endpointslice/kube-dns     configmap/extension-apiserver-authentication
back k get -n kube-node-lease lease/$node
back grep -x 1 /proc/sys/net/ipv4/ip_forward
sysctl -n net.ipv4.ip_forward net.ipv4.conf.all.route_localnet
same() { [ "$pods" = "$(shown)" ]; }; until_true same && echo same pods
