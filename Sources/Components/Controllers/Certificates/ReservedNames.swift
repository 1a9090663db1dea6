package import Core

/// The DNS names and IP addresses that no kubelet's serving certificate may have, whichever nodes exist. The CA that
/// signs those certificates also vouches for the API server.
package struct ReservedNames: Sendable {
    private let serverNames: Set<String>
    var ranges: [CIDR]
    private let pool: AddressPool?

    /// - Parameters:
    ///   - serverNames: the DNS names and IP addresses in the API server's certificate; wildcards are allowed.
    ///   - ranges: the ranges of pods and Services.
    ///   - pool: the addresses of load balancers.
    package init(serverNames: [String], ranges: [CIDR], pool: AddressPool?) {
        self.serverNames = Set(serverNames.map(Self.canonical))
        self.ranges = ranges
        self.pool = pool
    }

    /// Returns the canonical spelling of a DNS name or IP address, among those that a TLS client treats as equal.
    static func canonical(_ text: String) -> String {
        IPAddress(text)?.description ?? String(text.lowercased().dropLast(text.hasSuffix(".") ? 1 : 0))
    }

    /// The reason why a DNS name or an IP address is reserved, as a clause that begins with it; nil if it is not.
    package func conflict(with text: String) -> String? {
        let name = Self.canonical(text)
        if self.serverNames.contains(name) { return "\(text) belongs to the API server" }
        if let address = IPAddress(name) {
            if !address.isGlobalUnicast { return "\(text) is not a global unicast address" }
            if self.pool?.contains(address) == true { return "\(text) is in the pool of load balancer addresses" }
            return self.ranges.first { $0.contains(address) }.map { "\(text) is in the pod or Service range \($0)" }
        }
        let labels = name.split(separator: ".")
        if self.serverNames.contains((["*"] + labels.dropFirst()).joined(separator: ".")) {
            return "\(text) belongs to the API server"
        }
        if labels.last == "localhost" { return "\(text) is a loopback name" }
        let isInClusterDNS = labels.dropFirst().contains("svc") || labels.dropFirst(2).first == "pod"
        return isInClusterDNS ? "\(text) has the form of a Service's or a pod's DNS name" : nil
    }
}
