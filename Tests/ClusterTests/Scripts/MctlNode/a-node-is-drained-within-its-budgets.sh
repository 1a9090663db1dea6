# shellcheck shell=bash
m() { timeout 120 $MCTL "$@" 2>&1 | sed -E "s/\b$node\b/NODE/; s/web-[a-z0-9-]+/web-POD/"; }
echo "== version"; m version | cut -c 1-21; KUBECONFIG=/none m version --client | wc -l
echo "== autoscale"; m autoscale deploy/web --max 3 --cpu 70%; m autoscale node $node --max 1
k get hpa web -o jsonpath='{.spec.scaleTargetRef.kind} {.spec.maxReplicas} {..averageUtilization}{"\n"}'
k run lone --image martlet.local/hello:1 >/dev/null; k wait pod/lone --for condition=Ready >/dev/null
k create pdb web --selector app=web --min-available 1 >/dev/null
k wait pdb/web --for=jsonpath='{.status.currentHealthy}'=1 --timeout=120s >/dev/null
echo "== refused"; m drain $node
echo "== budget"; m drain $node --pod-selector app=web --timeout 1s | tail -n 1
k delete pdb web >/dev/null
echo "== drained"; m drain $node --force --grace-period 1 | LC_ALL=C sort
k get pods --field-selector spec.nodeName=$node -o name
echo "== uncordoned"; m uncordon node/$node; m uncordon -l kubernetes.io/os=linux; m cordon $node
