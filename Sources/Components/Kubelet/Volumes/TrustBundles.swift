internal import Core
internal import Identity
internal import KubernetesAPI
internal import Synchronization

/// The ClusterTrustBundles for all volumes of a node. Mounts that wait together share one list, and a bundle is parsed
/// again only when it has changed. State: `Mutex`.
final class TrustBundles: Sendable {
    /// A ClusterTrustBundle with its trust anchors, each in canonical PEM.
    struct Bundle: Sendable {
        let object: CertificatesV1.ClusterTrustBundle
        let anchors: [String]
    }

    private let lock = KeyedLock()
    private let listsBegun = Atomic(0)
    /// The last list that succeeded, and its number.
    private let latest = Mutex<(number: Int, bundles: [Bundle])>((0, []))

    /// Returns all bundles, from a list that has begun after this call, so that they are never out of date.
    /// - Throws: the error of `list`. No failure is shared, since its cause may be that one pod was stopped.
    func current(list: () async throws -> [CertificatesV1.ClusterTrustBundle]) async throws -> [Bundle] {
        let begun = self.listsBegun.load(ordering: .relaxed)
        return try await self.lock.with("list") {
            let earlier = self.latest.withLock { $0 }
            guard earlier.number <= begun else { return earlier.bundles }
            let number = self.listsBegun.add(1, ordering: .relaxed).newValue
            let objects = try await list()
            let bundles = try await FileThreads.run { Self.parse(objects, known: earlier.bundles) }
            self.latest.withLock { $0 = (number, bundles) }
            return bundles
        }
    }

    private static func parse(_ objects: [CertificatesV1.ClusterTrustBundle], known: [Bundle]) -> [Bundle] {
        let known = Dictionary(known.map { ($0.object.metadata.name, $0) }) { first, _ in first }
        return objects.map { object in
            if let bundle = known[object.metadata.name], bundle.object == object { return bundle }
            return Bundle(object: object, anchors: PEMBlock.all(in: object.spec.trustBundle).map(\.text))
        }
    }
}
