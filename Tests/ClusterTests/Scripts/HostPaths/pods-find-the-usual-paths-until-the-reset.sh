# shellcheck shell=bash
# The machine gets usual paths of its own, and a configuration file that makes the script's cluster the machine's.
for path in /etc /opt; do
    mkdir -p $D$path/{upper,work}
    mount -t overlay -o lowerdir=$path,upperdir=$D$path/upper,workdir=$D$path/work none $path || exit
done
for path in /var/lib /var/log /run; do mount -t tmpfs none $path || exit; done
rm -rf /etc/martlet /etc/cni /etc/crictl.yaml /opt/cni; mkdir -p /etc/martlet /var/log/pods/other_pod_1
echo theirs > /var/log/pods/other_pod_1/0.log
printf '%s\n' 'apiVersion: martlet.io/v1' 'kind: ClusterConfiguration' "dataDirectory: $D/data" \
    "stateDirectory: $D/state" > /etc/martlet/config.yaml

mkdir -p $D/image/bin $D/data/images; cd $D/image; cp /bin/busybox bin; tar -cf layer.tar bin
jq -n --arg layer sha256:$(sha256sum layer.tar | cut -c 1-64) '{
    os: "linux", architecture: "'$(dpkg --print-architecture)'", rootfs: {type: "layers", diff_ids: [$layer]},
    config: {Cmd: ["/bin/busybox", "sh", "-c", "echo marker; exec /bin/busybox sleep 3000"]}}' > config.json
echo '[{"Config": "config.json", "RepoTags": ["idle:1"], "Layers": ["layer.tar"]}]' > manifest.json
tar -cf $D/data/images/idle.tar -- *.json layer.tar; cd $D
up() { timeout 150 $M up $F --detach "$@" 2>&1 | grep Error; }
pod() {
    until_true kubectl run $1 --image idle:1 --overrides "$2" --override-type strategic
    k wait --for condition=Ready pod/$1 --timeout 100s > /dev/null
}
network() { k get pod $1 -o jsonpath='{.status.podIP}{"\n"}' | cut -d . -f 1,2; }
up
pod agent '{"spec": {"terminationGracePeriodSeconds": 1,
    "volumes": [{"name": "k", "hostPath": {"path": "/var/lib/kubelet"}},
        {"name": "n", "hostPath": {"path": "/run/netns"}}, {"name": "l", "hostPath": {"path": "/var/log"}}],
    "containers": [{"name": "agent", "volumeMounts": [{"name": "l", "mountPath": "/var/log", "readOnly": true},
        {"name": "k", "mountPath": "/kubelet", "mountPropagation": "HostToContainer"},
        {"name": "n", "mountPath": "/netns", "mountPropagation": "HostToContainer"}]}]}}'
agent() { timeout 60 kubectl exec agent -- /bin/busybox sh -c "/bin/busybox $1"; }
pod later '{"spec": {"terminationGracePeriodSeconds": 1, "volumes": [{"name": "v",
    "downwardAPI": {"items": [{"path": "name", "fieldRef": {"fieldPath": "metadata.name"}}]}}],
    "containers": [{"name": "later", "volumeMounts": [{"name": "v", "mountPath": "/v"}]}]}}'

echo "== logs"
eventually agent 'grep -o marker /var/log/pods/default_later_*/later/0.log'
agent 'grep -o marker /var/log/containers/later_default_later-*.log'
echo "== volumes"; findmnt -rno TARGET | grep -o '.*/kubelet/pods/' | sort -u | sed 's,/pods/,,'
agent 'cat /kubelet/pods/*/volumes/*/v/name'; echo
echo "== namespaces"; agent 'grep -c nsfs./netns/martlet- /proc/mounts'
echo "== plugins"; until_true test -x /opt/cni/bin/vrf; grep -o runtime-endpoint /etc/crictl.yaml
ls /opt/cni/bin/macvlan

echo "== chained"; own=/etc/cni/net.d/10-martlet.conflist
jq '.plugins += [{type: "tuning", sysctl: {"net.core.somaxconn": "1000"}}]' $own > edited; mv edited $own
$M stop $F > /dev/null; up
pod chained '{"spec": {"terminationGracePeriodSeconds": 1}}'
k exec chained -- /bin/busybox cat /proc/sys/net/core/somaxconn; grep -c tuning $own

echo "== provider"; cp /usr/lib/cni/ptp /opt/cni/bin/flannel
jq -n '{cniVersion: "1.0.0", name: "cbr0", plugins: [{type: "flannel",
    ipam: {type: "host-local", subnet: "10.77.0.0/24", dataDir: "/run/ipam"}}]}' > /etc/cni/net.d/10-flannel.conflist
has_event() { k get events --field-selector reason=PodNetworkConflict | grep -c 'networking.backend: none'; }
eventually has_event; $M status $F | grep -c 'networking.backend: none'
pod beside '{"spec": {"terminationGracePeriodSeconds": 1}}'; network beside

echo "== handed over"; $M stop $F > /dev/null; up --network-backend none
has_moved() { network beside | grep 10.77; }
eventually has_moved; ls /etc/cni/net.d; ip -br link show type bridge

echo "== reset"; $M reset $F | tail -n 1
find /etc/cni /etc/crictl.yaml /opt/cni /run/netns /var/lib /var/log ! -type d 2> /dev/null
ls -d /run/netns /var/lib/kubelet /var/log/containers 2> /dev/null
