internal import Controllers
internal import Core
internal import Linux
internal import Proxy
internal import Settings

/// The addresses that the machine uses apart from one cluster, which that cluster's ranges would hide from it.
package struct HostNetworks {
    /// A range in use, and its user in words.
    package struct Use {
        var range: CIDR
        package var description: String

        package init(range: CIDR, description: String) {
            self.range = range
            self.description = description
        }
    }

    private static let resolverPaths = ["/etc/resolv.conf", "/run/systemd/resolve/resolv.conf"]

    package var uses: [Use]
    /// True if another cluster's Services are served on this machine.
    var hasOtherCluster = false

    /// Reads the networks of the links, the routes, the name servers and the Services of other clusters. For the last,
    /// it waits for other programs, so a node that runs uses `readWithoutServices` instead.
    /// - Parameter hasStarted: true if the cluster exists, so that somebody may have added routes to its ranges, or
    ///   made its DNS the machine's name server.
    package static func read(besides options: ClusterOptions, hasStarted: Bool) throws -> HostNetworks {
        var networks = try Self.readWithoutServices(besides: options, hasStarted: hasStarted)
        // Local nodes have their Services in their own namespaces, and a kube-proxy may be this cluster's own.
        let proxies = (options.localShape == nil ? OtherServiceProxy.all(besides: options.tableName) : [])
            .filter { !$0.isKubeProxy || !options.skips(.proxy) }
        for proxy in proxies {
            networks.uses += proxy.addresses.compactMap { address in
                CIDR(address: address, prefixLength: address.family.bits).map {
                    Use(range: $0, description: "the Service \(address) of another cluster, in \(proxy.place)")
                }
            }
        }
        networks.hasOtherCluster = !proxies.isEmpty
        return networks
    }

    /// Reads only the networks of the links, the routes and the name servers.
    package static func readWithoutServices(besides options: ClusterOptions, hasStarted: Bool) throws -> HostNetworks {
        let own = [options.bridgeName, options.tunnelName, "mnodes" + options.suffix]
        let links = try HostLinks().links.sorted { $0.key < $1.key }
        var uses = links.filter { !own.contains($0.key) }.flatMap { name, link in
            link.networks.sorted { $0.address.number < $1.address.number }
                .map { Use(range: $0.masked, description: "the network \($0.masked) of the link \(name)") }
        }
        let ownLinks = links.filter { own.contains($0.key) }.map(\.value.index)
        let ranges = options.ranges.map(\.range)
        for (range, origin, link) in try HostRoute.destinations() {
            // VPNs replace the default route by a few wide ones, which say nothing about the addresses in use.
            guard range.prefixLength >= (range.family == .ipv4 ? 8 : 16), !ownLinks.contains(link),
                origin != KernelRoutes.podRouteProtocol
            else { continue }
            let isShare = options.podRanges.contains { $0.contains(range) && range.prefixLength == $0.nodeMaskSize }
            if hasStarted, ranges.contains(range) || isShare && options.isMultiNode { continue }
            uses.append(Use(range: range, description: "the route to \(range)"))
        }
        for path in Self.resolverPaths {
            for line in (Files.line(path) ?? "").split(separator: "\n") {
                let words = line.split(whereSeparator: \.isWhitespace).map(String.init)
                guard words.count > 1, words[0] == "nameserver", let range = CIDR(addressOrRange: words[1]),
                    !hasStarted || !options.dnsServiceAddresses.contains(range.address)
                else { continue }
                uses.append(Use(range: range, description: "the name server \(words[1]) in \(path)"))
            }
        }
        return HostNetworks(uses: uses)
    }

    /// Returns the node ports for a further cluster; nil for the first one, which has the default. The rules of other
    /// clusters do not tell their ranges of ports, so the range follows from the Service CIDR, which no other has.
    func freeNodePorts(serviceRange: CIDR) -> PortRange? {
        guard self.hasOtherCluster else { return nil }
        let candidates = RangeKind.services.candidates(serviceRange.family)
        let first = 28_000 - 2000 * (candidates.firstIndex(of: serviceRange) ?? candidates.count)
        return PortRange(first...first + 1999)
    }

    /// The first use of an address in the range; nil if the range is free.
    package func use(of range: CIDR) -> Use? { self.uses.first { $0.range.overlaps(range) } }

    /// Returns the cluster's ranges of one kind, with a free candidate in the place of each that is in use. Returns nil
    /// if there is no such candidate.
    func freeRanges(_ kind: RangeKind, for options: ClusterOptions) -> [CIDR]? {
        let others = (kind == .pods ? options.serviceRanges : options.podRanges) + (options.localShape?.networks ?? [])
        let wanted = kind.ranges(of: options)
        let free = wanted.compactMap { range in
            ([range] + kind.candidates(range.family)).first {
                self.use(of: $0) == nil && !others.contains(where: $0.overlaps)
            }
        }
        return free.count == wanted.count ? free : nil
    }

    /// One sentence for each of the cluster's ranges of one kind that is in use.
    package func collisions(_ kind: RangeKind, of options: ClusterOptions) -> [String] {
        kind.ranges(of: options).compactMap { range in
            self.use(of: range).map { "\(kind.flag) \(range) overlaps \($0.description)" }
        }
    }
}

extension ClusterOptions {
    /// The collisions that the user can still avoid, each with a range to choose instead.
    /// - Parameter isJoining: true if the ranges are those of a cluster on other machines.
    package func rangeProblems(isJoining: Bool) throws -> [String] {
        // A CNI provider's links and routes cannot be told from the machine's.
        guard !self.hasExternalNetwork else { return [] }
        let marker = DirectoryMarker.read(in: self.dataDirectory)
        let exists =
            marker?.settings[\.localNodes.$count] != nil || DirectoryMarker.ofCluster(in: self.dataDirectory) != nil
        let former = exists || self.isWorker ? marker?.settings : nil
        let new = RangeKind.allCases.filter { former?[$0.setting] != $0.ranges(of: self) }
        guard !new.isEmpty else { return [] }
        let networks = try HostNetworks.read(besides: self, hasStarted: isJoining)
        return new.flatMap { kind in
            let free = isJoining ? nil : networks.freeRanges(kind, for: self)
            let remedy =
                free.map { "use \(kind.flag) \($0.flagText) instead" }
                ?? "remove that if another cluster left it. If this machine can do without those addresses, add "
                + "--ignore-preflight-errors \(PreflightCheck.ranges.rawValue)"
            return networks.collisions(kind, of: self).map {
                "\($0): \(remedy)" + self.settings[keyPath: kind.setting].note
            }
        }
    }
}

extension ClusterConfiguration {
    /// Sets those ranges of a new cluster whose defaults the machine's networks use. They are saved like any other
    /// setting, and so stay the same when the networks change.
    package mutating func avoidHostNetworks() throws {
        let unset = RangeKind.allCases.filter { self.settings.entries[NodeSettings.descriptor($0.setting)] == nil }
        guard self.saved.record.role == nil else { return }
        let options = try self.options()
        // A first start that was interrupted has made a store, but has saved no settings.
        let former = DirectoryMarker.ofCluster(in: options.dataDirectory)?.settings
        let networks = try HostNetworks.read(besides: options, hasStarted: false)
        for kind in unset {
            let chosen = former == nil ? networks.freeRanges(kind, for: options) : former?[kind.setting]
            guard let chosen, chosen != kind.ranges(of: options) else { continue }
            self.settings[kind.setting] = chosen
            self.choices += networks.collisions(kind, of: options).map {
                "The default \($0), so it is \(chosen.flagText) here."
            }
        }
        let free = try self.options().serviceRanges.first.flatMap(networks.freeNodePorts)
        guard self.settings[\.apiServer.$nodePortRange] == nil,
            let ports = former == nil ? free : former?[\.apiServer.$nodePortRange]
        else { return }
        self.settings[\.apiServer.$nodePortRange] = ports
        self.choices.append(
            "Another cluster on this machine may use the default node ports, so they are \(ports.flagText) here."
        )
    }
}
