internal import APIServer
internal import ArgumentParser

/// The kube-apiserver flags for the cluster IP and NodePort ranges.
struct APIServerServiceFlags: ParsableArguments {
    @Option(help: "CIDR range for Service cluster IPs.") var serviceClusterIpRange = "10.96.0.0/12"
    @Option(help: "NodePort range, as 30000-32767 or 30000+100.")
    var serviceNodePortRange = "30000-32767"

    func apply(to configuration: inout APIServer.Configuration) throws {
        configuration.serviceCIDR = self.serviceClusterIpRange
        guard let ports = Self.ports(self.serviceNodePortRange) else {
            let text = "--service-node-port-range: \"\(self.serviceNodePortRange)\" is not a port range"
            throw BootstrapError(.badOption, text)
        }
        configuration.serviceNodePorts = ports
    }

    /// Reads the first port and the last, the first and how many follow it, or one alone.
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
