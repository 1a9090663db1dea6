#!/bin/bash
# `make bench NAME=scrape`: the CPU time that a scrape of a node with 100 pods costs, in namespaces of this machine.
# Usage: scrape.sh MARTLET [DIRECTORY], where DIRECTORY has the kubelet and the kube-apiserver to compare with.
set -uo pipefail
export PATH=$PATH:/usr/sbin:/sbin
M=$(realpath "$1") peers=${2:-} pods=100 scrapes=50
if [ $$ != 1 ]; then
    for name in martlet ${peers:+kubernetes}; do
        echo "== $name"
        SIDE=$name unshare --mount --net --pid --fork --mount-proc --kill-child "$BASH" "$0" "$@" || exit
    done
    exit
fi
D=$(mktemp -d) address=192.0.2.1 image=martlet.local/idle:1
export KUBECONFIG=$D/kubeconfig
# shellcheck source=../ClusterTests/Functions/local-cluster.sh
. "$(dirname "$0")/../ClusterTests/Functions/local-cluster.sh"
# shellcheck source=real-kubernetes.sh
. "$(dirname "$0")/real-kubernetes.sh"
until_true() { for _ in $(seq 600); do "$@" >/dev/null 2>&1 && return; sleep 1; done; tail $D/*.log >&2; exit 1; }
trap exit INT TERM
printf '%s\n' 'link set lo up' 'link add eth0 up type bridge' "address add $address/24 dev eth0" \
    'route add default via 192.0.2.2' | ip -batch -
make_image $image 0
pages=(https://"$address":{6443/metrics{,/slis},10250/metrics{,/cadvisor,/resource,/probes}})

start_martlet() {
    F="--data-dir $D/data --state-dir $D/state --kubeconfig $KUBECONFIG"
    trap '$M reset --force $F >/dev/null; rm -rf $D' EXIT
    $M up --detach --node-name node $F > $D/up.log 2>&1 || { tail $D/up.log >&2; exit 1; }
    $M image import --data-dir $D/data $D/image/image.tar > $D/import.log 2>&1
    credentials="--cert $D/data/pki/admin.crt --key $D/data/pki/admin.key" programs='martlet.*'
    # These count against Martlet, although their counterparts do not run on the other side.
    pages+=(https://127.0.0.1:{10257,10259}/metrics http://127.0.0.1:{2381,10249,9153}/metrics)
}

all_run() { [ $(${M%martlet}mctl get pods | grep -c Running) = $pods ]; }
# The CPU time of the measured programs so far, in milliseconds. /proc counts hundredths of a second.
cpu() { for pid in $(pgrep -x "$programs"); do cat /proc/$pid/stat; done | awk '{ sum += $14 + $15 } END { print sum * 10 }'; }
row() { printf '%-48s %8.1f ms %s\n' "$@"; }

if [ $SIDE = martlet ]; then start_martlet; else
    start_kubernetes --disable-admission-plugins ServiceAccount
    credentials="--cert $D/certificate --key $D/key" programs='kubelet|kube-apiserver'
fi
for number in $(seq $pods); do
    echo "---
{apiVersion: v1, kind: Pod, metadata: {name: pod-$number}, spec: {nodeName: node, containers: [{name: c, image: '$image'}]}}"
done > $D/pods.yaml
until_true ${M%martlet}mctl apply -f $D/pods.yaml
until_true all_run
sleep 20
before=$(cpu); sleep 30; idle=$(($(cpu) - before)) total=0
for page in "${pages[@]}"; do
    # Prometheus keeps its connection, and accepts compressed pages.
    series=$(curl -fsSk $credentials $page | grep -vc '^#') before=$(cpu) start=$(milliseconds)
    curl -fsSk --compressed $credentials "$page?[1-$scrapes]" >/dev/null || exit
    cost=$(jq -n "[0, ($(cpu) - $before - $idle * ($(milliseconds) - $start) / 30000) / $scrapes] | max")
    row $page $cost "for $series series"
    total=$(jq -n "$total + $cost")
done
row "a scrape of all pages" $total ""
# The real kubelet reads the cgroups all the time, and Martlet's during a scrape.
row "30 s without a scrape" $idle ""
