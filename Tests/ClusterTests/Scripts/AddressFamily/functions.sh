# shellcheck shell=bash
pod() {
    k apply -f - >/dev/null <<YAML
apiVersion: v1
kind: Pod
metadata: {name: $1, labels: {app: $1}}
spec:
  nodeName: $2
  terminationGracePeriodSeconds: 0
  containers:
  - name: c
    image: martlet.local/hello:1
    command: [sh, -c, 'hostname > /www/index.html; exec httpd -f -v -p 8080 -h /www']
    ports: [{containerPort: 8080, hostPort: 8081}]
    readinessProbe: {httpGet: {port: 8080}, periodSeconds: 1, timeoutSeconds: 10}
---
apiVersion: v1
kind: Service
metadata: {name: $1}
spec:
  type: NodePort
  ipFamilyPolicy: PreferDualStack
  selector: {app: $1}
  ports: [{port: 80, targetPort: 8080}]
YAML
}
field() { k get $1 -o jsonpath="{$2}"; }
get() { curl -sfg -m 2 --noproxy '*' "$@"; }
fetch() { timeout 20 kubectl exec $1 -- wget -qO- "http://$2"; }
traces() {
    nft list ruleset; ip -br link | cut -d ' ' -f 1; ip -o address show scope global | awk '{ print $2, $4 }'
    ip route; ip -6 route | grep -v ^fe80; ip neighbour show nud permanent
    grep . /proc/sys/net/ipv6/conf/{all,up0}/{forwarding,accept_ra}
}
