# shellcheck shell=bash
# A node of etcd, containerd, and the kube-apiserver and kubelet in $peers, for a script that is the first process of its
# own namespaces. That script gives until_true, the folder $D, the program $M, the node's $address, and a sandbox
# $image in $D/image/image.tar.
# shellcheck disable=SC2154 # See above.

# Its arguments are further flags for kube-apiserver.
start_kubernetes() {
    local file tree; cgroup=martlet-bench-$RANDOM
    trap stop_kubernetes EXIT
    # The kubelet and containerd write to fixed paths, and the kubelet would change the machine's kernel settings.
    for file in $D/root /run /var/log /var/lib; do mkdir -p $file; mount -t tmpfs -o size=100g tmpfs $file; done
    for file in vm/{overcommit_memory,panic_on_oom} kernel/{panic,panic_on_oops,keys/root_max{keys,bytes}}; do
        cat /proc/sys/$file > $D/root/${file##*/}; mount --bind $D/root/${file##*/} /proc/sys/$file
    done
    for tree in $(findmnt -ln -t cgroup,cgroup2 -o TARGET); do mkdir $tree/$cgroup; done
    make_credentials
    cat > $D/containerd.toml <<TOML
version = 2
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "$image"
restrict_oom_score_adj = true
cni = {bin_dir = "/usr/lib/cni", conf_dir = "$D/cni"}
TOML
    mkdir $D/cni
    jq -n '{cniVersion: "1.0.0", name: "bench", type: "bridge", isDefaultGateway: true,
        ipam: {type: "host-local", subnet: "10.244.0.0/24"}}' > $D/cni/bench.conf
    start_containerd
    start_etcd
    start_apiserver "$@"
    until_true ctr -n k8s.io images import $D/image/image.tar
    until_true $M mctl get namespace default
    start_kubelet
}

make_credentials() {
    openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=bench/O=system:masters -addext subjectAltName=IP:$address,IP:10.0.0.1 \
        -days 1 -keyout $D/key -out $D/certificate 2>/dev/null
    local certificate=$(base64 -w 0 $D/certificate) key=$(base64 -w 0 $D/key)
    cat > $KUBECONFIG <<YAML
apiVersion: v1
kind: Config
current-context: bench
clusters: [{name: bench, cluster: {server: "https://$address:6443", certificate-authority-data: "$certificate"}}]
users: [{name: bench, user: {client-certificate-data: "$certificate", client-key-data: "$key"}}]
contexts: [{name: bench, context: {cluster: bench, user: bench}}]
YAML
}

# shellcheck disable=SC2120 # Other scripts give it flags.
start_etcd() { etcd --data-dir $D/etcd "$@" > $D/etcd.log 2>&1 & }

start_apiserver() {
    $peers/kube-apiserver --etcd-servers http://localhost:2379 --tls-cert-file $D/certificate \
        --tls-private-key-file $D/key --client-ca-file $D/certificate --service-account-key-file $D/key \
        --service-account-signing-key-file $D/key --service-account-issuer bench --authorization-mode RBAC \
        --kubelet-client-certificate $D/certificate --kubelet-client-key $D/key \
        --kubelet-preferred-address-types InternalIP "$@" > $D/apiserver.log 2>&1 &
}

start_containerd() { containerd --config $D/containerd.toml >> $D/containerd.log 2>&1 & }

# $kubelet_flags may hold further flags.
start_kubelet() {
    $peers/kubelet --kubeconfig $KUBECONFIG --hostname-override node --root-dir $D/root --cgroup-root /$cgroup \
        --client-ca-file $D/certificate --anonymous-auth=false --fail-swap-on=false ${kubelet_flags:-} \
        >> $D/kubelet.log 2>&1 &
}

start_controllers() {
    # The controller manager gives up if the API server is not healthy within ten seconds.
    until_true $M mctl get --raw /healthz
    $peers/kube-controller-manager --kubeconfig $KUBECONFIG --leader-elect=false --root-ca-file $D/certificate "$@" \
        > $D/controllers.log 2>&1 &
}

stop_kubernetes() {
    set +e
    # This shell is the first process of its PID namespace, so that these are all of its own making.
    [ $$ = 1 ] && kill -KILL -1 2>/dev/null; wait 2>/dev/null
    for tree in $(findmnt -ln -t cgroup,cgroup2 -o TARGET); do until_true find $tree/$cgroup -type d -delete; done
    umount --all-targets --recursive --lazy $D/root; rm -rf $D
}
