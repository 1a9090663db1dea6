internal import KubernetesAPI
internal import Wire

/// Warnings about deprecated node labels.
enum NodeLabelWarnings {
    private static let deprecated = [
        "beta.kubernetes.io/arch": #"deprecated since v1.14; use "kubernetes.io/arch" instead"#,
        "beta.kubernetes.io/os": #"deprecated since v1.14; use "kubernetes.io/os" instead"#,
        "failure-domain.beta.kubernetes.io/region":
            #"deprecated since v1.17; use "topology.kubernetes.io/region" instead"#,
        "failure-domain.beta.kubernetes.io/zone":
            #"deprecated since v1.17; use "topology.kubernetes.io/zone" instead"#,
        "beta.kubernetes.io/instance-type": #"deprecated since v1.17; use "node.kubernetes.io/instance-type" instead"#,
        "app.kubernetes.io/created-by": "deprecated since v1.19",
        "scheduler.alpha.kubernetes.io/preferAvoidPods": "deprecated since v1.22; use Taints and Tolerations instead",
        "node-role.kubernetes.io/master": #"use "node-role.kubernetes.io/control-plane" instead"#,
    ]

    /// Returns the warnings for kinds that select nodes but have no pod spec.
    static func texts(of object: Message) -> [String] {
        switch object.schema {
        case StorageV1.StorageClass.schema:
            let topologies = StorageV1.StorageClass(underlying: object).allowedTopologies
            return topologies.enumerated().flatMap { index, topology in
                let place = FieldPath("allowedTopologies").index(index).child("matchLabelExpressions")
                return Self.texts(topology.matchLabelExpressions.map(\.key), place)
            }
        case StorageV1.CSIStorageCapacity.schema:
            guard let selector = StorageV1.CSIStorageCapacity(underlying: object).nodeTopology else { return [] }
            let path: FieldPath = "nodeTopology"
            return Self.texts(selector.matchExpressions.map(\.key), path.child("matchExpressions"))
                + Self.texts(selector.matchLabels) { path.child("matchLabels").child($0) }
        case NodeV1.RuntimeClass.schema:
            let selector = NodeV1.RuntimeClass(underlying: object).scheduling?.nodeSelector ?? [:]
            return Self.texts(selector) { _ in "scheduling.nodeSelector" }
        default: return []
        }
    }

    /// Returns the warnings for the keys of a label map.
    static func texts(_ labels: [String: String], _ place: (String) -> FieldPath) -> [String] {
        labels.keys.sorted().compactMap { key in Self.deprecated[key].map { "\(place(key)): \($0)" } }
    }

    /// Returns the warnings for the keys of a list of selector requirements.
    static func texts(_ keys: [String], _ path: FieldPath) -> [String] {
        keys.enumerated().compactMap { index, key in Self.text(key, path.index(index).child("key")) }
    }

    static func texts(_ terms: [CoreV1.NodeSelectorTerm], _ path: FieldPath) -> [String] {
        terms.enumerated().flatMap { index, term in
            Self.texts(term.matchExpressions.map(\.key), path.index(index).child("matchExpressions"))
        }
    }

    static func text(_ key: String, _ place: FieldPath) -> String? {
        Self.deprecated[key].map { "\(place): \(key) is \($0)" }
    }
}
