# shellcheck shell=bash
mount -t tmpfs none /run; mkdir -p $D/image/bin; cd $D/image; cp /bin/busybox bin; tar -cf layer.tar bin
jq -n --arg layer sha256:$(sha256sum layer.tar | cut -c 1-64) '{
    os: "linux", architecture: "'$(dpkg --print-architecture)'",
    rootfs: {type: "layers", diff_ids: [$layer]},
    config: {Cmd: ["/bin/busybox", "httpd", "-f", "-p", "80", "-h", "/bin"]}}' > config.json
echo '[{"Config": "config.json", "RepoTags": ["web:1"], "Layers": ["layer.tar"]}]' > manifest.json
tar -cf ../web.tar -- *.json layer.tar; cd $D
cat > containerd.toml <<END
version = 2
root = "$D/containerd"
[plugins."io.containerd.grpc.v1.cri"]
  sandbox_image = "web:1"
  restrict_oom_score_adj = true
  cni = {bin_dir = "/usr/lib/cni", conf_dir = "$D/data/cni"}
END
echo 'runtime: {endpoint: "unix:///run/containerd/containerd.sock"}' | configure
echo "== missing"; martlet up $F --detach --config config.yaml | grep -o 'there is no socket'
mkdir -p $D/data/cni; containerd --config containerd.toml >/dev/null 2>&1 &
until_true ctr -n k8s.io images import web.tar
echo "== pod"; martlet up $F --detach --config config.yaml | grep Error
until_true kubectl run web --image web:1; k wait --for condition=Ready pod/web --timeout 100s
k get pod web -o jsonpath='{.status.containerStatuses[0].containerID}' | cut -d : -f 1
address=$(k get pod web -o jsonpath='{.status.podIP}')
until_true curl -fm 1 -o /dev/null http://$address/busybox && echo reached
echo "== reset"; martlet reset $F | tail -n 1; ctr -n k8s.io containers list -q
