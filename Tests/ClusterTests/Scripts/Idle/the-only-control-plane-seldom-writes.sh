# shellcheck shell=bash
timeout 100 $M init $F >/dev/null
pki=$D/data/pki
index() {
    etcdctl --endpoints https://127.0.0.1:2379 --cacert $pki/etcd/ca.crt --cert $pki/etcd/client.crt \
        --key $pki/etcd/client.key endpoint status -w json | jq -e '.[0].Status.raftIndex'
}
# Longer than the usual intervals of all renewals.
is_quiet() { local before; before=$(index) && sleep 11 && [ "$(index)" = "$before" ]; }
echo "== quiet"; until_true is_quiet; echo "status $?"
