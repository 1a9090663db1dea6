internal import KubernetesAPI
internal import Store

/// The paging and consistency that a list asks for.
struct ListQuery {
    /// The values of `resourceVersionMatch`.
    enum Match: String {
        case exact = "Exact"
        case notOlderThan = "NotOlderThan"
    }

    var limit: Int
    var token: ContinueToken?
    var resourceVersion: Int64?
    var match: Match?

    init(_ query: QueryParameters) throws {
        try Self.check(query)
        _ = try query.integer("timeoutSeconds")
        self.limit = Int(max(0, try query.integer("limit") ?? 0))
        self.token = try query["continue"].map { try ContinueToken($0) }
        if let text = query["resourceVersion"] { self.resourceVersion = try Self.revision(text) }
        self.match = query["resourceVersionMatch"].flatMap(Match.init(rawValue:))
        if self.token != nil, let revision = self.resourceVersion, revision != 0 {
            throw StatusError.badRequest("specifying resource version is not allowed when using continue")
        }
    }

    /// The revision to read at, or one of the special `ReadRevision` values.
    var revision: Int64 {
        if let token = self.token { return max(token.revision, ReadRevision.newest) }
        // Any state will do.
        if self.resourceVersion == 0 { return ReadRevision.recent }
        // A paged list without `resourceVersionMatch` is read at exactly its resource version, so that all its pages
        // show one state that the client knows.
        let isExact = self.match == .exact || (self.match == nil && self.limit > 0)
        return isExact ? self.resourceVersion ?? ReadRevision.newest : ReadRevision.newest
    }

    /// The revision that the answer must have reached.
    var minimumRevision: Int64 { self.match == .exact ? 0 : self.resourceVersion ?? 0 }

    static func revision(_ text: String) throws -> Int64 {
        guard let revision = Int64(text), revision >= 0 else {
            throw StatusError.badRequest(
                "invalid resource version: resourceVersion: Invalid value: \"\(text)\": "
                    + GoSyntax.unsignedError(text)
            )
        }
        return revision
    }

}
