# A stand-in for your message broker.
apiVersion: apps/v1
kind: Deployment
metadata: {name: queue}
spec:
  strategy: {type: Recreate}
  selector:
    matchLabels: {app: queue}
  template:
    metadata:
      labels: {app: queue}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: queue
        image: martlet.local/hello:1
        command: [httpd, -f, -p, "8080", -h, /www]
        env: [{name: LEASE_SECONDS, value: "3"}]
        ports: [{name: http, containerPort: 8080}]
        readinessProbe: {tcpSocket: {port: http}, periodSeconds: 1}
        volumeMounts:
        - {name: programs, mountPath: /www/cgi-bin}
        - {name: data, mountPath: /data}
      volumes:
      - {name: programs, configMap: {name: programs, defaultMode: 0755}}
      - {name: data, emptyDir: {}}
---
apiVersion: v1
kind: Service
metadata: {name: queue}
spec:
  selector: {app: queue}
  ports: [{port: 80, targetPort: http}]
