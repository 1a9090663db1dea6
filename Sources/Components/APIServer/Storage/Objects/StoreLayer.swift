internal import Store

/// A store that presents the values of an underlying store in another form. Everything else passes through unchanged.
protocol StoreLayer: KeyValueStore {
    var base: any KeyValueStore { get }
}

extension StoreLayer {
    func count(start: [UInt8], end: [UInt8], revision: Int64) async throws -> Int64 {
        try await self.base.count(start: start, end: end, revision: revision)
    }

    func currentRevision() async throws -> Int64 { try await self.base.currentRevision() }

    var writeBlocker: String? { self.base.writeBlocker }

    func makeRoom() async throws -> Bool { try await self.base.makeRoom() }

    func compact(at revision: Int64) async throws { try await self.base.compact(at: revision) }

    func grantLease(id: Int64, timeToLive: Int64) async throws -> StoreLease {
        try await self.base.grantLease(id: id, timeToLive: timeToLive)
    }

    func keepLeaseAlive(_ id: Int64) async throws -> StoreLease { try await self.base.keepLeaseAlive(id) }

    func revokeLease(_ id: Int64) async throws { try await self.base.revokeLease(id) }
}
