internal import Documents
internal import KubernetesAPI
internal import Wire

/// Prunes and validates the objects embedded in custom resources (`x-kubernetes-embedded-resource`), which have their
/// own `apiVersion`, `kind` and `metadata`.
struct EmbeddedObjects {
    /// The paths of the pruned fields: `spec.template.metadata.color`.
    private(set) var unknownFields: [String] = []

    /// Removes unknown fields from the metadata of embedded objects. Malformed metadata is left for `errors` to report.
    mutating func prune(_ value: inout JSONValue, schema: StructuralSchema, at place: SchemaPlace = SchemaPlace()) {
        guard schema.hasEmbedded else { return }
        switch value {
        case .null, .bool, .integer, .double, .string: return
        case .array(var elements):
            guard let items = schema.items else { return }
            value = .null
            for index in elements.indices { self.prune(&elements[index], schema: items, at: place.index(index)) }
            value = .array(elements)
        case .object(var object):
            value = .null
            if schema.isEmbedded, let metadata = object["metadata"] {
                var decoder = MessageJSONDecoder()
                if let message = try? decoder.decode(metadata, as: MetaV1.ObjectMeta.schema) {
                    object["metadata"] = message.jsonValue
                    let path = place.child("metadata")
                    self.unknownFields += decoder.unknownFields.map { path.child($0).name }
                }
            }
            for name in object.keys {
                guard let inner = schema.member(name), var member = object[name] else { continue }
                self.prune(&member, schema: inner, at: place.child(name))
                object[name] = member
            }
            value = .object(object)
        }
    }

    /// Validates embedded resources as Kubernetes objects.
    static func errors(in value: JSONValue, schema: StructuralSchema, at place: SchemaPlace) -> [FieldError] {
        guard schema.hasEmbedded else { return [] }
        switch value {
        case .null, .bool, .integer, .double, .string: return []
        case .array(let elements):
            guard let items = schema.items else { return [] }
            return elements.enumerated().flatMap {
                Self.errors(in: $0.element, schema: items, at: place.index($0.offset))
            }
        case .object(let object):
            let inner = object.members.sorted { $0.key < $1.key }.flatMap { member in
                schema.member(member.key).map { Self.errors(in: member.value, schema: $0, at: place.child(member.key)) }
                    ?? []
            }
            return (schema.isEmbedded ? Self.errors(object, place) : []) + inner
        }
    }

    private static func errors(_ object: JSONObject, _ place: SchemaPlace) -> [FieldError] {
        var errors: [FieldError] = []
        for name in ["apiVersion", "kind"] {
            let path = place.child(name).path
            switch object[name] {
            case .none: errors.append(.required(path))
            case .string(""): errors.append(.invalid(path, "", "must not be empty"))
            case .string(let kind) where name == "kind":
                let problems = NameRules.dns1035Label(kind.lowercased())
                guard !problems.isEmpty else { continue }
                let text = "may have mixed case, but should otherwise match: \(problems.joined(separator: ","))"
                errors.append(.invalid(path, kind, text))
            case .string: continue
            case .some(let value): errors.append(.invalid(path, BadValue(value), "must be a string"))
            }
        }
        guard let value = object["metadata"] else { return errors }
        let path = place.child("metadata").path
        do throws(JSONError) {
            var decoder = MessageJSONDecoder()
            let metadata = MetaV1.ObjectMeta(underlying: try decoder.decode(value, as: MetaV1.ObjectMeta.schema))
            return errors + Check.name(unlessEmpty: metadata.name, path.child("name"), NameRules.pathSegment)
                + Check.labels(metadata.labels, path.child("labels"))
                + ObjectMetaRules.annotationErrors(metadata.annotations, path.child("annotations"))
        } catch {
            return errors + [.invalid(path, BadValue(value), error.message)]
        }
    }
}
