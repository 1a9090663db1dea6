package import APIServer
internal import ArgumentParser
internal import Core

/// The kube-apiserver flags for the cluster IP and NodePort ranges.
package struct APIServerServiceFlags: ParsableArguments {
    /// The CIDR ranges for cluster IPs, separated by a comma.
    @Option(help: "CIDR ranges for Service cluster IPs: one per IP family, separated by a comma.")
    package var serviceClusterIpRange = "10.96.0.0/12"
    @Option(help: "NodePort range, as 30000-32767 or 30000+100.")
    var serviceNodePortRange = "30000-32767"

    /// Creates the flags for the argument parser to fill in.
    package init() {}

    /// Sets both ranges. Throws `BootstrapError` if the NodePort range is malformed.
    package func apply(to configuration: inout APIServer.Configuration) throws {
        configuration.serviceCIDRs = self.serviceClusterIpRange.split(separator: ",").map(String.init)
        guard let ports = Self.ports(self.serviceNodePortRange) else {
            let text = "--service-node-port-range: \"\(self.serviceNodePortRange)\" is not a port range"
            throw BootstrapError(.badOption, text)
        }
        configuration.serviceNodePorts = ports
    }

    /// Parses a port range of the form `FIRST-LAST` or `FIRST+OFFSET`, or a single port.
    static func ports(_ text: String) -> ClosedRange<Int>? {
        let isCounted = text.contains("+")
        let parts = text.split(separator: isCounted ? "+" : "-", omittingEmptySubsequences: false)
        let numbers = parts.compactMap { UInt16($0).map(Int.init) }
        guard (1...2).contains(parts.count), numbers.count == parts.count, let first = numbers.first, first > 0,
            let second = numbers.last
        else { return nil }
        let last = isCounted ? first + second : second
        return first <= last && last <= Int(UInt16.max) ? first...last : nil
    }
}
