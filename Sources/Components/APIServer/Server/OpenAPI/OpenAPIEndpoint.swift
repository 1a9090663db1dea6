internal import Core
internal import Crypto
internal import Documents
internal import KubernetesAPI
internal import Synchronization
internal import Transport

/// Serves the API's description. Documents are made when they are first asked for, and kept until what they describe
/// changes.
final class OpenAPIEndpoint: Sendable {
    private struct Document {
        var bytes: [UInt8]
        var tag: String
    }

    /// The protobuf media types that clients ask for. Responses always use the first, because the `@` in the older
    /// second one is not valid in a media type, and strict clients reject it.
    private static let v2Protobuf = [
        "application/com.github.proto-openapi.spec.v2.v1.0+protobuf",
        "application/com.github.proto-openapi.spec.v2@v1.0+protobuf",
    ]

    /// The inputs of an OpenAPI document that can change.
    private enum Source: Hashable {
        /// The custom resources of one group version; built-in resources never change.
        case custom([ResourceDefinition])
        /// All resources, including the aggregated ones, identified by their change counters.
        case all(version: Int, generation: Int)
    }

    private let catalog: ResourceCatalog
    /// The APIServices; nil if they are not served.
    private let services: APIServices?
    private let version: ServerVersion
    private let kept = Mutex<[String: (source: Source, document: Document)]>([:])

    init(catalog: ResourceCatalog, services: APIServices?, version: ServerVersion) {
        self.catalog = catalog
        self.services = services
        self.version = version
    }

    private var everything: Source {
        .all(version: self.catalog.version, generation: self.services?.generation ?? 0)
    }

    private var documents: OpenAPIDocuments {
        OpenAPIDocuments(resources: self.catalog.resources, version: self.version)
    }

    func respond(_ request: ServerRequest) async throws -> ServerResponse? {
        let path = request.info.path
        guard request.method == "GET" || request.method == "HEAD", path.hasPrefix("/openapi/") else { return nil }
        if path == "/openapi/v3" || path == "/openapi/v3/" {
            return self.document("v3", of: self.everything) { self.index().encoded }
                .map { self.answer($0, type: "application/json", request: request) }
        }
        if path == "/openapi/v2" { return self.v2(request) }
        guard path.hasPrefix("/openapi/v3/") else { return nil }
        let name = String(path.dropFirst("/openapi/v3/".count))
        guard let document = self.v3(name) else { return nil }
        var response = self.answer(document, type: "application/json", request: request)
        // The document for a given hash never changes. A request with an outdated hash is redirected.
        if let hash = request.query["hash"], !hash.isEmpty {
            guard hash == document.tag else { return Self.moved(to: Self.url(name, document)) }
            response.headers.set("cache-control", "public, immutable")
        }
        return response
    }

    private static func url(_ name: String, _ document: Document) -> String {
        "/openapi/v3/\(name)?hash=\(document.tag)"
    }

    private static func moved(to url: String) -> ServerResponse {
        var response = ServerResponse(
            status: 301,
            contentType: "text/html; charset=utf-8",
            bytes: Array("<a href=\"\(url)\">Moved Permanently</a>.\n\n".utf8)
        )
        response.headers.append("location", url)
        return response
    }

    /// The index of OpenAPI documents by group version. Evicts the cached documents of removed versions.
    private func index() -> JSONValue {
        var paths = JSONObject()
        let names = self.documents.names.sorted()
        let keys = Set(names.map(Self.key))
        self.kept.withLock { kept in
            kept = kept.filter { key, known in
                if case .custom = known.source { keys.contains(key) } else { true }
            }
        }
        for name in names {
            guard let document = self.v3(name) else { continue }
            paths[name] = ["serverRelativeURL": .string(Self.url(name, document))]
        }
        for remote in self.services?.remote ?? [] {
            guard let place = remote.offer?.description else { continue }
            paths["apis/\(remote.definition.apiVersion)"] = ["serverRelativeURL": .string(place)]
        }
        return ["paths": .object(paths)]
    }

    private static func key(_ name: String) -> String { "v3 \(name)" }

    private func v3(_ name: String) -> Document? {
        let documents = self.documents
        return self.document(Self.key(name), of: .custom(documents.custom(name))) { documents.v3(name)?.encoded }
    }

    private func v2(_ request: ServerRequest) -> ServerResponse? {
        let accepted = MediaRange.list(request.headers.all("accept")).first { range in
            range.matches("application/json") || Self.v2Protobuf.contains(range.name)
        }
        guard let accepted, Self.v2Protobuf.contains(accepted.name) else {
            return self.document("v2 json", of: self.everything) { self.mergedV2().encoded }
                .map { self.answer($0, type: "application/json", request: request) }
        }
        return self.document("v2 protobuf", of: self.everything) { GnosticDocument.encode(self.mergedV2()) }
            .map { self.answer($0, type: Self.v2Protobuf[0], request: request) }
    }

    /// Returns one OpenAPI 2 document for this server's groups and the aggregated ones.
    private func mergedV2() -> JSONValue {
        OpenAPIPart.merge(self.services?.remote.compactMap(\.offer?.openAPI) ?? [], into: self.documents.v2())
    }

    /// Returns the cached document, or makes it again if its source has changed.
    /// - Parameter source: taken before `make` runs, so that a concurrent change is noticed the next time.
    private func document(_ key: String, of source: Source, _ make: () -> [UInt8]?) -> Document? {
        if let known = self.kept.withLock({ $0[key] }), known.source == source { return known.document }
        let document = make().map { Document(bytes: $0, tag: Self.tag($0)) }
        self.kept.withLock { $0[key] = document.map { (source, $0) } }
        return document
    }

    private static func tag(_ bytes: [UInt8]) -> String {
        Hexadecimal.encode(SHA256.hash(data: bytes)).uppercased()
    }

    private func answer(_ document: Document, type: String, request: ServerRequest) -> ServerResponse {
        let tag = "\"\(document.tag)\""
        let isKnown = request.headers.first("if-none-match") == tag
        var response = ServerResponse(
            status: isKnown ? 304 : 200,
            contentType: type,
            bytes: isKnown ? [] : document.bytes
        )
        response.headers.append("etag", tag)
        response.headers.append("vary", "Accept")
        return response
    }
}
