internal import APIRules

/// The negotiated representation of a response: its encoding and the object's form.
struct Representation: Hashable, Sendable {
    /// The encoding of the bytes.
    enum Encoding: String, Hashable, Sendable, CaseIterable {
        case json = "application/json"
        case yaml = "application/yaml"
        case protobuf = "application/vnd.kubernetes.protobuf"
    }

    /// The form in which the object is returned.
    enum Form: Hashable, Sendable {
        /// The object itself.
        case object
        /// Rows of printed cells, which carry so much of their objects.
        case table(Table.Include)
        /// Its metadata alone.
        case partialMetadata
        /// A list's metadata alone.
        case partialMetadataList
    }

    var encoding = Encoding.json
    var form = Form.object
    /// Indented, for people.
    var isPretty = false
    /// True if a Table includes its `columnDefinitions`.
    var hasColumns = true
    /// True if pods are reduced to the fields that `PodAddressEndpoint` serves.
    var isPodAddress = false

    static let json = Representation()

    /// The `Content-Type` of an answer; of a watch that of its frames.
    func contentType(isStream: Bool) -> String {
        switch (self.encoding, isStream) {
        case (.protobuf, true): "application/vnd.kubernetes.protobuf;stream=watch"
        default: self.encoding.rawValue
        }
    }
}
