# shellcheck shell=bash
$M up $F --nodes 3 > $D/up 2>&1 || { cat $D/up; exit; }
# start POD NODE [POLICY]: runs the image POD:1.
start() {
    k run $1 --image $1:1 --image-pull-policy ${3:-IfNotPresent} --overrides '{"spec": {"nodeName": "'$2'"}}' >/dev/null
}
has_event() { k get events --field-selector involvedObject.name=$1 -o jsonpath='{.items[*].message}' | grep -oE "$2"; }
event() { until_true has_event "$@"; has_event "$@" | head -n 1; }
runs() { k wait pod/$1 --for condition=Ready --timeout 2m >/dev/null && event $1 'from node-.; its name was resolved by node-.'; }
search() {
    local pki=$D/data/nodes/node-1/pki certificate=()
    [ $1 = anonymous ] || certificate=(--cert "$pki/$1.crt" --key "$pki/$1.key")
    curl -s -o /dev/null -w "$1 %{http_code}\n" --cacert $pki/ca.crt "${certificate[@]}" \
        -d '{"platform": {"os": "linux", "architecture": "amd64"}, "keys": []}' "https://$(address_of $2):10250/images/search"
}
until_true k get serviceaccount default
for name in node-2 node-3; do until_true curl -sk "https://$(address_of $name):10250"; done

echo "== from a worker"; import_image node-2 shop:1 1; start shop node-1; runs shop
echo "== from a control plane"; import_image node-1 till:1 1; start till node-3; runs till
echo "== always"; import_image node-1 fresh:1 1; start fresh node-3 Always; event fresh ErrImagePull
echo "== clients"; for client in anonymous proxy kubelet; do search $client node-2; done
echo "== silent node"
import_image node-1 cart:1 1; node pause node-2 >/dev/null; start cart node-3; runs cart
grep -o -m 1 'failed to fetch an image from a node' $D/state/nodes/node-3/martlet.log
echo "== turned off"
at node-3 stop >/dev/null; at node-3 up --detach --image-sharing none >/dev/null
import_image node-1 rack:1 1; start rack node-3; event rack ErrImagePull; search kubelet node-3
