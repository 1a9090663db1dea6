# A workload that sleeps when it is not used. It answers /cgi-bin/peer with its client's address.
apiVersion: v1
kind: Service
metadata: {name: web}
spec:
  type: NodePort
  ipFamilyPolicy: PreferDualStack
  selector: {app: web}
  ports: [{port: 80, targetPort: 8080, nodePort: 30081}]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  annotations: {martlet.io/sleep-after: 5s}
spec:
  replicas: 0
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: web
        image: martlet.local/hello:1
        command:
        - sh
        - -c
        - |
          echo hello > /www/index.html
          busybox mkdir /www/cgi-bin
          printf '#!/bin/sh\necho; echo $REMOTE_ADDR' > /www/cgi-bin/peer
          busybox chmod +x /www/cgi-bin/peer
          exec httpd -f -p 8080 -h /www
        # The probe runs every second, and must not keep the workload awake.
        readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1, timeoutSeconds: 30}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: web}
spec:
  rules:
  - host: web.test
    http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}
