internal import KubernetesAPI
internal import Store
internal import Wire

/// The API servers on a store. Each keeps a key alive there while it serves, as Kubernetes' do
/// (`--endpoint-reconciler-type=lease`), so that servers of both kinds know each other.
struct ServerLeases: Sendable {
    private static let (start, end) = (Array("/registry/masterleases/".utf8), Array("/registry/masterleases0".utf8))
    /// TTL of a server's lease, in seconds since its last renewal.
    private static let timeToLive: Int64 = 15

    let store: any KeyValueStore
    /// The server's own address.
    let address: String

    /// Gives a sign of life; returns the addresses of all servers, this one's among them.
    func renew() async throws -> [String] {
        let endpoints = CoreV1.Endpoints {
            $0.subsets = [
                CoreV1.EndpointSubset { $0.addresses = [CoreV1.EndpointAddress { $0.ip = self.address }] }
            ]
        }
        let lease = try await self.store.grantLease(id: 0, timeToLive: Self.timeToLive)
        let key = Self.start + Array(self.address.utf8)
        let value = ObjectEnvelope(endpoints.underlying).bytes()
        _ = try await self.store.put(key, value, expectedModRevision: nil, lease: lease.id)
        return try await self.store.list(start: Self.start, end: Self.end, limit: 0, revision: 0).values.map { value in
            String(decoding: value.key.dropFirst(Self.start.count), as: UTF8.self)
        }
    }
}
