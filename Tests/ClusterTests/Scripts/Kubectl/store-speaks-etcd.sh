# shellcheck shell=bash
timeout 100 $M up $F --detach >/dev/null
e() { etcdctl --dial-timeout 60s --command-timeout 60s     --endpoints https://127.0.0.1:2379 --cacert $D/data/pki/etcd/ca.crt     --cert $D/data/pki/etcd/client.crt --key $D/data/pki/etcd/client.key "$@" 2>&1; }
echo "== put"; e put a b; e get a
echo "== status"; e endpoint status -w json | grep -c '"leader"'
echo "== envelope"; e get /registry/namespaces/default --print-value-only | head -c 3
echo
echo "== stranger"
timeout 10 etcdctl --endpoints https://127.0.0.1:2379 --cacert $D/data/pki/etcd/ca.crt     --cert $D/data/pki/admin.crt --key $D/data/pki/admin.key get a >/dev/null 2>&1     && echo served || echo refused
