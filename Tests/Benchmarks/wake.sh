#!/bin/bash
# Prints the time in which a sleeping workload, whose image is present, answers its first request.
# Usage: wake.sh MARTLET. QUICK=1 for a short look.
# shellcheck source=isolated-node.sh
. "$(dirname "$0")/isolated-node.sh"
rounds=$([ -z "${QUICK:-}" ] && echo 5 || echo 1)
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
