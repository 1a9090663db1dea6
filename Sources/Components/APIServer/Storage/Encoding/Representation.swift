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
        /// A Table of printed cells; the value says how much of its object each row includes.
        case table(Table.Include)
        /// Only the object's metadata.
        case partialMetadata
        /// A list with only the metadata of each item.
        case partialMetadataList
    }

    var encoding = Encoding.json
    var form = Form.object
    /// True if the output is indented.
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
