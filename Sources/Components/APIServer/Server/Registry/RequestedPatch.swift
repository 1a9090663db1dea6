internal import APIRules
internal import Documents
internal import KubernetesAPI
internal import Transport

/// A patch as a request brought it, of one of the types that change an object's JSON.
struct RequestedPatch: Sendable {
    private static let json = "application/json-patch+json"
    private static let merge = "application/merge-patch+json"
    private static let strategic = "application/strategic-merge-patch+json"
    private static let accepted = [Self.json, Self.merge, Self.strategic]

    private let type: String
    private let definition: ResourceDefinition?
    private let document: JSONValue
    private let duplicates: JSONBody.Duplicates

    /// Reads the patch from the body of a request.
    ///
    /// This is not an initializer, because the optimizer of Swift 6.3.1 crashed on the asynchronous one.
    /// - Parameter definition: the resource that is patched; nil if the patch is for a subresource's own kind.
    static func read(_ request: ServerRequest, of definition: ResourceDefinition? = nil) async throws -> Self {
        let type = MediaRange(request.headers.first("content-type") ?? "")?.name ?? ""
        // Only the schema of a built-in kind says how its lists merge.
        let accepted = Self.accepted.filter { definition?.custom == nil || $0 != Self.strategic }
        guard accepted.contains(type) else {
            guard definition?.custom != nil else { throw StatusError.unsupportedPatch }
            throw StatusError.unsupportedMediaType(accepted: accepted + [ApplyPatch.type])
        }
        return try await Self(request.body(), type: type, definition: definition)
    }

    private init(_ bytes: [UInt8], type: String, definition: ResourceDefinition?) throws {
        self.type = type
        self.definition = definition
        var parser = JSONParser(bytes)
        let prefix = type == Self.strategic ? "" : "error decoding patch: "
        do throws(JSONError) {
            self.document = try parser.parse()
            self.duplicates = JSONBody.Duplicates(json: parser.duplicates)
        } catch {
            throw StatusError.badRequest(error.code == .syntax ? "invalid JSON patch" : prefix + error.message)
        }
        try RequestBody.checkCost(of: self.document)
        guard type == Self.json || self.document.object != nil else {
            let cause = "json: cannot unmarshal \(self.document.kindName) into Go value of type map[string]interface {}"
            throw StatusError.badRequest(self.document == .null ? "Invalid JSON Patch" : prefix + cause)
        }
    }

    /// Applies the patch to `current`. The result's name and namespace must match the path.
    func apply(to current: Message, _ call: ResourceCall) throws -> Message {
        var object = try (self.patchedInScope(current, call) ?? self.patched(current, call)).object(
            warning: call.request
        )
        try call.placeAtPath(&object)
        if object.objectMeta.resourceVersion.isEmpty {
            object.objectMeta.resourceVersion = current.objectMeta.resourceVersion
        }
        return object
    }

    /// Patches only the fields that the patch names. Nil if that fails, because errors quote the whole object.
    private func patchedInScope(_ current: Message, _ call: ResourceCall) -> RequestBody.Decoded? {
        // A patch gives all of a custom resource the defaults of its version, which the stored one may lack.
        guard self.type != Self.json, self.definition?.custom == nil || call.subresource == "status",
            let scope = PatchScope(self.document), var decoded = try? self.patched(scope.part(of: current), call)
        else { return nil }
        scope.restore(&decoded.object, from: current)
        return decoded
    }

    private func patched(_ current: Message, _ call: ResourceCall) throws -> RequestBody.Decoded {
        let original = current.jsonValue
        let patched: JSONValue
        switch self.type {
        case Self.json: patched = try Patch.json(self.document, to: original)
        case Self.merge: patched = Patch.merge(self.document, into: original)
        default:
            let merged = try Patch.strategic(self.document, into: original, schema: current.schema)
            var object = merged.object ?? JSONObject()
            // The result is of the kind that is patched, whatever the patch calls itself.
            for name in ["kind", "apiVersion"] { object[name] = original[name] }
            patched = .object(object)
        }
        return try self.decode(patched, as: current.schema, call.query)
    }

    /// Returns the error for a patch whose result cannot be decoded. It quotes a strategic merge patch itself, and the
    /// result of any other patch.
    private func invalid(_ patched: JSONValue, cause: String) -> StatusError {
        let members = (patched.object?.members ?? []).sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
        let shown = self.type == Self.strategic ? self.document.goText : JSONValue.object(JSONObject(members)).text
        return .invalid(GroupKind(group: "", kind: ""), "", [.invalid("patch", shown, cause)])
    }

    private func decode(
        _ patched: JSONValue,
        as schema: MessageSchema,
        _ query: QueryParameters
    ) throws -> RequestBody.Decoded {
        if let definition, definition.custom != nil {
            return try CustomBody.decode(patched, duplicates: self.duplicates, of: definition, query: query) {
                self.invalid(patched, cause: $0)
            }
        }
        return try JSONBody.decode(patched, duplicates: self.duplicates, as: schema, query: query) {
            self.invalid(patched, cause: $0)
        }
    }
}
