internal import KubernetesAPI
internal import Wire

/// A pod affinity or anti-affinity term. The API server has merged its `matchLabelKeys` into its selector.
struct AffinityTerm: Hashable, Sendable {
    /// The effect of a term on the topology domains of the pods that it matches.
    enum Kind: Hashable, Sendable {
        case affinity
        case antiAffinity
        /// A preferred term with its weight, which is negative for anti-affinity.
        case preferred(weight: Int)
    }

    let kind: Kind
    let topologyKey: String
    private let selector: LabelSelector
    private let namespaces: [String]
    private let namespaceSelector: LabelSelector

    private init(_ term: CoreV1.PodAffinityTerm, kind: Kind, namespace: String) {
        self.kind = kind
        self.topologyKey = term.topologyKey
        self.selector = (try? LabelSelector(term.labelSelector)) ?? .nothing
        self.namespaceSelector = (try? LabelSelector(term.namespaceSelector)) ?? .nothing
        // A term that names no namespace is about the pod's own.
        self.namespaces = term.namespaces.isEmpty && term.namespaceSelector == nil ? [namespace] : term.namespaces
    }

    /// All terms of a pod in `namespace`.
    static func all(of affinity: CoreV1.Affinity?, namespace: String) -> [AffinityTerm] {
        guard let affinity else { return [] }
        let near = affinity.podAffinity
        let far = affinity.podAntiAffinity
        var terms: [(CoreV1.PodAffinityTerm, Kind)] = []
        for term in near?.requiredDuringSchedulingIgnoredDuringExecution ?? [] { terms.append((term, .affinity)) }
        for term in far?.requiredDuringSchedulingIgnoredDuringExecution ?? [] { terms.append((term, .antiAffinity)) }
        for term in near?.preferredDuringSchedulingIgnoredDuringExecution ?? [] {
            terms.append((term.podAffinityTerm, .preferred(weight: Int(term.weight))))
        }
        for term in far?.preferredDuringSchedulingIgnoredDuringExecution ?? [] {
            terms.append((term.podAffinityTerm, .preferred(weight: -Int(term.weight))))
        }
        return terms.map { AffinityTerm($0, kind: $1, namespace: namespace) }
    }

    /// True if the term is about such pods.
    /// - Parameter namespaces: the labels of all namespaces.
    func matches(_ pod: PodTraits, namespaces: [String: [String: String]]) -> Bool {
        guard self.namespaces.contains(pod.namespace) || self.selects(pod.namespace, among: namespaces) else {
            return false
        }
        return self.selector.matches(pod.labels)
    }

    private func selects(_ namespace: String, among namespaces: [String: [String: String]]) -> Bool {
        self.namespaceSelector != .nothing && self.namespaceSelector.matches(namespaces[namespace] ?? [:])
    }
}
