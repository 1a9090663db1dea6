# The root holds no data, so it can have any number of replicas.
apiVersion: apps/v1
kind: Deployment
metadata: {name: root}
spec:
  selector:
    matchLabels: {app: root}
  template:
    metadata:
      labels: {app: root}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: root
        image: martlet.local/hello:1
        command: [httpd, -f, -p, "8080", -h, /www]
        env:
        - {name: SHARDS, value: "3"}
        ports: [{name: http, containerPort: 8080}]
        readinessProbe: {tcpSocket: {port: http}, periodSeconds: 1}
        volumeMounts:
        - {name: programs, mountPath: /www/cgi-bin}
      volumes:
      - {name: programs, configMap: {name: programs, defaultMode: 0755}}
---
apiVersion: v1
kind: Service
metadata: {name: root}
spec:
  selector: {app: root}
  ports: [{port: 80, targetPort: http}]
