import Core
import Foundation
import KubernetesAPI
import KubernetesClient
import TestSupport
import Testing

@testable import Proxy

/// The rules in a real kernel: network namespaces as pods behind a bridge, real servers, real connections.
struct NftKernelTests {
    private static let needsTools = ConditionTrait.needs("/usr/sbin/nft", "/usr/sbin/conntrack", "/usr/bin/python3")

    /// The addresses of the test's network in one family.
    private struct Network {
        let family: IPFamily

        func pod(_ number: Int) -> IPAddress { self.address("10.244.0.", "fd00:244::", number) }
        func service(_ number: Int) -> IPAddress { self.address("10.96.0.", "fd00:96::", number) }
        /// The node has 1, the machine outside 2.
        func outer(_ number: Int) -> IPAddress { self.address("192.0.2.", "2001:db8::", number) }
        var balancer: IPAddress { self.address("198.51.100.", "2001:db8:1::", 7) }
        var length: Int { self.family == .ipv4 ? 24 : 64 }

        private func address(_ four: String, _ six: String, _ number: Int) -> IPAddress {
            .of("\(self.family == .ipv4 ? four : six)\(number)")
        }
    }

    /// The commands that bring the kernel up to date, in the order of `KernelTable`.
    private static func sync(_ maps: inout ServiceMaps, from known: inout NftTable?) -> String {
        let batch = maps.takeChanges(isWhole: known == nil)
        let staged = maps.table.keepingLeftovers(of: known ?? maps.table)
        defer { known = maps.table }
        return """
            nft -f - <<'RULES' || exit 1
            \(known.map { staged.updateScript(from: $0) ?? "" } ?? maps.table.replacementScript())
            RULES
            submit \(Data(batch.messages(for: maps.table, flushing: [])).base64EncodedString()) || exit 1
            nft -f - <<'RULES' || exit 1
            \(maps.table.updateScript(from: staged) ?? "")
            RULES
            """
    }

    @Test(
        .isolatedRoot,
        needsTools,
        arguments: IPFamily.allCases,
        [true, false]
    )
    func connectionsReachTheEndpoints(family: IPFamily, isBridgeFiltered: Bool) throws {
        var rules = ServiceRules.dualStack()
        rules.unfilteredFamilies = isBridgeFiltered ? [] : [family]
        let net = Network(family: family)
        var maps = ServiceMaps(rules)
        var known = NftTable?.none
        var web = ServicePort("web", at: net.service(7), to: [net.pod(2), net.pod(3)])
        web.nodePort = 30080
        web.externalAddresses = [net.balancer]
        var udp = web
        udp.transport = .udp
        udp.port = 53
        var sctp = web
        sctp.transport = .sctp
        maps.update(web.owner, ports: [web, udp, sctp])
        maps.set(ServicePort("empty", at: net.service(8), to: []))
        let first = Self.sync(&maps, from: &known)
        web.endpoints.removeFirst()
        maps.set(web)
        let second = Self.sync(&maps, from: &known)
        maps.update(web.owner, ports: [])
        let cluster = net.service(7)
        let node = net.outer(1)
        let output = try Self.run(
            """
            \(Self.setUp(net, isBridgeFiltered: isBridgeFiltered))
            \(first)
            probe host \(cluster) 80; probe host \(node) 30080; probe p2 \(cluster) 80; probe p2 \(node) 30080
            probe out \(node) 30080; probe out \(net.balancer) 80
            probe p2 \(cluster) 53 udp; probe out \(node) 30080 udp
            python3 $work/sctp.py \(cluster) 80
            probe host \(family == .ipv4 ? "127.0.0.1" : "::1") 30080
            probe host \(net.service(8)) 80; probe host \(cluster) 81; probe p2 \(net.service(8)) 80
            \(second)
            probe host \(cluster) 80
            \(Self.sync(&maps, from: &known))
            nft list table inet martlet | grep -c -e 30080 -e 8080 -e '\(net.pod(3))'
            """
        )
        let expected =
            Array(repeating: "p2 p3", count: 9) + [family == .ipv4 ? "p2 p3" : "refused"]
            + ["refused", "refused", "refused", "p3", "0"]
        #expect(output.split(separator: "\n").map(String.init) == expected)
    }

    @Test(.isolatedRoot, needsTools, arguments: IPFamily.allCases)
    func clientsKeepToEndpointsAndPoliciesAreForThoseOutside(family: IPFamily) throws {
        let net = Network(family: family)
        var maps = ServiceMaps(.dualStack())
        var known = NftTable?.none
        var kept = ServicePort("kept", at: net.service(7), to: [net.pod(3)])
        kept.affinitySeconds = 600
        kept.nodePort = 30080
        var far = ServicePort("far", at: net.service(9), to: [net.pod(2)])
        far.endpoints[0].isLocal = false
        far.nodePort = 30081
        far.isInternalTrafficLocal = true
        far.isExternalTrafficLocal = true
        var mixed = ServicePort("mixed", at: net.service(11), to: [net.pod(2), net.pod(3)])
        mixed.endpoints[0].isLocal = false
        mixed.nodePort = 30082
        mixed.isExternalTrafficLocal = true
        var guarded = ServicePort("guarded", at: net.service(10), to: [net.pod(3)])
        guarded.externalAddresses = [net.balancer]
        guarded.guardedAddresses = [net.balancer]
        guarded.sourceRanges = maps.rules.podRanges.filter { $0.family == family }
        maps.set(kept, far, mixed, guarded)
        let first = Self.sync(&maps, from: &known)
        kept.endpoints.append(.init(address: net.pod(2), port: 8080))
        maps.set(kept)
        let node = net.outer(1)
        let output = try Self.run(
            """
            \(Self.setUp(net, isBridgeFiltered: true))
            \(first)
            probe p2 \(net.service(7)) 80
            \(Self.sync(&maps, from: &known))
            probe p2 \(net.service(7)) 80; probe p2 \(node) 30080
            probe host \(node) 30081; probe p3 \(node) 30081
            probe out \(node) 30082; probe host \(node) 30082; probe p2 \(net.balancer) 80
            ip netns exec out python3 $work/probe.py \(node) 30082 source
            export CLIENT_TIMEOUT=0.3
            probe out \(node) 30081; probe host \(net.service(9)) 80; probe out \(net.balancer) 80
            """
        )
        let expected = ["p3", "p3", "p3", "p2", "p2", "p3", "p2 p3", "p3", "\(net.outer(2))", "lost", "lost", "lost"]
        #expect(output.split(separator: "\n").map(String.init) == expected)
    }

    @Test(.isolatedRoot, needsTools, arguments: IPFamily.allCases)
    func nodePortsAreOpenOnlyAtTheChosenAddresses(family: IPFamily) throws {
        let net = Network(family: family)
        var rules = ServiceRules.dualStack()
        rules.nodePortRanges = [try #require(CIDR(address: net.outer(1), prefixLength: net.length))]
        var maps = ServiceMaps(rules)
        var known = NftTable?.none
        var web = ServicePort("web", at: net.service(7), to: [net.pod(3)])
        web.nodePort = 30080
        maps.set(web)
        let output = try Self.run(
            """
            \(Self.setUp(net, isBridgeFiltered: true))
            \(Self.sync(&maps, from: &known))
            probe out \(net.outer(1)) 30080; probe out \(net.pod(1)) 30080
            """
        )
        #expect(output == "p3\nrefused\n")
    }

    /// The first probe shows that the kernel alone would let the neighbour through.
    @Test(.isolatedRoot, needsTools)
    func aNeighbourDoesNotReachTheNodesLoopback() throws {
        let net = Network(family: .ipv4)
        var maps = ServiceMaps(.dualStack())
        var known = NftTable?.none
        maps.set(ServicePort("web", at: net.service(7), to: [net.pod(3)]))
        let output = try Self.run(
            """
            \(Self.setUp(net, isBridgeFiltered: true))
            python3 $work/serve.py host >/dev/null
            ip netns exec out sysctl -qw net.ipv4.conf.all.route_localnet=1
            ip -n out route add 127.0.0.0/8 via \(net.outer(1))
            probe out 127.0.0.1 8080
            \(Self.sync(&maps, from: &known))
            probe host 127.0.0.1 8080
            export CLIENT_TIMEOUT=0.3
            probe out 127.0.0.1 8080
            """
        )
        #expect(output == "host\nhost\nlost\n")
    }

    /// The machine outside is a second node. One pod admits the ingress; the other nobody, and then its node's address.
    @Test(.isolatedRoot, needsTools, arguments: IPFamily.allCases)
    func policiesTellTheIngressFromItsNode(family: IPFamily) throws {
        let net = Network(family: family)
        var inputs = PolicyInputs()
        let system = "metadata: {name: kube-system}"
        inputs.update(from: nil, to: try PolicyCase.object(system) as CoreV1.Namespace)
        for number in 1...2 {
            let node = """
                metadata: {name: n\(number)}
                status: {addresses: [{type: InternalIP, address: '\(net.outer(number))'}]}
                """
            let pod = """
                metadata: {namespace: x, name: p\(number + 1), labels: {app: p\(number + 1)}}
                spec: {nodeName: n1}
                status: {podIP: '\(net.pod(number + 1))'}
                """
            inputs.update(from: nil, to: try PolicyCase.object(node) as CoreV1.Node)
            inputs.update(from: nil, to: try PolicyCase.object(pod) as CoreV1.Pod)
        }
        func admit(_ peer: String, to pod: String) throws {
            let policy = """
                metadata: {namespace: x, name: \(pod)}
                spec: {podSelector: {matchLabels: {app: \(pod)}}, policyTypes: [Ingress], ingress: [{from: [\(peer)]}]}
                """
            inputs.update(from: nil, to: try PolicyCase.object(policy) as NetworkingV1.NetworkPolicy)
        }
        func load(on node: String, pods: IPAddress) -> String {
            let ranges = [pods, net.pod(0)].compactMap { CIDR(address: $0, prefixLength: net.length) }
            var compiler = PolicyCompiler(
                tableName: "martlet-policy",
                nodeName: node,
                nodePodRanges: [ranges[0]],
                bridge: "br0"
            )
            compiler.ingress = IngressPeer(podRanges: [ranges[1]], account: (user: 0, group: 77))
            return "nft -f - <<'RULES' || exit 1\n\(compiler.table(for: inputs).replacementScript())\nRULES"
        }
        try admit("{namespaceSelector: {}, podSelector: {matchLabels: {k8s-app: martlet-ingress}}}", to: "p2")
        try admit("{podSelector: {matchLabels: {app: none}}}", to: "p3")
        let first = load(on: "n1", pods: net.pod(0))
        try admit("{ipBlock: {cidr: '\(net.outer(1))/\(family.bits)'}}", to: "p3")
        let output = try Self.run(
            """
            \(Self.setUp(net, isBridgeFiltered: true))
            \(first)
            ip netns exec out \(load(on: "n2", pods: net.service(0)))
            ip netns exec out sysctl -qw net.ipv4.ip_default_ttl=255 net.ipv6.conf.eth0.hop_limit=255
            proxy="setpriv --regid 77 --clear-groups python3 $work/probe.py"
            $proxy \(net.pod(2)) 8080; ip netns exec out $proxy \(net.pod(2)) 8080; probe host \(net.pod(3)) 8080
            (
                export CLIENT_TIMEOUT=0.3
                $proxy \(net.pod(3)) 8080; ip netns exec out $proxy \(net.pod(3)) 8080; probe out \(net.pod(2)) 8080
            )
            \(load(on: "n1", pods: net.pod(0)))
            $proxy \(net.pod(3)) 8080
            """
        )
        #expect(output == "p2\np2\np3\nlost\nlost\nlost\np3\n")
    }

    /// Two pods behind a bridge, and a machine outside.
    private static func setUp(_ net: Network, isBridgeFiltered: Bool) -> String {
        """
        set -u
        export PATH=/usr/bin:$PATH:/usr/sbin:/sbin
        mkdir -p /run/netns && mount -t tmpfs tmpfs /run/netns
        work=$(mktemp -d); trap 'rm -r $work' EXIT
        \(Self.programs)
        space() { ip netns add $1; ip netns exec $1 sysctl -qw net.ipv6.conf.default.accept_dad=0; }
        sysctl -qw net.ipv6.conf.default.accept_dad=0 net.ipv6.conf.all.forwarding=1 net.ipv4.ip_forward=1 \\
            net.ipv4.conf.all.route_localnet=1 net.bridge.bridge-nf-call-ip{,6}tables=\(isBridgeFiltered ? 1 : 0)
        ip link set lo up
        ip link add br0 type bridge mcast_snooping 0; ip link set br0 address 02:00:00:00:00:01 up
        ip addr add \(net.pod(1))/\(net.length) dev br0
        space out
        ip link add up0 type veth peer name eth0 netns out
        ip addr add \(net.outer(1))/\(net.length) dev up0 && ip link set up0 up
        ip -n out addr add \(net.outer(2))/\(net.length) dev eth0 && ip -n out link set eth0 up
        ip route add default via \(net.outer(2)); ip -n out route add \(net.balancer) via \(net.outer(1))
        ip -n out route add \(net.pod(0))/\(net.length) via \(net.outer(1))
        for address in \(net.pod(2)) \(net.pod(3)); do
            i=${address: -1}; space p$i
            ip link add v$i type veth peer name eth0 netns p$i
            ip link set v$i master br0 up
            bridge link set dev v$i hairpin on
            ip -n p$i addr add $address/\(net.length) dev eth0
            ip -n p$i link set eth0 up; ip -n p$i link set lo up
            ip -n p$i route add default via \(net.pod(1))
            ip netns exec p$i python3 $work/serve.py p$i >/dev/null
        done
        """
    }

    /// Each pod's server answers with its name and the client's address; `probe` prints who answered 32 connections.
    private static let programs = """
        cat > $work/serve.py <<'PYTHON'
        import os, select, socket, sys
        tcp, udp = socket.socket(socket.AF_INET6), socket.socket(socket.AF_INET6, socket.SOCK_DGRAM)
        tcp.bind(("::", 8080)); udp.bind(("::", 8080)); tcp.listen(64)
        if os.fork(): sys.exit()
        def answer(peer): return f"{sys.argv[1]} {peer[0].removeprefix('::ffff:')}".encode()
        while True:
            if udp in select.select([tcp, udp], [], [])[0]:
                peer = udp.recvfrom(9)[1]; udp.sendto(answer(peer), peer)
            else:
                client, peer = tcp.accept(); client.send(answer(peer)); client.close()
        PYTHON
        cat > $work/probe.py <<'PYTHON'
        import os, socket, sys
        host, port, mode = (sys.argv[1:] + [""])[:3]
        seen, sockets = set(), []
        while len(sockets) < 32 and not seen & {"lost", "refused"}:
            kind = socket.SOCK_DGRAM if mode == "udp" else socket.SOCK_STREAM
            client = socket.socket(socket.AF_INET6 if ":" in host else socket.AF_INET, kind)
            sockets.append(client); client.settimeout(float(os.environ.get("CLIENT_TIMEOUT", 20)))
            try:
                client.connect((host, int(port)))
                if mode == "udp": client.send(b"?")
                seen.add(client.recv(99).decode().split()[mode == "source"])
            except ConnectionRefusedError: seen.add("refused")
            except TimeoutError: seen.add("lost")
        print(*sorted(seen))
        PYTHON
        cat > $work/sctp.py <<'PYTHON'
        # Few kernels have sockets for SCTP: INIT chunks go out raw, and conntrack tells where they went.
        import re, socket, struct, subprocess, sys
        host, port = sys.argv[1:]
        raw = socket.socket(socket.AF_INET6 if ":" in host else socket.AF_INET, socket.SOCK_RAW, 132)
        for source in range(40000, 40032):
            raw.sendto(struct.pack("!HHIIBBHIIHHI", source, int(port), 0, 0, 1, 0, 20, 1, 1500, 1, 1, 1), (host, 0))
        flows = subprocess.run(["conntrack", "-L", "-p", "sctp"], capture_output=True, text=True).stdout
        pods = re.findall("([0-9]) dst=[^ ]* sport=8080", flows)
        print(*sorted({f"p{pod}" for pod in pods}))
        PYTHON
        probe() { $([ $1 = host ] || echo ip netns exec $1) python3 $work/probe.py "${@:2}"; }
        submit() {
            python3 -c 'import base64, select, socket, sys
        netfilter = socket.socket(socket.AF_NETLINK, socket.SOCK_RAW, 12)
        netfilter.send(base64.b64decode(sys.argv[1]))
        sys.exit(len(select.select([netfilter], [], [], 0)[0]))' $1
        }
        """

    /// Runs a script in network, mount and process namespaces of its own, which take all it makes with them.
    static func run(_ script: String) throws -> String {
        let arguments = ["-mnpf", "--mount-proc", "--kill-child", "bash", "-c", script]
        return try TestProgram("/usr/bin/unshare", arguments, errors: .inherited).runBlocking().text
    }
}
