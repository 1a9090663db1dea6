#!/bin/bash
# `make check NAME=outage`: leaves two workers without their control plane. All along, a Service, the DNS and an Ingress
# must answer on both, and a container that exits must be started again. When the control plane returns, the same pods
# must still run.
# Usage: outage.sh MARTLET MINUTES
set -uo pipefail
# shellcheck source=functions.sh
. "$(dirname "$0")/functions.sh"
become_machine "$@"
M=$(realpath "$1") minutes=$2
make_cluster_directory
# A container that has run for ten minutes is restarted without a back-off.
SECONDS_BETWEEN_EXITS=610

# page NODE PORT NAME: runs one of the programs of outage.yaml.
page() { curl -sSf -m 30 "http://$(address_of $1):$2/cgi-bin/$3"; }
ingresses_and_node_ports_answer() {
    for name in node-2 node-3; do
        for port in 80 30080; do
            [ "$(page $name $port ask)" = web ] || { echo "$name does not answer at port $port"; return 1; }
        done
    done
}
has_started() { [ "$(page node-2 8080 starts)" = $1 ]; }
pods() { kubectl get pods -o custom-columns=:metadata.uid,:status.phase,:status.podIP,:metadata.deletionTimestamp; }
has_same_pods() { pods | diff $D/before -; }

must $M up $F --nodes 3
mkdir $D.harness && busybox_image busybox:1 > $D/image.tar || exit
for name in node-2 node-3; do must at $name image import $D/image.tar; done
must until_true kubectl apply -f $here/outage.yaml
must kubectl rollout status daemonset web --timeout 5m
must until_true has_started 1
must until_true ingresses_and_node_ports_answer
must kubectl wait pod/mortal --for condition=Ready --timeout 3m
pods > $D/before || exit

must fault_kill node-1
start=$SECONDS next_exit=0 starts=1 rounds=0
while ((SECONDS < start + minutes * 60)); do
    must ingresses_and_node_ports_answer
    ((++rounds))
    if ((SECONDS >= next_exit)); then
        must page node-2 8080 exit
        must until_true has_started $((++starts))
        echo "After $(((SECONDS - start) / 60)) minutes, the container has started $starts times."
        next_exit=$((SECONDS + SECONDS_BETWEEN_EXITS))
    fi
    sleep 5
done

must node start node-1
must until_true kubectl wait pod/mortal --for "jsonpath={.status.containerStatuses[0].restartCount}=$((starts - 1))"
must kubectl wait nodes,pods --all --for condition=Ready --timeout 3m
must has_same_pods
must until_true ingresses_and_node_ports_answer
echo "In $minutes minutes without a control plane, all $((rounds * 4)) requests were answered."
