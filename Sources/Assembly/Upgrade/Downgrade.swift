internal import Core
package import KubernetesAPI
package import KubernetesClient

/// The way back to an earlier release of Kubernetes, which is refused while objects use a feature that it lacks.
///
/// The earlier program would keep such objects in the store. But it would not serve their kinds or act on them, would
/// leave their fields out of new pods, and would take files away from running ones, all without an error.
package struct Downgrade: Sendable {
    /// A feature that a release has switched on, and whose objects do not work without it.
    private struct Addition {
        var feature: Feature
        /// The minor version of that release.
        var minor: Int
        /// The gates with which the program of the release before has the feature; none if it cannot have it.
        var gates: [Feature]

        func isKept(by gates: FeatureGates) -> Bool { !self.gates.isEmpty && self.gates.allSatisfy(gates.isAskedFor) }
    }

    private static let additions = [
        Addition(feature: .clusterTrustBundle, minor: 37, gates: [.clusterTrustBundle]),
        Addition(
            feature: .clusterTrustBundleProjection,
            minor: 37,
            gates: [.clusterTrustBundle, .clusterTrustBundleProjection]
        ),
        Addition(feature: .draDeviceTaintRules, minor: 37, gates: [.draDeviceTaintRules]),
        Addition(feature: .podCertificateRequest, minor: 37, gates: []),
    ]

    private let minor: Int
    private let lost: [Addition]
    /// The resources that belong to a lost feature, or can have one of its fields.
    let resources: [ResourceDefinition]

    /// Describes a change between two minor versions; nil if it loses no feature, as with any upgrade.
    package init?(from old: Int, to new: Int, gates: FeatureGates) {
        let lost = Self.additions.filter { new < $0.minor && $0.minor <= old && !$0.isKept(by: gates) }
        guard !lost.isEmpty else { return nil }
        let names = Set(lost.map(\.feature.rawValue))
        let gated = MessageSchema.all.filter { $0.fields.contains { names.contains($0.featureGate ?? "") } }
        let holders = MessageSchema.holders(of: Set(gated))
        self.minor = new
        self.lost = lost
        self.resources = ResourceRegistry.builtIn.resources.filter {
            holders.contains($0.schema) || names.contains($0.feature?.rawValue ?? "")
        }
    }

    /// Returns a reason against going back for each lost feature that is in use. Throws if a list fails.
    /// - Parameter node: the worker whose pods alone are looked at, since its credentials can list nothing else.
    package func blockers(asking client: KubernetesClient, onlyOn node: String? = nil) async throws -> [String] {
        var users: [Feature: [String]] = [:]
        for resource in self.resources where node == nil || resource.schema == CoreV1.Pod.schema {
            let selector = node.map { "spec.nodeName=\($0)" } ?? ""
            let scope = InformerScope(resource.groupVersionResource, fieldSelector: selector)
            let feed = ObjectFeed(scope, pageSize: ObjectFeed<Void>.smallPageSize, client: client) {
                (key: ObjectKey(ObjectMetadata.of($0)), features: self.lostFeatures(of: $0, resource))
            }
            do {
                for (key, features) in try await feed.list().items {
                    for feature in features { users[feature, default: []].append("\(resource.kind) \(key)") }
                }
            } catch let error as StatusError where error.isNotFound {
                // The kind's gate is off, so nothing changes for its objects.
            }
        }
        return self.lost.compactMap { addition in users[addition.feature].map { self.blocker(addition, users: $0) } }
    }

    /// Returns the lost features that an object uses. An object that the cluster makes from others has none, except
    /// for a pod: nobody should have to delete a Deployment's old ReplicaSets, or the bundle that is published anew.
    func lostFeatures(of object: Message, _ resource: ResourceDefinition) -> [Feature] {
        let owners = ObjectMetadata.of(object).ownerReferences
        let isOwned = owners.contains { owner in
            self.resources.contains { $0.apiVersion == owner.apiVersion && $0.kind == owner.kind }
        }
        let isServingBundle = object.as(CertificatesV1.ClusterTrustBundle.self)?.isOfServingSigner == true
        guard !isOwned || object.schema == CoreV1.Pod.schema, !isServingBundle else { return [] }
        return self.lost.map(\.feature).filter { $0 == resource.feature || Self.has($0, in: .message(object)) }
    }

    /// True if a field of the feature is set, at any depth.
    private static func has(_ feature: Feature, in value: Value) -> Bool {
        switch value {
        case .message(let message):
            message.schema.fields.contains { $0.featureGate == feature.rawValue && message.has($0.number) }
                || message.setFields.contains { Self.has(feature, in: $0.value) }
        case .list(let values): values.contains { Self.has(feature, in: $0) }
        case .map(let entries): entries.values.contains { Self.has(feature, in: $0) }
        default: false
        }
    }

    private func blocker(_ addition: Addition, users: [String]) -> String {
        let gate = addition.feature.rawValue
        let settings = addition.gates.map { "\($0.rawValue)=true" }.joined(separator: ",")
        let alternative = settings.isEmpty ? "" : ", or add \(settings) to the feature gates of all nodes"
        return "v1.\(self.minor) would lack the feature \(gate), which is used by \(users.abridged): "
            + "change or delete those objects first\(alternative)"
    }
}
