import Core
import Documents
import Foundation
import KubernetesAPI
import KubernetesClient
import TestSupport
import Testing

@testable import Proxy

/// The compiled rules in a real kernel: every party tries every other at five ports, under each case in turn. Each
/// table is reached from the one before by an update.
struct PolicyMatrixTests {
    private struct Step: Encodable {
        /// For each node.
        var scripts: [String]
        /// Connections as `from to port`: the prober waits for these, and reports all that it sees.
        var expected: [String]
        /// True if all must find their neighbours anew, under the step's policies.
        var forgetsNeighbours: Bool
    }

    /// A cluster. The cases are written for IPv4, and tried in the first of its families.
    struct Layout: Sendable {
        let nodeCount: Int
        let families: [IPFamily]

        /// A text with its addresses and blocks in a family: 10.244.0.0/24 becomes fd00::10.244.0.0/120.
        func translated(_ text: String, to family: IPFamily? = nil) -> String {
            guard family ?? self.families[0] == .ipv6, text.utf8.contains(where: "./".utf8.contains) else {
                return text
            }
            return text.replacing(#/::/0|(\d+\.\d+\.\d+\.\d+)(?:/(\d+))?/#) { match in
                guard let address = match.1 else { return "0.0.0.0/0" }
                guard let length = match.2.flatMap({ Int($0) }) else { return "fd00::\(address)" }
                return length == 0 ? "'::/0'" : "fd00::\(address)/\(96 + length)"
            }
        }

        /// An address or block in each family.
        func each(_ text: String) -> [String] { self.families.map { self.translated(text, to: $0) } }
    }

    private static let layouts = [(2, [IPFamily.ipv4]), (1, [.ipv6, .ipv4]), (1, [.ipv4]), (2, [.ipv6])].map(
        Layout.init
    )

    private static let ports = ["tcp80", "tcp81", "udp80", "udp81", "sctp80"]
    private static let needsTools = ConditionTrait.needs("/usr/sbin/nft", "/usr/bin/python3")

    @Test(.isolatedRoot, needsTools, arguments: LongTests.cases(layouts, few: 2))
    func onlyWhatPoliciesAllowGetsThrough(in layout: Layout) throws {
        let ranges = layout.nodeCount == 1 ? ["10.244.0.0/23"] : ["10.244.0.0/24", "10.244.1.0/24"]
        let nodes = ranges.enumerated().map { index, range in
            PolicyCompiler(
                tableName: "martlet-policy",
                nodeName: "n\(index)",
                nodePodRanges: layout.each(range).compactMap { CIDR($0) },
                bridge: "br0"
            )
        }
        let cluster = try Self.cluster(layout)
        var tables: [NftTable] = []
        let steps = try PolicyCase.all.map { entry in
            let inputs = try Self.adding(entry.specs.map { layout.translated($0) }, to: cluster)
            let next = nodes.map { $0.table(for: inputs) }
            defer { tables = next }
            let updates = zip(next, tables).map { $0.updateScript(from: $1) ?? "" }
            return Step(
                scripts: tables.isEmpty ? next.map { $0.replacementScript() } : updates,
                expected: Self.allowed(entry),
                forgetsNeighbours: entry.name == "both ends must agree"
            )
        }
        let lines = try Self.probe(steps, in: layout)
        try #require(lines.count == steps.count, "\(lines.suffix(12).map { $0.prefix(300) })")
        for (index, entry) in PolicyCase.all.enumerated() {
            let seen = Set(lines[index].split(separator: ",").map(String.init))
            let wanted = Set(steps[index].expected)
            let leaked = seen.subtracting(wanted).sorted()
            let blocked = wanted.subtracting(seen).sorted()
            #expect(leaked.isEmpty && blocked.isEmpty, "\(entry.name): leaked \(leaked), blocked \(blocked)")
        }
    }

    private static func allowed(_ entry: PolicyCase) -> [String] {
        PolicyParty.all.flatMap { from in
            PolicyParty.all.filter { $0 != from }.flatMap { to in
                Self.ports.filter { entry.allows(from, to, $0) }.map { "\(from.id) \(to.id) \($0)" }
            }
        }
    }

    private static func cluster(_ layout: Layout) throws -> PolicyInputs {
        var inputs = PolicyInputs()
        for (name, address) in [("one", "192.0.2.2"), ("two", "10.244.1.33")] {
            let yaml =
                "{metadata: {name: \(name), labels: {edge: \(name)}}, status: {addresses: [{address: '\(address)'}]}}"
            inputs.update(from: nil, to: try PolicyCase.object(layout.translated(yaml)) as CoreV1.Node)
        }
        for (name, more) in [("x", ", live: one"), ("y", ", live: two"), ("z", "")] {
            let yaml = "metadata: {name: '\(name)', labels: {ns: '\(name)'\(more)}}"
            inputs.update(from: nil, to: try PolicyCase.object(yaml) as CoreV1.Namespace)
        }
        for pod in PolicyParty.pods {
            let yaml = """
                metadata: {namespace: '\(pod.ns)', name: \(pod.name), labels: {pod: \(pod.name)}}
                spec:
                  nodeName: n\(pod.half % layout.nodeCount)
                  containers: [{name: c, ports: [{name: web, containerPort: \(pod.web.dropFirst(3))}]}]
                status: {podIPs: [\(layout.each(pod.address).map { "{ip: '\($0)'}" }.joined(separator: ", "))]}
                """
            inputs.update(from: nil, to: try PolicyCase.object(yaml) as CoreV1.Pod)
        }
        return inputs
    }

    private static func adding(_ specs: [String], to cluster: PolicyInputs) throws -> PolicyInputs {
        var inputs = cluster
        for (index, text) in specs.enumerated() {
            let (namespace, spec) = text.hasPrefix("{") ? ("x", text[...]) : (text.prefix(1), text.dropFirst(2))
            if let tier = ["A": AdminPolicy.Tier.admin, "B": .baseline][namespace] {
                try inputs.addAdminPolicy("p\(index)", in: tier, spec: String(spec))
                continue
            }
            let yaml = "{metadata: {namespace: '\(namespace)', name: p\(index)}, spec: \(spec)}"
            inputs.update(from: nil, to: try PolicyCase.object(yaml) as NetworkingV1.NetworkPolicy)
        }
        return inputs
    }

    /// Returns a line for each step, with the connections that were made.
    private static func probe(_ steps: [Step], in layout: Layout) throws -> [Substring] {
        let plan = FileManager.default.temporaryDirectory.appending(path: "martlet-policy-\(UUID().uuidString)")
        try JSONEncoder().encode(steps).write(to: plan)
        defer { try? FileManager.default.removeItem(at: plan) }
        let parties = PolicyParty.all.map { "\($0.id)=\(layout.translated($0.address))" }.joined(separator: " ")
        let command = "/usr/bin/python3 - '\(plan.path)' \(parties) <<'PYTHON'\n\(Self.prober)\nPYTHON"
        let script = layout.translated(Self.network(nodeCount: layout.nodeCount)) + "\n" + command
        return try NftKernelTests.run(script).split(separator: "\n")
    }

    /// out ─ n0 ─ n1, each node with a bridge for its pods.
    private static func network(nodeCount: Int) -> String {
        let length = nodeCount == 1 ? 23 : 24
        let pods = PolicyParty.pods.map { pod in
            let node = pod.half % nodeCount
            return "pod \(pod.id) \(node) \(pod.address)/\(length) 10.244.\(node).1"
        }
        let bridges = (0..<nodeCount).map { "node n\($0) 10.244.\($0).1/\(length)" }
        return """
            exec 2>&1; set -e; export PATH=$PATH:/usr/sbin:/sbin
            mkdir -p /run/netns && mount -t tmpfs tmpfs /run/netns
            within() { local name=$1; shift; printf '%s\\n' "$@" | ip -n $name -batch -; }
            printf 'netns add %s\\n' n0 n1 \(PolicyParty.all.map(\.id).joined(separator: " ")) | ip -batch -
            ip -all netns exec sysctl -qw net.ipv6.conf.default.accept_dad=0 >/dev/null
            node() {
                within $1 'link add br0 up type bridge' "address add $2 dev br0"
                ip netns exec $1 sysctl -qw net.ipv4.ip_forward=1 net.ipv6.conf.all.forwarding=1 \\
                    net.bridge.bridge-nf-call-ip{,6}tables=1
            }
            \(bridges.joined(separator: "\n"))
            within n0 'link add up0 up type veth peer name eth0 netns out' 'address add 192.0.2.1/24 dev up0' \\
                'link add up1 up type veth peer name eth0 netns n1' 'address add 198.51.100.1/24 dev up1' \\
                'route add default via 198.51.100.2'
            within out 'link set eth0 up' 'address add 192.0.2.2/24 dev eth0' 'route add default via 192.0.2.1'
            within n1 'link set eth0 up' 'address add 198.51.100.2/24 dev eth0' 'route add default via 198.51.100.1'
            pod() {
                within n$2 "link add v$1 up master br0 type veth peer name eth0 netns $1"
                within $1 'link set eth0 up' "address add $3 dev eth0" "route add default via $4"
            }
            \(pods.joined(separator: "\n"))
            """
    }

    /// TCP counts when the handshake is done, the others when a packet arrives. SCTP goes by raw sockets, which need
    /// none of it in the kernel. Each step has a source port of its own, so that it meets no connection of another.
    private static let prober = #"""
        import ctypes, json, os, select, struct, subprocess, sys, time
        from socket import *
        address = dict(word.split("=") for word in sys.argv[2:])
        family = AF_INET6 if ":" in address["out"] else AF_INET
        party = {inet_pton(family, value): key for key, value in address.items()}
        spaces = {name: os.open("/run/netns/" + name, os.O_RDONLY) for name in [*address, "n0", "n1"]}
        setns = ctypes.CDLL(None).setns
        def opened(name, kind, port, protocol=0):
            assert setns(spaces[name], 0) == 0
            made = socket(family, kind | SOCK_NONBLOCK, protocol)
            made.setsockopt(SOL_SOCKET, SO_REUSEADDR, 1)
            made.bind(("", port))
            return made
        servers, raw = {}, {name: opened(name, SOCK_RAW, 0, 132) for name in address}
        listeners = [opened(name, SOCK_STREAM, port) for name in address for port in (80, 81)]
        for listener in listeners: listener.listen(1024)
        for name in address:
            for port in (80, 81): servers[opened(name, SOCK_DGRAM, port)] = f"{name} udp{port}"
            servers[raw[name]] = f"{name} sctp80"
        pairs = [(a, b) for a in address for b in address if a != b]
        timeout = 60
        for source, step in enumerate(json.load(open(sys.argv[1])), 10000):
            for node, script in enumerate(step["scripts"]):
                assert setns(spaces[f"n{node}"], 0) == 0
                if script: subprocess.run(["nft", "-f", "-"], input=script, text=True, check=True)
            if step["forgetsNeighbours"]:
                subprocess.run("ip -all netns exec ip neighbour flush all".split(), capture_output=True, check=True)
            poll, waiting, seen = select.epoll(), {}, set()
            for server, text in servers.items():
                poll.register(server, select.EPOLLIN)
                waiting[server.fileno()] = server, text
            senders = {name: opened(name, SOCK_DGRAM, source) for name in address}
            clients = []
            for a, b in pairs:
                for port in (80, 81):
                    clients.append(client := opened(a, SOCK_STREAM, source))
                    client.setsockopt(SOL_SOCKET, SO_LINGER, struct.pack("ii", 1, 0))
                    client.connect_ex((address[b], port))
                    poll.register(client, select.EPOLLOUT | select.EPOLLONESHOT)
                    waiting[client.fileno()] = client, f"{a} {b} tcp{port}"
            def collect(seconds):
                while events := poll.poll(seconds):
                    seconds = 0
                    for each, text in (waiting[descriptor] for descriptor, _ in events):
                        if each not in servers:
                            if each.getsockopt(SOL_SOCKET, SO_ERROR) == 0: seen.add(text)
                            continue
                        data, (sender, port, *_) = each.recvfrom(100)
                        if "sctp" in text: port = int.from_bytes(data[-12:-10], "big")
                        if port == source: seen.add(f"{party[inet_pton(family, sender)]} {text}")
            deadline = time.monotonic() + timeout
            while True:
                for a, b in pairs:
                    for port in (80, 81): senders[a].sendto(b"?", (address[b], port))
                    raw[a].sendto(struct.pack("!HH8x", source, 80), (address[b], 0))
                collect(0)
                if seen >= set(step["expected"]): break
                if time.monotonic() > deadline:
                    timeout = 1
                    break
                collect(0.2)
            collect(0.01)
            print(",".join(seen) or "none", flush=True)
            for each in [poll, *clients, *senders.values()]: each.close()
        """#
}
