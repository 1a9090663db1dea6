internal import Core
internal import Settings

/// One of the two address ranges that a cluster has in each IP family.
package enum RangeKind: CaseIterable {
    case pods
    case services

    var setting: KeyPath<NodeSettings, Setting<[CIDR]?>> {
        self == .pods ? \.networking.$podCIDRs : \.networking.$serviceCIDRs
    }

    var flag: String { NodeSettings.descriptor(self.setting).flag }

    /// The default range, followed by those that take its place if the machine's networks use it. They lie in
    /// different blocks, since a company's network may take a whole block. None overlaps one of the other kind.
    func candidates(_ family: IPFamily) -> [CIDR] {
        let texts: [String] =
            switch (self, family == .ipv4) {
            case (.pods, true): ["10.244.0.0/16", "10.144.0.0/16", "172.28.0.0/16", "198.18.0.0/16", "100.80.0.0/16"]
            case (.services, true):
                ["10.96.0.0/12", "10.196.0.0/16", "172.29.0.0/16", "198.19.0.0/16", "100.81.0.0/16"]
            case (.pods, false): ["fd00:10:244::/56", "fd6d:6172:244::/56"]
            case (.services, false): ["fd00:10:96::/112", "fd6d:6172:96::/112"]
            }
        return texts.compactMap { CIDR($0) }
    }

    func ranges(of options: ClusterOptions) -> [CIDR] { self == .pods ? options.podRanges : options.serviceRanges }
}
