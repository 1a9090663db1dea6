# A stand-in for your log service.
apiVersion: apps/v1
kind: Deployment
metadata: {name: collector}
spec:
  selector:
    matchLabels: {app: collector}
  template:
    metadata:
      labels: {app: collector}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: collector
        image: martlet.local/hello:1
        command: [httpd, -f, -p, "8080", -h, /www]
        ports: [{name: http, containerPort: 8080}]
        readinessProbe: {tcpSocket: {port: http}, periodSeconds: 1}
        volumeMounts:
        - {name: programs, mountPath: /www/cgi-bin}
        - {name: data, mountPath: /logs}
      volumes:
      - {name: programs, configMap: {name: programs, defaultMode: 0755}}
      - {name: data, emptyDir: {}}
---
apiVersion: v1
kind: Service
metadata: {name: collector}
spec:
  selector: {app: collector}
  ports: [{port: 80, targetPort: http}]
