# shellcheck shell=bash
# These functions need `use network`. Those that are clients run on the outside host, and connect to $address.

# haproxies: prints the processes of HAProxy.
haproxies() { pgrep -af "haproxy.* $D/" || [ $? = 1 ]; }

# define KIND PLURAL SCOPE: creates the least that stands for a CRD of the Gateway API.
define() {
    apply << END
{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition,
 metadata: {name: $2.gateway.networking.k8s.io, annotations: {api-approved.kubernetes.io: unapproved}},
 spec: {group: gateway.networking.k8s.io, scope: $3, names: {kind: $1, plural: $2}, versions: [
   {name: v1, served: true, storage: true, subresources: {status: {}},
    schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}
END
}

# apply_gateway_object KIND NAME FIELDS: applies an object of the Gateway API.
apply_gateway_object() {
    apply <<< "{apiVersion: gateway.networking.k8s.io/v1, kind: $1, metadata: {name: $2}, spec: {$3}}"
}

# deploy_web: creates the Deployment and Service `web`, whose pods run pod.sh. Their preStop hook waits for `release`.
deploy_web() {
    echo hello > index.html && apply << END
{apiVersion: apps/v1, kind: Deployment, metadata: {name: web},
 spec: {replicas: 2, selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {
   volumes: [{name: host, hostPath: {path: /}}],
   containers: [{name: web, image: "$IMAGE", securityContext: {privileged: true},
     command: [/bin/busybox, chroot, /host, /bin/bash, "$HERE/pod.sh", "$M", "$PWD"],
     env: [{name: IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}],
     volumeMounts: [{name: host, mountPath: /host}],
     lifecycle: {preStop: {exec: {
       command: [sh, -c, 'until [ -e /host$PWD/released-\$HOSTNAME ]; do sleep 0.2; done']}}},
     readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1, timeoutSeconds: 30}}]}}}}
---
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web},
 ports: [{name: http, port: 8080}, {name: ws, port: 8081}, {name: grpc, port: 2379, appProtocol: kubernetes.io/h2c}]}}
END
}

# is_drained ADDRESS: true if HAProxy has no connection to a pod, and will make none.
is_drained() {
    python3 -S $HERE/servers.py $D/state/ingress/master.sock > servers && grep -q FRONTEND servers &&
        ! grep -F ",$(bracketed $1):" servers | awk -F , '$5 > 0 || $18 != "MAINT"' | grep -q .
}

# release POD ADDRESS: ends a pod's preStop hook once it is drained, as a sleep of some seconds would on most days.
release() { until_true is_drained $2 && touch released-$1; }

# certify NAME KEY_ARGUMENT...: puts a new certificate for web.test into the Secret `web`, and lets `visit` trust it.
certify() {
    quietly openssl req -x509 -newkey "${@:2}" -nodes -subj /CN=$1 -addext subjectAltName=DNS:web.test \
        -keyout $1.key -out $1.crt &&
        cat $1.crt >> trusted.crt &&
        kubectl create secret tls web --cert $1.crt --key $1.key --dry-run=client -o yaml | apply
}

# visit ARGUMENT...: a patient curl, for which every host is the ingress.
visit() { outside curl -sSf -m 60 --noproxy '*' --cacert trusted.crt --connect-to "::$(bracketed $address):" "$@"; }

# call PORT: makes a gRPC call.
call() {
    outside etcdctl --endpoints "http://$(bracketed $address):$1" --dial-timeout 60s --command-timeout 60s put key value
}

# chat [hold]: runs the client of echo.py.
chat() { outside /usr/bin/python3 $HERE/echo.py $address "$@"; }

# repeat FILE COMMAND: repeats a command in the background until the file `end` exists, and waits for its first output.
repeat() {
    local pause=0.02
    [ -z "$GENTLE_LOAD" ] || pause=0.05
    until [ -e end ]; do "${@:2}" || echo failed; sleep $pause; done > $1 2>&1 &
    until_true test -s $1
}

# claims: prints each host with the namespace that owns it.
claims() { field configmap/martlet-ingress-hosts .data.claims -n kube-system; }

# controller_may ARGUMENT...: `kubectl auth can-i` for the ingress controller.
controller_may() { kubectl auth can-i -n kube-system --as system:martlet:ingress-controller "$@"; }

# await_sleep: waits until the Deployment of sleepy.yaml has neither replicas nor pods.
await_sleep() { await deployment/web '.spec.replicas == 0' && await pods gone -l app=web; }

# wake ARGUMENT...: a request to that Deployment, which waits for its pod.
wake() { curl -sSf -m 100 --noproxy '*' -H 'Host: web.test' "$@"; }

# holds_requests STATE_DIRECTORY: true if that node's HAProxy leads to the cluster IP, where requests wait for a pod.
holds_requests() { grep -rqs 'timeout connect 15' $1/ingress; }

# wake_traces: prints what wake on request has added to the rules, the Leases and the Services.
wake_traces() {
    { nft list ruleset 2>&1; kubectl get -A leases,services -o yaml; } |
        sed -nE '/note-use|-in-use|wake-on-request/p'
}
