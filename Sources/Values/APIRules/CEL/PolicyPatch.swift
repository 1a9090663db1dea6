package import CEL
package import Documents
internal import KubernetesAPI

/// Applies the result of a MutatingAdmissionPolicy's expression to an object (KEP-3962).
package enum PolicyPatch {
    /// The reason why a mutation cannot be applied, in Kubernetes' wording.
    package struct PatchError: Error, Equatable {
        package var text: String
    }

    static let operationType = CELObjectType(
        "JSONPatch",
        ["op": .string, "path": .string, "from": .string, "value": .dyn]
    )
    static let library = CELLibrary(
        declarations: "jsonpatch.escapeKey(string) string",
        functions: ["jsonpatch.escapeKey": Self.escapeKey]
    )

    @Sendable private static func escapeKey(_ arguments: [CELValue]) throws(CELEvaluationError) -> CELValue {
        guard case .string(let key)? = arguments.first else { throw .noSuchOverload }
        return .string(key.replacing("~", with: "~0").replacing("/", with: "~1"))
    }

    /// Merges an `Object{…}` into an object, as server-side apply does, but without field managers.
    package static func merge<Schema>(_ value: CELValue, into object: JSONTree<Schema>) throws(PatchError) -> JSONValue
    {
        var reader = PolicyValueReader()
        var members = try reader.json(value).object ?? JSONObject()
        members.remove(["apiVersion", "kind"])
        let config = JSONTree(.object(members), object.schema)
        if let text = FieldValidation.text(of: config) {
            throw PatchError(text: "error applying patch: failed to convert patch object to typed object: \(text)")
        }
        // Such a value would be replaced as a whole, which silently drops what the client wrote there.
        let atomic = Self.atomicPaths(in: config, at: "")
        guard atomic.isEmpty else {
            let text = "may not mutate atomic arrays, maps or structs: \(atomic.joined(separator: ", "))"
            throw PatchError(text: "error applying patch: invalid ApplyConfiguration: \(text)")
        }
        return object.merging(config).value
    }

    private static func atomicPaths<Schema>(in tree: JSONTree<Schema>, at path: String) -> [String] {
        var paths = !tree.value.isNull && [.whole(.list), .whole(.object)].contains(tree.structure) ? [path] : []
        for member in tree.members where tree.schema.declares(member.name) {
            paths += Self.atomicPaths(in: member.value, at: "\(path).\(member.name)")
        }
        for (index, element) in tree.elements.enumerated() {
            paths += Self.atomicPaths(in: element, at: "\(path)[\(index)]")
        }
        return paths
    }

    /// Applies a list of `JSONPatch{…}`. If a `test` among them fails, the object stays as it is.
    package static func apply(_ value: CELValue, to object: JSONValue) throws(PatchError) -> JSONValue {
        var reader = PolicyValueReader()
        var patcher = JSONPatcher(document: object)
        for element in try reader.json(value).array ?? [] {
            let name = element["op"]?.string ?? ""
            let path = element["path"]?.string ?? ""
            guard let kind = JSONPatchOperation.Kind(rawValue: name) else {
                throw PatchError(text: "JSON Patch: Unexpected kind: \(name)")
            }
            do throws(StatusError) {
                try patcher.apply(try JSONPatchOperation(element.object ?? JSONObject()))
            } catch {
                guard error == Patch.unprocessable else { throw PatchError(text: "JSON Patch: \(error.message)") }
                var pointer = JSONPointer(path)
                let key = pointer?.tokens.popLast() ?? ""
                let parent = pointer.flatMap { patcher.value(at: $0) }
                if kind == .test, parent != nil { return object }
                throw PatchError(text: "JSON Patch: " + Self.errorText(kind, path: path, key: key, parent: parent))
            }
        }
        return patcher.document
    }

    /// Says why an operation does not fit.
    /// - Parameter parent: the value in which the last part of the path, `key`, was looked up.
    private static func errorText(_ kind: JSONPatchOperation.Kind, path: String, key: String, parent: JSONValue?)
        -> String
    {
        let inside = "error in \(kind) for path: '\(path)'"
        let outside = "\(kind) operation does not apply"
        return switch (kind, parent) {
        case (.add, .array?), (.remove, .array?):
            "\(inside): Unable to access invalid index: \(key): invalid index referenced"
        case (.remove, .object?): "\(inside): Unable to remove nonexistent key: \(key): missing value"
        case (.add, _), (.remove, _): "\(outside): doc is missing path: \"\(path)\": missing value"
        case (.replace, .array?): "\(outside): doc is missing key: \(path): missing value"
        case (.replace, _): "\(outside): doc is missing path: \(path): missing value"
        case (.test, _): "\(outside): is missing path: \(path): missing value"
        case (.move, _), (.copy, _): "\(outside): doc is missing from path or destination path: \(path): missing value"
        }
    }
}
