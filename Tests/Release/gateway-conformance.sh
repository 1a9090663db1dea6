#!/bin/bash
# Runs the Gateway API's conformance suite against a new cluster of one node with an address pool, from a second machine
# on its link. Both are network namespaces without a way out. The suite tests the features that the GatewayClass lists.
# Usage: gateway-conformance.sh MARTLET SUITE CRDS IMAGES [FLAG...]
#   SUITE   the suite's test program, which gets the FLAGs
#   CRDS    the standard channel of the same release, as a file or a directory
#   IMAGES  an archive of the images that the suite's manifests name
set -euo pipefail
export PATH=$PATH:/usr/sbin:/sbin
[ $$ = 1 ] || exec unshare --mount --net --pid --fork --mount-proc --kill-child "$BASH" "$0" "$@"
martlet=$(realpath -e "$1") suite=$2 crds=$3 images=$4 directory=$(mktemp -d)
shift 4
export KUBECONFIG=$directory/kubeconfig KUBECACHEDIR=$directory/cache
cluster=(--data-dir "$directory/data" --state-dir "$directory/state" --kubeconfig "$KUBECONFIG")
client=$directory/client
trap '"$martlet" reset --force "${cluster[@]}" >/dev/null && umount "$client" && rm -rf "$directory"' EXIT
trap 'exit 130' INT TERM

touch "$client"
unshare --net="$client" ip link add link0 type veth peer name link0 netns 1
ip -batch - <<< $'link set lo up\nlink set link0 up\naddr add 192.0.2.1/24 dev link0\nroute add default via 192.0.2.2'
nsenter --net="$client" ip -batch - <<< $'link set lo up\nlink set link0 up\naddr add 192.0.2.2/24 dev link0'

"$martlet" up "${cluster[@]}" --detach --node-ip 192.0.2.1 \
    --load-balancer-pool 192.0.2.100-192.0.2.200 --ingress-gateway-class martlet
"$martlet" image import --data-dir "$directory/data" "$images"
kubectl apply --server-side -f "$crds"
kubectl wait crd --all --for condition=Established --timeout 3m
kubectl wait gatewayclass/martlet --for create --timeout 3m
kubectl wait gatewayclass/martlet --for condition=Accepted --timeout 3m

sed 's/127\.0\.0\.1/192.0.2.1/' "$KUBECONFIG" > "$directory/remote"
nsenter --net="$client" env -i KUBECONFIG="$directory/remote" "$suite" -test.v -test.run '^TestConformance$' \
    --gateway-class martlet --usable-address 192.0.2.200 --unusable-address 198.51.100.1 "$@"
