# shellcheck shell=bash
# For its certificates and the kubeconfig.
timeout 100 $M up $F --detach >/dev/null; P=$D/data/pki
# Its ports are free only when it is gone.
kill -9 $(cat $D/state/martlet.pid); until_true flock -n $D/state/martlet.pid true
if [ $kind = etcd ]; then store=etcd; else store="$M store"; fi
cluster=m1=http://127.0.0.1:1380,m2=http://127.0.0.1:2380,m3=http://127.0.0.1:3380
for i in 1 2 3; do
    client=http://127.0.0.1:${i}379 peer=http://127.0.0.1:${i}380
    $store --name m$i --data-dir $D/m$i --initial-cluster $cluster --initial-cluster-state new \
        --listen-client-urls $client --advertise-client-urls $client \
        --listen-peer-urls $peer --initial-advertise-peer-urls $peer >$D/m$i.log 2>&1 &
    eval pid$i=$!
done
servers=127.0.0.1:1379,127.0.0.1:2379,127.0.0.1:3379
urls=http://127.0.0.1:1379,http://127.0.0.1:2379,http://127.0.0.1:3379
$M apiserver --etcd-servers $urls --secure-port 6443 \
    --tls-cert-file $P/apiserver.crt --tls-private-key-file $P/apiserver.key --client-ca-file $P/ca.crt \
    --service-account-signing-key-file $P/sa.key >$D/apiserver.log 2>&1 &
api=$!
echo "== ready"; until_true kubectl get --raw /readyz; k get --raw /readyz || cat $D/*.log; echo
kubectl get configmaps -w -o name >$D/watch 2>&1 &
create() {
    for n in $(seq $1 $2); do
        echo ---; echo "{apiVersion: v1, kind: ConfigMap, metadata: {name: c$n}}"
    done | kubectl create -f - >>$D/created 2>&1
}
began() { [ $(wc -l <$D/created) -gt 20 ]; }
echo "== kill"
create 1 10
leading() { etcdctl --endpoints $servers endpoint status 2>/dev/null | grep -m 1 true; }
leader=$(eventually leading | cut -d, -f1)
i=${leader#127.0.0.1:}; i=${i%379}
# The leader dies under writes of several clients at once.
create 11 60 & one=$!; create 61 110 & two=$!
until_true began; eval kill -9 \$pid$i; wait $one $two
create 111 120; echo "== leader"; echo $i
echo "== created"; grep -c created $D/created; grep -v created $D/created
echo "== stored"; stored=$(k get configmaps -o name | grep -c /c); echo $stored
seen() { [ $(grep -c /c $D/watch) -ge $stored ]; }
echo "== watched"; until_true seen; grep -c /c $D/watch
# Whatever is missing, or was told twice.
{ k get configmaps -o name; cat $D/watch; } | sort | uniq -c | grep -v "^ *2 "
echo "== reads"; k get configmap c7 -o name; k delete configmap c7
echo "== end"; kill -9 $api $pid1 $pid2 $pid3 2>/dev/null; wait 2>/dev/null
