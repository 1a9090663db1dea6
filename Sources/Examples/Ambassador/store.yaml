# A stand-in for a replicated database. store-0 is the primary, and the others copy its one value.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: store}
spec:
  serviceName: store
  replicas: 2
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: store}
  template:
    metadata:
      labels: {app: store}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: store
        image: martlet.local/hello:1
        command: [httpd, -f, -p, "8080", -h, /www]
        ports: [{name: http, containerPort: 8080}]
        readinessProbe: {tcpSocket: {port: http}, periodSeconds: 1}
        volumeMounts:
        - {name: programs, mountPath: /www/cgi-bin}
        - {name: data, mountPath: /data}
      - name: replicator
        image: martlet.local/hello:1
        command: [/programs/replicate]
        volumeMounts:
        - {name: programs, mountPath: /programs}
        - {name: data, mountPath: /data}
      volumes:
      - {name: programs, configMap: {name: programs, defaultMode: 0755}}
      - {name: data, emptyDir: {}}
---
apiVersion: v1
kind: Service
metadata: {name: store}
spec:
  clusterIP: None
  selector: {app: store}
  ports: [{port: 8080}]
---
apiVersion: v1
kind: Service
metadata: {name: store-write}
spec:
  selector: {statefulset.kubernetes.io/pod-name: store-0}
  ports: [{port: 80, targetPort: http}]
---
apiVersion: v1
kind: Service
metadata: {name: store-read}
spec:
  selector: {app: store}
  ports: [{port: 80, targetPort: http}]
