internal import KubernetesAPI
internal import Wire

/// Parses an Ingress's path together with its `rewrite-target`.
///
/// No regular expression reaches HAProxy, where one could slow down every request of the cluster.
enum IngressPath {
    /// The ends of the expressions that mean a prefix, each with the group that holds the rest of the path.
    private static let prefixSuffixes = [("(/|$)(.*)", "$2"), ("/(.*)", "$1"), ("/.*", nil), ("/*", nil)]
    private static let metacharacters = "*()[]{}|^$+?\\"

    /// Returns the longest path prefix that contains everything that a regular expression can match.
    static func enclosing(_ expression: String) -> RoutingRule.Path {
        let literal = expression.utf8.prefix(TableBuilder.pathBytesMax).prefix {
            !Self.metacharacters.utf8.contains($0)
        }
        let end = literal.lastIndex(of: UInt8(ascii: "/")) ?? literal.startIndex
        return .init(prefix: String(decoding: literal[..<end], as: UTF8.self))
    }

    static func read(
        _ path: NetworkingV1.HTTPIngressPath,
        annotations: IngressAnnotations,
        at field: String
    ) throws(FieldProblem) -> (match: RoutingRule.Path, rewrite: [RoutingAction.Filter]) {
        try TableBuilder.check(path: path.path, at: field)
        let suffix = path.pathType == .exact ? nil : Self.prefixSuffixes.first { path.path.hasSuffix($0.0) }
        let text = String(path.path.dropLast(suffix?.0.count ?? 0))
        let mayBeExpression = suffix != nil || annotations.usesRegex || path.pathType == .implementationSpecific
        guard !text.contains(where: (mayBeExpression ? Self.metacharacters : "*[]{}|^?\\").contains) else {
            throw .unsupported(field, "regular expressions and wildcards are not supported: \(path.path)")
        }
        let match = path.pathType == .exact ? RoutingRule.Path.exact(text) : .init(prefix: text)
        guard let target = annotations.rewriteTarget else { return (match, []) }
        let keepsRest = suffix?.1.map { target.hasSuffix("/" + $0) } ?? false
        let start = keepsRest ? String(target.dropLast(2)) : target
        guard !start.contains("$") else {
            throw .unsupported(field, "a rewrite-target can only end in $2 of /prefix(/|$)(.*), or $1 of /prefix/(.*)")
        }
        return (
            match, [keepsRest ? .replacePrefix(match.text, with: start.withoutTrailingSlashes) : .replacePath(start)]
        )
    }
}
