apiVersion: apps/v1
kind: Deployment
metadata: {name: web, labels: {app: web}}
spec:
  replicas: 0
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      schedulerName: nobody
      volumes: [{name: v, emptyDir: {}}]
      containers:
      - {name: a, image: "a:1", ports: [{containerPort: 80}, {containerPort: 443}], env: [{name: A, value: "1"}]}
      - {name: b, image: "b:1"}
