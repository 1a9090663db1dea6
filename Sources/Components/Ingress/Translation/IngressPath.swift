internal import Core
internal import KubernetesAPI
internal import Wire

/// An Ingress's path, read together with its `rewrite-target`.
struct IngressPath {
    /// The ends of the expressions that nearly mean a prefix, each with the group that holds the rest of the path.
    private static let prefixSuffixes = [("(/|$)(.*)", "$2"), ("/(.*)", "$1"), ("/.*", nil)]
    private static let metacharacters = "*()[]{}|^$+?\\"

    /// The path as it is written, which only one Ingress can have on a host.
    private(set) var claim = RoutingRule.Path.prefix("")
    /// The match, or with a pattern its approximation.
    private(set) var match = RoutingRule.Path.prefix("")
    private(set) var pattern: RoutingPattern?
    private(set) var filters: [RoutingAction.Filter] = []
    private(set) var rewrite: RoutingOptions.Rewrite?

    /// True for the path of ACME's HTTP-01 challenges (RFC 8555 §8.3), or one below it.
    var isChallenge: Bool {
        (self.claim.text + "/").hasPrefix("/.well-known/acme-challenge/") && Self.isLiteral(self.claim.text)
    }

    /// The precedence on a host that has patterns, where, as in ingress-nginx, the longest text is tried first.
    var rank: Int { self.isChallenge ? 4096 + self.length : self.length }

    private var length: Int { 2 * self.claim.text.utf8.count + (self.claim == .exact(self.claim.text) ? 1 : 0) }

    /// A prefix of all paths that it matches, in whole segments.
    var enclosing: String {
        guard !Self.isLiteral(self.match.text) else { return self.match.text }
        let start = self.literalStart
        return String(start[..<(start.lastIndex(of: "/") ?? start.startIndex)])
    }

    var cookiePath: String { self.enclosing.isEmpty ? "/" : HAProxyText.path(self.enclosing) }

    /// The text with which every match begins, unless the expression has an alternative outside of all groups.
    private var literalStart: Substring {
        let text = self.claim.text.prefix(TableBuilder.pathBytesMax / 4)
        let start = text.prefix { !Self.metacharacters.contains($0) }
        return start.dropLast(text.dropFirst(start.count).first.map("*?{".contains) == true ? 1 : 0)
    }

    /// Makes a path that has no pattern.
    init(_ match: RoutingRule.Path = .prefix("")) {
        self.claim = match
        self.match = match
    }

    /// Takes the text literally, until `read` has been called.
    init(_ path: NetworkingV1.HTTPIngressPath) {
        // The load balancers of clouds write a prefix as `/prefix/*`.
        let isStarred = path.path.hasSuffix("/*") && Self.isLiteral(String(path.path.dropLast()))
        self.init(
            path.pathType == .exact ? .exact(path.path) : .init(prefix: String(path.path.dropLast(isStarred ? 1 : 0)))
        )
    }

    private static func isLiteral(_ text: String) -> Bool {
        !text.utf8.contains(where: Self.metacharacters.utf8.contains)
    }

    /// Finds the pattern and the rewrite that the annotations ask for.
    mutating func read(
        _ path: NetworkingV1.HTTPIngressPath,
        annotations: IngressAnnotations,
        isGuarded: Bool,
        at field: String
    ) throws(FieldProblem) {
        try TableBuilder.check(path: path.path, at: field)
        guard !self.isChallenge else { return }
        let text = path.path
        let isLiteral = Self.isLiteral(self.claim.text)
        let rewrite = annotations.rewrite?.text == text ? nil : annotations.rewrite
        let suffix = Self.prefixSuffixes.first {
            text.hasSuffix($0.0) && Self.isLiteral(String(text.dropLast($0.0.count)))
        }
        guard
            annotations.usesRegex || rewrite != nil || suffix != nil
                || !isLiteral && path.pathType == .implementationSpecific
        else {
            guard self.claim.text.utf8.contains(where: "*[]{}|^?\\".utf8.contains) else { return }
            throw .unsupported(
                field,
                "\"\(text)\" looks like a regular expression, which needs the annotation use-regex"
            )
        }
        // Requests are matched in their percent-encoded form.
        let encoded = PercentEncoding.encode(text, keeping: Self.metacharacters + "/%!&',;=:@<>")
        let pattern = try RoutingPattern(
            HAProxyText.normalizingEscapes(in: encoded, spell: RoutingPattern.escape),
            at: field
        )
        if !isLiteral || path.pathType != .exact && !self.claim.text.isEmpty { self.pattern = pattern }
        if let suffix {
            self.match = .init(prefix: String(text.dropLast(suffix.0.count)))
            // Where no regular expression is asked for, `/prefix/.*` also covers `/prefix`.
            if !annotations.usesRegex, rewrite == nil { self.pattern = self.equivalentPattern(ignoringCase: true) }
        } else if !isLiteral, isGuarded {
            self.match = .prefix(self.enclosing)
        }
        guard let (target, template) = rewrite else { return }
        let keepsRest = suffix?.1.map { target.hasSuffix("/" + $0) } ?? false
        let start = String(target.dropLast(keepsRest ? 2 : 0))
        guard start.hasPrefix("/"), Self.isLiteral(start) else {
            return self.rewrite = .init(pattern: pattern, target: template)
        }
        // Unlike a capture, these keep an encoded slash in the rest of the path.
        self.filters = [
            keepsRest ? .replacePrefix(self.match.text, with: start.withoutTrailingSlashes) : .replacePath(start)
        ]
    }

    /// Makes a path that cannot be read match everything that it could have meant.
    mutating func widen() {
        let hasAlternative = self.claim.text.contains("|/")
        let start =
            hasAlternative
            ? ""
            : HAProxyText.normalizingEscapes(
                in: HAProxyText.path(String(self.literalStart)),
                spell: RoutingPattern.escape
            )
        self.match = .prefix(self.enclosing)
        self.pattern = RoutingPattern(rawValue: start)
    }

    /// Returns the pattern by which a path that has none can take its place among others.
    func equivalentPattern(ignoringCase: Bool) -> RoutingPattern? {
        let text = (ignoringCase ? "" : "(?-i)") + RoutingPattern.escape(HAProxyText.matchedPath(self.match.text))
        return RoutingPattern(rawValue: text + (self.match == .exact(self.match.text) ? "$" : "(/|$)"))
    }
}
