# shellcheck shell=bash
head -c $size_bytes /dev/urandom > $D/big; sum=$(sha256sum < $D/big)
for protocol in websocket spdy; do
    use_$protocol
    echo "== $protocol"
    timeout 120 kubectl exec -v=8 pod -- true 2>&1 | grep -oE 'Upgrade: [a-zA-Z0-9/.]+$' | tail -1
    k exec pod -- sh -c 'echo out; exit 7'; echo "status $?"
    echo typed | k exec -i pod -- cat
    { timeout 60 kubectl exec pod -- sh -c 'echo err >&2' >/dev/null; } 2>&1
    [ "$(timeout 60 kubectl exec -i pod -- cat < $D/big | sha256sum)" = "$sum" ] && echo same
    [ "$(timeout 60 kubectl exec -i pod -- sha256sum < $D/big)" = "$sum" ] && echo same
    k cp $D/big pod:/tmp/big-$protocol && k cp pod:/tmp/big-$protocol $D/back >/dev/null
    cmp $D/big $D/back && echo same
    script -qec "stty cols 100 rows 40
        kubectl exec -it pod -- sh -c 'until sleep 0.5; stty size 2>&1 | busybox grep -q 40; do :; done
        tty; stty size; echo \$TERM; exit 3'" /dev/null         </dev/null | tr -d '\r' | sed 's/^^@//'
done
use_websocket
echo "== refused"
k exec pod -c nope -- true; k exec nopod -- true
k exec pod -- /nope | grep -o 'exec: "/nope": .*'
echo "== proxy"
node=$(kubectl get nodes -o jsonpath='{.items[0].metadata.name}')
k get --raw /api/v1/nodes/$node/proxy/healthz; echo
path=/api/v1/namespaces/default
name=$(kubectl get pods -l app=hello -o jsonpath='{.items[0].metadata.name}')
[ "$(k get --raw $path/pods/$name:8080/proxy/)" = $name ] && echo pod
k get --raw $path/services/http:hello:80/proxy/ | grep -o '^hello'
k get --raw $path/services/hello:81/proxy/
