internal import APIRules
internal import KubernetesAPI
internal import Transport

/// Chooses the form of an answer by the request's `Accept` header.
enum Negotiation {
    /// The alternative representations that an endpoint supports besides the object itself.
    struct Forms: OptionSet {
        let rawValue: Int
        static let table = Forms(rawValue: 1)
        static let partialMetadata = Forms(rawValue: 2)
    }

    /// The media types of watches.
    static let watchTypes = [Representation.Encoding.json, .protobuf].map { "\($0.rawValue);stream=watch" }

    /// Returns the first representation in `Accept` that the server can produce; nil if there is none.
    /// - Parameter hasMessage: whether the object itself can be encoded as protobuf.
    static func choose(_ request: ServerRequest, forms: Forms, hasMessage: Bool = true) -> Representation? {
        let header = request.headers.first("accept") ?? ""
        let isPretty = Self.isPretty(request)
        guard !header.isEmpty else { return Representation(isPretty: isPretty) }
        for range in MediaRange.list(header) {
            for encoding in Representation.Encoding.allCases where range.matches(encoding.rawValue) {
                guard let form = Self.form(range, forms: forms, request.query) else { continue }
                // A table has no protobuf form.
                if case .table = form, encoding == .protobuf { continue }
                if form == .object, encoding == .protobuf, !hasMessage { continue }
                return Representation(encoding: encoding, form: form, isPretty: isPretty && encoding == .json)
            }
        }
        return nil
    }

    /// Chooses the representation of a resource's objects, which may also be a Table or partial metadata.
    /// - Parameter hasMessage: whether the object itself can be encoded as protobuf.
    /// - Throws: if the client accepts no available representation, or the chosen one does not fit the request.
    static func choose(for call: ResourceCall, hasMessage: Bool) throws -> Representation {
        let forms: Forms = [.table, .partialMetadata]
        guard let representation = Self.choose(call.request, forms: forms, hasMessage: hasMessage) else {
            throw Self.notAcceptable(call)
        }
        try Self.check(representation.form, of: call.request, for: call.definition)
        return representation
    }

    /// Checks that the chosen form fits the request.
    /// - Throws: as Kubernetes does: 400 for a Table with an invalid `includeObject`, and 406 if one object's metadata
    ///   is requested for a list, or a metadata list for one object.
    static func check(_ form: Representation.Form, of request: ServerRequest, for definition: ResourceDefinition) throws
    {
        let isList = request.info.verb == "list"
        switch form {
        case .object: break
        case .table:
            guard let text = request.query["includeObject"], !text.isEmpty, Table.Include(rawValue: text) == nil else {
                return
            }
            let rule = "must be 'Metadata', 'Object', 'None', or empty"
            let error = FieldError.invalid(FieldPath("includeObject"), text, rule)
            throw StatusError.badRequest("Unable to convert to Table as requested: \(error)")
        case .partialMetadata where isList:
            throw StatusError.notAcceptable(form: "PartialObjectMetadata", of: "a list", definition.goType + "List")
        case .partialMetadataList where !isList:
            throw StatusError.notAcceptable(form: "PartialObjectMetadataList", of: "not a list", definition.goType)
        case .partialMetadata, .partialMetadataList: break
        }
    }

    /// The error for a request whose `Accept` header cannot be satisfied.
    static func notAcceptable(_ call: ResourceCall) -> StatusError {
        guard call.definition.custom == nil else {
            return .notAcceptable(accepted: RequestBody.accepted(of: call.definition))
        }
        return Self.notAcceptable(call.request)
    }

    /// Returns the 406 error for built-in kinds, for which Kubernetes checks media types first and then their
    /// parameters.
    static func notAcceptable(_ request: ServerRequest) -> StatusError {
        let names = MediaRange.list(request.headers.first("accept")).map(\.name)
        guard !names.contains(where: { RequestBody.accepted.contains($0) || $0 == "*/*" }) else {
            return .notAcceptable(accepted: RequestBody.accepted)
        }
        let isCollection = request.info.verb == "list" || request.info.verb == "watch"
        return .notAcceptable(available: RequestBody.accepted + (isCollection ? Self.watchTypes : []))
    }

    private static func form(_ range: MediaRange, forms: Forms, _ query: QueryParameters) -> Representation.Form? {
        let version = range.parameters["v"] ?? ""
        let isMeta = range.parameters["g"] == "meta.k8s.io" && (version == "v1" || version == "v1beta1")
        switch range.parameters["as"] {
        case nil: return .object
        case "Table" where isMeta && forms.contains(.table):
            return .table(query["includeObject"].flatMap(Table.Include.init(rawValue:)) ?? .metadata)
        case "PartialObjectMetadata" where isMeta && forms.contains(.partialMetadata):
            return .partialMetadata
        case "PartialObjectMetadataList" where isMeta && forms.contains(.partialMetadata):
            return .partialMetadataList
        default: return nil
        }
    }

    /// True if the `pretty` parameter says so or, without it, if the client is curl, Wget or a browser.
    private static func isPretty(_ request: ServerRequest) -> Bool {
        if let asked = request.query["pretty"] { return GoSyntax.bool(asked) ?? false }
        let agent = request.headers.first("user-agent") ?? ""
        return agent.hasPrefix("curl") || agent.hasPrefix("Wget") || agent.hasPrefix("Mozilla/5.0")
    }
}

extension ResourceDefinition {
    /// The objects' Go type name, as Kubernetes shows it in messages.
    fileprivate var goType: String {
        guard self.custom == nil else { return "*unstructured.Unstructured" }
        let package =
            switch self.group {
            case "", "events.k8s.io": "core"
            case "internal.apiserver.k8s.io": "apiserverinternal"
            default: String(self.group.prefix { $0 != "." })
            }
        return "*\(package).\(self.kind)"
    }
}
