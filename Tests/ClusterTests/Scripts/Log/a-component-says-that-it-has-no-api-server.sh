# shellcheck shell=bash
cat > $D/nowhere <<'END'
apiVersion: v1
kind: Config
current-context: c
clusters: [{name: c, cluster: {server: "https://127.0.0.1:1", insecure-skip-tls-verify: true}}]
users: [{name: c, user: {token: none}}]
contexts: [{name: c, context: {cluster: c, user: c}}]
END
echo none > $D/ca.crt
$M scheduler --kubeconfig $D/nowhere > $D/scheduler 2>&1 &
$M controller-manager --kubeconfig $D/nowhere --root-ca-file $D/ca.crt --logging-format json > $D/manager 2>&1 &
echo "== scheduler"
until_true grep -qi 'Z warning scheduler: failed to .*refused' $D/scheduler || echo silent
if [ $(wc -l < $D/scheduler) -lt 4 ]; then echo few lines; else cat $D/scheduler; fi
echo "== controller-manager"
until_true grep -qi refused $D/manager
head -n 1 $D/manager | jq -r '.level + " " + .component'
kill %1 %2; wait
