internal import KubernetesAPI

/// A match of an HTTPRoute or a GRPCRoute.
struct RouteMatch {
    private(set) var path = RoutingRule.Path.prefix("")
    private(set) var conditions: [RoutingRule.Condition] = []
    /// The precedence among matches with the same host and path, highest first: by method, then by the number of
    /// headers, then by the number of query parameters.
    private(set) var precedence = [0, 0, 0]

    /// The match of a rule that has none.
    init() {}

    init(_ field: DocumentField, kind: GatewayKind) throws(FieldProblem) {
        if kind == .grpcRoute {
            try self.readCall(field["method"])
        } else {
            try self.readPath(field["path"])
            if field["method"].exists { self.conditions.append(.method(try field["method"].name())) }
        }
        // Of entries with the same name only the first counts.
        let headers = try Self.pairs(field["headers"]) { $0.lowercased() }
        let queries = try Self.pairs(field["queryParams"]) { $0 }
        self.precedence = [self.conditions.count, headers.count, queries.count]
        self.conditions += headers.map { .header(name: $0, value: $1) } + queries.map { .query(name: $0, value: $1) }
        guard self.conditions.count <= RoutingRule.conditionsMax else {
            throw .unsupported(field.path, "has more than \(RoutingRule.conditionsMax) conditions")
        }
    }

    private mutating func readPath(_ field: DocumentField) throws(FieldProblem) {
        switch field["type"].string ?? "PathPrefix" {
        case "PathPrefix": self.path = .init(prefix: try field["value"].urlPath())
        case "Exact": self.path = .exact(try field["value"].urlPath())
        default: throw .unsupported(field["type"].path, "must be Exact or PathPrefix: no regular expressions")
        }
    }

    private mutating func readCall(_ field: DocumentField) throws(FieldProblem) {
        try Self.checkIsExact(field)
        let service = field["service"].exists ? try field["service"].name() : nil
        let method = field["method"].exists ? try field["method"].name() : nil
        switch (service, method) {
        case (let service?, let method?): self.path = .exact("/\(service)/\(method)")
        case (let service?, nil): self.path = .prefix("/\(service)")
        case (nil, let method?): self.conditions.append(.pathSuffix(method))
        case (nil, nil): break
        }
    }

    private static func pairs(
        _ field: DocumentField,
        normalized: (String) -> String
    ) throws(FieldProblem) -> [(name: String, value: String)] {
        var pairs: [(name: String, value: String)] = []
        for entry in try field.elements(atMost: RoutingRule.conditionsMax) {
            try Self.checkIsExact(entry)
            let name = normalized(try entry["name"].name())
            if !pairs.contains(where: { $0.name == name }) { pairs.append((name, try entry["value"].text())) }
        }
        return pairs
    }

    private static func checkIsExact(_ field: DocumentField) throws(FieldProblem) {
        guard field["type"].string ?? "Exact" == "Exact" else {
            throw .unsupported(field["type"].path, "must be Exact: no regular expressions")
        }
    }
}
