# shellcheck shell=bash
up() { timeout 100 $M up $F --detach "$@" 2>&1; }
stop() { kill $(cat $D/state/martlet.pid) 2>/dev/null; until_true flock -n $D/state/martlet.pid true; }
up >/dev/null; kubectl create secret generic a --from-literal=b=c >/dev/null
echo "== other"; up --secure-port 7443 | grep -o 'secure-port is.*'
stop; keys=$D/data/pki/encryption.yaml; mv $keys $D/saved
echo "== lost"; up; ls $keys 2>/dev/null
echo "== restored"; cp $D/saved $keys; up >/dev/null; k get secret a -o jsonpath='{.data.b}'; echo
stop; rm -f $D/state/runtime.sock; mkdir -p $D/state/runtime.sock/in-the-way
echo "== no runtime"; timeout 5 $M up $F --detach 2>&1 | grep -c "Ready after"
stop; rm -r $D/state/runtime.sock $keys
echo "== given up"; $M secrets init $F | grep -c made; up | grep -c Ready
k get secrets | grep -o 'unable to transform key "/registry/secrets/default/a"'
k delete secret a; k get secrets
k create deployment d --image=martlet.local/none:1 >/dev/null
made() { kubectl get pods -o name | grep -q pod/d; }; until_true made && echo controllers work
