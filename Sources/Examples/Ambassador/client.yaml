# The application talks to localhost. Only its ambassador knows where writes and reads have to go.
apiVersion: apps/v1
kind: Deployment
metadata: {name: client}
spec:
  selector:
    matchLabels: {app: client}
  template:
    metadata:
      labels: {app: client}
    spec:
      terminationGracePeriodSeconds: 1
      initContainers:
      - name: ambassador
        restartPolicy: Always
        image: martlet.local/hello:1
        # The containers of a pod share their loopback interface, which no other pod can reach.
        command: [httpd, -f, -p, "127.0.0.1:9000", -h, /www]
        # Nor can the kubelet, so the probe that holds the application back is a command.
        startupProbe:
          exec: {command: [sh, -c, "nc 127.0.0.1 9000 < /dev/null"]}
          periodSeconds: 1
          timeoutSeconds: 5
          failureThreshold: 60
        volumeMounts:
        - {name: programs, mountPath: /www/cgi-bin}
      containers:
      - name: client
        image: martlet.local/hello:1
        command: [sleep, 365d]
      volumes:
      - {name: programs, configMap: {name: programs, defaultMode: 0755}}
