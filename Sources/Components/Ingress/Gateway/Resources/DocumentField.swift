internal import KubernetesAPI
internal import Synchronization
internal import Wire

/// The names of members, by their key paths. The runtime takes microseconds to find one.
private let memberNames = Mutex<[MemberIdentity: String]>([:])

private struct MemberIdentity: Hashable {
    var type: ObjectIdentifier
    var offset: Int?
}

/// A field of a spec, present or not, that knows its location for messages. It has the members of its content, as
/// fields: `rule.timeouts.request` is at `spec.rules[0].timeouts.request`.
@dynamicMemberLookup
struct DocumentField<Content: Sendable>: Sendable {
    let content: Content?
    let location: String

    var exists: Bool { self.content != nil }

    /// A stored property of the content.
    subscript<Member>(dynamicMember member: WritableKeyPath<Content, Member?>) -> DocumentField<Member> {
        let identity = MemberIdentity(type: ObjectIdentifier(Content.self), offset: MemoryLayout.offset(of: member))
        var name = memberNames.withLock { $0[identity] }
        if name == nil {
            // A key path describes itself as `\Type.name` (SE-0369).
            name = member.debugDescription.split(separator: ".").last.map { String($0) }
            memberNames.withLock { $0[identity] = name }
        }
        return .init(content: self.content?[keyPath: member], location: "\(self.location).\(name ?? "")")
    }

    /// Another view of the content, at the same location.
    func map<View>(_ transform: (Content) -> View?) -> DocumentField<View> {
        .init(content: self.content.flatMap(transform), location: self.location)
    }
}

extension DocumentField {
    init(spec: Content?) { self.init(content: spec, location: "spec") }
}

extension DocumentField where Content: RandomAccessCollection, Content.Element: Sendable {
    var elements: [DocumentField<Content.Element>] {
        self.content?.enumerated().map { .init(content: $1, location: "\(self.location)[\($0)]") } ?? []
    }

    /// The elements of a list that must not be longer than the Gateway API's own CRDs allow.
    func elements(atMost limit: Int) throws(FieldProblem) -> [DocumentField<Content.Element>] {
        guard self.content?.count ?? 0 <= limit else {
            throw .unsupported(self.location, "must have \(limit) entries at most")
        }
        return self.elements
    }
}

extension DocumentField<Int> {
    /// The number, which must lie in a range.
    func number(in range: ClosedRange<Int>, default standard: Int? = nil) throws(FieldProblem) -> Int {
        guard let number = self.content ?? standard, range.contains(number) else {
            throw .unsupported(self.location, "must be a number from \(range.lowerBound) to \(range.upperBound)")
        }
        return number
    }
}

extension DocumentField<String> {
    /// The text, as a regular expression.
    func asPattern() throws(FieldProblem) -> RoutingPattern {
        let pattern = try RoutingPattern(self.content ?? "", at: self.location)
        guard !pattern.isAmbiguous else {
            throw .unsupported(self.location, "can backtrack without end; avoid a repetition within a repetition")
        }
        return pattern
    }

    /// The text, as the hostname of a listener or a route.
    func asHost() throws(FieldProblem) -> HostPattern {
        let host = HostPattern(gateway: self.content ?? "")
        guard host.isValid else { throw .unsupported(self.location, "must be a DNS name in lower case, or *. and one") }
        return host
    }

    /// The text, as the name of a host, a header field or a query parameter.
    func asName() throws(FieldProblem) -> String {
        try TableBuilder.check(name: self.content ?? "", at: self.location)
        return self.content ?? ""
    }

    /// The text, as the value of a header field or a query parameter.
    func asText() throws(FieldProblem) -> String {
        try TableBuilder.check(value: self.content ?? "", at: self.location)
        return self.content ?? ""
    }

    /// The text, as a path.
    func asPath() throws(FieldProblem) -> String {
        try TableBuilder.check(path: self.content ?? "", at: self.location)
        return self.content ?? ""
    }
}

extension DocumentField<GatewayAPI.Namespaces> {
    /// The size limit of a selector, which must be cheap because it is matched for every route.
    private static let selectorBytesMax = 4096

    /// The namespaces that `from` and `selector` choose; nil for that of the document.
    func asSelector(default standard: String) throws(FieldProblem) -> LabelSelector? {
        switch self.from.content ?? standard {
        case "Same": return nil
        case "All": return .everything
        case "Selector":
            guard self.selector.content?.json().count ?? 0 <= Self.selectorBytesMax else {
                throw .unsupported(self.selector.location, "must have \(Self.selectorBytesMax) bytes at most")
            }
            return (try? LabelSelector(self.selector.content)) ?? .nothing
        default: return .nothing
        }
    }
}
