internal import Core
internal import Crypto
internal import Documents
internal import KubernetesAPI
internal import NIOCore
internal import Streams
internal import Synchronization
internal import Transport

/// Serves the API's description. Documents are made when they are first asked for, and kept compressed until what they
/// describe changes.
final class OpenAPIEndpoint: Sendable {
    /// Passes a document's bytes in pieces to a function.
    private typealias Writer = (_ write: ([UInt8]) -> Void) -> Void

    private struct Document {
        let source: Source
        let tag: String
        /// Nil if the budget had no room, so that it is made again for each client that does not have it.
        var content: Gzipped?

        init(of source: Source, _ writer: @escaping Writer) {
            var hash = SHA256()
            self.source = source
            self.content = Gzipped { write in
                writer { piece in
                    hash.update(data: piece)
                    write(piece)
                }
            }
            self.tag = Hexadecimal.encode(hash.finalize()).uppercased()
        }

        var bytes: Int { self.content?.compressed.storageCapacity ?? 0 }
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
    private let budget: CacheBudget.Share
    private let kept = Mutex<[String: Document]>([:])

    init(catalog: ResourceCatalog, services: APIServices?, budget: CacheBudget) {
        self.catalog = catalog
        self.services = services
        self.budget = budget.openAPI
    }

    private var everything: Source {
        .all(version: self.catalog.version, generation: self.services?.generation ?? 0)
    }

    private var documents: OpenAPIDocuments {
        OpenAPIDocuments(resources: self.catalog.resources, version: ServerVersion())
    }

    func respond(_ request: ServerRequest) async throws -> ServerResponse? {
        let path = request.info.path
        guard request.method == "GET" || request.method == "HEAD", path.hasPrefix("/openapi/") else { return nil }
        if path == "/openapi/v3" || path == "/openapi/v3/" {
            return self.document("v3", of: self.everything, for: request) { Self.writer(of: self.index().encoded) }
                .map { self.answer($0, type: "application/json", request: request) }
        }
        if path == "/openapi/v2" { return self.v2(request) }
        guard path.hasPrefix("/openapi/v3/") else { return nil }
        let name = String(path.dropFirst("/openapi/v3/".count))
        guard let document = self.v3(name, for: request) else { return nil }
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
            for (key, document) in kept where !keys.contains(key) {
                guard case .custom = document.source else { continue }
                self.budget.give(document.bytes)
                kept[key] = nil
            }
        }
        for name in names {
            guard let document = self.v3(name, for: nil) else { continue }
            paths[name] = ["serverRelativeURL": .string(Self.url(name, document))]
        }
        for remote in self.services?.remote ?? [] {
            guard let place = remote.offer?.description else { continue }
            paths["apis/\(remote.definition.apiVersion)"] = ["serverRelativeURL": .string(place)]
        }
        return ["paths": .object(paths)]
    }

    private static func key(_ name: String) -> String { "v3 \(name)" }

    private func v3(_ name: String, for request: ServerRequest?) -> Document? {
        let documents = self.documents
        return self.document(Self.key(name), of: .custom(documents.custom(name)), for: request) {
            documents.v3(name)?.writeJSON
        }
    }

    private func v2(_ request: ServerRequest) -> ServerResponse? {
        let accepted = MediaRange.list(request.headers.all("accept")).first { range in
            range.matches("application/json") || Self.v2Protobuf.contains(range.name)
        }
        guard let accepted, Self.v2Protobuf.contains(accepted.name) else {
            return self.document("v2 json", of: self.everything, for: request) { self.mergedV2().writeJSON }
                .map { self.answer($0, type: "application/json", request: request) }
        }
        let document = self.document("v2 protobuf", of: self.everything, for: request) {
            Self.writer(of: GnosticDocument.encode(self.mergedV2()))
        }
        return document.map { self.answer($0, type: Self.v2Protobuf[0], request: request) }
    }

    /// Returns one OpenAPI 2 document for this server's groups and the aggregated ones.
    private func mergedV2() -> OpenAPIDocument {
        var document = self.documents.v2()
        let parts = self.services?.remote.compactMap(\.offer?.openAPI) ?? []
        document.outline = OpenAPIPart.merge(parts, into: document.outline)
        return document
    }

    /// Returns the cached document, or makes it again if its source has changed or its content is needed.
    /// - Parameters:
    ///   - source: taken before `find` runs, so that a concurrent change is noticed the next time.
    ///   - request: the request to answer; nil if only the tag is needed.
    ///   - find: returns nil if there is no such document.
    private func document(_ key: String, of source: Source, for request: ServerRequest?, _ find: () -> Writer?)
        -> Document?
    {
        if let known = self.kept.withLock({ $0[key] }), known.source == source {
            let needsContent = request.map { !Self.client(of: $0, has: known) } ?? false
            if known.content != nil || !needsContent { return known }
        }
        let document = find().map { Document(of: source, $0) }
        self.kept.withLock { kept in
            self.budget.give(kept[key]?.bytes ?? 0)
            kept[key] = document
            if !self.budget.take(document?.bytes ?? 0) { kept[key]?.content = nil }
        }
        return document
    }

    private static func writer(of bytes: [UInt8]) -> Writer {
        { write in write(bytes) }
    }

    private static func client(of request: ServerRequest, has document: Document) -> Bool {
        request.headers.first("if-none-match") == "\"\(document.tag)\""
    }

    private func answer(_ document: Document, type: String, request: ServerRequest) -> ServerResponse {
        var headers: HTTPHeaders = ["content-type": type, "etag": "\"\(document.tag)\"", "vary": "Accept"]
        guard let content = document.content, !Self.client(of: request, has: document) else {
            return ServerResponse(status: 304, headers: headers, body: .whole(ByteBuffer()))
        }
        let body = ContentCoding.body(content, for: request, headers: &headers)
        return ServerResponse(headers: headers, body: .whole(body))
    }
}
