import Documents
import Foundation
import Identity
import KubernetesClient
import TestSupport
import Transport

/// Sends the requests of a transcript, and masks in the answers what differs from run to run.
struct ParityClient {
    private static let patchTypes = [
        "MERGE": "merge-patch+json", "STRATEGIC": "strategic-merge-patch+json", "JSONPATCH": "json-patch+json",
        "APPLY": "apply-patch+yaml",
    ]
    private static let maskedFields: Set = ["resourceVersion", "continue", "token", "nodePort", "healthCheckNodePort"]
    /// UIDs, moments, cluster IPs, generated names, fingerprints, Go's pointers, ages, revisions in messages.
    private static let maskedTexts = [
        "[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", #"(?!2020)\d{4}-\d\d-\d\dT[\d:.]+Z"#, #"\b10(\.\d+){3}"#,
        #"(?<=kube-api-access-|generated-)\w{5}"#, #"(?<=X509SHA256=)\w+"#, "0xc[0-9a-f]{9}", #"^(\d+[smhdy])+$"#,
        #"(?<=resourceVersion\W{1,5}|current: |record \()\d+"#,
        #"fd00:96::([0-9a-f]:[0-9a-f]{1,4}\b|[0-9a-f]{3,4}\b|$)"#,
    ]

    let client: HTTPClient
    private let mask: NSRegularExpression
    private var variables: [String: String] = [:]

    init(client: HTTPClient) throws {
        self.client = client
        self.mask = try NSRegularExpression(pattern: Self.maskedTexts.joined(separator: "|"))
    }

    /// A client of the fresh kube-apiserver whose answers are to be recorded first; nil unless one is named.
    static func original() throws -> ParityClient? {
        guard let kubeconfig = ProcessInfo.processInfo.environment["MARTLET_RECORD_FROM"] else { return nil }
        let server = try ClientConfiguration(try Kubeconfig(path: kubeconfig).connection(), userAgent: "")
        guard case .tcp("127.0.0.1", let port) = server.endpoint, let tls = server.tls else {
            throw TestFailure("\(kubeconfig) must name https://127.0.0.1")
        }
        return try ParityClient(client: try TestServer.client(port, tls))
    }

    mutating func answer(to request: String) async throws -> JSONValue {
        let response = try await self.send(self.variables.reduce(request) { $0.replacing($1.key, with: $1.value) })
        let lines = try? response.bytes.split(separator: UInt8(ascii: "\n")).map { try JSONParser.parse(Array($0)) }
        let body = (try? JSONParser.parse(response.bytes)) ?? lines.map(JSONValue.array) ?? .string(response.text)
        if let token = body["metadata"]?["continue"]?.string { self.variables["$CONTINUE"] = token }
        if let version = body["metadata"]?["resourceVersion"]?.string {
            self.variables[body["items"] == nil ? "$RV" : "$LISTED"] = version
        }
        var answer: JSONObject = ["code": .integer(Int64(response.status))]
        let type = response.headers.first("content-type") ?? ""
        if type != "application/json" { answer["type"] = .string(type) }
        let warnings = response.headers.all("warning")
        if !warnings.isEmpty { answer["warnings"] = .array(warnings.map(JSONValue.string)) }
        answer["body"] = body
        return self.masked(.object(answer))
    }

    private func send(_ request: String) async throws -> TestResponse {
        let words = request.split(separator: " ").map(String.init)
        let verb = words[0]
        let path = words[1]
        let fields = words.dropFirst(2).prefix { $0.hasPrefix("@") }
        let body = Array(words.dropFirst(2 + fields.count).joined(separator: " ").utf8)
        var headers: HTTPHeaders = ["user-agent": "parity"]
        if !body.isEmpty { headers.set("content-type", "application/" + (Self.patchTypes[verb] ?? "json")) }
        for field in fields.map({ $0.dropFirst().split(separator: ":", maxSplits: 1) }) {
            headers.set(String(field[0]), String(field[1]))
        }
        if verb == "AWAIT" {
            try await eventually {
                try await TestServer.send(self.client, "GET", path).bytes.contains(body)
            }
            return try await TestServer.send(self.client, "GET", path)
        }
        let method = Self.patchTypes[verb] == nil ? verb : "PATCH"
        if let text = headers.first("until") {
            try await eventually {
                try await TestServer.send(self.client, method, path, body, headers: headers).text.contains(text)
            }
        }
        return try await TestServer.send(self.client, method, path, body.isEmpty ? nil : body, headers: headers)
    }

    private func masked(_ value: JSONValue, name: String = "") -> JSONValue {
        switch value {
        case _ where Self.maskedFields.contains(name): return "*"
        // Each of the masked texts comes with one of these characters, and the expression is slow.
        case .string(let text) where text.withCString({ strpbrk($0, "0123456789-") != nil }):
            let all = NSRange(text.startIndex..., in: text)
            return .string(self.mask.stringByReplacingMatches(in: text, range: all, withTemplate: "*"))
        case .object(let object):
            // Descriptions are in our own words.
            let members = object.members.filter { $0.key != "description" }
            return .object(JSONObject(members.map { ($0.key, self.masked($0.value, name: $0.key)) }))
        case .array(let elements):
            let elements = elements.map { self.masked($0) }
            // Their order goes by the clock, or by Go's maps.
            guard ["managedFields", "causes", "conditions"].contains(name) else { return .array(elements) }
            return .array(Set(elements).sorted { $0.encodedByName.lexicographicallyPrecedes($1.encodedByName) })
        default: return value
        }
    }
}
