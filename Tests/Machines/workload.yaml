apiVersion: v1
kind: Pod
metadata: {name: server, labels: {app: server}}
spec:
  nodeSelector: {kubernetes.io/hostname: one}
  containers:
  - name: server
    image: martlet.local/hello:1
    command: [sh, -c, 'trap exit TERM; echo hello > /www/index.html; httpd -f -p 8080 -h /www & wait']
    resources: {limits: {memory: 64Mi, cpu: 250m}}
    volumeMounts: [{name: data, mountPath: /data}]
  volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: client, labels: {app: client}}
spec:
  containers: [{name: client, image: "martlet.local/hello:1", command: [sh, -c, 'trap exit TERM; sleep 99999 & wait']}]
---
apiVersion: v1
kind: Service
metadata: {name: server}
spec: {type: NodePort, selector: {app: server}, ports: [{port: 80, targetPort: 8080, nodePort: 30081}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: server}
spec: {defaultBackend: {service: {name: server, port: {number: 80}}}}
