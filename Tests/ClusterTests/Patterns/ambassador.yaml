# An ambassador to a replicated backend: the application talks to localhost; the container beside it knows that writes go
# to the backend's first member and reads to any.
apiVersion: v1
kind: ConfigMap
metadata: {name: backend}
data:
  value: |
    #!/bin/busybox sh
    busybox head -c "$CONTENT_LENGTH" > /data/next && busybox mv /data/next /data/value
    busybox printf 'Content-Type: text/plain\r\n\r\nstored by %s' "$HOSTNAME"
---
apiVersion: v1
kind: Service
metadata: {name: backend}
spec: {clusterIP: None, selector: {app: backend}, ports: [{port: 8080}]}
---
apiVersion: v1
kind: Service
metadata: {name: backend-write}
spec: {selector: {statefulset.kubernetes.io/pod-name: backend-0}, ports: [{port: 80, targetPort: 8080}]}
---
apiVersion: v1
kind: Service
metadata: {name: backend-read}
spec: {selector: {app: backend}, ports: [{port: 80, targetPort: 8080}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: backend}
spec:
  serviceName: backend
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: backend}}
  template:
    metadata: {labels: {app: backend}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: server
        image: martlet.local/hello:1
        command: [httpd, -f, -p, "8080", -h, /www]
        volumeMounts:
        - {name: scripts, mountPath: /www/cgi-bin}
        - {name: data, mountPath: /www/data}
        - {name: data, mountPath: /data}
      # All but the first take over what the first has.
      - name: replicator
        image: martlet.local/hello:1
        command:
        - sh
        - -c
        - |
          while true; do
            [ "$HOSTNAME" = backend-0 ] || wget -qO /data/copy http://backend-0.backend:8080/data/value &&
              busybox mv /data/copy /data/value 2>/dev/null
            sleep 1
          done
        volumeMounts: [{name: data, mountPath: /data}]
      volumes:
      - {name: scripts, configMap: {name: backend, defaultMode: 0755}}
      - {name: data, emptyDir: {}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: ambassador}
data:
  value: |
    #!/bin/busybox sh
    busybox printf 'Content-Type: text/plain\r\n\r\n'
    case "$REQUEST_METHOD" in
    POST) wget -qO- --post-data "$(busybox head -c "$CONTENT_LENGTH")" http://backend-write/cgi-bin/value ;;
    *) wget -qO- http://backend-read/data/value ;;
    esac
---
apiVersion: v1
kind: Pod
metadata: {name: client}
spec:
  restartPolicy: Never
  terminationGracePeriodSeconds: 1
  initContainers:
  - name: ambassador
    restartPolicy: Always
    image: martlet.local/hello:1
    command: [httpd, -f, -p, "127.0.0.1:9000", -h, /www]
    volumeMounts: [{name: scripts, mountPath: /www/cgi-bin}]
  containers:
  - name: client
    image: martlet.local/hello:1
    command:
    - sh
    - -c
    - |
      until wget -qO- --post-data blue http://127.0.0.1:9000/cgi-bin/value 2>&1 | busybox grep stored; do sleep 1; done
      # Every member has it once each of thirty reads in a row gives it.
      seen=0
      until [ $seen = 30 ]; do
        [ "$(wget -qO- http://127.0.0.1:9000/cgi-bin/value)" = blue ] && seen=$((seen + 1)) || { seen=0; sleep 0.2; }
      done
      echo every member says blue
  volumes: [{name: scripts, configMap: {name: ambassador, defaultMode: 0755}}]
