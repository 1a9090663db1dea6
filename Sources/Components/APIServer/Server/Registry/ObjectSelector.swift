internal import KubernetesAPI

/// The selector that picks a request's objects from a collection.
struct ObjectSelector: Sendable {
    /// The namespace; "" for all namespaces.
    var namespace: String
    var labels: LabelSelector
    var fields: FieldSelector

    /// Reads the selectors of a request.
    init(_ call: ResourceCall) throws {
        try self.init(call.request, call.definition, namespace: call.namespace, name: call.name)
    }

    /// Reads the selectors of a request for a resource that need not be stored.
    init(_ request: ServerRequest, _ definition: ResourceDefinition, namespace: String, name: String) throws {
        self.namespace = namespace
        do {
            self.labels = try request.query["labelSelector"].map { try LabelSelector($0) } ?? .everything
            self.fields =
                try request.query["fieldSelector"].map { try FieldSelector($0, for: definition) } ?? .everything
            // The deprecated path of a watch may name one object, which is all that the client may then see.
            guard request.info.isWatchPath, !name.isEmpty else { return }
            if self.fields.isEverything {
                self.fields = try FieldSelector(FieldSelector.query("metadata.name", name), for: definition)
            }
        } catch let error as SelectorError {
            throw StatusError.badRequest(error.message)
        }
        guard self.fields.requiredValue(of: "metadata.name") == name else {
            throw StatusError.badRequest("fieldSelector metadata.name doesn't match requested name")
        }
    }

    /// True if every object of the namespace is selected, so that none has to be decoded.
    var isEverything: Bool { self.labels.isEverything && self.fields.isEverything }

    /// Returns the key of the only object that can match; nil if several can.
    func onlyKey(in keys: ResourceKeys) -> [UInt8]? {
        guard !keys.isNamespaced || !self.namespace.isEmpty,
            let name = self.fields.requiredValue(of: "metadata.name")
        else { return nil }
        return keys.key(namespace: self.namespace, name: name)
    }

    /// Returns the narrowest key range that contains all objects that can match.
    func range(in keys: ResourceKeys) -> (start: [UInt8], end: [UInt8]) {
        guard let key = self.onlyKey(in: keys) else { return keys.range(namespace: self.namespace) }
        return (key, key + [0])
    }

    /// - Parameter object: in the version that was asked for.
    func matches(_ object: Message) -> Bool {
        (self.labels.isEverything || self.labels.matches(object.objectMeta.labels))
            && (self.fields.isEverything || self.fields.matches(object))
    }
}
