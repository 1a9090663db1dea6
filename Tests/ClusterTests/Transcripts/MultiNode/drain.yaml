apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 4
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: c
        image: martlet.local/hello:1
        readinessProbe: {httpGet: {port: 8080}, initialDelaySeconds: 2, periodSeconds: 1}
