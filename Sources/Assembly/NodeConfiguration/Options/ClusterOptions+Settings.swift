internal import Proxy
package import Settings

/// The way from a node's settings to its options, and back.
extension ClusterOptions {
    /// Decodes a node's settings. Throws a `BootstrapError` that lists all problems.
    package init(_ record: NodeRecord) throws {
        var problems = SettingProblems()
        self.init(record, preferring: nil, problems: &problems)
        try problems.check()
    }

    /// Returns the default options of a cluster in these directories. Throws `BootstrapError` for an unusable path.
    package init(dataDirectory: String, stateDirectory: String? = nil, kubeconfig: String? = nil) throws {
        var record = NodeRecord()
        record.settings[\.$dataDirectory] = dataDirectory
        record.settings[\.$stateDirectory] = stateDirectory
        record.settings[\.$kubeconfig] = kubeconfig
        try self.init(record)
    }

    /// Decodes a node's settings, and asks the machine for what they leave open.
    /// - Parameter preferred: the IP families to use if the settings name none; by default the machine's.
    package init(_ record: NodeRecord, preferring preferred: [IPFamily]?, problems: inout SettingProblems) {
        var (settings, found) = record.settings.decode()
        if !settings.$dataDirectory.isSet { settings.dataDirectory = SettingsFile.dataDirectory }
        if !settings.$stateDirectory.isSet { settings.stateDirectory = SettingsFile.stateDirectory }
        let families = Self.families(of: settings, preferring: preferred)
        let pods = settings.networking.podCIDRs ?? families.compactMap { RangeKind.pods.candidates($0).first }
        let services =
            settings.networking.serviceCIDRs ?? families.compactMap { RangeKind.services.candidates($0).first }
        self.init(
            nodeName: (settings.node.name ?? NodeAddress.hostName()).lowercased(),
            nodeAddress: "",
            podRange: pods[0],
            serviceRange: services[0]
        )
        self.settings = settings
        self.secondPodRange = pods.dropFirst().first
        self.secondServiceRange = services.dropFirst().first
        self.role = record.role ?? .single
        self.hasStore = record.hasStore
        self.isInKubeadmCluster = record.isInKubeadmCluster
        self.chooseAddresses()
        self.validate(&found)
        problems.add(found)
    }

    private static func families(of settings: NodeSettings, preferring preferred: [IPFamily]?) -> [IPFamily] {
        if let ranges = settings.networking.serviceCIDRs ?? settings.networking.podCIDRs { return ranges.map(\.family) }
        // The families of an existing cluster stay the same when the machine's networks change.
        if let marker = DirectoryMarker.ofCluster(in: settings.dataDirectory) {
            return marker.settings[\.networking.$serviceCIDRs]?.map(\.family) ?? [.ipv4]
        }
        let named = settings.localNodes.cidrs?.map(\.family) ?? preferred ?? settings.node.ips?.map(\.family)
        return named ?? NodeAddress.families()
    }

    private mutating func chooseAddresses() {
        let family = self.podRange.family
        let primary = self.node.ips?.first { $0.family == family }
        let second = self.node.ips?.first { $0.family != family }
        self.isNodeAddressFixed = primary != nil
        self.isSecondNodeAddressFixed = second != nil
        // A machine without a network is reached at the gateway of its pods.
        self.nodeAddress =
            (primary ?? NodeAddress.detect(family, outside: self.nodePodRanges))?.description ?? self.podGateway
        self.endpoint = self.controlPlane.endpoint
        if self.role == .controlPlane, self.endpoint == nil {
            let host = self.controlPlane.virtualIP?.description ?? self.advertisedAddress
            self.endpoint = ControlPlaneEndpoint(host: host, port: self.apiServer.port)
        }
        if self.isWorker, primary == nil {
            self.nodeAddress = self.endpoint.flatMap(self.address(towards:)) ?? self.nodeAddress
        }
        self.secondNodeAddress = second ?? self.detectSecondAddress(beside: self.nodeAddress)
    }

    /// Adds the problems of settings that do not fit those of other sections, the node's role, or its addresses.
    private func validate(_ problems: inout SettingProblems) {
        for case let section as any NodeBoundSection in self.sections { section.validate(&problems, in: self) }
        guard self.role == .single else { return }
        var unused: [any AnySetting] = [self.controlPlane.$endpoint, self.controlPlane.$virtualIP]
        if self.localShape == nil {
            unused += self.store.timing
            if self.networking.backend != .external { unused.append(self.networking.$backend) }
        }
        for setting in unused where setting.isChanged {
            problems.add(setting, "is for a cluster of several machines: use `martlet init`")
        }
    }

    /// The settings that are set, and those that the machine or the defaults have decided for the node.
    package var document: NodeDocument {
        var document = NodeDocument(self.settings)
        document[\.$dataDirectory] = self.dataDirectory
        document[\.$stateDirectory] = self.stateDirectory
        document[\.$kubeconfig] = self.kubeconfig
        document[\.node.$name] = self.nodeName
        document[\.node.$ips] = Array(self.nodeAddresses.prefix(self.isSecondNodeAddressFixed ? 2 : 1))
        document[\.networking.$podCIDRs] = self.podRanges
        document[\.networking.$serviceCIDRs] = self.serviceRanges
        document[\.networking.$dnsDomain] = self.networking.dnsDomain
        document[\.networking.$backend] = self.networking.backend
        document[\.apiServer.$port] = self.apiServer.port
        document[\.controlPlane.$endpoint] = self.endpoint
        guard let shape = self.localShape else { return document }
        document[\.localNodes.$controlPlanes] = shape.controlPlanes
        document[\.localNodes.$cidrs] = shape.networks
        return document
    }

    /// That document, with the node's state. It produces these options again.
    package var record: NodeRecord {
        NodeRecord(
            settings: self.document,
            role: self.role,
            hasStore: self.hasStore,
            isInKubeadmCluster: self.isInKubeadmCluster
        )
    }

    /// The settings that all nodes of a cluster have in common.
    package var clusterSettings: NodeDocument { self.document.filter { $0.scope == .cluster } }

    /// The settings that all control planes have in common, beside `clusterSettings`.
    package var controlPlaneSettings: NodeDocument {
        var settings = self.document.filter { $0.scope == .allControlPlanes }
        // Each control plane may choose its port, but one that joins starts from that of the others.
        settings[\.apiServer.$port] = self.apiServer.port
        // Without a load balancer or a virtual IP, each control plane uses its own address as the endpoint.
        if self.endpoint == self.ownEndpoint { settings[\.controlPlane.$endpoint] = nil }
        return settings
    }

    /// The settings of the cluster rather than of this machine, without the address at which it is reached.
    package var sharedSettings: NodeDocument {
        var settings = self.clusterSettings
        settings.merge(self.controlPlaneSettings.filter { !$0.isAt("controlPlane") })
        return settings
    }

    /// The arguments that start a node whose settings are saved.
    package var upArguments: [String] { ["up", "--data-dir", self.dataDirectory] }

    /// The same arguments, with the `--verbose` flags of another command line.
    package func upArguments(asVerboseAs arguments: [String]) -> [String] {
        self.upArguments + arguments.filter { $0 == "--verbose" || $0.hasPrefix("-v") }
    }
}
