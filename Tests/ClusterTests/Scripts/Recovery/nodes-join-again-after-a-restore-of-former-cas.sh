# shellcheck shell=bash
$M up $F --nodes 3 --control-planes 2 > $D/up 2>&1 || { cat $D/up; exit; }
own() { echo --state-dir $D/state/nodes/$1 --kubeconfig $D/data/nodes/$1/pki/admin.conf; }
at node-1 backup $D/before.tar >/dev/null
for subject in ca store-ca; do for _ in 1 2 3; do at node-1 certs rotate-$subject >/dev/null; done; done
for name in node-2 node-3; do at $name stop $(own $name) >/dev/null; done
echo "== restored"; at node-1 restore $D/before.tar --force | grep -o 'Warning: the backup has an older CA'
echo "== no split"; at node-2 recover --force | grep -o 'node-1 runs with a certificate'
join() { local name=$1 line=$2; shift 2; at $name ${line#martlet } --node-name $name $(own $name) "$@"; }
worker=$(node exec node-1 -- $M token create --node-name node-3 --print-join-command \
    --kubeconfig $D/data/nodes/node-1/pki/admin.conf)
echo "== refused"; join node-3 "$worker" | grep -o 'add --trust-new-ca'
echo "== joined"
join node-3 "$worker" --trust-new-ca > $D/join || cat $D/join
join node-2 "$(at node-1 certs upload)" --trust-new-ca > $D/join || cat $D/join
export KUBECONFIG=$D/data/nodes/node-2/pki/admin.conf
for name in node-2 node-3; do
    eventually kubectl -s https://$(address_of node-2):6443 get --raw /api/v1/nodes/$name/proxy/healthz
done
ls $D/data/nodes/node-2/store.replaced-*/pki/encryption.yaml | wc -l
