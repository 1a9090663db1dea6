# shellcheck shell=bash
cat > $D/reader.yaml <<'YAML'
apiVersion: v1
kind: Pod
metadata: {name: reader}
spec:
  restartPolicy: Never
  containers:
  - name: c
    stdin: true
    image: martlet.local/hello:1
    command: [sh, -c, 'while read x; do echo got $x;
      [ $x = end ] && busybox head -c 300000 /dev/zero && exit 0; done']
YAML
k apply -f $D/reader.yaml >/dev/null
k wait --for=condition=Ready pod/reader --timeout=120s >/dev/null
# Input from this pipe never ends, so that the session lasts however slow the answer is.
mkfifo $D/typed; exec 9<>$D/typed
for protocol in websocket spdy; do
    use_$protocol
    echo "== $protocol"
    echo $protocol >&9; kubectl attach -i reader <&9 >$D/$protocol 2>/dev/null & attached=$!
    until_true grep got $D/$protocol; { kill -KILL $attached; wait $attached; } 2>/dev/null
    cat $D/$protocol
    timeout 60 kubectl attach -i reader </dev/null 2>/dev/null; echo "status $?"
done
echo "== end"
echo end >&9; timeout 120 kubectl attach -i reader <&9 2>/dev/null | wc -c
echo "== log"; k logs reader | head -2
echo "== run"
use_websocket
echo hello | timeout 120 kubectl run once --rm -i --restart=Never --quiet \
    --image=martlet.local/hello:1 --command -- sh -c 'read x; echo got $x; exit 5' 2>/dev/null
echo "status $?"
