internal import ArgumentParser
internal import Core

/// The settings that decide where a node accepts connections to Services, and where it sends them.
struct ServiceRouting: Hashable, Sendable {
    /// The flags for these settings.
    struct Flags: ParsableArguments {
        @Option(
            help: "CIDRs of the addresses at which node ports are open, or primary for the node IPs; by default all."
        )
        var nodeportAddresses = ""
        @Option(help: "Ping other nodes, and avoid the endpoints of those that stop answering: true or false.")
        var probeNodes = true

        /// Returns the settings. Throws `BootstrapError` for an invalid address range.
        func routing() throws -> ServiceRouting {
            guard self.nodeportAddresses != "primary" else {
                return ServiceRouting(nodePortRanges: nil, probesNodes: self.probeNodes)
            }
            let ranges = try self.nodeportAddresses.split(separator: ",").map { text in
                if let range = CIDR(String(text)), !range.address.isMapped { return range }
                throw BootstrapError(
                    .badOption,
                    "--nodeport-addresses \(text) is not a CIDR: list ranges like 192.0.2.0/24, or only primary"
                )
            }
            return ServiceRouting(nodePortRanges: ranges, probesNodes: self.probeNodes)
        }
    }

    /// The ranges of the addresses at which node ports are open; nil for the node's own IPs.
    var nodePortRanges: [CIDR]? = []
    var probesNodes = true
}

extension ClusterOptions {
    /// The ranges for the service proxy. With `primary`, a family in which the node has no IP gets a range that
    /// contains no address of any link.
    var nodePortRanges: [CIDR] {
        self.serviceRouting.nodePortRanges
            ?? self.families.compactMap { family in
                let address = self.nodeAddresses.first { $0.family == family } ?? IPAddress(number: 0, family: family)
                return CIDR(address: address, prefixLength: family.bits)
            }
    }
}
