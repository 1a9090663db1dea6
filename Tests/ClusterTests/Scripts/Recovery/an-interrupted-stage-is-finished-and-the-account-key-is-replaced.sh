# shellcheck shell=bash
$M init $F > $D/init 2>&1 || { cat $D/init; exit; }
stage() { $M certs $1 --data-dir $D/data 2>&1 | cut -d : -f 1; }
echo "== interrupted"
# A control plane that never follows keeps the stage from ending.
echo '{"apiVersion": "v1", "kind": "Node", "metadata": {"name": "off",
    "annotations": {"martlet.io/keys-generation": "0"}}}' | k create -f - >/dev/null
$M certs rotate-ca --data-dir $D/data & until_true test -e $D/data/pki/ca-next.crt; kill $!; wait
until_true kubectl delete node off; stage rotate-ca; stage rotate-ca
echo "== tokens"
ask() {
    curl -s -o /dev/null -w '%{http_code}\n' --cacert $D/data/pki/ca.crt -H "Authorization: Bearer $1" \
        https://127.0.0.1:6443/api
}
old=$(eventually kubectl create token default)
stage rotate-sa-key; stage rotate-sa-key; new=$(k create token default); ask $old; ask $new
stage rotate-sa-key; ask $old; ask $new
