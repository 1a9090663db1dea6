# A sidecar that ships logs: the application writes a file, as it always did; beside it runs a container that sends each
# line to a collector. It starts before the application and ends after it, so that no line is lost.
apiVersion: v1
kind: ConfigMap
metadata: {name: collector}
data:
  log: |
    #!/bin/busybox sh
    echo "$(busybox head -c "$CONTENT_LENGTH")" >> /logs/all
    busybox printf 'Content-Type: text/plain\r\n\r\n'
---
apiVersion: v1
kind: Pod
metadata: {name: collector, labels: {app: collector}}
spec:
  terminationGracePeriodSeconds: 1
  containers:
  - name: collector
    image: martlet.local/hello:1
    command: [httpd, -f, -p, "8080", -h, /www]
    volumeMounts:
    - {name: scripts, mountPath: /www/cgi-bin}
    - {name: logs, mountPath: /logs}
  volumes:
  - {name: scripts, configMap: {name: collector, defaultMode: 0755}}
  - {name: logs, emptyDir: {}}
---
apiVersion: v1
kind: Service
metadata: {name: collector}
spec: {selector: {app: collector}, ports: [{port: 80, targetPort: 8080}]}
---
apiVersion: v1
kind: Pod
metadata: {name: shop}
spec:
  restartPolicy: Never
  terminationGracePeriodSeconds: 100
  initContainers:
  - name: shipper
    restartPolicy: Always
    image: martlet.local/hello:1
    command:
    - sh
    - -c
    - |
      trap ending=yes TERM
      busybox touch /logs/shop.log
      next=1
      # Told to end, it makes one more round.
      until [ "$last" ]; do
        sleep 0.2; last=$ending
        while line=$(busybox sed -n ${next}p /logs/shop.log); [ "$line" ]; do
          wget -qO- --post-data "$HOSTNAME $line" http://collector/cgi-bin/log && next=$((next + 1)) || sleep 1
        done
      done
    volumeMounts: [{name: logs, mountPath: /logs}]
  containers:
  - name: shop
    image: martlet.local/hello:1
    command: [sh, -c, "for n in 1 2 3; do echo order $n >> /logs/shop.log; done"]
    volumeMounts: [{name: logs, mountPath: /logs}]
  volumes: [{name: logs, emptyDir: {}}]
