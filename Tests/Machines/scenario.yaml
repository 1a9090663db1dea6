apiVersion: v1
kind: Pod
metadata: {name: server, labels: {app: server}}
spec:
  containers:
  - name: server
    image: martlet.local/hello:1
    command: [sh, -c, 'trap "echo TERM >> /data/end; exit" TERM; httpd -f -p 8080 -h /data & wait']
    lifecycle: {preStop: {exec: {command: [sh, -c, 'echo preStop > /data/end']}}}
    ports: [{containerPort: 8080, hostPort: 8081}]
    resources: {limits: {memory: 32Mi, cpu: 500m}}
    volumeMounts: [{name: data, mountPath: /data}]
  volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}}
---
apiVersion: node.k8s.io/v1
kind: RuntimeClass
metadata: {name: runc}
handler: runc
---
apiVersion: v1
kind: Pod
metadata: {name: client}
spec:
  runtimeClassName: runc
  securityContext: {runAsUser: 65534, seccompProfile: {type: RuntimeDefault}}
  containers:
  - name: client
    image: martlet.local/hello:1
    command: [sh, -c, 'trap exit TERM; sleep 99999 & wait']
    env: [{name: NODE, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}]
---
apiVersion: v1
kind: Service
metadata: {name: server}
spec: {type: NodePort, selector: {app: server}, ports: [{port: 80, targetPort: 8080, nodePort: 30081}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: server}
spec:
  tls: [{hosts: [server.test], secretName: server}]
  rules:
  - host: server.test
    http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: server, port: {number: 80}}}}]}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: needs-time-zones}
spec:
  schedule: 0 0 1 1 *
  # Kubernetes knows the old names of time zones, which Debian 13 no longer installs.
  timeZone: US/Eastern
  suspend: true
  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: none}]}}}}
