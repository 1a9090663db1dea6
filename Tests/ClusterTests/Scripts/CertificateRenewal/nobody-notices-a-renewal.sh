# shellcheck shell=bash
echo "== up"; timeout 100 $M up $F --certificate-validity-seconds 24 --detach >/dev/null
# On a busy machine the command can outlive the certificate that it has read.
until_true $M up $F --detach --sample; echo "status $?"
k create configmap seen >/dev/null
kubectl get configmap seen --watch -o jsonpath='{.data.n}{"\n"}' >$D/watch 2>&1 &
kubectl exec deploy/hello -- sh -c 'while echo x; do sleep 1; done' >$D/stream 2>&1 &
until_true test -s $D/watch; until_true test -s $D/stream
node=$(k get nodes -o name | cut -d/ -f2)
echo "== refused"
n=0; last=
while [ $n -lt 3 ]; do
    now=$(grep client-certificate-data $KUBECONFIG)
    [ "$now" = "$last" ] && sleep 0.2 && continue
    last=$now; n=$((n + 1))
    k patch configmap seen -p "{\"data\":{\"n\":\"$n\"}}" | grep -v patched
    k get --raw /api/v1/nodes/$node/proxy/healthz | grep -vx ok
    k create namespace n$n | grep -v created
    until_true kubectl get -n n$n serviceaccount default || echo "no account in n$n"
done
echo "== watch"; until_true grep -qx 3 $D/watch; grep . $D/watch
lines=$(wc -l <$D/stream); goes_on() { [ $(wc -l <$D/stream) -gt $lines ]; }
echo "== stream"; until_true goes_on && sort -u $D/stream
echo "== log"
grep -iE "unauthorized|forbidden|failed to (reload|save|rotate serving) certificate" $D/state/martlet.log
echo "== renewed"; grep -c "certificate renewed.*apiserver.crt" $D/state/martlet.log
