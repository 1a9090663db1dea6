import TestSupport
import Testing

/// Whole clusters with IPv6: beside IPv4, and alone.
struct AddressFamilyTests {
    /// `pod NAME NODE` runs a web server with probes and a host port, behind a NodePort service of all families.
    /// `traces` prints what a cluster may leave on a machine.
    private static let functions = #"""
        pod() {
            k apply -f - >/dev/null <<YAML
        apiVersion: v1
        kind: Pod
        metadata: {name: $1, labels: {app: $1}}
        spec:
          nodeName: $2
          terminationGracePeriodSeconds: 0
          containers:
          - name: c
            image: martlet.local/hello:1
            command: [sh, -c, 'hostname > /www/index.html; exec httpd -f -v -p 8080 -h /www']
            ports: [{containerPort: 8080, hostPort: 8081}]
            readinessProbe: {httpGet: {port: 8080}, periodSeconds: 1, timeoutSeconds: 10}
        ---
        apiVersion: v1
        kind: Service
        metadata: {name: $1}
        spec:
          type: NodePort
          ipFamilyPolicy: PreferDualStack
          selector: {app: $1}
          ports: [{port: 80, targetPort: 8080}]
        YAML
        }
        field() { k get $1 -o jsonpath="{$2}"; }
        get() { curl -sfg -m 2 --noproxy '*' "$@"; }
        fetch() { timeout 20 kubectl exec $1 -- wget -qO- "http://$2"; }
        traces() {
            nft list ruleset; ip -br link | cut -d ' ' -f 1; ip -o address show scope global | awk '{ print $2, $4 }'
            ip route; ip -6 route | grep -v ^fe80; ip neighbour show nud permanent
            grep . /proc/sys/net/ipv6/conf/{all,up0}/{forwarding,accept_ra}
        }

        """#

    /// A client at 2001:db8:1::2 is the machine's router.
    private static let dualStack = #"""
        hostname first; unshare -n sleep infinity >/dev/null 2>&1 & client=$!
        is_apart() { [ $(readlink /proc/$client/ns/net) != $(readlink /proc/$$/ns/net) ]; }; until_true is_apart
        outside() { nsenter -t $client -n "$@"; }
        ip link set up1 netns $client; outside ip link set up1 up
        outside ip address add 2001:db8:1::2/64 dev up1 nodad; outside ip address add 192.0.2.2/24 dev up1
        ip address add 2001:db8:1::1/64 dev up0 nodad; ip route add default via 2001:db8:1::2
        traces > $D/before
        $M up $F --detach --sample > $D/up 2>&1 || { cat $D/up; exit; }
        k delete deploy hello --now >/dev/null; pod web first; k wait --for=condition=Ready pod/web --timeout=120s
        echo "== addresses"
        field node/first .spec.podCIDRs; echo; field pod/web '.status.hostIPs[*].ip'; echo
        field service/web .spec.ipFamilies; echo; field service/hello .spec.ipFamilies; echo
        cat /proc/sys/net/ipv6/conf/up0/accept_ra
        echo "== from the node"
        read -r _ pod < <(field pod/web '.status.podIPs[*].ip')
        read -r four six < <(field service/web '.spec.clusterIPs[*]')
        for target in [$pod]:8080 $four [$six]; do eventually get $target; done
        echo "== from outside"
        for port in $(field service/web '.spec.ports[0].nodePort') 8081; do
            for host in 192.0.2.1 [2001:db8:1::1]; do eventually outside curl -sfg -m 2 --noproxy '*' $host:$port; done
        done
        outside curl -sg -m 20 --noproxy '*' --cacert $D/data/pki/ca.crt https://[2001:db8:1::1]:6443/livez; echo
        echo "== from a pod"
        eventually fetch web [$six]
        resolves() { k exec web -- nslookup -type=AAAA web.default.svc.cluster.local | grep -q " $six$"; }
        until_true resolves && echo resolved
        outside busybox httpd -f -p 80 -h $D >/dev/null 2>&1 & echo world > $D/index.html
        eventually fetch web [2001:db8:1::2]
        echo "== repaired"
        ip link delete $(ip -br link show type bridge | cut -d ' ' -f 1); eventually get [$pod]:8080
        echo "== the families stay"
        $M stop $F >/dev/null; ip route delete default via 2001:db8:1::2
        $M up $F --detach >/dev/null; eventually get [$six]
        ip route add default via 2001:db8:1::2
        echo "== reset"
        $M reset $F >/dev/null; traces | diff $D/before -
        """#

    @Test(.isolatedMachine) func aMachineWithBothFamiliesGetsADualStackCluster() throws {
        KubectlScript.compare(
            try IsolatedMachine.run(Self.functions + Self.dualStack),
            [
                "addresses": """
                ["10.244.0.0/24","fd00:10:244::/64"]
                192.0.2.1 2001:db8:1::1
                ["IPv4","IPv6"]
                ["IPv4"]
                2
                """,
                "from the node": "web\nweb\nweb", "from outside": "web\nweb\nweb\nweb\nok",
                "from a pod": "web\nresolved\nworld", "repaired": "web", "the families stay": "web", "reset": "",
            ]
        )
    }

    private static let alone = #"""
        ip address flush dev up0 scope global; ip address add 2001:db8:1::1/64 dev up0 nodad
        ip route add default via 2001:db8:1::2
        traces > $D/before
        $M up $F --nodes 2 --network-backend vxlan --sample > $D/up 2>&1 || { cat $D/up; exit; }
        k delete deploy hello --now >/dev/null; pod one node-1; pod two node-2
        k wait --for=condition=Ready pod/one pod/two --timeout=120s
        echo "== addresses"
        field nodes '.items[*].status.addresses[0].address'; echo; field nodes '.items[*].spec.podCIDRs'; echo
        field service/kubernetes .spec.clusterIPs; echo; field endpointslice/kubernetes .addressType; echo
        k exec two -- cat /etc/resolv.conf /sys/class/net/eth0/mtu | grep -E '^(nameserver|[0-9])'
        echo "== pods"
        eventually fetch one [$(field pod/two .status.podIP)]:8080
        k logs two | grep -qF "[$(field pod/one .status.podIP)]" && echo "not masqueraded"
        echo "== services"
        eventually fetch one two.default; eventually fetch two one; eventually fetch two two.default
        echo "== ports"
        for host in b c; do eventually get [fd00:172:30::$host]:$(field service/two '.spec.ports[0].nodePort'); done
        eventually get [fd00:172:30::c]:8081
        echo "== through the API server"
        eventually k get --raw /api/v1/namespaces/default/services/two/proxy/
        kubectl port-forward pod/two 8000:8080 >/dev/null 2>&1 & eventually get localhost:8000; kill $!
        echo "== policy"
        k create -f - >/dev/null <<'YAML'
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: only-one}
        spec: {podSelector: {matchLabels: {app: two}}, ingress: [{from: [{podSelector: {matchLabels: {app: one}}}]}]}
        YAML
        is_closed() { ! get [fd00:172:30::c]:8081; }; until_true is_closed && eventually fetch one two
        echo "== reset"
        $M reset $F >/dev/null; traces | diff $D/before -
        """#

    @Test(.isolatedMachine, .long) func twoNodesNeedNoIPv4() throws {
        KubectlScript.compare(
            try IsolatedMachine.run(Self.functions + Self.alone),
            [
                "addresses": """
                fd00:172:30::b fd00:172:30::c
                ["fd00:10:244::/64"] ["fd00:10:244:1::/64"]
                ["fd00:10:96::1"]
                IPv6
                nameserver fd00:10:96::a
                1430
                """,
                "pods": "two\nnot masqueraded", "services": "two\none\ntwo", "ports": "two\ntwo\ntwo",
                "through the API server": "two\ntwo", "policy": "two", "reset": "",
            ]
        )
    }
}
