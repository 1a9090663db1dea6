# shellcheck shell=bash
timeout 100 $M up $F --detach --sample >/dev/null
cat > $D/objects.yaml <<'YAML'
apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data: {number: "1", file: from-file}
---
apiVersion: v1
kind: Secret
metadata: {name: login}
stringData: {password: s3cret}
---
apiVersion: v1
kind: Pod
metadata: {name: reader}
spec:
  terminationGracePeriodSeconds: 1
  containers:
  - name: c
    image: martlet.local/hello:1
    command: [sh, -c, 'echo $NUMBER $PASSWORD $(cat /settings/file); sleep 1000']
    env:
    - {name: NUMBER, valueFrom: {configMapKeyRef: {name: settings, key: number}}}
    - {name: PASSWORD, valueFrom: {secretKeyRef: {name: login, key: password}}}
    volumeMounts: [{name: settings, mountPath: /settings}, {name: scratch, mountPath: /scratch}]
    readinessProbe: {exec: {command: [cat, /settings/file]}, periodSeconds: 1, timeoutSeconds: 60}
  volumes:
  - {name: settings, configMap: {name: settings}}
  - {name: scratch, emptyDir: {}}
---
apiVersion: v1
kind: Pod
metadata: {name: crash}
spec: {containers: [{name: c, image: martlet.local/hello:1, command: [sh, -c, exit 3]}]}
YAML
echo "== apply"; k apply -f $D/objects.yaml
echo "== wait"; k wait --for=condition=Ready pod/reader --timeout=120s
# What the node controller does while a node is silent.
echo "== overwritten"; pod=$(k get pods -l app=hello -o name | head -1)
k patch $pod --subresource=status -p '{"status":{"conditions":[{"type":"Ready","status":"False"}]}}' | cut -d' ' -f2-
k wait --for=condition=Ready $pod --timeout=45s | cut -d' ' -f2-
served() { [ $(kubectl 2>/dev/null get endpoints hello -o jsonpath='{.subsets[*].addresses[*].ip}' | wc -w) = 3 ]; }
until_true served && echo served
echo "== logs"; logged() { k logs reader | grep .; }; eventually logged
echo "== rollout"
k set env deploy/hello X=1; k rollout status deploy/hello --timeout=120s | tail -1
k rollout undo deploy/hello; k rollout status deploy/hello --timeout=120s | tail -1
echo "== history"
diff <(k rollout history deploy/hello) <($MCTL rollout history deploy/hello) && echo same
diff <(k rollout history deploy/hello --revision=2) <($MCTL rollout history deploy/hello --revision=2)     && echo same
echo "== describe"
from='(deployment-controller|kubelet|default-scheduler)'
ages() { sed -E "s/ [0-9ms]+( \(x[0-9]+ over [0-9ms]+\))? +$from/ AGE \2/; s/ [0-9ms]+$/ AGE/"; }
# kubectl 1.34 still has the one line, and does not name the container of an event yet.
common() { ages | sed -E '/Kube-Proxy Version/d; s/spec.containers\{c\}: //'; }
# Events, leases and pods that end may change between the two looks.
alike() { diff <(k describe $1 | common) <($MCTL describe $1 | common); }
for object in "deploy hello" "service hello" "pod reader" "$(k get nodes -o name)"; do
    eventually alike "$object" && echo same
done
echo "== no reader"; { $MCTL get nodes >/dev/full; } 2>&1; echo "status $?"
echo "== scale"; k scale deploy hello --replicas=1; k rollout status deploy/hello --timeout=120s | tail -1
echo "== label"; k label pod reader colour=blue; k get pods -l colour=blue -o name
echo "== refused"; k run broken --image=x \
    --overrides='{"spec":{"containers":[{"name":"c","image":"x","volumeMounts":[{"name":"absent","mountPath":"/x"}]}]}}'
echo "== back-off"
path='{.status.containerStatuses[0].state.waiting.reason}'
back_off() { k get pod crash -o jsonpath="$path" | grep CrashLoop; }
eventually back_off
echo "== delete"; k delete deploy hello --cascade=foreground --timeout=120s
k get deploy,rs
