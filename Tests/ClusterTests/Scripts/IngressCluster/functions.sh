# shellcheck shell=bash
cat > $D/echo.py <<'END'
import asyncio, os, sys, websockets
async def echo(socket):
    async for message in socket: await socket.send(message)
async def serve():
    async with websockets.serve(echo, None, 8081): await asyncio.Future()
async def call(host, end, holds):
    while not os.path.exists(end):
        async with websockets.connect("ws://web.test/ws", host=host, port=80, open_timeout=60) as socket:
            while True:
                await socket.send("echo"); print(await socket.recv(), flush=True); await asyncio.sleep(0.1)
                if not holds or os.path.exists(end): break
asyncio.run(call(sys.argv[1], sys.argv[2], sys.argv[3:]) if sys.argv[1:] else serve())
END
cat > $D/pod.sh <<END
trap exit TERM
# libdispatch looks its threads up there, and ends the store where they are another PID namespace's.
/bin/busybox mount -t proc proc /proc || exit
/usr/bin/python3 $D/echo.py &
[[ \$IP = *:* ]] && host=[\$IP] || host=\$IP
$M store --data-dir $D/store-\$HOSTNAME --listen-client-urls "http://\$host:2379" &
for port in 8081 2379; do until (: </dev/tcp/\$IP/\$port) 2>/dev/null; do sleep 0.1; done; done
/bin/busybox httpd -f -p 8080 -h $D/www & wait
END
mkdir $D/www; echo hello > $D/www/index.html
apply() { kubectl apply -f - >/dev/null <<< "---
    $1"; }
deploy() {
    apply "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 2,
        selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {
            volumes: [{name: host, hostPath: {path: /}}], containers: [{name: web, image: martlet.local/hello:1,
                command: [/bin/busybox, chroot, /host, /bin/bash, $D/pod.sh],
                securityContext: {privileged: true},
                env: [{name: IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}],
                volumeMounts: [{name: host, mountPath: /host}],
                lifecycle: {preStop: {exec: {command: [/bin/busybox, sh, -c,
                    'until [ -e /host$D/released/\$HOSTNAME ]; do sleep 0.1; done']}}},
                readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1, timeoutSeconds: 30}}]}}}}"
    apply "{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [
        {name: http, port: 8080}, {name: ws, port: 8081},
        {name: grpc, port: 2379, appProtocol: kubernetes.io/h2c}]}}"
}
certify() {
    openssl req -x509 -newkey $2 -nodes -subj /CN=$1 -addext subjectAltName=DNS:web.test \
        -keyout $D/$1.key -out $D/$1.crt 2>/dev/null
    cat $D/$1.crt >> $D/trusted.crt
    kubectl create secret tls web --cert $D/$1.crt --key $D/$1.key --dry-run=client -o yaml |
        k apply -f - >/dev/null
}
# outside COMMAND: on another machine.
unshare -n sleep 1000 & outsider=$!
until_true eval '[ $(readlink /proc/$outsider/ns/net) != $(readlink /proc/self/ns/net) ]'
outside() { nsenter --net=/proc/$outsider/ns/net "$@"; }
ip link set up1 netns $outsider; ip addr add 2001:db8::1/64 dev up0 nodad
outside ip -batch - <<< $'link set up1 up\naddr add 192.0.2.2/24 dev up1\naddr add 2001:db8::2/64 dev up1 nodad'
get() { outside curl -sSf -m 60 --noproxy '*' --cacert $D/trusted.crt --connect-to ::$node: "$@"; }
call() { outside etcdctl --endpoints http://$node:$1 --dial-timeout 60s --command-timeout 60s put key value; }
haproxies() { pgrep -fc "haproxy.* $D/"; }
