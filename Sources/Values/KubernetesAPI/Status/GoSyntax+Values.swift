package import Core
internal import Wire

extension GoSyntax {
    /// `map[string]string{"app":"web"}`, sorted by key; `map[string]string(nil)` where there is nothing in it.
    package static func map(_ values: [String: String]) -> String {
        let entries = values.sorted { $0.key < $1.key }.map { "\(Self.quoted($0.key)):\(Self.quoted($0.value))" }
        return "map[string]string" + Self.elements(entries)
    }

    /// Formats `[]string{"a", "b"}`, or a slice of another string type; `[]string(nil)` if it is empty.
    package static func list(_ values: [String], of type: String = "string") -> String {
        "[]\(type)" + Self.elements(values.map(Self.quoted))
    }

    /// Formats a slice of an open enum, which has this type in Go.
    package static func list(_ values: [some OpenEnum], of type: String) -> String {
        Self.list(values.map(\.rawValue), of: type)
    }

    /// `[]int32{1, 2}`
    package static func list(_ values: [Int32]) -> String { "[]int32" + Self.elements(values.map { "\($0)" }) }

    /// `v1.LabelSelector{MatchLabels:map[string]string{…}, MatchExpressions:[]v1.LabelSelectorRequirement(nil)}`
    package static func selector(_ selector: MetaV1.LabelSelector) -> String {
        let expressions = selector.matchExpressions.map {
            (key: $0.key, operator: $0.operator.rawValue, values: $0.values)
        }
        let list = Self.requirements(expressions, of: "v1.LabelSelectorRequirement")
        return "v1.LabelSelector{MatchLabels:\(Self.map(selector.matchLabels)), MatchExpressions:\(list)}"
    }

    /// `&LabelSelector{MatchLabels:map[string]string{app: web,},MatchExpressions:[]LabelSelectorRequirement{},}`: the
    /// way in which generated types print themselves.
    package static func printed(_ selector: MetaV1.LabelSelector) -> String {
        let labels = selector.matchLabels.sorted { $0.key < $1.key }.map { "\($0.key): \($0.value)," }.joined()
        let expressions = selector.matchExpressions.map { expression in
            let values = expression.values.joined(separator: " ")
            let comparison = "Key:\(expression.key),Operator:\(expression.operator),Values:[\(values)],"
            return "LabelSelectorRequirement{\(comparison)},"
        }.joined()
        return "&LabelSelector{MatchLabels:map[string]string{\(labels)},"
            + "MatchExpressions:[]LabelSelectorRequirement{\(expressions)},}"
    }

    /// `[]core.NodeSelectorTerm{core.NodeSelectorTerm{…}}`
    package static func terms(_ terms: [CoreV1.NodeSelectorTerm]) -> String {
        "[]core.NodeSelectorTerm" + Self.elements(terms.map(Self.term))
    }

    /// `core.NodeSelectorTerm{MatchExpressions:…, MatchFields:[]core.NodeSelectorRequirement(nil)}`
    package static func term(_ term: CoreV1.NodeSelectorTerm) -> String {
        func list(_ requirements: [CoreV1.NodeSelectorRequirement]) -> String {
            Self.requirements(
                requirements.map { (key: $0.key, operator: $0.operator.rawValue, values: $0.values) },
                of: "core.NodeSelectorRequirement"
            )
        }
        let fields = "MatchExpressions:\(list(term.matchExpressions)), MatchFields:\(list(term.matchFields))"
        return "core.NodeSelectorTerm{\(fields)}"
    }

    private static func requirements(
        _ requirements: [(key: String, operator: String, values: [String])],
        of type: String
    ) -> String {
        "[]\(type)"
            + Self.elements(
                requirements.map { requirement in
                    let (key, comparison) = (Self.quoted(requirement.key), Self.quoted(requirement.operator))
                    return "\(type){Key:\(key), Operator:\(comparison), Values:\(Self.list(requirement.values))}"
                }
            )
    }

    /// The part of a Go slice literal after its type.
    private static func elements(_ texts: [String]) -> String {
        texts.isEmpty ? "(nil)" : "{\(texts.joined(separator: ", "))}"
    }
}
