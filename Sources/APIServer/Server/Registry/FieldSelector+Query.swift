internal import KubernetesAPI

extension FieldSelector {
    /// The query for objects of which a field has a value, or has not.
    static func query(_ field: String, isEqual: Bool = true, _ value: String) -> String {
        let escaped = value.codePoints.reduce(into: "") { $0 += #"\,="#.contains($1) ? "\\\($1)" : "\($1)" }
        return field + (isEqual ? "=" : "!=") + escaped
    }
}
