# shellcheck shell=bash
$M up $F --nodes 2 --sample > $D/up 2>&1 || { cat $D/up; exit; }
mkdir -p $D/data/nodes/node-2/manifests
cat > $D/data/nodes/node-2/manifests/static.yaml <<'YAML'
apiVersion: v1
kind: Pod
metadata: {name: static}
spec:
  hostNetwork: true
  containers: [{name: c, image: "martlet.local/hello:1"}]
YAML
answers() { until_true curl -fsm 5 "http://$(address_of node-2):8080" && echo answers; }
echo "== before"; answers
echo "== offline"
node stop node-1 >/dev/null; node stop node-2 >/dev/null
node start node-2 >/dev/null </dev/null & starting=$!
answers
echo "== back"
node start node-1 >/dev/null; wait $starting && echo started
answers
until_true k get pod static-node-2
k wait --for=condition=Ready pod/static-node-2 --timeout=120s >/dev/null
k get pod static-node-2 -o jsonpath='{.status.conditions[?(@.type=="Ready")].status}'
