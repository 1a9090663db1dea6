internal import Core
internal import DNSMessages

/// Writes the records of one name of a `ClusterZone`, as CoreDNS' plugin `kubernetes` has them.
///
/// Short lists of addresses, and names that do not exist, take no allocation.
struct ZoneAnswers: Sendable {
    /// The result of looking up a name in the zone.
    enum Finding: Equatable {
        /// The name exists; the records of the type, if it has any, have been written.
        case exists
        case noSuchName
        /// The name is an alias for the given name, as that of an ExternalName Service is.
        case alias(WireName)
        /// The zone is not authoritative for the name.
        case elsewhere
    }

    private enum Labels {
        static let service = WireName(known: "svc")
        static let pod = WireName(known: "pod")
        static let version = WireName(known: "dns-version")
        static let server = WireName(known: "kube-dns.kube-system.svc")
        static let mailbox = WireName(known: "hostmaster")
        /// The SOA serial number, and the timers that only a secondary server would use.
        static let authorityNumbers: [UInt32] = [1, 7200, 1800, 86_400]
    }

    var zone: ClusterZone
    var settings = Corefile.Kubernetes()
    /// The buffer in which names are looked up.
    private var key = ZoneEntry.Key()

    init(_ zone: ClusterZone) {
        self.zone = zone
    }

    private var seconds: UInt32 { self.settings.timeToLiveSeconds }

    /// Returns the domain for the hosts in a name's answer: the longest that holds the name, or else the first.
    /// - Parameter domains: those under which the zone is served besides its own.
    func domain(for name: WireName, among domains: [WireName]) -> WireName {
        var longest = domains.first ?? self.zone.domain
        var depthMin = Int.max
        if let depth = name.depth(below: self.zone.domain) {
            longest = self.zone.domain
            depthMin = depth
        }
        for domain in domains {
            guard let depth = name.depth(below: domain), depth < depthMin else { continue }
            longest = domain
            depthMin = depth
        }
        return longest
    }

    /// - Parameter domain: the result of `domain(for:among:)`.
    mutating func answer(_ query: borrowing DNSQuery, in domain: WireName, into reply: inout DNSReply) -> Finding {
        guard let depth = query.name.depth(below: domain) else {
            return self.answerReverse(query, in: domain, into: &reply)
        }
        reply.shufflesAddresses = true
        guard depth > 0 else { return self.answerApex(query, in: domain, into: &reply) }
        let top = query.name.offset(ofLabel: depth - 1)
        if query.name.has(Labels.service, at: top) {
            guard depth > 1 else { return .exists }
            self.key.assign(query.name.bytes[query.name.offset(ofLabel: max(0, depth - 3))..<top])
            guard depth > 2 else { return self.zone.namespaces[self.key] == nil ? .noSuchName : .exists }
            guard let service = self.zone.services[self.key] else { return .noSuchName }
            guard depth <= 5 else { return .noSuchName }
            return self.answer(query, of: service, in: domain, depth: depth - 3, into: &reply)
        }
        if query.name.has(Labels.pod, at: top), self.settings.answersForPods {
            guard depth > 2 else { return .exists }
            guard depth == 3, let address = IPAddress(label: query.name.label(0)) else { return .noSuchName }
            reply.add(address: address.bytes[...], for: query.type, seconds: self.seconds)
            return .exists
        }
        guard depth == 1, query.name.has(Labels.version, at: 0) else { return .noSuchName }
        if query.type == .txt { reply.add(.txt, seconds: self.seconds) { $0 += [5] + "1.1.0".utf8 } }
        return .exists
    }

    /// Adds the SOA record, which tells resolvers how long to cache a negative answer (RFC 2308 §3).
    func addAuthority(
        for query: borrowing DNSQuery,
        in domain: WireName,
        to section: DNSReply.Section,
        of reply: inout DNSReply
    ) {
        guard query.name.depth(below: domain) != nil else { return }
        let offset = query.name.bytes.count - domain.bytes.count
        let pointer = 0xC000 | UInt16(DNSQuery.nameOffset + offset)
        reply.add(.soa, to: section, owner: (query.name.bytes[..<0], offset), seconds: self.seconds) { data in
            data += Labels.server.bytes
            data.append(number: pointer)
            data += Labels.mailbox.bytes
            data.append(number: pointer)
            for number in Labels.authorityNumbers { data.append(number: number) }
            data.append(number: self.seconds)
        }
    }

    private func answerApex(_ query: borrowing DNSQuery, in domain: WireName, into reply: inout DNSReply) -> Finding {
        if query.type == .soa { self.addAuthority(for: query, in: domain, to: .answer, of: &reply) }
        if query.type == .ns {
            reply.add(.ns, seconds: self.seconds) { $0 += Labels.server.bytes + domain.bytes + [0] }
        }
        return .exists
    }

    /// - Parameter depth: the number of labels before the Service's name: 1 for an endpoint, and 2 for a port.
    private func answer(
        _ query: borrowing DNSQuery,
        of service: ZoneEntry,
        in domain: WireName,
        depth: Int,
        into reply: inout DNSReply
    ) -> Finding {
        if let alias = service.alias { return depth == 0 ? .alias(WireName(bytes: Array(alias))) : .noSuchName }
        let prefix = query.name.bytes[..<query.name.offset(ofLabel: depth)]
        // Endpoints have names behind any Service. A headless one without a ready endpoint does not exist.
        let slices = service.isHeadless || depth == 1 ? self.zone.slices[service.key] ?? [] : nil
        let match = HostMatch(service: service, slices: slices, prefix: prefix, isOfPort: depth == 2)
        var exists = false
        match.forEachHost { host in
            exists = true
            reply.add(address: host.value, for: query.type, seconds: self.seconds)
        }
        if query.type == .srv { self.addTargets(of: match, in: domain, to: &reply) }
        if exists { return .exists }
        let alias = depth == 0 ? slices?.lazy.compactMap(\.alias).first : nil
        return alias.map { .alias(WireName(bytes: Array($0))) } ?? .noSuchName
    }

    /// Adds the SRV records, and the addresses of their targets, which spares clients a query for each.
    private func addTargets(of match: HostMatch, in domain: WireName, to reply: inout DNSReply) {
        let weight = max(1, 100 / max(1, match.targetCount))
        match.forEachTarget { host, port in
            guard !reply.isFull, self.canName(host.name, of: match.service, in: domain) else { return }
            reply.add(.srv, seconds: self.seconds) { data in
                // The priority is 0. A target is never compressed (RFC 2782).
                data.append(number: UInt32(weight))
                data += port.value
                self.append(host.name, of: match.service, in: domain, to: &data)
            }
        }
        match.forEachTarget { host, _ in
            guard !reply.isFull, self.canName(host.name, of: match.service, in: domain) else { return }
            let type = host.value.count == 4 ? DNSType.a : .aaaa
            reply.add(type, to: .additional, owner: (host.name, match.prefix.count), seconds: self.seconds) {
                $0 += host.value
            }
        }
    }

    private func answerReverse(_ query: borrowing DNSQuery, in domain: WireName, into reply: inout DNSReply) -> Finding
    {
        guard query.type == .ptr, let address = UInt128(reverseName: query.name) else { return .elsewhere }
        let all = self.zone.owners(of: address)
        let owners = all.first(where: \.hasClusterIP).map { [$0] } ?? all
        for owner in owners where !reply.isFull {
            for host in owner.items(.host) where !reply.isFull && UInt128(mapping: host.value) == address {
                guard self.canName(host.name, of: owner, in: domain) else { continue }
                reply.add(.ptr, seconds: self.seconds) { self.append(host.name, of: owner, in: domain, to: &$0) }
            }
        }
        return owners.isEmpty ? .elsewhere : .exists
    }

    /// False if the host's full name would be too long, which can happen under a long cluster domain.
    private func canName(_ host: ArraySlice<UInt8>, of part: ZoneEntry, in domain: WireName) -> Bool {
        host.count + part.key.labels.count + Labels.service.bytes.count + domain.bytes.count
            < DNSName.sizeBytesMax
    }

    private func append(_ host: ArraySlice<UInt8>, of part: ZoneEntry, in domain: WireName, to data: inout [UInt8]) {
        data += host
        data += part.key.labels
        data += Labels.service.bytes
        data += domain.bytes
        data.append(0)
    }
}
