apiVersion: v1
kind: Pod
metadata: {name: rich, labels: {app: rich}, annotations: {note: kept}}
spec:
  terminationGracePeriodSeconds: 1
  initContainers: [{name: i, image: "martlet.local/hello:1", command: [sh, -c, "true"]}]
  containers:
  - name: c
    image: martlet.local/hello:1
    command: [sh, -c, "sleep 9000"]
    args: [x]
    livenessProbe: {exec: {command: [busybox, "true"]}, timeoutSeconds: 60}
    readinessProbe: {exec: {command: [busybox, "true"]}, timeoutSeconds: 60}
    startupProbe: {exec: {command: [busybox, "true"]}, periodSeconds: 1, timeoutSeconds: 60}
    securityContext: {capabilities: {add: [CHOWN]}}
