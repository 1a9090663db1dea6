internal import Core
internal import DNSMessages

/// Writes the records of one name of a `ClusterZone`, as DNS-Based Service Discovery 1.1.0 has them.
///
/// The names of Services and their endpoints, and names that do not exist, take no allocation.
struct ZoneAnswers: Sendable {
    /// The result of looking up a name in the zone.
    enum Finding: Equatable {
        /// The name exists; the records of the type, if it has any, have been written.
        case exists
        case noSuchName
        /// The name belongs to an ExternalName Service, and is an alias for the given name.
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
    private var turn = 0

    init(_ zone: ClusterZone) {
        self.zone = zone
    }

    private var seconds: UInt32 { self.settings.timeToLiveSeconds }

    mutating func answer(_ query: borrowing DNSQuery, into reply: inout DNSReply) -> Finding {
        guard let depth = query.name.depth(below: self.zone.domain) else {
            return self.answerReverse(query, into: &reply)
        }
        guard depth > 0 else { return self.answerApex(query, into: &reply) }
        let top = query.name.offset(ofLabel: depth - 1)
        if query.name.has(Labels.service, at: top) {
            guard depth > 1 else { return .exists }
            self.key.assign(query.name.bytes[query.name.offset(ofLabel: max(0, depth - 3))..<top])
            guard depth > 2 else { return self.zone.namespaces[self.key] == nil ? .noSuchName : .exists }
            guard let service = self.zone.services[self.key] else { return .noSuchName }
            return self.answer(query, of: service, depth: depth - 3, into: &reply)
        }
        if query.name.has(Labels.pod, at: top), self.settings.answersForPods {
            guard depth > 2 else { return .exists }
            guard depth == 3, let address = IPAddress(label: query.name.label(0)) else { return .noSuchName }
            reply.add(address: address.bytes[...], for: query.type, seconds: self.seconds)
            return .exists
        }
        guard depth == 1, query.name.has(Labels.version, at: 0) else { return .noSuchName }
        if query.asks(.txt) { reply.add(.txt, seconds: self.seconds) { $0 += [5] + "1.1.0".utf8 } }
        return .exists
    }

    /// Adds the SOA record, which tells resolvers how long to cache a negative answer (RFC 2308 §3).
    func addAuthority(for query: borrowing DNSQuery, to section: DNSReply.Section, of reply: inout DNSReply) {
        guard query.name.depth(below: self.zone.domain) != nil else { return }
        let offset = query.name.bytes.count - self.zone.domain.bytes.count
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

    private func answerApex(_ query: borrowing DNSQuery, into reply: inout DNSReply) -> Finding {
        if query.asks(.soa) { self.addAuthority(for: query, to: .answer, of: &reply) }
        if query.asks(.ns) {
            reply.add(.ns, seconds: self.seconds) { $0 += Labels.server.bytes + self.zone.domain.bytes + [0] }
        }
        return .exists
    }

    /// - Parameter depth: the number of labels before the Service's name.
    private mutating func answer(
        _ query: borrowing DNSQuery,
        of service: ZoneEntry,
        depth: Int,
        into reply: inout DNSReply
    ) -> Finding {
        if let alias = service.alias { return depth == 0 ? .alias(WireName(bytes: Array(alias))) : .noSuchName }
        let prefix = query.name.bytes[..<query.name.offset(ofLabel: depth)]
        // A headless Service without a ready endpoint has no slice here, and so does not exist.
        let slices = service.isHeadless ? self.zone.slices[service.key] ?? [] : nil
        func forEachPart(_ body: (ZoneEntry) -> Void) {
            if let slices { slices.forEach(body) } else { body(service) }
        }
        var exists = false
        forEachPart { part in
            exists = self.addRecords(of: part, at: prefix, asked: query.type, to: &reply) || exists
        }
        if query.type == .srv, reply.answerCount > 0 {
            forEachPart { self.addTargetAddresses(of: $0, at: prefix, to: &reply) }
        } else if query.type == .a || query.type == .aaaa, reply.answerCount > 1 {
            self.turn = (self.turn + 1) & 0xFFFF_FFFF
            reply.rotateAnswers(turn: self.turn)
        }
        return exists ? .exists : .noSuchName
    }

    /// Adds the records that a Service or slice has for `prefix`, the labels before the Service's name. Returns false
    /// if it has no such name.
    private func addRecords(
        of part: ZoneEntry,
        at prefix: ArraySlice<UInt8>,
        asked: DNSType,
        to reply: inout DNSReply
    ) -> Bool {
        var exists = false
        for host in part.items(.host, named: prefix) {
            exists = true
            guard !reply.isFull else { break }
            reply.add(address: host.value, for: asked, seconds: self.seconds)
        }
        guard !exists || prefix.isEmpty && asked == .srv else { return true }
        for port in part.items(.port) {
            guard prefix.isEmpty || port.name == prefix else {
                // `_tcp` has names below it, so it exists (RFC 8020).
                exists = exists || port.name.first.map { port.name.dropFirst(1 + Int($0)) } == prefix
                continue
            }
            exists = true
            guard asked == .srv || asked == .any else { continue }
            for host in part.items(.host) {
                guard !reply.isFull else { return true }
                guard self.canName(host.name, in: part) else { continue }
                reply.add(.srv, seconds: self.seconds) { data in
                    // Priority 0, weight 100. A target is never compressed (RFC 2782).
                    data.append(number: UInt32(100))
                    data += port.value
                    self.append(host.name, in: part, to: &data)
                }
            }
        }
        return exists
    }

    /// Adds the addresses of SRV records' targets, which spares their clients a query for each.
    private func addTargetAddresses(of part: ZoneEntry, at prefix: ArraySlice<UInt8>, to reply: inout DNSReply) {
        guard prefix.isEmpty || part.items(.port).contains(where: { $0.name == prefix }) else { return }
        for host in part.items(.host) where !reply.isFull && self.canName(host.name, in: part) {
            let type = host.value.count == 4 ? DNSType.a : .aaaa
            reply.add(type, to: .additional, owner: (host.name, prefix.count), seconds: self.seconds) {
                $0 += host.value
            }
        }
    }

    private func answerReverse(_ query: borrowing DNSQuery, into reply: inout DNSReply) -> Finding {
        guard query.asks(.ptr), let address = UInt128(reverseName: query.name) else { return .elsewhere }
        let owners = self.zone.owners(of: address)
        for owner in owners where !reply.isFull {
            for host in owner.items(.host) where !reply.isFull && UInt128(mapping: host.value) == address {
                guard self.canName(host.name, in: owner) else { continue }
                reply.add(.ptr, seconds: self.seconds) { self.append(host.name, in: owner, to: &$0) }
            }
        }
        return owners.isEmpty ? .elsewhere : .exists
    }

    /// False if the host's full name would be too long, which can happen under a long cluster domain.
    private func canName(_ host: ArraySlice<UInt8>, in part: ZoneEntry) -> Bool {
        host.count + part.key.labels.count + Labels.service.bytes.count + self.zone.domain.bytes.count
            < DNSName.sizeBytesMax
    }

    private func append(_ host: ArraySlice<UInt8>, in part: ZoneEntry, to data: inout [UInt8]) {
        data += host
        data += part.key.labels
        data += Labels.service.bytes
        data += self.zone.domain.bytes
        data.append(0)
    }
}

extension DNSQuery {
    /// True if records of a type answer it.
    func asks(_ type: DNSType) -> Bool { self.type == type || self.type == .any }
}
