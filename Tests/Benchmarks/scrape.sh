#!/bin/bash
# `make bench NAME=scrape`: the CPU time that a scrape of a node with 100 PODS costs.
# shellcheck source=common.sh
. "$(dirname "$0")/common.sh"
pods=${PODS:-100} scrapes=50 image=martlet.local/idle:1
make_image $image 0
pages=(https://"$address":{6443/metrics{,/slis},10250/metrics{,/cadvisor,/resource,/probes}})

start_martlet() {
    up --detach --node-name node
    must $M image import --data-dir $D/data $D/image/image.tar
    credentials="--cert $D/data/pki/admin.crt --key $D/data/pki/admin.key" programs='martlet.*'
    # These count against Martlet, although their counterparts do not run on the other side.
    pages+=(https://127.0.0.1:{10257,10259}/metrics http://127.0.0.1:{2381,10249,9153}/metrics)
}

# Each look takes processor time from the starting pods.
all_run() { sleep 1; [ $(mctl get pods | grep -c Running) = $pods ]; }
cpu() { cpu_of $(pgrep -x "$programs"); }

if [ $CONTENDER != kubernetes ]; then start_martlet; else
    start_kubernetes --disable-admission-plugins ServiceAccount
    credentials="--cert $D/certificate --key $D/key" programs='kubelet|kube-apiserver'
fi
for number in $(seq $pods); do
    echo "---
{apiVersion: v1, kind: Pod, metadata: {name: pod-$number}, spec: {nodeName: node, containers: [{name: c, image: '$image'}]}}"
done > $D/pods.yaml
until_true mctl apply -f $D/pods.yaml
until_true all_run
sleep 20
before=$(cpu); sleep 30; idle=$(($(cpu) - before)) total=0 all_series=0
for page in "${pages[@]}"; do
    # Prometheus keeps its connection, and accepts compressed pages.
    series=$(curl -fsSk $credentials $page | grep -vc '^#') before=$(cpu) start=$(milliseconds)
    curl -fsSk --compressed $credentials "$page?[1-$scrapes]" >/dev/null || exit
    cost=$(jq -n "[0, ($(cpu) - $before - $idle * ($(milliseconds) - $start) / 30000) / $scrapes] | max")
    report $page "CPU (ms)" $cost
    report $page series $series
    total=$(jq -n "$total + $cost") all_series=$((all_series + series))
done
report "a scrape of all pages" "CPU (ms)" $total
report "a scrape of all pages" series $all_series
# The real kubelet reads the cgroups all the time, and Martlet's during a scrape.
report "30 s without a scrape" "CPU (ms)" $idle
