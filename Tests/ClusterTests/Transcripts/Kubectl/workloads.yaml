apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data: {number: "1", file: from-file}
---
apiVersion: v1
kind: Secret
metadata: {name: login}
stringData: {password: s3cret}
---
apiVersion: v1
kind: Pod
metadata: {name: reader}
spec:
  terminationGracePeriodSeconds: 1
  containers:
  - name: c
    image: martlet.local/hello:1
    command: [sh, -c, 'echo $NUMBER $PASSWORD $(cat /settings/file); sleep 1000']
    env:
    - {name: NUMBER, valueFrom: {configMapKeyRef: {name: settings, key: number}}}
    - {name: PASSWORD, valueFrom: {secretKeyRef: {name: login, key: password}}}
    volumeMounts: [{name: settings, mountPath: /settings}, {name: scratch, mountPath: /scratch}]
    readinessProbe: {exec: {command: [cat, /settings/file]}, periodSeconds: 5, timeoutSeconds: 60}
  volumes:
  - {name: settings, configMap: {name: settings}}
  - {name: scratch, emptyDir: {}}
---
apiVersion: v1
kind: Pod
metadata: {name: crash}
spec: {containers: [{name: c, image: martlet.local/hello:1, command: [sh, -c, exit 3]}]}
