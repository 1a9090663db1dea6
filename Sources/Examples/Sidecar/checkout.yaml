# The application writes its log to a file, and a sidecar sends each line to a collector.
apiVersion: batch/v1
kind: Job
metadata: {name: checkout}
spec:
  template:
    spec:
      restartPolicy: Never
      # The sidecar has this long to send the last lines.
      terminationGracePeriodSeconds: 120
      initContainers:
      - name: shipper
        # This makes it a sidecar: it starts before the application, is stopped after it, and lets the Job complete.
        restartPolicy: Always
        image: martlet.local/hello:1
        command: [/programs/ship]
        # The application starts only once this has passed.
        startupProbe: {exec: {command: [ls, /logs/sent]}, periodSeconds: 1, timeoutSeconds: 5, failureThreshold: 60}
        volumeMounts:
        - {name: programs, mountPath: /programs}
        - {name: logs, mountPath: /logs}
      containers:
      - name: checkout
        image: martlet.local/hello:1
        command: [sh, -c, "for number in 1 2 3; do echo order $number >> /logs/checkout.log; done"]
        volumeMounts:
        - {name: logs, mountPath: /logs}
      volumes:
      - {name: programs, configMap: {name: programs, defaultMode: 0755}}
      - {name: logs, emptyDir: {}}
