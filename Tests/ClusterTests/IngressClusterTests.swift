import TestSupport
import Testing

/// Ingresses and Gateways in running clusters, with real clients. Their fields are tried in `Tests/IngressTests`.
struct IngressClusterTests {
    /// The pods of `web` serve HTTP, WebSocket and gRPC (a store of their own), by this machine's programs.
    private static let functions = #"""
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

        """#

    private static let gatewayFunctions = #"""
        # The least that stands for the CRDs of the Gateway API.
        define() {
            apply "{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition,
                metadata: {name: $2.gateway.networking.k8s.io, annotations: {api-approved.kubernetes.io: unapproved}},
                spec: {group: gateway.networking.k8s.io, scope: $3, names: {kind: $1, plural: $2}, versions: [
                    {name: v1, served: true, storage: true, subresources: {status: {}},
                        schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}"
        }
        object() {
            until_true apply "{apiVersion: gateway.networking.k8s.io/v1, kind: $1, metadata: {name: web}, spec: {$2}}"
        }

        """#

    /// A pod's preStop hook waits until HAProxy has no connection to it, as a sleep of some seconds would on most days.
    private static let script = #"""
        mkdir $D/released; deploy
        echo "== idle"; haproxies; k get ingressclass -o name
        echo "== served"
        certify first rsa:2048
        k create ingress web --rule 'web.test/*=web:http,tls=web' --rule web.test/ws=web:ws \
            --rule '/etcdserverpb.KV*=web:grpc' >/dev/null
        k rollout status deploy/web --timeout 140s >/dev/null
        eventually get http://web.test; eventually call 80
        for version in 1.1 2; do eventually get --http$version -w '%{http_version}\n' https://web.test; done
        node=[2001:db8::1] get http://web.test
        grep -c -m 1 'martlet.*-ingress$' /proc/$(cat $D/state/ingress/haproxy.pid)/cgroup
        echo "== status"; eventually eval "k get ingress web -o jsonpath='{..ip}' | grep -ow $address"
        echo "== problem"
        k create ingress bad --rule 'bad.test/*=web:http,tls=gone' >/dev/null
        eventually eval "k get events --field-selector involvedObject.name=bad -o jsonpath='{..message}' | grep ."
        echo "== gateway"
        define GatewayClass gatewayclasses Cluster; define Gateway gateways Namespaced
        define GRPCRoute grpcroutes Namespaced
        object GatewayClass 'controllerName: martlet.io/ingress'
        object Gateway 'gatewayClassName: web, listeners: [{name: grpc, port: 8000, protocol: HTTP}]'
        object GRPCRoute 'parentRefs: [{name: web}], rules: [{backendRefs: [{name: web, port: 2379}]}]'
        k wait gateway/web --for condition=Programmed --timeout 140s >/dev/null; eventually call 8000
        eventually eval "k get grpcroute web -o jsonpath='{..reason}' | grep ."

        echo "== under load"
        openssl ecparam -name prime256v1 > $D/curve
        repeat() {
            local name=$1; shift
            until [ -e $D/end ]; do "$@" || echo failed; sleep 0.05; done > $D/load.$name 2>&1
        }
        repeat 1 get 'http://web.test/?[1-10]' & clients=$!
        repeat 2 get --http2 'https://web.test/?[1-10]' & clients+=" $!"
        repeat grpc call 8000 & clients+=" $!"
        repeat ws outside /usr/bin/python3 $D/echo.py $address $D/end & clients+=" $!"
        ask="import socket; s = socket.socket(socket.AF_UNIX); s.connect('$D/state/ingress/master.sock')"
        ask+="; s.sendall(b'@1 show stat; quit\n'); print(s.makefile().read())"
        is_drained() {
            /usr/bin/python3 -c "$ask" > $D/servers && grep -q FRONTEND $D/servers &&
                ! grep -F "$1" $D/servers | awk -F , '$5 > 0 || $18 != "MAINT"' | grep -q .
        }
        old=$(k get pods -o jsonpath='{range .items[*]}{.metadata.name} {.status.podIP}{"\n"}{end}')
        k rollout restart deploy/web >/dev/null; k rollout status deploy/web --timeout 140s >/dev/null
        while read -r name ip; do
            until_true is_drained ",$([[ $ip = *:* ]] && echo "[$ip]" || echo $ip):" || echo "$name is still used"
            touch $D/released/$name; k wait --for delete pod/$name --timeout 140s >/dev/null
        done <<< "$old"
        # One connection outlives a reload, and Martlet.
        outside /usr/bin/python3 $D/echo.py $address $D/end hold > $D/load.held 2>&1 & clients+=" $!"
        until_true grep echo $D/load.held
        master=$(cat $D/state/ingress/haproxy.pid)
        kill -9 $(cat $D/state/martlet.pid); until_true timeout 100 $M up $F $flags --detach
        certify second ec:$D/curve
        until_true eval 'get -v https://web.test 2>&1 | grep CN=second' || echo "the old certificate"
        touch $D/end; wait $clients
        for name in 1 2 grpc ws held; do sort -u $D/load.$name; done
        [ $master = $(cat $D/state/ingress/haproxy.pid) ] || echo "another master"

        echo "== repaired"; kill -9 $master; until_true eval '[ $master != $(cat $D/state/ingress/haproxy.pid) ]'
        eventually get http://web.test
        echo "== unused"
        k delete ingress --all >/dev/null; k delete crd gateways.gateway.networking.k8s.io >/dev/null
        until_true eval '! haproxies'; haproxies
        echo "== reset"
        k create ingress web --default-backend web:http >/dev/null; eventually get http://any.test
        groups=$(grep -o 'martlet.*-ingress$' /proc/$(cat $D/state/ingress/haproxy.pid)/cgroup | head -n 1)
        $M reset $F | tail -n 1; haproxies; ss -Hltn; find /sys/fs/cgroup -maxdepth 2 -name "$groups"
        """#

    private func serve(at address: String, flags: String) throws {
        let start = """
            address=\(address); node=\(address.contains(":") ? "[\(address)]" : address); flags='\(flags)'
            [ $node = $address ] || ip route add default via 2001:db8::2
            timeout 100 $M up $F $flags --detach --sample > $D/up 2>&1 || { cat $D/up; exit; }
            k delete deploy/hello --now >/dev/null; k delete pods --all --now >/dev/null

            """
        KubectlScript.compare(
            try IsolatedMachine.run(Self.functions + Self.gatewayFunctions + start + Self.script),
            [
                "idle": "0\ningressclass.networking.k8s.io/martlet",
                "served": "hello\nOK\nhello\n1.1\nhello\n2\nhello\n1", "status": address,
                "problem": "spec.tls[0].secretName: the Secret default/gone does not exist",
                "gateway": "OK\nAccepted ResolvedRefs", "under load": "hello\nhello\nOK\necho\necho",
                "repaired": "hello", "unused": "0", "reset": "hello\nNothing of the cluster is left.\n0",
            ]
        )
    }

    @Test(
        .isolatedMachine,
        .needs("/usr/bin/etcdctl", "/usr/bin/openssl", "/usr/sbin/haproxy", "/usr/lib/python3/dist-packages/websockets")
    ) func noRequestFailsInARollingUpdateAReloadOrARestart() throws {
        try self.serve(at: "192.0.2.1", flags: "--node-ip 192.0.2.1")
    }

    @Test(
        .isolatedMachine,
        .needs(
            "/usr/bin/etcdctl",
            "/usr/bin/openssl",
            "/usr/sbin/haproxy",
            "/usr/lib/python3/dist-packages/websockets"
        ),
        .long
    ) func theSameHoldsWithIPv6Alone() throws {
        let flags = "--node-ip 2001:db8::1 --pod-cidr fd00:1::/56 --service-cidr fd00:2::/112"
        try self.serve(at: "2001:db8::1", flags: flags)
    }

    @Test(.isolatedMachine, .needs("/usr/sbin/haproxy"))
    func hostsOutliveARestartAndOnlyChosenNodesGetTheKeys() throws {
        let output = try IsolatedMachine.run(
            #"""
            echo "== unsafe label"
            $M up $F --ingress-node-selector kubernetes.io/hostname=a 2>&1 | grep -o 'may set.*itself,'
            label=node-role.kubernetes.io/ingress
            up() { timeout 100 $M up $F --node-ip 192.0.2.1 --ingress-node-selector $label --detach > $D/up 2>&1; }
            up || { cat $D/up; exit; }
            node=$(k get nodes -o jsonpath='{.items[0].metadata.name}')
            can() { k auth can-i -n kube-system "$@" | cut -d ' ' -f 1; }
            reads() { can get secrets/martlet-ingress --as system:node:$node --as-group system:nodes; }
            claims() { k -n kube-system get configmap martlet-ingress-hosts -o jsonpath='{.data.claims}'; }
            for name in thief owner; do
                k create namespace $name; k -n $name create ingress web --rule "$name.test/*=web:80"
                until_true eval "claims | grep $name"
            done >/dev/null
            echo "== not chosen"; reads; pgrep -fc "haproxy.* $D/"
            echo "== chosen"; k label node $node $label= >/dev/null
            eventually eval "curl -si --noproxy '*' -H 'Host: owner.test' 192.0.2.1 | grep -om 1 503"
            reads; eventually eval "k -n owner get ingress web -o jsonpath='{..ip}' | grep -o 192.0.2.1"
            echo "== restarted"
            kill -9 $(cat $D/state/martlet.pid); until_true up
            k -n thief patch ingress web --type json \
                -p '[{"op": "replace", "path": "/spec/rules/0/host", "value": "owner.test"}]' >/dev/null
            eventually eval "k -n thief get events | grep -om 1 'belongs to the namespace owner'"
            claims
            echo "== controller"
            for request in 'list secrets' 'create secrets' 'update secrets/other' 'create pods' 'update ingresses'; do
                can $request --as system:martlet:ingress-controller
            done
            echo "== dismissed"; k label node $node $label- >/dev/null
            until_true test ! -e $D/state/ingress; pgrep -fc "haproxy.* $D/"; reads
            """#
        )
        KubectlScript.compare(
            output,
            [
                "unsafe label": "may set the label kubernetes.io/hostname on itself,", "not chosen": "no\n0",
                "chosen": "503\nyes\n192.0.2.1", "restarted": "belongs to the namespace owner\nowner.test owner",
                "controller": "yes\nno\nno\nno\nno", "dismissed": "0\nno",
            ]
        )
    }

    @Test(
        .isolatedMachine,
        .needs(
            "/usr/bin/etcdctl",
            "/usr/bin/openssl",
            "/usr/sbin/haproxy",
            "/usr/lib/python3/dist-packages/websockets"
        ),
        .long
    ) func workersServeAndReadOnlyTheTable() throws {
        let output = try IsolatedMachine.run(
            #"""
            $M up $F --nodes 2 --sample > $D/up 2>&1 || { cat $D/up; exit; }
            k create ingress hello --default-backend hello:80 >/dev/null
            echo "== served"
            for node in 11 12; do eventually curl -sf -o /dev/null -w '%{http_code}\n' 172.30.0.$node; done
            echo "== status"; eventually eval "k get ingress hello -o jsonpath='{..ip}' | grep ' '"
            echo "== leader"; k -n kube-system get lease martlet-ingress -o jsonpath='{.spec.holderIdentity}'; echo
            echo "== rights"
            for request in {watch,update}' secrets/martlet-ingress' 'list secrets' 'get secrets/other'; do
                k auth can-i $request -n kube-system --as system:node:node-2 --as-group system:nodes | cut -d ' ' -f 1
            done
            """#
        )
        KubectlScript.compare(
            output,
            [
                "served": "200\n200", "status": "172.30.0.11 172.30.0.12", "leader": "node-1",
                "rights": "yes\nno\nno\nno",
            ]
        )
    }
}
