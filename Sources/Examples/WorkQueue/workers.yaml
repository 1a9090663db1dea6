# Without `completions`, a Job is complete when one pod has succeeded and all have ended. A worker must therefore
# succeed only when no item is left, not even in the hands of another.
apiVersion: batch/v1
kind: Job
metadata: {name: workers}
spec:
  # run.sh resumes the Job once it has filled the queue.
  suspend: true
  parallelism: 3
  backoffLimit: 6
  activeDeadlineSeconds: 600
  template:
    spec:
      restartPolicy: OnFailure
      terminationGracePeriodSeconds: 1
      containers:
      - name: worker
        image: martlet.local/hello:1
        command: [/programs/work]
        volumeMounts:
        - {name: programs, mountPath: /programs}
      volumes:
      - {name: programs, configMap: {name: programs, defaultMode: 0755}}
