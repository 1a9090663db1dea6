internal import Core
internal import KubernetesAPI
internal import Store

/// Allocates cluster IPs from the ranges of all ServiceCIDRs (KEP-1880). A Service has an address once the IPAddress
/// of that name is stored, which only one of several servers can do.
struct ClusterIPAllocator: Sendable {
    /// The reason why there is no address, in the words of the API.
    enum Failure: String, Error {
        case taken = "provided IP is already allocated"
        case outside = "the provided network does not match the current range"
        case exhausted = "range is full"
    }

    /// The number of random addresses that are tried before a range is searched.
    private static let guessesMax = 4
    /// Guesses stay below this index, so that the addresses of a wide range are easy to recognize.
    private static let commonCount = 1 << 16

    /// The default ranges of one or two IP families; the first is for a Service that names no family.
    let defaults: [CIDR]
    let stored: StoredObjects
    /// The storage of IPAddresses.
    let records: ResourceStorage
    let random: @Sendable () -> UInt64
    let makeUID: @Sendable () -> String

    /// Allocates a specific address. Throws `Failure` if it cannot be had.
    func allocate(_ address: IPAddress, to service: MetaV1.ObjectMeta, isDryRun: Bool) async throws {
        guard try await self.openRanges().contains(where: { $0.offers(clusterIP: address) }) else {
            throw Failure.outside
        }
        guard try await self.take(address, for: service, isDryRun: isDryRun) else { throw Failure.taken }
    }

    /// Allocates any free address. The lowest ones of a range, which users choose from, are given last (KEP-3070).
    func allocate(in family: IPFamily, to service: MetaV1.ObjectMeta, isDryRun: Bool) async throws -> IPAddress {
        for range in try await self.openRanges() where range.family == family {
            let count = 1 << min(range.hostBits, 32)
            let start = count <= 16 ? 0 : 1 + min(max(16, count / 16), 256)
            let span = UInt64(min(count, Self.commonCount) - start)
            var known: Set<[UInt8]> = []
            for step in -Self.guessesMax..<count {
                if step == 0 { known = try await self.recordedKeys() }
                let index = step < 0 ? start + Int(self.random() % span) : (start + step) % count
                guard let address = range.address(at: index), range.offers(clusterIP: address),
                    !known.contains(self.key(of: address.description))
                else { continue }
                if try await self.take(address, for: service, isDryRun: isDryRun) { return address }
            }
        }
        throw Failure.exhausted
    }

    /// Releases an address, unless another Service has it too.
    func release(_ address: IPAddress, of service: MetaV1.ObjectMeta) async throws {
        let key = self.key(of: address.description)
        guard let value = try await self.stored.store.get(key).value else { return }
        let record = NetworkingV1.IPAddress(underlying: try self.records.codec.decode(value))
        guard record.spec == NetworkingV1.IPAddress(clusterIP: address, of: service).spec else { return }
        _ = try await self.stored.store.delete(key, expectedModRevision: value.modRevision)
    }

    /// Stores an IPAddress in place of the one with a revision, which is 0 for none. Returns false on a conflict.
    func put(_ record: NetworkingV1.IPAddress, replacing revision: Int64) async throws -> Bool {
        var record = record
        record.metadata.uid = self.makeUID()
        record.metadata.creationTimestamp = MetaV1.Time(self.stored.clock.now())
        let key = self.key(of: record.metadata.name)
        let bytes = try self.records.codec.encode(record.underlying)
        guard case .stored = try await self.stored.store.put(key, bytes, expectedModRevision: revision) else {
            return false
        }
        return true
    }

    func key(of name: String) -> [UInt8] { self.records.codec.keys.key(namespace: "", name: name) }

    /// Returns false if somebody else has the address.
    private func take(_ address: IPAddress, for service: MetaV1.ObjectMeta, isDryRun: Bool) async throws -> Bool {
        guard try await self.stored.store.get(self.key(of: address.description)).value == nil else { return false }
        if isDryRun { return true }
        do {
            return try await self.put(NetworkingV1.IPAddress(clusterIP: address, of: service), replacing: 0)
        } catch {
            try? await self.release(address, of: service)
            throw error
        }
    }

    /// The ranges that give out addresses. The default ones come first.
    private func openRanges() async throws -> [CIDR] {
        let open = try await self.stored.list(NetworkingV1.ServiceCIDR.self)
            .filter { $0.metadata.deletionTimestamp == nil && ($0.readiness?.status ?? .true) == .true }
            .flatMap(\.ranges)
        return self.defaults.filter { open.contains($0) } + open.filter { !self.defaults.contains($0) }
    }

    private func recordedKeys() async throws -> Set<[UInt8]> {
        let all = self.records.codec.keys.range(namespace: nil)
        var keys: Set<[UInt8]> = []
        _ = try await self.stored.store.visit(start: all.start, end: all.end) { keys.insert($0.key) }
        return keys
    }
}

extension CoreV1.Service {
    /// The cluster IPs; none for a headless Service.
    var clusterAddresses: Set<IPAddress> {
        guard self.spec.type != .externalName else { return [] }
        return Set(([self.spec.clusterIP] + self.spec.clusterIPs).compactMap { IPAddress($0) })
    }
}
