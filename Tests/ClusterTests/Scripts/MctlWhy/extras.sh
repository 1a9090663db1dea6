# shellcheck shell=bash
echo "== tree"; mctl tree $(k get pods -l app=hello -o name | head -n 1) | grep -o '.*/hello'
echo "== logs"
say() { k run $1 -l talks=yes --image $IMAGE --command -- sh -c "echo $2; sleep 900" >/dev/null; until_true eval "k logs $1 | grep -x $2"; }
say z first; say a second
$MCTL logs -f -l talks --prefix > $D/merged 2>&1 & follower=$!
until_true grep second $D/merged; say new third; until_true grep third $D/merged; kill $follower; cat $D/merged
echo "== completion"
eval "$(mctl completion bash)"
for COMP_LINE in 'mctl roll' 'mctl get --watch-' 'mctl -n default get deploy hel' 'mctl why svc/he' 'mctl get --namespace=kube-p'; do
    # A busy server may miss the time limit of a completion.
    completes() { COMP_POINT=${#COMP_LINE} __start_mctl; echo "${COMPREPLY[*]}" | grep .; }
    eventually completes
done
echo "== in a pod"
unshare --mount bash -c 'mount -t tmpfs tmpfs /var/run; mkdir -p $1; kubectl create token default > $1/token; cp $2 $1
    KUBECONFIG=/dev/null KUBERNETES_SERVICE_HOST=127.0.0.1 KUBERNETES_SERVICE_PORT=6443 $0 auth whoami -o jsonpath={..username}
' $MCTL /var/run/secrets/kubernetes.io/serviceaccount $D/data/pki/ca.crt
