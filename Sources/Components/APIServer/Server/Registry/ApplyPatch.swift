internal import Documents
internal import KubernetesAPI
internal import Transport

/// The applied configuration and the options of a server-side apply request.
struct ApplyPatch: Sendable {
    static let type = "application/apply-patch+yaml"

    let config: JSONValue
    let fieldManager: String
    /// True if the request takes over conflicting fields from other managers (`force`).
    let isForced: Bool

    static func isMeant(by request: ServerRequest) -> Bool {
        MediaRange(request.headers.first("content-type") ?? "")?.name == Self.type
    }

    /// Reads a request whose options were checked.
    init(_ request: ServerRequest) async throws {
        self.fieldManager = request.query["fieldManager"] ?? ""
        self.isForced = request.query.flag("force")
        let lines: [String]
        let bytes = try await request.body()
        do {
            (self.config, lines) = try YAMLReader.valueWithDuplicates(bytes)
        } catch {
            // Kubernetes first converts the patch for the audit log, unless it begins like JSON.
            let isJSON = bytes.first { !" \t\r\n".utf8.contains($0) } == UInt8(ascii: "{")
            let step = isJSON ? "error decoding patch: error converting YAML to JSON" : "error encoding patch"
            throw StatusError.badRequest("\(step): \(error.message)")
        }
        try RequestBody.checkCost(of: self.config)
        switch self.config {
        case .object, .null: break
        case .bool, .integer, .double, .string, .array:
            throw StatusError.badRequest(
                "error decoding patch: error unmarshaling JSON: while decoding JSON: json: cannot unmarshal "
                    + "\(self.config.kindName) into Go value of type map[string]interface {}"
            )
        }
        switch WriteQuery.fieldValidation(request.query) {
        case .ignore: break
        case .warn: lines.forEach(request.notes.warn)
        case .strict:
            guard lines.isEmpty else {
                throw StatusError.badRequest(
                    "error strict decoding patch: error converting YAML to JSON: " + YAMLReader.unmarshalErrors(lines)
                )
            }
        }
    }
}
