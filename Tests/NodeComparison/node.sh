# shellcheck shell=bash
# Starts and disturbs the two nodes of the comparison. These functions run in the first process of a machine of
# Tests/Harness, where $side is `kubernetes` or `martlet`. Both nodes have the same names, addresses and paths for pods.
# shellcheck disable=SC1091,SC2016,SC2034,SC2086,SC2153,SC2154 # The harness and real-kubernetes.sh share these variables.
. "$ROOT/Tests/Benchmarks/real-kubernetes.sh"
here=$ROOT/Tests/NodeComparison address=192.0.2.1 image=martlet.local/actor:1
CONTROLLERS=garbagecollector,root-ca-cert-publisher,persistentvolume-binder,pvc-protection,pv-protection

start_plain_node() {
    make_actor && start_side_of_$side && until_true kubectl wait node/node --for condition=Ready --timeout 0
}

start_node() {
    mount -t tmpfs -o mode=755 none /mnt && mkdir /mnt/share || return
    start_plain_node && start_registry &&
        start_driver && until_true eval 'kubectl get csinode/node -o json | grep compare.martlet.io' &&
        until_true skopeo copy --dest-tls-verify=false docker-archive:$D/image/pulled.tar docker://127.0.0.1:5000/actor:1
}

make_actor() {
    local root=$D/image/root
    install -D /bin/busybox $root/bin/busybox && $root/bin/busybox --install $root/bin &&
        install $here/act.sh $root/bin && mkdir $root/etc && mkdir -m 1777 $root/tmp || return
    printf '%s\n' root:x:0:0::/root:/bin/sh ada:x:1000:1100::/home/ada:/bin/sh > $root/etc/passwd
    printf '%s\n' root:x:0: ada:x:1100: staff:x:50:ada > $root/etc/group
    pack_actor $image image && pack_actor martlet.local/actor:2 second && pack_actor actor:3 pulled
}

# pack_actor NAME FILE: the images differ, since containerd would report one image under any of its names.
pack_actor() {
    image_archive $1 $D/image/root '{Cmd: ["sleep", "86400"], Env: ["PATH=/bin", "FROM_IMAGE='$2'"]}' > $D/image/$2.tar
}

start_side_of_martlet() {
    kubelet_root=$D/data/kubelet
    quietly $M up $F --detach --node-name node --service-cidr 10.0.0.0/24 --pod-cidr 10.244.0.0/16 &&
        quietly $M image import $D/image/image.tar --data-dir $D/data &&
        quietly $M image import $D/image/second.tar --data-dir $D/data
}

# The kubelet gets Martlet's defaults (Differences.md), and looks at each pod often, so that a step ends soon.
start_side_of_kubernetes() {
    kubelet_root=$D/root
    kubelet_flags="--seccomp-default --pod-max-pids 4096 --cluster-dns 10.0.0.10 --cluster-domain cluster.local
        --sync-frequency 4s --event-qps 0 --registry-qps 0 --kube-api-qps 500 --kube-api-burst 500 $subject_flags"
    start_kubernetes --allow-privileged --service-cluster-ip-range 10.0.0.0/24
    trap 'stop_kubernetes; remove_machine' EXIT
    start_controllers --kube-api-qps 500 --kube-api-burst 500 --controllers "$CONTROLLERS"
    # The kubelet exits if its node is not registered within seconds.
    until_true eval 'pgrep -x kubelet || start_kubelet; kubectl get csinode/node'
    quietly ctr -n k8s.io images import $D/image/second.tar
}

start_registry() {
    echo "{version: 0.1, storage: {filesystem: {rootdirectory: $D/registry}}, http: {addr: ':5000'}}" > $D/registry.yaml
    docker-registry serve $D/registry.yaml >> $D/registry.log 2>&1 &
}

stop_registry() { pkill -x docker-registry; }

start_driver() { $PYTHON -B $here/driver.py $kubelet_root >> $D/driver.log 2>&1 & }

# The socket stays, as after a crash.
stop_driver() { pkill -KILL -f $here/driver.py; }

block_api_server() {
    nft 'table inet away { chain out { type filter hook output priority 0; tcp dport 6443 reject with tcp reset; }; }'
}

unblock_api_server() { nft delete table inet away; }

# Kills the kubelet and the runtime, which Martlet has in one process that its supervisor starts again.
restart_kubelet() {
    if [ $side = martlet ]; then pkill -KILL -x martlet-node; return; fi
    pkill -KILL -x 'kubelet|containerd' && until_true eval '! pgrep -x "kubelet|containerd"' &&
        start_containerd && until_true revive_kubelet
}

# The kubelet exits while containerd still recovers its containers. On a real node, systemd starts it again.
revive_kubelet() {
    pgrep -x kubelet || start_kubelet
    kubectl get --raw /api/v1/nodes/node/proxy/pods | grep '"uid"'
}

# A FUSE mount that nobody serves stands for a share whose server is away. The background job keeps it from failing.
hang_share() {
    {
        mount -i -c -t fuse -o fd=9,rootmode=40000,user_id=0,group_id=0,allow_other share /mnt/share
        sleep infinity &
        share_holder=$!
    } 9<> /dev/fuse
}

mend_share() { umount -c -l /mnt/share && kill $share_holder; }
