package import Documents
package import KubernetesAPI
internal import Wire

extension FieldManagers {
    /// Reads `metadata.managedFields`.
    /// - Parameter areStored: true if the server wrote the entries. Their fields are then parsed only when needed.
    /// - Throws: `JSONError` where an entry is of another form than `FieldsV1`, or of no known operation.
    package init(_ entries: [MetaV1.ManagedFieldsEntry], areStored: Bool = false) throws(JSONError) {
        for entry in entries {
            guard let operation = FieldManagerKey.Operation(rawValue: entry.operation.rawValue) else {
                throw JSONError(code: .type, message: "managedFields: unknown operation \"\(entry.operation)\"")
            }
            guard entry.fieldsType == "FieldsV1" else {
                throw JSONError(code: .type, message: "managedFields: unsupported fields type \"\(entry.fieldsType)\"")
            }
            var owned = Owned(fields: FieldSet(), apiVersion: entry.apiVersion, time: entry.time)
            if let text = entry.fieldsV1?.raw {
                if areStored, text.starts(with: #"{"f:"#.utf8), FieldsText.isCanonical(text) {
                    owned.unparsed = String(decoding: text, as: UTF8.self)
                } else {
                    owned.fields = try FieldSet(json: text)
                }
            }
            let key = FieldManagerKey(
                manager: entry.manager,
                operation: operation,
                apiVersion: entry.apiVersion,
                subresource: entry.subresource
            )
            self.owned[key] = owned
        }
    }

    /// The entries in the order in which Kubernetes writes them: appliers first, then by time.
    package var entries: [MetaV1.ManagedFieldsEntry] {
        let sorted = self.owned.sorted { one, other in
            let left = one.key
            let right = other.key
            let leftTime = one.value.time?.seconds ?? 0
            let rightTime = other.value.time?.seconds ?? 0
            if left.operation != right.operation { return left.operation == .apply }
            if leftTime != rightTime { return leftTime < rightTime }
            if left.manager != right.manager { return left.manager < right.manager }
            if left.apiVersion != right.apiVersion { return left.apiVersion < right.apiVersion }
            return left.subresource < right.subresource
        }
        return sorted.map { Self.entry($0.key, $0.value) }
    }

    private static func entry(_ key: FieldManagerKey, _ owned: Owned) -> MetaV1.ManagedFieldsEntry {
        MetaV1.ManagedFieldsEntry {
            $0.underlying.reserveCapacity(7)
            $0.manager = key.manager
            $0.operation = .init(rawValue: key.operation.rawValue)
            $0.apiVersion = owned.apiVersion
            $0.time = owned.time
            $0.fieldsType = "FieldsV1"
            $0.fieldsV1 = MetaV1.FieldsV1 { $0.raw = owned.unparsed.map { Array($0.utf8) } ?? owned.fields.json() }
            $0.subresource = key.subresource
        }
    }
}

extension FieldManagerKey {
    /// The key as JSON, which is used to sort managers that have the same time.
    var text: String {
        var object: JSONObject = ["manager": .string(self.manager), "operation": .string(self.operation.rawValue)]
        if !self.apiVersion.isEmpty { object["apiVersion"] = .string(self.apiVersion) }
        if !self.subresource.isEmpty { object["subresource"] = .string(self.subresource) }
        return JSONValue.object(object).text
    }
}
