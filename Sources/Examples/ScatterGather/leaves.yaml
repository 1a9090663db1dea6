# Each leaf searches one shard. The StatefulSet gives it its number, and the headless Service a name like leaf-0.leaf.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: leaf}
spec:
  serviceName: leaf
  replicas: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: leaf}
  template:
    metadata:
      labels: {app: leaf}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: leaf
        image: martlet.local/hello:1
        command: [httpd, -f, -p, "8080", -h, /www]
        env:
        - {name: SHARDS, value: "3"}
        - name: SHARD
          valueFrom:
            fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}
        ports: [{name: http, containerPort: 8080}]
        readinessProbe: {tcpSocket: {port: http}, periodSeconds: 1}
        volumeMounts:
        - {name: programs, mountPath: /www/cgi-bin}
      volumes:
      - {name: programs, configMap: {name: programs, defaultMode: 0755}}
---
apiVersion: v1
kind: Service
metadata: {name: leaf}
spec:
  clusterIP: None
  selector: {app: leaf}
  ports: [{port: 8080}]
