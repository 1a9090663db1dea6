internal import Blocking
internal import Core
internal import KubernetesClient
internal import Linux
internal import NodeConfiguration

/// The machines beyond this one that answer the host: its default gateways and its name servers. Pods are expected to
/// reach these and nothing else, so that a machine without the internet passes, and no third party is contacted.
struct ProbeTargets: Sendable {
    private static let timeout = Duration.milliseconds(1200)

    /// The probes that the host got answers to.
    private(set) var answered: [NetworkProbe] = []
    private(set) var nameServers = CheckResult("name server", skipped: "the machine has none")

    /// Targets that have not been probed.
    init() {}

    init(_ causes: NetworkCauses) async {
        var path = causes.options.kubelet.resolvConf
        var servers = Self.servers(inResolvConf: Files.line(path) ?? "")
        // The stub of systemd-resolved answers even if none of the servers behind it does.
        if servers.map(\.description) == ["127.0.0.53"] {
            path = "/run/systemd/resolve/resolv.conf"
            servers = Self.servers(inResolvConf: Files.line(path) ?? "")
        }
        let gateways = Self.gateways(
            ipv4: Files.line("/proc/net/route") ?? "",
            ipv6: Files.line("/proc/net/ipv6_route") ?? ""
        )
        let groups =
            [servers.map { NetworkProbe(.query("."), $0) }]
            + [gateways.flatMap { [NetworkProbe(.echo(), $0), NetworkProbe(.knock(port: 53), $0)] }]
        let failures = await groups.mapAtOnce { probes in
            await probes.mapAtOnce { await $0.failure(from: nil, timeout: Self.timeout) }
        }
        let answers = zip(groups, failures).map { zip($0, $1).filter { $1 == nil }.map(\.0) }
        let own = (try? HostLinks().addresses) ?? []
        self.answered = answers.joined().filter { $0.address.specialRange == nil && !own.contains("\($0.address)") }
        guard let failure = failures[0].first else { return }
        if let server = answers[0].first {
            self.nameServers = CheckResult("name server", "\(server.address)", finding: nil)
        } else if answers[1].isEmpty {
            self.nameServers = CheckResult(
                "name server",
                skipped: "\(servers[0]) is silent, but no gateway answers either"
            )
        } else {
            // A server that has to ask the root servers first may need longer.
            let again = await groups[0].mapAtOnce { await $0.prolonged.failure(from: nil, timeout: .zero) }
            let finding = causes.nameServers(servers, in: path, failure: failure ?? "")
            self.nameServers = CheckResult("name server", "slow", finding: again.contains { $0 == nil } ? nil : finding)
        }
    }

    /// The servers that the C library would use.
    static func servers(inResolvConf text: String) -> [IPAddress] {
        let lines = text.split(separator: "\n").map { $0.split(whereSeparator: \.isWhitespace).map(String.init) }
        return Array(lines.compactMap { $0.count >= 2 && $0[0] == "nameserver" ? IPAddress($0[1]) : nil }.prefix(3))
    }

    /// The first default gateway of each family, from the kernel's tables in `/proc/net`. A link-local one is left out.
    static func gateways(ipv4: String, ipv6: String) -> [IPAddress] {
        func rows(_ text: String) -> [[String]] {
            text.split(separator: "\n").map { $0.split(whereSeparator: \.isWhitespace).map(String.init) }
        }
        let four = rows(ipv4).filter { $0.count > 7 && $0[7] == "00000000" }.compactMap { UInt32($0[2], radix: 16) }
        let six = rows(ipv6).filter { $0.count > 4 && $0[1] == "00" }.compactMap { UInt128($0[4], radix: 16) }
        let lists = [
            four.map { IPAddress(ipv4Number: $0.bigEndian) }, six.map { IPAddress(number: $0, family: .ipv6) },
        ]
        return lists.compactMap { $0.first { $0.specialRange == nil } }
    }
}
