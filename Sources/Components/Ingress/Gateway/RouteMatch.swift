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

    init(_ field: DocumentField, kind: GatewayKind) throws(FieldProblem) {
        if kind == .grpcRoute {
            try self.readCall(field["method"])
        } else {
            try self.readPath(field["path"])
            if field["method"].exists { self.conditions.append(.method(try field["method"].name())) }
        }
        self.precedence = [self.patterns.count, self.conditions.count]
        try self.readPairs(field["headers"], areHeaders: true)
        try self.readPairs(field["queryParams"], areHeaders: false)
        guard self.conditions.count <= RoutingRule.conditionsMax else {
            throw .unsupported(field.path, "has more than \(RoutingRule.conditionsMax) conditions")
        }
    }

    private mutating func readPath(_ field: DocumentField) throws(FieldProblem) {
        switch field["type"].string ?? "PathPrefix" {
        case "PathPrefix": self.path = .init(prefix: try field["value"].urlPath())
        case "Exact": self.path = .exact(try field["value"].urlPath())
        case "RegularExpression": self.matchPath(try field["value"].pattern())
        default: throw .unsupported(field["type"].path, "must be Exact, PathPrefix or RegularExpression")
        }
    }

    private mutating func matchPath(_ pattern: RoutingPattern) {
        self.patterns.append(pattern)
        self.conditions.append(.pathPattern(pattern))
    }

    private mutating func readCall(_ field: DocumentField) throws(FieldProblem) {
        guard try Self.isExact(field) else {
            var path = ""
            for part in [field["service"], field["method"]] {
                var text = (part.exists ? try part.pattern().rawValue : "[^/]+").utf8[...]
                // Each part is matched as a whole anyway, and an anchor within the path would never match.
                if text.first == UInt8(ascii: "^") { text = text.dropFirst() }
                if text.last == UInt8(ascii: "$") { text = text.dropLast() }
                path += "/(?:\(String(decoding: text, as: UTF8.self)))"
            }
            return self.matchPath(try RoutingPattern(path, at: field.path))
        }
        let service = field["service"].exists ? try field["service"].name() : nil
        let method = field["method"].exists ? try field["method"].name() : nil
        switch (service, method) {
        case (let service?, let method?): self.path = .exact("/\(service)/\(method)")
        case (let service?, nil): self.path = .prefix("/\(service)")
        case (nil, let method?): self.conditions.append(.pathSuffix(method))
        case (nil, nil): break
        }
    }

    private mutating func readPairs(_ field: DocumentField, areHeaders: Bool) throws(FieldProblem) {
        var names: Set<String> = []
        for entry in try field.elements(atMost: RoutingRule.conditionsMax) {
            let written = try entry["name"].name()
            let name = areHeaders ? written.lowercased() : written
            // Of entries with the same name only the first counts.
            guard names.insert(name).inserted else { continue }
            if try Self.isExact(entry) {
                let value = try entry["value"].text()
                self.conditions.append(
                    areHeaders ? .header(name: name, value: value) : .query(name: name, value: value)
                )
            } else {
                let pattern = try entry["value"].pattern()
                self.patterns.append(pattern)
                self.conditions.append(
                    areHeaders ? .headerPattern(name: name, pattern) : .queryPattern(name: name, pattern)
                )
            }
        }
        self.precedence.append(names.count)
    }

    private static func isExact(_ field: DocumentField) throws(FieldProblem) -> Bool {
        guard [nil, "Exact", "RegularExpression"].contains(field["type"].string) else {
            throw .unsupported(field["type"].path, "must be Exact or RegularExpression")
        }
        return field["type"].string != "RegularExpression"
    }
}
