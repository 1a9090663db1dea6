internal import KubernetesAPI

/// A match of an HTTPRoute or a GRPCRoute.
struct RouteMatch {
    private(set) var path = RoutingRule.Path.prefix("")
    private(set) var conditions: [RoutingRule.Condition] = []
    /// The precedence among matches with the same host and path, highest first: by a regular expression for the path,
    /// then by method, then by the number of headers, then by the number of query parameters.
    private(set) var precedence = [0, 0, 0, 0]
    /// The regular expressions among the conditions.
    private(set) var patterns: [RoutingPattern] = []

    /// The match of a rule that has none.
    init() {}

    init(_ field: DocumentField<GatewayAPI.Match>, kind: GatewayKind) throws(FieldProblem) {
        if kind == .grpcRoute {
            guard field.content?.method?.http == nil else {
                throw .unsupported(field.method.location, "must be an object")
            }
            try self.readCall(field.method.map(\.grpc))
        } else {
            try self.readPath(field.path)
            if field.method.exists { self.conditions.append(.method(try field.method.map(\.http).asName())) }
        }
        self.precedence = [self.patterns.count, self.conditions.count]
        try self.readPairs(field.headers, areHeaders: true)
        try self.readPairs(field.queryParams, areHeaders: false)
        guard self.conditions.count <= RoutingRule.conditionsMax else {
            throw .unsupported(field.location, "has more than \(RoutingRule.conditionsMax) conditions")
        }
    }

    private mutating func readPath(_ field: DocumentField<GatewayAPI.ValueMatch>) throws(FieldProblem) {
        switch field.type.content ?? "PathPrefix" {
        case "PathPrefix": self.path = .init(prefix: try field.value.asPath())
        case "Exact": self.path = .exact(try field.value.asPath())
        case "RegularExpression": self.matchPath(try field.value.asPattern())
        default: throw .unsupported(field.type.location, "must be Exact, PathPrefix or RegularExpression")
        }
    }

    private mutating func matchPath(_ pattern: RoutingPattern) {
        self.patterns.append(pattern)
        self.conditions.append(.pathPattern(pattern))
    }

    private mutating func readCall(_ field: DocumentField<GatewayAPI.Call>) throws(FieldProblem) {
        guard try Self.isExact(field.type) else {
            var path = ""
            for part in [field.service, field.method] {
                var text = (part.exists ? try part.asPattern().rawValue : "[^/]+").utf8[...]
                // Each part is matched as a whole anyway, and an anchor within the path would never match.
                if text.first == UInt8(ascii: "^") { text = text.dropFirst() }
                if text.last == UInt8(ascii: "$") { text = text.dropLast() }
                path += "/(?:\(String(decoding: text, as: UTF8.self)))"
            }
            return self.matchPath(try RoutingPattern(path, at: field.location))
        }
        let service = field.service.exists ? try field.service.asName() : nil
        let method = field.method.exists ? try field.method.asName() : nil
        switch (service, method) {
        case (let service?, let method?): self.path = .exact("/\(service)/\(method)")
        case (let service?, nil): self.path = .prefix("/\(service)")
        case (nil, let method?): self.conditions.append(.pathSuffix(method))
        case (nil, nil): break
        }
    }

    private mutating func readPairs(_ field: DocumentField<[GatewayAPI.ValueMatch]>, areHeaders: Bool)
        throws(FieldProblem)
    {
        var names: Set<String> = []
        for entry in try field.elements(atMost: RoutingRule.conditionsMax) {
            let written = try entry.name.asName()
            let name = areHeaders ? written.lowercased() : written
            // Of entries with the same name only the first counts.
            guard names.insert(name).inserted else { continue }
            if try Self.isExact(entry.type) {
                let value = try entry.value.asText()
                self.conditions.append(
                    areHeaders ? .header(name: name, value: value) : .query(name: name, value: value)
                )
            } else {
                let pattern = try entry.value.asPattern()
                self.patterns.append(pattern)
                self.conditions.append(
                    areHeaders ? .headerPattern(name: name, pattern) : .queryPattern(name: name, pattern)
                )
            }
        }
        self.precedence.append(names.count)
    }

    private static func isExact(_ type: DocumentField<String>) throws(FieldProblem) -> Bool {
        guard [nil, "Exact", "RegularExpression"].contains(type.content) else {
            throw .unsupported(type.location, "must be Exact or RegularExpression")
        }
        return type.content != "RegularExpression"
    }
}
