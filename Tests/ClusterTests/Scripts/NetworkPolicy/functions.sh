# shellcheck shell=bash
start() {
    k run $1 --image=martlet.local/hello:1 --labels=app=$1 \
        --overrides='{"spec": {"terminationGracePeriodSeconds": 0'"${2:+, $2}"'}}' >/dev/null
}
policy() {
    kubectl apply -f - >/dev/null <<< "---
        {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: $1}, spec: {$2}}"
}
address() { k get pod $1 -o jsonpath='{.status.podIP}'; }
reach() { k exec $1 -- /bin/busybox timeout 1 /bin/busybox wget -qO- http://$2; }
denied() { reach "$@" | grep -qE 'code (143|124)'; }
blocked() { until_true denied "$@" && echo blocked; }
allow_web() {
    policy web 'podSelector: {matchLabels: {app: web}},
        ingress: [{from: [{podSelector: {matchLabels: {app: friend}}}], ports: [{port: 8080}]}]'
}
allow_egress() {
    policy out 'podSelector: {}, policyTypes: [Egress], egress: [{to: [{podSelector: {}}]},
        {to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}},
            podSelector: {matchLabels: {k8s-app: kube-dns}}}], ports: [{port: 53, protocol: UDP}]}]'
}
web=web.default.svc.cluster.local:8080
