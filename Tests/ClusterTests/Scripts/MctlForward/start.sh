# shellcheck shell=bash
cat > $D/pods.yaml <<'YAML'
apiVersion: v1
kind: Pod
metadata: {name: served, labels: {app: served}}
spec:
  containers:
  - name: c
    image: martlet.local/hello:1
    command: [sh, -c, 'busybox nc -ll -p 8080 -e busybox cat']
    ports:
    - {name: echo, containerPort: 8080}
    - {name: talk, containerPort: 8081, protocol: UDP}
---
apiVersion: v1
kind: Service
metadata: {name: served}
spec:
  selector: {app: served}
  ports:
  - {name: web, port: 80, targetPort: echo}
  - {name: plain, port: 81, targetPort: 8080}
  - {name: talk, port: 82, targetPort: talk, protocol: UDP}
---
apiVersion: v1
kind: Service
metadata: {name: headless}
spec: {selector: {app: served}, clusterIP: None, ports: [{name: web, port: 8080}]}
YAML
k apply -f $D/pods.yaml >/dev/null; k wait --for=condition=Ready pod/served --timeout=120s >/dev/null
until_true listens served
# Every port is announced, which for ::1 comes last.
forwards() { [ $(grep -cF 'Forwarding from [::1]' $1) -ge ${ports:-1} ]; }
# Forwards by either program with the same arguments, sends a line through the first port, and interrupts.
forward() {
    for program in kubectl $MCTL; do
        log=$D/log.${program##*/}; rm -f $log
        timeout 120 $program port-forward "$@" >$log 2>&1 & pid=$!
        until_true forwards $log
        port=$(grep -oE 'from 127.0.0.1:[0-9]+' $log | head -1 | cut -d: -f2)
        # shellcheck disable=SC2005 # An empty answer must make a line too.
        echo "$(echo hello | timeout 60 busybox nc 127.0.0.1 ${port:-1})" >>$log
        # timeout itself takes no interrupt where the shell has begun it in the background.
        kill -INT $(cat /proc/$pid/task/$pid/children); wait $pid; echo "status $?" >>$log
        [ "$chosen" ] && sed -i "s/$port/PORT/" $log
    done
    diff $D/log.kubectl $D/log.mctl && cat $D/log.mctl
}
# Whoever runs the tests may have had signals ignored, which programs inherit: nobody ignores this one.
end() { kill -KILL $(cat /proc/$1/task/$1/children) $1; wait $1; } 2>/dev/null
take() {
    rm -f $D/taken
    python3 -c "import signal,socket
for f, a in ((socket.AF_INET, '127.0.0.1'), (socket.AF_INET6, '::1')):
    s = socket.socket(f); s.bind((a, $1)); s.listen(); globals()['s' + a] = s
print('taken', flush=True); signal.pause()" >$D/taken & taken=$!
    until_true grep -q taken $D/taken
}
