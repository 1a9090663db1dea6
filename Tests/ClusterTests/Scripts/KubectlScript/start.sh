# shellcheck shell=bash
timeout 100 $M up $F --detach --sample >/dev/null
kubectl delete deploy/hello service/hello --now >/dev/null 2>&1
cat > $D/web.yaml <<'YAML'
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, labels: {app: web}}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{name: c, image: "martlet.local/hello:1"}]
YAML
# The controller has nothing left to write. `rollout status` returns earlier where replicas are to go.
settled() {
    local versions='{.metadata.generation} {.status.observedGeneration} {.spec.replicas}'
    local counts='{.status.replicas} {.status.updatedReplicas} {.status.availableReplicas}'
    k get deploy web -o jsonpath="$versions $counts {.metadata.annotations}" |
        grep -E '^([0-9]+) \1 ([0-9]+) \2 \2 \2 .*/revision'
}
settle() { until_true settled || echo "not settled"; }
k apply -f $D/web.yaml >/dev/null; settle
node=$(k get nodes -o jsonpath='{.items[0].metadata.name}')
