#!/bin/bash
# Runs the Gateway API's conformance suite against a new cluster of one node with an address pool, from a second machine
# on its link. Both are network namespaces without a way out. The suite tests the features that the GatewayClass lists.
# Usage: gateway-conformance.sh MARTLET SUITE CRDS IMAGES [FLAG...]
#   SUITE   the suite's test program, which gets the FLAGs
#   CRDS    the standard channel of the same release, as a file or a directory
#   IMAGES  an archive of the images that the suite's manifests name
set -euo pipefail
# shellcheck source=functions.sh
. "$(dirname "$0")/functions.sh"
become_machine "$@"
M=$(realpath -e "$1") suite=$2 crds=$3 images=$4
shift 4
make_cluster_directory
add_uplink
make_host client
ip link set up1 netns ${host[client]}
add_address client up1 192.0.2.2/24

$M up $F --detach --node-ip 192.0.2.1 \
    --load-balancer-pool 192.0.2.100-192.0.2.200 --ingress-gateway-class martlet
$M image import --data-dir $D/data "$images"
kubectl apply --server-side -f "$crds"
kubectl wait crd --all --for condition=Established --timeout 3m
kubectl wait gatewayclass/martlet --for create --timeout 3m
kubectl wait gatewayclass/martlet --for condition=Accepted --timeout 3m

sed 's/127\.0\.0\.1/192.0.2.1/' "$KUBECONFIG" > $D/remote
on client env -i KUBECONFIG=$D/remote "$suite" -test.v -test.run '^TestConformance$' \
    --gateway-class martlet --usable-address 192.0.2.200 --unusable-address 198.51.100.1 "$@"
