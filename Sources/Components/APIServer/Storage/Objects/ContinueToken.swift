internal import Core
internal import Documents
internal import KubernetesAPI

/// A list's `continue` token: its revision and start key, in Kubernetes' encoding.
struct ContinueToken: Hashable {
    private static let version = "meta.k8s.io/v1"

    /// The special revision that continues at the latest state, even though the list began at another.
    static let newest: Int64 = -1

    var revision: Int64
    /// The key without the prefix of the resource or namespace that is listed.
    var start: String

    var text: String {
        let json: JSONValue = ["v": .string(Self.version), "rv": .integer(self.revision), "start": .string(self.start)]
        return Base64.encodeURL(json.encoded)
    }

    init(revision: Int64, start: String) {
        self.revision = revision
        self.start = start
    }

    /// - Throws: a bad request when the text is no token of ours.
    init(_ text: String) throws {
        guard let bytes = Base64.decodeURL(text[...]), let json = try? JSONParser.parse(bytes),
            json["v"]?.string == Self.version
        else { throw Self.invalid("it is not a token of this server") }
        guard let revision = json["rv"]?.integer, let start = json["start"]?.string else {
            throw Self.invalid("incorrect encoded start resourceVersion or key")
        }
        // A start that climbs out of the prefix could read what the request has no right to.
        let segments = start.split(separator: "/", omittingEmptySubsequences: false)
        guard !start.isEmpty, !start.hasPrefix("/"), !segments.contains("..") else {
            throw Self.invalid("the start key is out of range")
        }
        self.revision = revision
        self.start = start
    }

    private static func invalid(_ reason: String) -> StatusError {
        .badRequest("invalid continue token: continue key is not valid: \(reason)")
    }
}
