#!/bin/bash
# Prints the time in which a sleeping workload, whose image is present, answers its first request.
# Usage: wake.sh MARTLET. QUICK=1 for a short look.
set -euo pipefail
export PATH=$PATH:/usr/sbin:/sbin
[ $$ = 1 ] || exec unshare --mount --net --pid --uts --ipc --fork --mount-proc --kill-child bash "$0" "$@"

M=$(realpath "$1") D=$(mktemp -d /tmp/martlet-bench-XXXXXX) rounds=$([ -z "${QUICK:-}" ] && echo 5 || echo 1)
F="--data-dir $D/data --state-dir $D/state --kubeconfig $D/kubeconfig"
export KUBECONFIG=$D/kubeconfig
trap '$M reset --force $F >/dev/null; rm -rf $D' EXIT
ip -batch - <<END
link set lo up
link add up0 type veth peer name up1
address add 192.0.2.1/24 dev up0
link set up0 up
link set up1 up
route add default via 192.0.2.2
END
$M up $F --detach --sample >/dev/null
m() { $M mctl "$@" >/dev/null; }
m create -f - <<< '---
{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: hello}, spec: {rules: [{host: hello.test,
    http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: hello, port: {number: 80}}}}]}}]}}'
m patch deploy/hello -p '{"metadata": {"annotations": {"martlet.io/sleep-after": "5s"}}, "spec": {"replicas": 1,
    "template": {"spec": {"containers": [
        {"name": "hello", "readinessProbe": {"tcpSocket": {"port": 8080}, "periodSeconds": 1}}]}}}}'

# measure NAME ADDRESS
measure() {
    for _ in $(seq $rounds); do
        m wait deploy/hello --for 'jsonpath={.spec.replicas}=0' --timeout 120s
        m wait pods -l app=hello --for delete --timeout 60s
        # The node has yet to clean up after the pod.
        sleep 1
        curl -sSf -m 60 -o /dev/null -w '%{time_total}\n' --noproxy '*' -H 'Host: hello.test' $2
    done | sort -n | awk -v name=$1 '{ time[NR] = $1 * 1000 } END {
        printf "wake through the %s: first answer in %d ms, at most %d (aim: 500)\n", name, time[(NR + 1) / 2], time[NR] }'
}
measure Service "$($M mctl get service/hello -o 'jsonpath={.spec.clusterIP}')"
measure Ingress 192.0.2.1
