import APIRules
import Documents
import KubernetesAPI
import KubernetesClient
import NIOCore
import Synchronization
import Testing
import Wire

@testable import ClientSession

/// An API server that keeps objects as they come, and a terminal that keeps what is written.
final class FakeServer: APITransport, OutputStreams {
    private struct State {
        /// By path.
        var objects: [String: JSONValue] = [:]
        var requests: [String] = []
        var output = ""
        var errors = ""
    }

    private let state = Mutex(State())
    private let stub: @Sendable (APIRequest) -> JSONValue?

    /// - Parameter stub: answers the requests that the objects do not, such as those about the past. A Status
    ///   is sent with its code.
    init(stub: @escaping @Sendable (APIRequest) -> JSONValue? = { _ in nil }) { self.stub = stub }

    /// What has been asked, as "DELETE /api/v1/…", discovery left out.
    var requests: [String] { self.state.withLock { $0.requests } }
    var output: String { self.state.withLock { $0.output } }
    var errors: String { self.state.withLock { $0.errors } }

    func write(_ bytes: [UInt8]) { self.state.withLock { $0.output += String(decoding: bytes, as: UTF8.self) } }
    func writeError(_ bytes: [UInt8]) { self.state.withLock { $0.errors += String(decoding: bytes, as: UTF8.self) } }

    /// A session in the namespace `default`.
    var session: Session {
        Session(
            client: KubernetesClient(transport: self),
            terminal: self
        )
    }

    /// Adds an object at a path below the namespace's, such as `/api/v1 configmaps/a`.
    func add(_ group: String, _ name: String, _ object: JSONValue) {
        self.state.withLock { $0.objects["\(group)/namespaces/default/\(name)"] = object }
    }

    func object(_ group: String, _ name: String) -> JSONValue? {
        self.state.withLock { $0.objects["\(group)/namespaces/default/\(name)"] }
    }

    func send(_ request: APIRequest) async throws -> APIResponse {
        if let value = self.stub(request) { return Self.answer(Int(value["code"]?.integer ?? 200), value, request) }
        let path = String(request.path.prefix { $0 != "?" })
        if path == "/api" { return Self.answer(200, Self.discovery[0], request) }
        if path == "/apis" { return Self.answer(200, Self.discovery[1], request) }
        let body = request.body.flatMap { try? JSONParser.parse(Array($0.readableBytesView)) }
        return self.state.withLock { state in
            state.requests.append("\(request.verb.method) \(path)")
            let resource = GroupResource(group: request.resource.group, resource: request.resource.resource)
            switch request.verb {
            case .list:
                let items = state.objects.filter { $0.key.hasPrefix(path + "/") }.sorted { $0.key < $1.key }
                let kind = request.resource.resource == "widgets" ? "WidgetList" : "ConfigMapList"
                let list: JSONValue = [
                    "apiVersion": "v1", "kind": .string(kind), "items": .array(items.map(\.value)),
                ]
                return Self.answer(200, list, request)
            case .create:
                let name = body?["metadata"]?["name"]?.string ?? ""
                guard name == name.lowercased() else {
                    return Self.failure(StatusError(.badRequest, "\(name) is no name"), request)
                }
                state.objects["\(path)/\(name)"] = body
                return Self.answer(201, body ?? .null, request)
            default:
                guard let object = state.objects[path] else {
                    return Self.failure(StatusError.notFound(resource, request.name ?? ""), request)
                }
                if request.verb == .delete { state.objects[path] = nil }
                if request.verb == .patch(.merge), let body { state.objects[path] = Patch.merge(body, into: object) }
                return Self.answer(200, state.objects[path] ?? object, request)
            }
        }
    }

    private static func failure(_ error: StatusError, _ request: APIRequest) -> APIResponse {
        let status = (try? JSONParser.parse(error.status.json())) ?? .null
        return Self.answer(error.code, status, request)
    }

    /// In protobuf where nothing else is asked for.
    private static func answer(_ status: Int, _ value: JSONValue, _ request: APIRequest) -> APIResponse {
        if request.accept == nil {
            let kind = GroupVersionKind(
                apiVersion: value["apiVersion"]?.string ?? "",
                kind: value["kind"]?.string ?? ""
            )
            if let schema = ResourceRegistry.schema(of: kind),
                let message = try? Message(schema, json: value.encoded)
            {
                let bytes = ByteBuffer(bytes: ObjectEnvelope(message).bytes())
                return APIResponse(status: status, contentType: "", body: APIBody(bytes))
            }
        }
        let body = APIBody(ByteBuffer(bytes: value.encoded))
        return APIResponse(status: status, contentType: "application/json", body: body)
    }

    /// What the server tells of config maps and of a custom resource.
    static let discovery: [JSONValue] = [
        FakeServer.discovery("", "configmaps", "ConfigMap", "cm"),
        FakeServer.discovery("example.org", "widgets", "Widget", "wi"),
    ]

    private static func discovery(_ group: String, _ plural: String, _ kind: String, _ shortName: String) -> JSONValue {
        let resource: JSONValue = [
            "resource": .string(plural), "singularResource": .string(kind.lowercased()), "scope": "Namespaced",
            "responseKind": ["group": .string(group), "version": "v1", "kind": .string(kind)],
            "shortNames": [.string(shortName)], "categories": ["all"],
        ]
        let version: JSONValue = ["version": "v1", "resources": [resource]]
        return ["items": [["metadata": ["name": .string(group)], "versions": [version]]]]
    }
}
