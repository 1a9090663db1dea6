internal import KubernetesAPI
internal import Wire

/// The reading of an Ingress's path, with its `rewrite-target`.
///
/// No regular expression reaches HAProxy, where one could cost every request of the cluster its time.
enum IngressPath {
    /// The end of the expression by which ingress-nginx's users strip a prefix, with `$2` as the rest.
    private static let strippingSuffix = "(/|$)(.*)"

    static func read(
        _ path: NetworkingV1.HTTPIngressPath,
        annotations: IngressAnnotations,
        at field: String
    ) throws(FieldProblem) -> (match: RoutingRule.Path, rewrite: [RoutingAction.Filter]) {
        try TableBuilder.check(path: path.path, at: field)
        let strips = path.path.hasSuffix(Self.strippingSuffix) && path.pathType != "Exact"
        let text = strips ? String(path.path.dropLast(Self.strippingSuffix.count)) : path.path
        let mayBeExpression = strips || annotations.usesRegex || path.pathType == "ImplementationSpecific"
        guard !text.contains(where: (mayBeExpression ? "*()[]{}|^$+?\\" : "*[]{}|^?\\").contains) else {
            throw .unsupported(field, "regular expressions and wildcards are not supported: \(path.path)")
        }
        let match = path.pathType == "Exact" ? RoutingRule.Path.exact(text) : .init(prefix: text)
        guard let target = annotations.rewriteTarget else { return (match, []) }
        let keepsRest = strips && target.hasSuffix("/$2")
        let start = keepsRest ? String(target.dropLast(2)) : target
        guard !start.contains("$") else {
            throw .unsupported(
                field,
                "a rewrite-target can refer only to $2 of a path that ends in \(Self.strippingSuffix)"
            )
        }
        return (
            match, [keepsRest ? .replacePrefix(match.text, with: start.withoutTrailingSlashes) : .replacePath(start)]
        )
    }
}
