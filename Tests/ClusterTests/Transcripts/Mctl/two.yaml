apiVersion: v1
kind: Pod
metadata: {name: two}
spec:
  initContainers: [{name: i, image: "martlet.local/hello:1", command: [sh, -c, "true"]}]
  containers:
  - name: a
    image: "martlet.local/hello:1"
    command: [sh, -c, "while read x; do [ $x = end ] && exit 0; [ $x ] && echo got $x; done"]
    stdin: true
    tty: true
  - {name: b, image: "martlet.local/hello:1", command: [sleep, "9000"]}
