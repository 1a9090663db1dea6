# shellcheck shell=bash
m() { timeout 150 $MCTL "$@" 2>&1; }
apply() { m apply -f - >/dev/null <<< "---
    $1"; }
# The server answers /cgi-bin/peer with its client's address. Its probe runs every second, and must not keep it awake.
deploy() {
    local script='mkdir /www/cgi-bin; cd /www/cgi-bin; printf "#!/bin/busybox sh\necho; echo \$REMOTE_ADDR" > peer;
        chmod +x peer; echo hello > ../index.html; exec httpd -f -p 8080 -h /www'
    m delete deploy/hello --now >/dev/null
    apply "{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {type: NodePort, selector: {app: web},
        ipFamilyPolicy: PreferDualStack, ports: [{port: 80, targetPort: 8080, nodePort: 30081}]}}"
    apply "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, annotations: {martlet.io/sleep-after: 5s}},
        spec: {replicas: 0, selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {
            nodeName: '$1', terminationGracePeriodSeconds: 1, containers: [{name: web, image: martlet.local/hello:1,
                command: [/bin/busybox, sh, -c, '$script'],
                readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1, timeoutSeconds: 30}}]}}}}"
    apply "{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: web}, spec: {rules: [{host: web.test,
        http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}]}}"
}
replicas() { m get deploy/web -o 'jsonpath={.spec.replicas}'; echo; }
has_no_pods() { [ "$(replicas)" = 0 ] && [ -z "$(m get pods -l app=web -o name)" ]; }
sleeps() { until_true has_no_pods || echo "it does not sleep"; }
get() { curl -sSf -m 100 --noproxy '*' -H 'Host: web.test' "$@"; }
# holds STATE_DIRECTORY: true if that node's HAProxy leads to the cluster IP.
holds() { grep -rqs 'timeout connect 15' $1/ingress; }
