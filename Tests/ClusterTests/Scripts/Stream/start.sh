# shellcheck shell=bash
# shellcheck disable=SC2218 # The prelude defines the first `k`.
timeout 100 $M up $F --detach --sample >/dev/null
k run pod --image=martlet.local/hello:1 --command -- sh -c 'while true; do sleep 1; done' >/dev/null
k wait --for=condition=Ready pod/pod --timeout=120s >/dev/null
k exec pod -- sh -c 'for t in tar sha256sum stty tty wc nc; do ln -s busybox /bin/$t; done'
# On a busy machine kubectl may notice that its connection was closed, and logs that.
k() { timeout 150 kubectl "$@" 2>&1 | sed '/websocket: close sent/d'; return ${PIPESTATUS[0]}; }
listens() { k exec $1 -- busybox netstat -ltn | grep :8080; }
use_spdy() { export KUBECTL_REMOTE_COMMAND_WEBSOCKETS=false KUBECTL_PORT_FORWARD_WEBSOCKETS=false; }
use_websocket() { unset KUBECTL_REMOTE_COMMAND_WEBSOCKETS KUBECTL_PORT_FORWARD_WEBSOCKETS; }
