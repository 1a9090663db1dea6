# The workload of outage.sh. A request for /cgi-bin/ask needs the cluster's DNS and a Service to be answered.
apiVersion: v1
kind: ConfigMap
metadata: {name: pages}
data:
  name: "#!/bin/sh\necho; echo web\n"
  ask: "#!/bin/sh\necho; wget -qO- http://web/cgi-bin/name\n"
  starts: "#!/bin/sh\necho; wc -l < /state/starts\n"
  exit: "#!/bin/sh\necho; touch /state/exit\n"
---
apiVersion: v1
kind: Secret
metadata: {name: password}
stringData: {PASSWORD: secret}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms: [{matchExpressions: [{key: node-role.kubernetes.io/control-plane, operator: DoesNotExist}]}]
      volumes: [{name: pages, configMap: {name: pages, defaultMode: 0755}}]
      containers: [{name: web, image: "busybox:1", volumeMounts: [{name: pages, mountPath: /www/cgi-bin}]}]
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {type: NodePort, selector: {app: web}, ports: [{port: 80, targetPort: 8080, nodePort: 30080}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: web}
spec: {defaultBackend: {service: {name: web, port: {number: 80}}}}
---
# This container exits when it is asked to. To start again, it needs a ConfigMap, a Secret and a token that has expired.
apiVersion: v1
kind: Pod
metadata: {name: mortal}
spec:
  nodeName: node-2
  volumes:
    - {name: pages, configMap: {name: pages, defaultMode: 0755}}
    - {name: state, emptyDir: {}}
    - {name: token, projected: {sources: [{serviceAccountToken: {path: token, expirationSeconds: 600}}]}}
  containers:
    - name: mortal
      image: busybox:1
      command: [sh, -c, "echo >> /state/starts; httpd -p 8080 -h /www; until rm /state/exit; do sleep 1; done 2> /dev/null"]
      envFrom: [{secretRef: {name: password}}]
      ports: [{containerPort: 8080, hostPort: 8080}]
      volumeMounts:
        - {name: pages, mountPath: /www/cgi-bin}
        - {name: state, mountPath: /state}
        - {name: token, mountPath: /token}
