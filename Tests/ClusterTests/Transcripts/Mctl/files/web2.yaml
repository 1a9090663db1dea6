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
      volumes: [{name: v, configMap: {name: m1}}]
      containers:
      - {name: a, image: "a:2", ports: [{containerPort: 80}, {containerPort: 443}], env: [{name: B, value: "1"}]}
