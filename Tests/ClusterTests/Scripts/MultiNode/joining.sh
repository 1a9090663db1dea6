# shellcheck shell=bash
$M init $F > $D/init 2>&1 || cat $D/init
read -r _ join < <(tail -n 1 $D/init)
echo "== refused"
refusal() { "$@" 2>&1 | sed -nE 's/^Error: (.{1,70}).*/\1/p' | sed 's/: .*//'; }
refusal $M init $F
refusal at near ${join%:*}:0000
refusal at near $join --token abcdef.0123456789abcdef
refusal at near $join --node-name first
refusal at near $join --node-name kubernetes
ls $D | grep -c near
echo "== taken"
# This Node is not Ready, like one whose certificate has expired: only a token for its name can take it over.
kubectl create -f - >/dev/null <<< '{"apiVersion": "v1", "kind": "Node", "metadata": {"name": "near"}}'
at near $join | grep ^Error | grep -o 'The node near exists'
declare -A joins=([far]=$join)
joins[near]=$($M token create --node-name near --print-join-command --kubeconfig $KUBECONFIG | cut -c 9-)
echo "== joined"
$M up $F --detach --sample >/dev/null
for name in near far; do
    mkdir -p $D/$name; cp -a $D/data/images $D/$name; at $name ${joins[$name]} > $D/joined || cat $D/joined
done
k get nodes --no-headers | awk '{ print $1, $2, $3 }'
echo "== tokens"
$M token create abcdef.0123456789abcdef --ttl 0 --kubeconfig $KUBECONFIG
$M token list --kubeconfig $KUBECONFIG | awk '/^abcdef/ { print $2, $3, $4 }'
$M token delete abcdef --kubeconfig $KUBECONFIG
