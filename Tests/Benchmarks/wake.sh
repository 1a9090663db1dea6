#!/bin/bash
# A part of `make bench NAME=network`: the time in which a sleeping workload, whose image is present, answers its first request.
# shellcheck source=common.sh
. "$(dirname "$0")/common.sh"
set -e
up --detach --sample
must mctl create -f - <<< '---
{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: hello}, spec: {rules: [{host: hello.test,
    http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: hello, port: {number: 80}}}}]}}]}}'
must mctl patch deploy/hello -p '{"metadata": {"annotations": {"martlet.io/sleep-after": "5s"}}, "spec": {"replicas": 1,
    "template": {"spec": {"containers": [
        {"name": "hello", "readinessProbe": {"tcpSocket": {"port": 8080}, "periodSeconds": 1}}]}}}}'

# measure NAME ADDRESS
measure() {
    for _ in $(seq $(size 5 1)); do
        must mctl wait deploy/hello --for 'jsonpath={.spec.replicas}=0' --timeout 120s
        must mctl wait pods -l app=hello --for delete --timeout 60s
        # The node has yet to clean up after the pod.
        sleep 1
        must curl -sSf -m 60 -o /dev/null -w '%{time_total}' --noproxy '*' -H 'Host: hello.test' $2
        report "wake through the $1" "first answer (s)" $(cat $D/command.log)
    done
}
measure Service "$(mctl get service/hello -o 'jsonpath={.spec.clusterIP}')"
measure Ingress 192.0.2.1
