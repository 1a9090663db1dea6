# shellcheck shell=bash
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
