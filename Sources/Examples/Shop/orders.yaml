# The API for orders, which calls the catalog and the database. Its probes ask neither, so that their failures do not
# spread. It has no `replicas`, since each apply would undo what the autoscaler has decided.
apiVersion: apps/v1
kind: Deployment
metadata: {name: orders}
spec:
  selector:
    matchLabels: {app: orders}
  template:
    metadata:
      labels: {app: orders}
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
      - topologyKey: kubernetes.io/hostname
        maxSkew: 1
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels: {app: orders}
      terminationGracePeriodSeconds: 5
      containers:
      - name: orders
        image: martlet.local/hello:1
        command: [httpd, -f, -p, "8080", -h, /www]
        env:
        - name: DATABASE_PASSWORD
          valueFrom:
            secretKeyRef: {name: database, key: password}
        ports: [{name: http, containerPort: 8080}]
        readinessProbe: {tcpSocket: {port: http}, periodSeconds: 2}
        livenessProbe: {tcpSocket: {port: http}}
        # Requests still arrive until every proxy has heard that the pod is ending.
        lifecycle:
          preStop: {sleep: {seconds: 3}}
        resources:
          requests: {cpu: 20m, memory: 16Mi}
          limits: {memory: 64Mi}
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
        volumeMounts:
        - {name: program, mountPath: /www/cgi-bin}
      volumes:
      - name: program
        # busybox runs index.cgi for every path that ends in a slash.
        configMap: {name: programs, items: [{key: orders, path: index.cgi, mode: 0755}]}
---
apiVersion: v1
kind: Service
metadata: {name: orders}
spec:
  selector: {app: orders}
  ports: [{port: 80, targetPort: http}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: orders}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: orders}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: orders}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: orders}
  minReplicas: 2
  maxReplicas: 4
  metrics:
  - type: Resource
    resource:
      name: cpu
      # A percentage of the CPU that the pods request.
      target: {type: Utilization, averageUtilization: 60}
