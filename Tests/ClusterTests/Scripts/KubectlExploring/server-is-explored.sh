# shellcheck shell=bash
echo "== explain"
k explain --recursive deployment.spec.template.spec.containers |
    grep -E '^  (image|livenessProbe|ports)'
k explain pod.spec --output=plaintext-openapiv2 | grep -E 'nodeName'
echo "== resources"
k api-resources --no-headers --verbs=list -o name | sort | grep -E '^(pods|ingress|deployments)'
k api-resources --no-headers --namespaced=false --api-group=rbac.authorization.k8s.io
k api-versions | grep -E '^(v1|apps|batch)'
echo "== info"
k cluster-info | sed 's/\x1b[^m]*m//g' | head -1
k cluster-info dump --output-directory=$D/dump | sed "s,$D,D,"
(cd $D/dump; find . -name 'deployments.json' | sort)
k version | grep -oE 'Server Version: v1.36'
k get --raw '/readyz?verbose' | tail -1
echo "== who"
k auth whoami | head -3 | tr -s ' '
k auth can-i --list | grep -cE '^\*\.\* +\[\] +\[\] +\[\*\]'
k auth can-i create pods --as=bob; k auth can-i create pods
k auth can-i --list --as=bob | grep -E 'selfsubjectreviews'
k auth can-i create csr --as=system:bootstrap:abcdef \
    --as-group=system:bootstrappers:kubeadm:default-node-token | tail -1
echo "== token"
k create serviceaccount robot
token=$(k create token robot --duration=1h)
k --kubeconfig=/dev/null --server=https://127.0.0.1:6443 --insecure-skip-tls-verify --token=$token \
    auth whoami -o jsonpath='{.status.userInfo.username}'; echo
k create token robot --audience=a -o jsonpath='{.spec.audiences}'; echo
k create token nobody
echo "== proxy"
kubectl proxy --port=18081 >$D/proxy.log 2>&1 & proxy=$!
until_true grep -q Starting $D/proxy.log; cat $D/proxy.log
until_true curl -fs 127.0.0.1:18081/version
curl -s 127.0.0.1:18081/api/v1/namespaces/default | grep '"name"'
kill $proxy
echo "== config"
k config current-context
k config set-context --current --namespace=kube-system
k config view --minify -o jsonpath='{..namespace}'; echo
k get pods; k config get-users
