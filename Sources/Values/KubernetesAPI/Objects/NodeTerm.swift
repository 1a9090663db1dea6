/// One term of a node affinity. All its expressions must hold, and an empty term matches no node.
package struct NodeTerm: Sendable {
    private let expressions: [CoreV1.NodeSelectorRequirement]
    private let fields: [CoreV1.NodeSelectorRequirement]

    /// Reads the term of an affinity.
    package init(_ term: CoreV1.NodeSelectorTerm) {
        self.expressions = term.matchExpressions
        self.fields = term.matchFields
    }

    /// Returns true if the term matches a node with this name and these labels.
    package func isMet(byNode name: String, labels: [String: String]) -> Bool {
        guard !self.expressions.isEmpty || !self.fields.isEmpty else { return false }
        return self.expressions.allSatisfy { Self.holds($0, labels[$0.key]) }
            && self.fields.allSatisfy { Self.holds($0, $0.key == "metadata.name" ? name : nil) }
    }

    private static func holds(_ requirement: CoreV1.NodeSelectorRequirement, _ value: String?) -> Bool {
        switch requirement.operator {
        case .in: return value.map(requirement.values.contains) ?? false
        case .notIn: return !(value.map(requirement.values.contains) ?? false)
        case .exists: return value != nil
        case .doesNotExist: return value == nil
        case .gt, .lt:
            guard let number = value.flatMap({ Int64($0) }), let bound = requirement.values.first.flatMap({ Int64($0) })
            else { return false }
            return requirement.operator == .gt ? number > bound : number < bound
        default: return false
        }
    }
}
