# The application reports in a format of its own, and an adapter serves that in Prometheus' format.
apiVersion: apps/v1
kind: Deployment
metadata: {name: till}
spec:
  selector:
    matchLabels: {app: till}
  template:
    metadata:
      labels: {app: till}
      annotations: {prometheus.io/scrape: "true", prometheus.io/port: "9100", prometheus.io/path: /cgi-bin/metrics}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: till
        image: martlet.local/hello:1
        command:
        - sh
        - -c
        - |
          printf '** till **\n[sales] = 42\n[refunds]= 3\n' > /state/report
          exec sleep 365d
        volumeMounts:
        - {name: state, mountPath: /state}
      # It has no readiness probe, which would take the application out of its Services when only the metrics fail.
      - name: adapter
        image: martlet.local/hello:1
        command: [httpd, -f, -p, "9100", -h, /www]
        ports: [{name: metrics, containerPort: 9100}]
        volumeMounts:
        - {name: programs, mountPath: /www/cgi-bin}
        - {name: state, mountPath: /state, readOnly: true}
      volumes:
      - {name: programs, configMap: {name: programs, defaultMode: 0755}}
      - {name: state, emptyDir: {}}
---
apiVersion: v1
kind: Service
metadata: {name: till}
spec:
  selector: {app: till}
  ports: [{name: metrics, port: 9100}]
