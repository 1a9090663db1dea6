# Pods that count their requests, and report a queue whose length is in /tmp/queue.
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
