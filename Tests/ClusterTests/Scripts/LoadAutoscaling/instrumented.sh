# shellcheck shell=bash
timeout 100 $M up $F --detach --sample --feature-gates HPAScaleToZero=true >/dev/null
k apply -f - >/dev/null <<'YAML'
apiVersion: v1
kind: ConfigMap
metadata: {name: scripts}
data:
  hit: |
    #!/bin/busybox sh
    echo >> /tmp/hits; printf '\r\n'
  metrics: |
    #!/bin/busybox sh
    printf 'Content-Type: text/plain\r\n\r\n'
    echo "http_requests_total $(busybox wc -l < /tmp/hits)"; echo "queue $(busybox cat /tmp/queue)"
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata:
      labels: {app: web}
      annotations: {prometheus.io/scrape: "true", prometheus.io/path: /cgi-bin/metrics}
    spec:
      terminationGracePeriodSeconds: 0
      volumes: [{name: scripts, configMap: {name: scripts, defaultMode: 0755}}]
      containers:
      - name: c
        image: martlet.local/hello:1
        command: [sh, -c, ": > /tmp/hits; echo 0 > /tmp/queue; exec httpd -f -p 8080 -h /www"]
        ports: [{containerPort: 8080}]
        volumeMounts: [{name: scripts, mountPath: /www/cgi-bin}]
YAML
k expose deploy web >/dev/null
# autoscale DEPLOYMENT MIN METRIC; a change of the spec is looked at without waiting for the next period.
autoscale() {
    k apply -f - <<< "{\"apiVersion\": \"autoscaling/v2\", \"kind\": \"HorizontalPodAutoscaler\",
        \"metadata\": {\"name\": \"$1\"}, \"spec\": {\"minReplicas\": $2, \"maxReplicas\": 3, \"metrics\": [$3],
        \"scaleTargetRef\": {\"apiVersion\": \"apps/v1\", \"kind\": \"Deployment\", \"name\": \"$1\"},
        \"behavior\": {\"scaleDown\": {\"stabilizationWindowSeconds\": 0}}}}" | grep -v ^horizontal
}
wants() { [ "$(k get deploy $1 -o jsonpath='{.spec.replicas}')" = $2 ]; }
api=/apis/custom.metrics.k8s.io/v1beta1/namespaces/default
