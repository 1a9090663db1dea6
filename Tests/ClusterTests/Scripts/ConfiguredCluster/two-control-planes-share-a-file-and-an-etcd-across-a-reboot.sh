# shellcheck shell=bash
start_etcd 3
configure <<END
localNodes: {count: 2, controlPlanes: 2}
store: {etcd: {servers: [$(printf '"%s",' https://192.0.2.1:3{1,2,3}379)], $files}}
apiServer:
  oidc: {issuerURL: "$issuer", clientID: martlet, caFile: peer.crt, usernamePrefix: "oidc:"}
node: {labels: {zone: a}, taints: [{key: slow, effect: PreferNoSchedule}]}
kubelet: {maxPods: 200, systemReserved: {memory: 1Gi}}
END
reserved() {
    k get nodes -o json | jq '.items[].status | [.capacity, .allocatable | .memory[:-2] | tonumber] |
        .[0] - .[1] >= 1048576'
}
look() {
    until_true kubectl get nodes; marks; reserved
    for n in 11 12; do eventually user_at 172.30.0.$n; done
}
echo "== first"; martlet up $F --config config.yaml | grep Error; look
echo "== forgotten"; configure $D/plain.yaml < /dev/null
martlet config validate $D/plain.yaml --data-dir $D/data | grep -o 'a cluster of --nodes 2'
echo "== reboot"; k create configmap kept >/dev/null; martlet stop --data-dir $D/data | grep Error
kill "${etcds[@]}"; wait "${etcds[@]}"; start_etcd 3; martlet up --data-dir $D/data | grep Error; look
echo "== failures"; kill ${etcds[1]}
holder=$(eventually kubectl get lease -n kube-system martlet-control-plane \
    -o jsonpath='{.spec.holderIdentity}')
martlet node stop $holder --data-dir $D/data | grep Error
eventually kubectl get configmap kept -o name --request-timeout 2s
echo "== leave"; martlet node start $holder --data-dir $D/data | grep Error
has_two() { [ $(kubectl 2>/dev/null get endpoints kubernetes -o json | jq '.subsets[0].addresses | length') = 2 ]; }
until_true has_two
martlet node exec $holder --data-dir $D/data -- $M leave --data-dir $D/data/nodes/$holder | grep Error
k get nodes -o name | wc -l
