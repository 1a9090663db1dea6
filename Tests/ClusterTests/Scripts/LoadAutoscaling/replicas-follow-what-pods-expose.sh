# shellcheck shell=bash
echo "== served"
eventually kubectl get --raw "$api/pods/*/queue" | grep -o '"value":"[^"]*"'
k get --raw "$api/pods/*/nothing"
k get --raw "$api/pods/*/queue" --as system:serviceaccount:default:default | grep -o Forbidden
echo "== to zero and back"
queue() {
    k exec deploy/web -- sh -c "echo $1 > /tmp/queue"
    autoscale hello 0 '{"type": "Object", "object": {"metric": {"name": "queue"},
        "describedObject": {"apiVersion": "v1", "kind": "Service", "name": "web"},
        "target": {"type": "AverageValue", "averageValue": "'$2'"}}}'
}
queue 0 5; until_true wants hello 0 && echo 0
queue 15 10; until_true wants hello 2 && echo 2
echo "== requests"
address=$(k get pods -l app=web -o jsonpath='{.items[0].status.podIP}')
until [ -e $D/enough ]; do curl -sm 5 $address:8080/cgi-bin/hit; sleep 0.05; done & load=$!
autoscale web 1 '{"type": "Pods", "pods": {"metric": {"name": "http_requests_per_second"},
    "target": {"type": "AverageValue", "averageValue": "10m"}}}'
until_true wants web 3; touch $D/enough; wait $load
told() { k describe hpa web | grep -o 'New size: .*'; }; eventually told
echo "== replaced"
k create -f - >/dev/null <<< '{"apiVersion": "apiregistration.k8s.io/v1", "kind": "APIService",
    "metadata": {"name": "v1beta2.custom.metrics.k8s.io"},
    "spec": {"group": "custom.metrics.k8s.io", "version": "v1beta2", "groupPriorityMinimum": 100,
        "versionPriority": 100, "service": {"namespace": "default", "name": "adapter"}}}'
gone() { k get --raw "$api/pods/*/queue" | grep 'requested resource'; }; eventually gone
