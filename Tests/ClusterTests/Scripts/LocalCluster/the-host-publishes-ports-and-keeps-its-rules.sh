# shellcheck shell=bash
mkdir -p $D/data/images $D/data/manifests $D/image/{bin,www}; cd $D/image || exit
cp /bin/busybox bin; echo shop > www/index.html; tar -cf layer.tar bin www
jq -n --arg layer "sha256:$(sha256sum layer.tar | cut -c 1-64)" --arg machine "$(dpkg --print-architecture)" '{
    os: "linux", architecture: $machine, rootfs: {type: "layers", diff_ids: [$layer]},
    config: {Cmd: ["/bin/busybox", "httpd", "-f", "-h", "/www"], StopSignal: "SIGKILL"}}' > config.json
echo '[{"Config": "config.json", "RepoTags": ["shop:1"], "Layers": ["layer.tar"]}]' > manifest.json
tar -cf $D/data/images/shop.tar manifest.json config.json layer.tar
cat > $D/data/manifests/shop.yaml <<END
apiVersion: v1
kind: Pod
metadata: {name: shop, labels: {app: shop}}
spec: {nodeName: node-2, containers: [{name: c, image: "shop:1", imagePullPolicy: Never}]}
---
apiVersion: v1
kind: Service
metadata: {name: shop}
spec: {type: NodePort, selector: {app: shop}, ports: [{port: 80, nodePort: 30080}]}
END
get() { eventually curl -sf -m 5 "$@"; }
$M up $F --nodes 2 --publish 8080:30080 > $D/up 2>&1 || { cat $D/up; exit; }
echo "== api"; $M kubeconfig --data-dir $D/data > $D/exported; grep -o 'https://[0-9.:]*' $D/exported
k --kubeconfig $D/exported get --raw /livez; echo
echo "== files"; get 192.0.2.1:8080; get localhost:8080
echo "== ingress"; k create ingress shop --default-backend shop:80 >/dev/null; get 192.0.2.1; get localhost
echo "== new address"; ip address add 198.51.100.7/24 dev up0
eventually kubectl -s https://198.51.100.7:6443 get --raw /livez

echo "== reloaded"
nft 'flush ruleset; table inet filter { chain forward { type filter hook forward priority 0; policy drop; }; }'
eventually eval 'nft list table inet filter | grep -c 0x00001000'; eventually eval 'nft list ruleset | grep -c masquerade'

echo "== taken"; busybox httpd -f -p 8081 & holder=$!; until_true curl -s localhost:8081
$M up $F --publish 8080:30080 --publish 8081:30081 > $D/up 2>&1 || cat $D/up
$M status --data-dir $D/data | grep -o "the nodes' port 30081 is not.*"
kill $holder; wait $holder 2>/dev/null
until_true eval "$M status --data-dir $D/data | grep '✓ \*:8081'" && echo freed

list() { $M node list --data-dir $D/data | awk 'NR > 1 { print $1, $2, $3, $4 }'; }
echo "== added"; $M node add --data-dir $D/data > $D/add 2>&1 || cat $D/add; list
echo "== paused"; node pause node-1; list | head -n 1; get localhost
echo "== restarted"; $M stop $F >/dev/null; curl -s localhost:8080 || echo closed
$M up $F > $D/up 2>&1 || cat $D/up; get 192.0.2.1:8080
echo "== reset"; cd /; $M reset $F | tail -n 1
ss -Hltn | wc -l; nft list ruleset | grep -c 'martlet\|0x00001000'; pgrep -c -f $D/data
