apiVersion: v1
kind: Pod
metadata: {name: served, labels: {app: served}}
spec:
  containers:
  - name: c
    image: martlet.local/hello:1
    command: [nc, -ll, -p, '8080', -e, cat]
    ports:
    - {name: echo, containerPort: 8080}
    - {name: talk, containerPort: 8081, protocol: UDP}
---
apiVersion: v1
kind: Service
metadata: {name: served}
spec:
  selector: {app: served}
  ports:
  - {name: web, port: 80, targetPort: echo}
  - {name: plain, port: 81, targetPort: 8080}
  - {name: talk, port: 82, targetPort: talk, protocol: UDP}
---
apiVersion: v1
kind: Service
metadata: {name: headless}
spec: {selector: {app: served}, clusterIP: None, ports: [{name: web, port: 8080}]}
