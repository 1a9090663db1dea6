# shellcheck shell=bash
timeout 100 $M up $F --detach --sample --feature-gates=AllAlpha=true,AllBeta=true >/dev/null
cat > $D/pod.yaml <<'YAML'
apiVersion: v1
kind: Pod
metadata: {name: p}
spec:
  hostUsers: false
  volumes: [{name: tools, image: {reference: "martlet.local/hello:1"}}, {name: own, emptyDir: {}}]
  containers:
  - name: c
    image: martlet.local/hello:1
    command: [sh, -c, "trap exit TERM; while true; do sleep 0.2; done"]
    resources: {requests: {cpu: 100m, memory: 32Mi}, limits: {cpu: 200m, memory: 64Mi}}
    volumeMounts: [{name: tools, mountPath: /tools}, {name: own, mountPath: /own},
      {name: tools, mountPath: /part, subPath: bin}]
YAML
k apply -f $D/pod.yaml; k wait --for=condition=Ready pod/p --timeout=120s
echo "== users"
k exec p -- sh -c 'id -u; read inside outside count </proc/self/uid_map
    [ $outside -gt 0 ] && echo $inside $count; echo x > /own/x && echo written'
echo "== image"; k exec p -- busybox cmp /bin/busybox /tools/bin/busybox && k exec p -- busybox test -x /part/busybox && echo same
k exec p -- sh -c 'echo x > /tools/x' | grep -o 'Read-only file system'
echo "== resize"
resize() {
    k patch pod p --subresource=resize -p '{"spec":{"containers":[{"name":"c","resources":'"$1"'}]}}'
}
limits() {
    k get pod p -o jsonpath='{.status.containerStatuses[0].resources.limits.cpu} {.status.conditions[*].reason}'
}
has() { [ "$(limits)" = "$1" ]; }
resize '{"requests":{"cpu":"150m"},"limits":{"cpu":"400m","memory":"96Mi"}}'
until_true has "400m "; limits; echo
k get pod p -o jsonpath='{.status.containerStatuses[0].restartCount}'; echo
id=$(k get pod p -o jsonpath='{.status.containerStatuses[0].containerID}'); id=${id#*//}
# Version 1 or 2, of the container and of its pod.
# shellcheck disable=SC2044 # The names of control groups have no spaces.
for group in $(find /sys/fs/cgroup -type d -name "*$id*"); do
    for place in $group $group/..; do
        cat $place/{cpu.max,cpu.cfs_quota_us,memory.max,memory.limit_in_bytes} 2>/dev/null
    done
done | sort -u
echo "== refused"
resize '{"requests":{"memory":"8Ki"},"limits":{"memory":"8Ki"}}' >/dev/null
until_true has "400m Error"; k get pod p -o json | grep -o 'cannot decrease memory limits'
resize '{"limits":{"cpu":"150m","memory":"48Mi"}}' >/dev/null
until_true has "150m "; limits; echo
resize '{"limits":{"memory":null}}' | grep -o 'resource limits cannot be removed'
echo "== role"; k get nodes --no-headers | awk '{print $3}'
echo "== api"; k get --raw /api/v1 | grep -o 'pods/resize'
