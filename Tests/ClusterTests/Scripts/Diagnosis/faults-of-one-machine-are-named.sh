# shellcheck shell=bash
say "no cluster" status
mkdir $D/data; mount -t tmpfs -o size=512m,mode=700 none $D/data
say "sound machine" check

python3 -m http.server 6443 >/dev/null 2>&1 & squatter=$!
until_true curl -s 127.0.0.1:6443
plugins=$(ls -d /usr/lib/cni /opt/cni/bin 2>/dev/null)
for path in $plugins; do mount -t tmpfs none $path; done
mount -o remount,ro $D/data
say "unfit machine" check
kill $squatter; umount $plugins; mount -o remount,rw $D/data

HTTPS_PROXY=http://ada:planted-proxy@192.0.2.2:3128 $M up $F --detach --sample --node-name one --manage-firewall false \
    --backup-dir $D/backups --backup-command 'true planted-command' > $D/up 2>&1 || { cat $D/up; exit; }
k create secret generic private --from-literal=value=planted-secret >/dev/null
k run holder --image martlet.local/hello:1 --env VALUE=planted-variable >/dev/null
k taint node one dedicated=others:NoSchedule >/dev/null
k create -f - >/dev/null << END
---
{apiVersion: v1, kind: Event, metadata: {name: leak}, involvedObject: {kind: Pod, namespace: default, name: holder},
 reason: Leak, message: "abcdef.012345678planted and $(kubectl create token default) and password=planted-word"}
END
say "sound cluster" check
$M backup $D --data-dir $D/data >/dev/null
say "sound status" status

echo "== interrupted"
$M check $F >/dev/null & checker=$!
iptables -P FORWARD DROP
until_true sh -c 'kubectl get pods -A | grep -q "^martlet-check.* client .*Never"'
kill -TERM $checker; wait $checker; echo "status $?"

echo 'nameserver 192.0.2.53' > $D/resolv.conf
say "dropped packets" check
iptables -P FORWARD ACCEPT
echo "== leftovers"; until_true has_no_leftovers; echo "status $?"
$M support-bundle $D/running.tar $F >/dev/null

# Martlet would switch them on again, if it could.
for name in ipv4/ip_forward bridge/bridge-nf-call-iptables; do
    echo 0 > $D/zero; echo 0 > /proc/sys/net/$name; mount --bind -o ro $D/zero /proc/sys/net/$name
done
ip route add 10.100.0.0/16 via 192.0.2.2
k create -f - >/dev/null << END
---
{apiVersion: v1, kind: Node, metadata: {name: hasty}, status: {conditions: [{type: Ready, status: "True"}]}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: hasty, namespace: kube-node-lease},
 spec: {renewTime: "$(date -u -d '+150 minutes' +%FT%T.000000Z)"}}
END
kill -KILL $(pgrep -x martlet-ctrl); until_true sh -c "ls $D/data/crashes/*.txt"
fallocate -l $(($(df -B1 --output=avail $D/data | tail -n 1) - (8 << 20))) $D/data/ballast
say "host faults" status
rm $D/data/ballast; umount /proc/sys/net/{ipv4/ip_forward,bridge/bridge-nf-call-iptables}

api=$(pgrep -x martlet-api); kill -STOP $api
$M support-bundle $D/silent.tar $F >/dev/null & bundler=$!
say "silent API" status
wait $bundler; kill -CONT $api
$M stop $F >/dev/null
openssl req -new -key $D/data/pki/kubelet.key -subj /CN=old |
    openssl x509 -req -signkey $D/data/pki/kubelet.key -days -1 -out $D/data/pki/kubelet.crt 2>/dev/null
say stopped status
echo "== json"; $M status -o json $F | jq -r '.name, (.attention | length > 0)' | xargs

echo "== bundles"
for name in running silent; do stat -c %a $D/$name.tar; done
tar -tf $D/silent.tar; tar -xOf $D/running.tar --wildcards '*/events.txt' '*/nftables.txt' | grep -e Leak -e '^table'
echo "== secrets"
find $D/data/pki -name '*.key' -exec grep -hv -e ----- {} + | grep '.\{16\}' > $D/secrets
grep -hoE '(secret|key-data): .*' $D/data/pki/encryption.yaml $KUBECONFIG | cut -d ' ' -f 2 | tr -d '"' >> $D/secrets
[ $(wc -l < $D/secrets) -gt 20 ] || echo "the keys were not found"
grep -aoF -f $D/secrets -e planted -e eyJhbGci -e "$(printf planted-secret | base64)" $D/{running,silent}.tar
