# shellcheck shell=bash
$M up $F --nodes 2 --sample > $D/up 2>&1 || { cat $D/up; exit; }
k delete deploy hello >/dev/null; k cordon node-1 >/dev/null
k apply -f - >/dev/null <<'YAML'
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 4
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: c
        image: martlet.local/hello:1
        readinessProbe: {httpGet: {port: 8080}, initialDelaySeconds: 2, periodSeconds: 1}
YAML
k create pdb web --selector app=web --min-available 3 >/dev/null
k wait pdb/web --for=jsonpath='{.status.currentHealthy}'=4 --timeout=120s >/dev/null
k uncordon node-1 >/dev/null
# A line for each change: the pod, its readiness, and the time of its deletion if it has one.
line='{.metadata.name} {.status.conditions[?(@.type=="Ready")].status} {.metadata.deletionTimestamp}{"\n"}'
kubectl get pods -l app=web --watch -o jsonpath="$line" > $D/changes & watch=$!
listed() { [ $(wc -l < $D/changes) -ge 4 ]; }; until_true listed
echo "== drain"
k drain node-2 --timeout=140s > $D/drain; tail -n 1 $D/drain
grep -om 1 "Cannot evict pod as it would violate the pod's disruption budget" $D/drain
echo "== pods"
k wait pdb/web --for=jsonpath='{.status.currentHealthy}'=4 --timeout=120s >/dev/null; kill $watch
k get pods -l app=web -o jsonpath='{..spec.nodeName}{"\n"}'
echo "== fewest healthy"
awk '{ now = $2 == "True" && NF == 2; healthy += now - was[$1]; was[$1] = now }
    NR == 4 || healthy < fewest { fewest = healthy } END { print fewest }' $D/changes
