# shellcheck shell=bash
timeout 100 $M up $F --detach --sample >/dev/null
kubectl config view --raw -o jsonpath='{.users[0].user.client-certificate-data}' | base64 -d > $D/crt
kubectl config view --raw -o jsonpath='{.users[0].user.client-key-data}' | base64 -d > $D/key
node=$(k get nodes -o jsonpath='{.items[0].metadata.name}')
k apply -f - >/dev/null <<'YAML'
apiVersion: v1
kind: Pod
metadata: {name: probed}
spec:
  containers:
  - name: c
    image: martlet.local/hello:1
    command: [busybox, sh, -c, "while true; do busybox sleep 1; done"]
    livenessProbe: {exec: {command: [busybox, "true"]}, periodSeconds: 1, timeoutSeconds: 60}
    readinessProbe: {exec: {command: [busybox, "false"]}, periodSeconds: 1, timeoutSeconds: 60}
YAML
running() { k get pod probed | grep Running; }; until_true running
for name in nobody reader owner; do k create serviceaccount $name >/dev/null; done
k create clusterrole metrics --verb=get --resource=nodes/metrics,nodes/stats,nodes/statusz >/dev/null
k create clusterrole proxy --verb='*' --resource=nodes/proxy,nodes/log,nodes/configz >/dev/null
k create clusterrolebinding reader --clusterrole=metrics --serviceaccount=default:reader >/dev/null
k create clusterrolebinding owner --clusterrole=proxy --serviceaccount=default:owner >/dev/null
# The kubelet remembers a refusal.
until_true k auth can-i get nodes --subresource=proxy --as=system:serviceaccount:default:owner
ask() { curl -sk -m 20 -w ' %{http_code}\n' "$@"; }
kubelet=https://127.0.0.1:10250
code() { ask -o /dev/null "$@"; }
echo "== nobody"
ask $kubelet/pods; ask -H 'Authorization: Bearer nonsense' $kubelet/pods
ask -H "Authorization: Bearer $(kubectl create token nobody)" $kubelet/metrics
for name in reader owner; do
    echo "== $name"
    token="Authorization: Bearer $(kubectl create token $name)"
    for path in $kubelet_paths; do
        echo $path$(code -H "$token" $kubelet/$path)
    done
done
echo "== run"
ask -X POST -H "$token" "$kubelet/run/default/probed/c?cmd=hostname"
ask -X POST -H "$token" "$kubelet/run/default/probed/c?cmd=busybox%20grep%20Seccomp:%20/proc/1/status"
echo "== admin"
admin() { ask --cert $D/crt --key $D/key $kubelet/$1; }
admin configz | python3 -c 'import json,sys
c = json.loads(sys.stdin.read().rsplit(" ", 1)[0])["kubeletconfig"]
print(c["kind"], c["seccompDefault"], c["podPidsLimit"], end=" ")
print(c["authorization"]["mode"], c["authentication"]["webhook"], c["maxPods"], c["evictionHard"])'
admin metrics/none; admin logs/ | grep -o '<a href="pods/">'; admin logs/../../etc/passwd
echo "== metrics"
names() { sort -u | tr '\n' ' '; echo; }
admin metrics/resource | grep -oE '^[a-z_]+' | names
# MonitoringTests has the whole list.
some='cpu_usage_seconds_total|memory_cache|receive_packets_total|cpu_shares|node_name|running_pods|operations_total'
{ admin metrics; admin metrics/cadvisor; } | grep -oE '^[a-z_]+' | grep -E "_($some)\$" | names
probed() { admin metrics/probes | grep -q failed && admin metrics/probes | grep -q successful; }
until_true probed; admin metrics/probes | sed -E 's/pod_uid="[^"]*"/UID/; s/ [0-9]+$//' | grep prober_
echo "== proxied"
k get --raw /api/v1/nodes/$node/proxy/metrics/resource \
    | sed -nE 's/^(container_cpu_usage_seconds_total\{.*pod="probed"\}) [0-9.e-]+$/\1/p'
