extension GoSyntax {
    /// `[]string{"a", "b"}`; `[]string(nil)` if it is empty.
    package static func list(_ values: [String]) -> String {
        values.isEmpty ? "[]string(nil)" : "[]string{\(values.map(Self.quoted).joined(separator: ", "))}"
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
}
