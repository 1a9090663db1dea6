internal import Core
internal import Linux

extension ClusterFlags {
    /// The options that hold the node's addresses and the cluster's ranges, of one IP family or of both.
    /// - Parameter preferred: the IP families to use if the flags name none.
    func addressOptions(preferring preferred: [IPFamily]?) throws -> ClusterOptions {
        let given = try self.nodeIP.map { try FamilyList.addresses($0, flag: "--node-ip") }
        let pods = try self.podCIDR.map { try FamilyList.ranges($0, flag: "--pod-cidr") }
        let services = try self.serviceCIDR.map { try FamilyList.ranges($0, flag: "--service-cidr") }
        let families =
            (services ?? pods)?.map(\.family) ?? self.formerFamilies ?? preferred ?? given?.map(\.family)
            ?? NodeAddress.families()
        let podRanges = pods ?? families.compactMap { RangeKind.pods.candidates($0).first }
        let serviceRanges = services ?? families.compactMap { RangeKind.services.candidates($0).first }
        try Self.check(podRanges: podRanges, serviceRanges: serviceRanges)
        var options = ClusterOptions(
            nodeName: (self.nodeName ?? NodeAddress.hostName()).lowercased(),
            nodeAddress: "",
            podRange: podRanges[0],
            serviceRange: serviceRanges[0]
        )
        options.secondPodRange = podRanges.dropFirst().first
        options.secondServiceRange = serviceRanges.dropFirst().first
        for address in given ?? [] {
            guard address.isGlobalUnicast else {
                let remedy = "leave the flag out, which also works on a machine without a network"
                throw BootstrapError(.badOption, "--node-ip \(address) is unreachable from pods: \(remedy)")
            }
            guard families.contains(address.family) else {
                let ranges = FamilyList.text(serviceRanges)
                throw BootstrapError(
                    .badOption,
                    "--node-ip \(address) is of no IP family of the cluster (\(ranges)): choose one that is"
                )
            }
        }
        let primary = given?.first { $0.family == families[0] }
        let second = given?.first { $0.family != families[0] }
        options.isNodeAddressFixed = primary != nil
        options.isSecondNodeAddressFixed = second != nil
        // A machine without a network is reached at the gateway of its pods.
        let address = primary ?? NodeAddress.detect(families[0], outside: options.nodePodRanges)
        options.nodeAddress = address?.description ?? options.podGateway
        options.hasCloudProvider = try self.cloud.isExternal()
        options.secondNodeAddress = second ?? options.detectSecondAddress(beside: options.nodeAddress)
        return options
    }

    /// The IP families of the existing cluster, if there is one. They stay the same when the machine's networks change.
    private var formerFamilies: [IPFamily]? {
        guard let marker = DirectoryMarker.ofCluster(in: self.dataDir) else { return nil }
        let ranges = marker.flags["--service-cidr"].flatMap { try? FamilyList.ranges($0, flag: "") }
        return ranges?.map(\.family) ?? [.ipv4]
    }

    private static func check(podRanges: [CIDR], serviceRanges: [CIDR]) throws {
        guard podRanges.map(\.family) == serviceRanges.map(\.family) else {
            let pods = FamilyList.text(podRanges)
            let services = FamilyList.text(serviceRanges)
            throw BootstrapError(
                .badOption,
                "--pod-cidr \(pods) and --service-cidr \(services) must have the same IP families in the same order"
            )
        }
        for (pods, services) in zip(podRanges, serviceRanges) where pods.overlaps(services) {
            let free = RangeKind.services.candidates(pods.family).first { !$0.overlaps(pods) }
            let remedy = free.map { "use --service-cidr \($0)" } ?? "choose other ranges"
            throw BootstrapError(.badOption, "--pod-cidr \(pods) overlaps --service-cidr \(services): \(remedy)")
        }
        for range in podRanges where range.hostBits < 3 || range.prefixLength < 8 {
            throw BootstrapError(.badOption, "--pod-cidr \(range) is not a CIDR of at least 8 addresses and /8 at most")
        }
        for range in serviceRanges where !(4...20).contains(range.hostBits) {
            let small = range.family.bits - 4
            let large = range.family.bits - 20
            throw BootstrapError(.badOption, "--service-cidr \(range) is not a CIDR of /\(large) to /\(small)")
        }
    }
}
