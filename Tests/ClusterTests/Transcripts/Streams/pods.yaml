# An echo server, and a container that answers the lines of its input.
apiVersion: v1
kind: Pod
metadata: {name: pod}
spec:
  containers: [{name: c, image: "martlet.local/hello:1", command: [nc, -ll, -p, "8080", -e, cat]}]
---
apiVersion: v1
kind: Pod
metadata: {name: reader}
spec:
  restartPolicy: Never
  containers:
  - name: c
    stdin: true
    image: martlet.local/hello:1
    command: [sh, -c, 'while read x; do echo got $x;
      [ $x = end ] && busybox head -c 300000 /dev/zero && exit 0; done']
