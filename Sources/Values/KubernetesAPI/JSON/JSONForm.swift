/// The JSON representations of messages that are not encoded as an object of their fields.
///
/// Messages of one form have the same field numbers. So have the two forms of a time, and the two with an array.
package enum JSONForm: String, Sendable {
    case strings = "array-of-string"
    case emptyObject = "empty-object"
    /// The field `raw` holds JSON text, which is used unchanged.
    case rawValue = "raw-json-value"
    case rawObject = "raw-json-object"
    case objectOrArray = "object-or-array"
    case objectOrBool = "object-or-bool"
    case objectOrStrings = "object-or-array-of-string"
    case quantity = "string-or-number:quantity"
    case duration = "string:go-duration"
    case time = "string:rfc3339-seconds-utc-or-null"
    case microTime = "string:rfc3339-micros-utc-or-null"
    case intOrString = "number-or-string"
    case notInJSON = "not-in-json"
    /// An object of a custom resource, of which only the metadata is declared.
    case unstructured
    case unstructuredList = "unstructured-list"

    /// Returns a message type's form; nil if it is encoded as an ordinary object.
    package init?(_ schema: MessageSchema) {
        guard schema.hasJSONForm, let form = Self.byTableIndex[schema.tableIndex] else { return nil }
        self = form
    }

    private static let byTableIndex = MessageSchema.all.map { $0.jsonForm.flatMap(JSONForm.init(rawValue:)) }

    /// The number of the field that holds the raw JSON.
    static func rawField(of schema: MessageSchema) -> Int {
        for field in schema.fields where field.kind == .bytes { return field.number }
        return FieldNumber.RawExtension.raw
    }
}

extension MessageSchema {
    /// The kinds of `meta.k8s.io` that are the same in every version, and so have the core group's `apiVersion`.
    private static let unversioned: Set<String> = [
        "Status", "APIVersions", "APIGroup", "APIGroupList", "APIResourceList",
    ]

    /// The `apiVersion` of a kind: "v1", "apps/v1".
    package var apiVersion: String {
        let group = self.group ?? ""
        if group == "meta.k8s.io", Self.unversioned.contains(self.shortName) { return "v1" }
        return group.isEmpty ? self.version ?? "" : group + "/" + (self.version ?? "")
    }
}
