package import Core
internal import Linux

/// The service proxy of another cluster on this machine: Martlet's, or kube-proxy, which k3s has too. A Service CIDR
/// has neither a link nor a route, so only such rules tell that it is in use.
package struct OtherServiceProxy: Hashable, Sendable {
    /// The place of its rules, in words.
    package var place: String
    /// True for kube-proxy.
    package var isKubeProxy: Bool
    /// The cluster IPs that it serves.
    package var addresses: [IPAddress]

    /// Reads the proxies from the kernel's rules. Blocks, and starts no thread. In its IPVS mode kube-proxy is not
    /// found, since it then has its addresses on a link.
    /// - Parameter table: the name of the caller's own table.
    package static func all(besides table: String) -> [OtherServiceProxy] {
        // Each line has the form `table FAMILY NAME`.
        let tables = Self.output("nft", ["list", "tables"]).split(separator: "\n").map { $0.split(separator: " ") }
        var proxies: [OtherServiceProxy] = []
        for words in tables where words.count == 3 && String(words[2]) != table {
            let family = String(words[1])
            let name = String(words[2])
            let listings = Self.sets(ofTable: name).map { Self.output("nft", ["list", "set", family, name, $0]) }
            let addresses = listings.flatMap(Self.addresses(inSet:))
            proxies.append(
                Self(place: "the nftables table \(name)", isKubeProxy: name == "kube-proxy", addresses: addresses)
            )
        }
        // k3s brings its own iptables, which may use another backend than the machine's.
        for (family, program) in [("ip", "iptables"), ("ip6", "ip6tables")] {
            var backends = tables.contains { $0.joined(separator: " ") == "table \(family) nat" } ? ["nft"] : []
            if Files.line("/proc/net/\(family)_tables_names")?.contains("nat") == true { backends.append("legacy") }
            proxies += backends.map { backend in
                let rules = Self.output("\(program)-\(backend)-save", ["-t", "nat"])
                let place = "the chain KUBE-SERVICES of \(program)-\(backend)"
                return Self(place: place, isKubeProxy: true, addresses: Self.addresses(inRules: rules))
            }
        }
        return proxies.filter { !$0.addresses.isEmpty }
    }

    /// The names of the sets that have the cluster IPs, if a table is a service proxy's.
    private static func sets(ofTable name: String) -> [String] {
        if name == "kube-proxy" { return ["cluster-ips"] }
        guard name == "martlet" || name.hasPrefix("martlet-") else { return [] }
        return [IPFamily.ipv4, .ipv6].map(ServiceCollection.clusterAddresses.name(in:))
    }

    /// Returns the elements in the output of `nft list set`.
    static func addresses(inSet listing: String) -> [IPAddress] {
        guard let start = listing.firstRange(of: "elements = {")?.upperBound else { return [] }
        return listing[start...].split { ", \t\n}".contains($0) }.compactMap { IPAddress(String($0)) }
    }

    /// Returns the cluster IPs in the output of `iptables-save`.
    static func addresses(inRules listing: String) -> [IPAddress] {
        listing.split(separator: "\n").compactMap { line in
            guard line.hasPrefix("-A KUBE-SERVICES "), line.contains(" cluster IP\"") else { return nil }
            let destination = line.split(separator: " ").drop { $0 != "-d" }.dropFirst().first
            return destination.flatMap { CIDR(String($0))?.address }
        }
    }

    /// Returns what a program prints; nothing if it is not installed or fails.
    private static func output(_ program: String, _ arguments: [String]) -> String {
        guard let child = Program(program)?.child(arguments),
            let outcome = try? child.run(silenceMilliseconds: 10_000, outputBytesMax: 64 << 20)
        else { return "" }
        return String(decoding: outcome.output, as: UTF8.self)
    }
}
