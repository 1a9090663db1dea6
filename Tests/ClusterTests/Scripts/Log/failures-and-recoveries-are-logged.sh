# shellcheck shell=bash
timeout 100 $M up $F --detach --sample >/dev/null || cat $D/state/martlet.log
logs() { $M logs --data-dir $D/data "$@" 2>&1; }
has() { grep -q "^2.*Z $1" $D/followed; }
echo "== healthy"; logs | grep -vc ' notice console: '; logs | grep -v ' notice console: '
timeout 300 $M logs --data-dir $D/data --follow kubelet > $D/followed &
image=$(kubectl get deployment hello -o jsonpath='{..image}')
kubectl apply -f - > /dev/null <<END
apiVersion: v1
kind: Pod
metadata: {name: typo}
spec: {containers: [{name: c, image: "127.0.0.1:1/nope:1"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: early}
spec:
  volumes: [{name: v, configMap: {name: late}}]
  containers: [{name: c, image: "$image", volumeMounts: [{name: v, mountPath: /v}]}]
---
apiVersion: v1
kind: Pod
metadata: {name: dead}
spec:
  terminationGracePeriodSeconds: 1
  containers: [{name: c, image: "$image", livenessProbe: {tcpSocket: {port: 1}, periodSeconds: 1, failureThreshold: 1}}]
END
echo "== failures"
until_true has 'warning kubelet: failed to pull image object=default/typo/c error=.*nope' && echo pull
until_true has 'warning kubelet: failed to mount volumes object=default/early error=.*late' && echo mount
until_true has 'warning kubelet: failed to pass probe object=default/dead/c .*will be restarted"$' && echo probe
echo "== level"
logs --set-level debug kubelet
kubectl run second --image 127.0.0.1:1/nope:1 > /dev/null
until_true has debug; logs | awk '$2 == "debug" { print $3 }' | sort -u
logs --set-level notice > /dev/null
echo "== recovery"
kubectl create configmap late > /dev/null
until_true has 'notice kubelet: no longer failing to mount volumes .*default/early' && echo mount
grep -v 'Z [a-z]* kubelet: ' $D/followed || echo followed
kill %1
echo "== unknown"; logs cubelet | grep -q 'no component cubelet.* kubelet' && echo refused
echo "== stopped"
$M stop --data-dir $D/data > /dev/null
logs --since 1h kubelet | grep -c 'failed to pull image'; logs | grep -E ' (warning|error) ' | grep -vc ' kubelet: '
echo "== json"
$M up $F --detach --logging-format json | grep -o '^Starting a cluster'
logs --lines 1 console | jq '.component == "console"'
