internal import Blocking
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

        var bytes: Int { self.content?.compressed.capacity ?? 0 }

        /// Returns nil if the client needs the content, and that was not kept.
        func answer(to request: ServerRequest, type: String) -> Answer? {
            let etag = "\"\(self.tag)\""
            var headers: HTTPHeaders = ["content-type": type, "etag": etag, "vary": "Accept"]
            if request.headers.first("if-none-match") == etag {
                return (ServerResponse(status: 304, headers: headers, body: .whole(ByteBuffer())), self.tag)
            }
            guard let content else { return nil }
            let body = ContentCoding.body(content, for: request, headers: &headers)
            return (ServerResponse(headers: headers, body: .whole(body)), self.tag)
        }
    }

    /// A response, and the tag of its document.
    private typealias Answer = (response: ServerResponse, tag: String)

    /// The way to make one document.
    private struct Recipe {
        let key: String
        /// Taken before `find` runs, so that a concurrent change is noticed the next time.
        let source: Source
        var type = "application/json"
        var maker = OpenAPIEndpoint.v3Maker
        /// Returns nil if there is no such document.
        let find: @Sendable () -> Writer?
    }

    /// Documents take seconds and much memory, so they are made in turn. Version 2 takes by far the longest.
    private static let v2Maker = BlockingWork.Pool("openapi v2", threadsMax: 1)
    private static let v3Maker = BlockingWork.Pool("openapi v3", threadsMax: 1)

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
            let index = Recipe(key: "v3", source: self.everything) {
                let text = self.index().encoded
                return { write in write(text) }
            }
            return try await self.answer(request, with: index)?.response
        }
        if path == "/openapi/v2" { return try await self.answer(request, with: self.v2(for: request))?.response }
        guard path.hasPrefix("/openapi/v3/") else { return nil }
        let name = String(path.dropFirst("/openapi/v3/".count))
        guard let answer = try await self.answer(request, with: self.v3(name)) else { return nil }
        var response = answer.response
        // The document for a given hash never changes. A request with an outdated hash is redirected.
        if let hash = request.query["hash"], !hash.isEmpty {
            guard hash == answer.tag else { return Self.moved(to: Self.url(name, tag: answer.tag)) }
            response.headers.set("cache-control", "public, immutable")
        }
        return response
    }

    private static func url(_ name: String, tag: String) -> String { "/openapi/v3/\(name)?hash=\(tag)" }

    private static func moved(to url: String) -> ServerResponse {
        var response = ServerResponse(
            status: 301,
            contentType: "text/html; charset=utf-8",
            bytes: Array("<a href=\"\(url)\">Moved Permanently</a>.\n\n".utf8)
        )
        response.headers.append("location", url)
        return response
    }

    /// The index of OpenAPI documents by group version.
    private func index() -> JSONValue {
        var paths = JSONObject()
        let names = self.documents.names.sorted()
        for name in names {
            let recipe = self.v3(name)
            guard let document = self.known(recipe) ?? self.make(recipe) else { continue }
            paths[name] = ["serverRelativeURL": .string(Self.url(name, tag: document.tag))]
        }
        for remote in self.services?.remote ?? [] {
            guard let place = remote.offer?.description else { continue }
            paths["apis/\(remote.definition.apiVersion)"] = ["serverRelativeURL": .string(place)]
        }
        return ["paths": .object(paths)]
    }

    private static func key(_ name: String) -> String { "v3 \(name)" }

    private func v3(_ name: String) -> Recipe {
        let documents = self.documents
        return Recipe(key: Self.key(name), source: .custom(documents.custom(name))) { documents.v3(name)?.writeJSON }
    }

    private func v2(for request: ServerRequest) -> Recipe {
        let accepted = MediaRange.list(request.headers.first("accept")).first { range in
            range.matches("application/json") || Self.v2Protobuf.contains(range.name)
        }
        guard let accepted, Self.v2Protobuf.contains(accepted.name) else {
            return Recipe(key: "v2 json", source: self.everything, maker: Self.v2Maker) { self.mergedV2().writeJSON }
        }
        return Recipe(key: "v2 protobuf", source: self.everything, type: Self.v2Protobuf[0], maker: Self.v2Maker) {
            let document = self.mergedV2()
            return { write in GnosticDocument.encode(document, to: write) }
        }
    }

    /// Returns one OpenAPI 2 document for this server's groups and the aggregated ones.
    private func mergedV2() -> OpenAPIDocument {
        var document = self.documents.v2()
        let parts = self.services?.remote.compactMap(\.offer?.openAPI) ?? []
        document.outline = OpenAPIPart.merge(parts, into: document.outline)
        return document
    }

    /// Returns nil if there is no such document.
    private func answer(_ request: ServerRequest, with recipe: Recipe) async throws -> Answer? {
        let answer = { @Sendable (document: Document?) in document?.answer(to: request, type: recipe.type) }
        if let ready = answer(self.known(recipe)) { return ready }
        // The document may be made for another request while this one waits for its turn.
        return try await BlockingWork.run(recipe.maker) { answer(self.known(recipe)) ?? answer(self.make(recipe)) }
    }

    /// Returns the kept document, unless its source has changed.
    private func known(_ recipe: Recipe) -> Document? {
        let document = self.kept.withLock { $0[recipe.key] }
        return document?.source == recipe.source ? document : nil
    }

    /// Makes a document, and keeps as much of it as the budget allows.
    private func make(_ recipe: Recipe) -> Document? {
        self.dropOutdated()
        let document = recipe.find().map { Document(of: recipe.source, $0) }
        self.kept.withLock { kept in
            self.budget.give(kept[recipe.key]?.bytes ?? 0)
            kept[recipe.key] = document
            if !self.budget.take(document?.bytes ?? 0) { kept[recipe.key]?.content = nil }
        }
        return document
    }

    /// Frees the documents that will not be served again, so that they leave their room in the budget to others.
    private func dropOutdated() {
        let everything = self.everything
        let served = Set(self.documents.names.map(Self.key))
        self.kept.withLock { kept in
            for (key, document) in kept where !served.contains(key) && document.source != everything {
                self.budget.give(document.bytes)
                kept[key] = nil
            }
        }
    }
}
