internal import Core
internal import Crypto
internal import Documents
internal import Synchronization
internal import Transport

/// Tells clients what is served: versions, groups and resources, one by one or all at once.
final class DiscoveryEndpoint: Sendable {
    /// An encoded aggregated document, with the state that it was made from.
    private struct Aggregate {
        let catalogVersion: Int
        let remote: [RemoteVersion]
        let bytes: [UInt8]
        let tag: String
    }

    private struct Form: Hashable {
        let isCore: Bool
        let encoding: Representation.Encoding
    }

    private let catalog: ResourceCatalog
    private let services: APIServices?
    private let version: ServerVersion
    /// Nearly every client begins by asking for these, and they rarely change.
    private let aggregates = Mutex<[Form: Aggregate]>([:])

    /// - Parameter services: the APIServices; nil if they are not served.
    init(catalog: ResourceCatalog, services: APIServices?, version: ServerVersion) {
        self.catalog = catalog
        self.services = services
        self.version = version
    }

    private var documents: DiscoveryDocuments {
        DiscoveryDocuments(DiscoveredGroups(self.catalog.resources, self.services?.remote ?? []))
    }

    func respond(_ request: ServerRequest) async throws -> ServerResponse? {
        guard request.method == "GET" || request.method == "HEAD" else { return nil }
        let segments = request.info.path.split(separator: "/").map(String.init)
        switch segments.first {
        case "version" where segments.count == 1: return self.versionResponse(request)
        case "api" where segments.count == 1:
            return self.aggregated(request, isCore: true) ?? self.answer(request, self.documents.versions)
        case "api" where segments == ["api", "v1"]:
            return self.answer(request, self.documents.resourceList(group: "", version: "v1"))
        case "apis" where segments.count == 1:
            return self.aggregated(request, isCore: false) ?? self.answer(request, self.documents.groupList)
        case "apis" where segments.count == 2: return self.answer(request, self.documents.group(segments[1]))
        case "apis" where segments.count == 3:
            return self.answer(request, self.documents.resourceList(group: segments[1], version: segments[2]))
        case nil: return self.paths(request)
        default: return nil
        }
    }

    private func answer(_ request: ServerRequest, _ message: Message?) -> ServerResponse? {
        guard let message else { return nil }
        let representation = Negotiation.choose(request, forms: []) ?? .json
        return ServerResponse(
            contentType: representation.contentType(isStream: false),
            bytes: MessageBytes.encode(message, representation)
        )
    }

    /// Returns the aggregated discovery response; nil if the client does not ask for that form.
    private func aggregated(_ request: ServerRequest, isCore: Bool) -> ServerResponse? {
        guard let encoding = Self.aggregatedEncoding(request) else { return nil }
        let form = ";g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList"
        let aggregate = self.aggregate(Form(isCore: isCore, encoding: encoding))
        let isKnown = request.headers.first("if-none-match") == aggregate.tag
        var response = ServerResponse(
            status: isKnown ? 304 : 200,
            contentType: encoding.rawValue + form,
            bytes: isKnown ? [] : aggregate.bytes
        )
        response.headers.append("etag", aggregate.tag)
        response.headers.append("vary", "Accept")
        response.headers.append("cache-control", "public")
        return response
    }

    private func aggregate(_ form: Form) -> Aggregate {
        // The version is read before the resources, so that a change between the two is not missed.
        let version = self.catalog.version
        let remote = self.services?.remote ?? []
        if let known = self.aggregates.withLock({ $0[form] }), known.catalogVersion == version, known.remote == remote {
            return known
        }
        let documents = DiscoveryDocuments(DiscoveredGroups(self.catalog.resources, remote))
        let message = form.isCore ? documents.core : documents.groups
        let bytes = MessageBytes.encode(message, Representation(encoding: form.encoding))
        let tag = "\"\(Hexadecimal.encode(SHA512.hash(data: bytes).prefix(32)).uppercased())\""
        let aggregate = Aggregate(catalogVersion: version, remote: remote, bytes: bytes, tag: tag)
        self.aggregates.withLock { $0[form] = aggregate }
        return aggregate
    }

    private static func aggregatedEncoding(_ request: ServerRequest) -> Representation.Encoding? {
        for range in MediaRange.list(request.headers.first("accept")) {
            guard range.parameters["as"] == "APIGroupDiscoveryList",
                range.parameters["g"] == "apidiscovery.k8s.io",
                range.parameters["v"] == "v2"
            else {
                if range.parameters["as"] == nil { return nil }
                continue
            }
            if range.matches("application/json") { return .json }
            if range.matches(Representation.Encoding.protobuf.rawValue) { return .protobuf }
        }
        return nil
    }

    private func versionResponse(_ request: ServerRequest) -> ServerResponse {
        ServerResponse(contentType: "application/json", bytes: JSONIndenter.indent(self.version.json.encoded))
    }

    private func paths(_ request: ServerRequest) -> ServerResponse {
        let json: JSONValue = ["paths": .array(self.documents.paths.map(JSONValue.string))]
        return ServerResponse(contentType: "application/json", bytes: JSONIndenter.indent(json.encoded))
    }
}
