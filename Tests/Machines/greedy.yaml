apiVersion: v1
kind: Pod
metadata: {name: greedy}
spec:
  restartPolicy: Never
  containers:
  - name: greedy
    image: martlet.local/hello:1
    command: [busybox, dd, if=/dev/zero, of=/dev/null, bs=40M, count=1]
    resources: {limits: {memory: 16Mi}}
