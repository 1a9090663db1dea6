# shellcheck shell=bash
$M up $F --nodes 4 --control-planes 3 --sample > $D/up 2>&1 || { cat $D/up; exit; }
k create secret generic key --from-literal=a=b >/dev/null; before=$(pods); cp $KUBECONFIG $D/old
echo "== secrets"
at node-2 secrets rotate | grep -c 'new primary key'
cat $D/data/nodes/*/pki/encryption.yaml | grep 'name: key' | sort | uniq -c | awk '{ print $1 }' | xargs
for name in node-1 node-2 node-3; do
    k -s https://$(address_of $name):6443 get secret key -o jsonpath='{.data.a}{"\n"}'
done
echo "== stages"
for name in node-1 node-2 node-3; do at $name certs rotate-ca | cut -d : -f 1; done
echo "== store"; cp -a $D/data/nodes/node-1/pki/etcd $D/former
for name in node-3 node-2 node-1; do at $name certs rotate-store-ca | cut -d : -f 1; done
eventually members_at node-2 | wc -l
etcdctl --cacert $D/data/nodes/node-1/pki/etcd/ca.crt --cert $D/former/client.crt \
    --key $D/former/client.key --endpoints https://$(address_of node-1):2379 member list &>/dev/null ||
    echo refused
echo "== rotated"
$M up $F >/dev/null
for pod in $(k get pods -o name); do eventually kubectl exec $pod -- echo reached; done
diff <(echo "$before") <(pods) && echo same
k --kubeconfig $D/old --insecure-skip-tls-verify get nodes | grep -c 'must be logged in'
