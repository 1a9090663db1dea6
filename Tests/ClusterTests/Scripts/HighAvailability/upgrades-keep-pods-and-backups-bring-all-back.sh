# shellcheck shell=bash
$M up $F --detach --sample >/dev/null; k create secret generic key --from-literal=a=b >/dev/null
mkdir $D/new; cp $M ${M%martlet}containerd-shim-martlet-v1 $D/new
fake() { printf '#!/bin/sh\necho "martlet 9 (Kubernetes v1.%s)"' $1 > $D/fake; chmod +x $D/fake; }
runs() { readlink /proc/$(cat $D/state/martlet.pid)/exe; }
before=$(pods); SERVER=https://127.0.0.1:6443 PKI=$D/data/pki REQUEST_TIMEOUT=60; begin_load
echo "== upgraded"
$D/new/martlet upgrade apply --data-dir $D/data > $D/upgrade 2>&1 || cat $D/upgrade
writes_go_on; runs | sed "s,$D,,"
echo "== same"; $M upgrade plan --data-dir $D/data | tail -n 1 | cut -d : -f 1
echo "== refused"
fake 38; $M upgrade apply $D/fake --data-dir $D/data 2>&1 | tail -n 1
echo "== rolled back"
fake 36; rm $D/new/martlet; error $M upgrade apply $D/fake --data-dir $D/data
writes_go_on; runs | sed "s,$D,,"
echo "== load"; end_load
echo "== pods"; diff <(echo "$before") <(pods) && echo same
echo "== damaged"
mkfifo $D/pipe; error $M backup $D/pipe --data-dir $D/data | sed "s,$D,,"
$M backup $D/backup.tar --data-dir $D/data >/dev/null; cp -a $D/data/images $D; $M reset $F >/dev/null
tar -xf $D/backup.tar -C $D/new; (cd $D/new; sha256sum --quiet -c SHA256SUMS)
head -c -20000 $D/backup.tar > $D/cut.tar; error $M restore $D/cut.tar $F | sed "s,$D,,"
echo "== restored"
cp -a $D/images $D/data; ip address flush up0; ip address add 192.0.2.9/24 dev up0
$M restore $D/backup.tar $F --node-name other > $D/restore 2>&1 || cat $D/restore
k delete node -l 'kubernetes.io/hostname!=other' >/dev/null; k delete pods --all --force >/dev/null
k get secret key -o jsonpath='{.data.a}{"\n"}'; api '' | jq -r '.items[].metadata.name' | missing
api '?watch=1&resourceVersion=100000' | jq -r .object.code
running() { k get pods -o jsonpath='{..spec.nodeName} {..phase}'; }
until_true prints 'other other other Running Running Running' running; running
