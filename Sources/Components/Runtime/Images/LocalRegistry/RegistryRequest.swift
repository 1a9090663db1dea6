/// A request of the OCI distribution specification, version 1.1 ("Endpoints").
struct RegistryRequest: Equatable {
    /// The kinds of path below `/v2/NAME`.
    enum Subject: Equatable {
        case blob(ImageDigest)
        /// An upload by its ID; nil for a new one.
        case upload(String?)
        case manifest
    }

    /// The repository on this registry. For a manifest, it has the tag or the digest.
    let reference: ImageReference
    let subject: Subject
    private let query: [String: String]

    /// Returns nil for a path that names none of the subjects, or that has an invalid name or digest.
    /// - Parameter registry: the host and port in the names of this registry's images.
    init?(path: String, registry: String) {
        let (place, query) = path.cut(at: "?")
        guard place.hasPrefix("/v2/") else { return nil }
        var words = place.split(separator: "/", omittingEmptySubsequences: false).dropFirst(2).map(String.init)
        guard let last = words.popLast().map({ PercentEncoding.decode($0[...]) }), let kind = words.popLast() else {
            return nil
        }
        var suffix = ""
        switch kind {
        case "uploads" where words.last == "blobs":
            words.removeLast()
            self.subject = .upload(last.nonEmpty)
        case "blobs":
            guard let digest = ImageDigest(last) else { return nil }
            self.subject = .blob(digest)
        case "manifests":
            suffix = (last.contains(":") ? "@" : ":") + last
            self.subject = .manifest
        default: return nil
        }
        guard let reference = ImageReference("\(registry)/\(words.joined(separator: "/"))\(suffix)") else { return nil }
        self.reference = reference
        let pairs = (query ?? "").parts("&").map { $0.cut(at: "=") }
        self.query = Dictionary(pairs.map { ($0.head, PercentEncoding.decode(($0.tail ?? "")[...])) }) { $1 }
    }

    /// Returns the digest in a parameter of the query.
    func digest(in parameter: String) -> ImageDigest? { self.query[parameter].flatMap { ImageDigest($0) } }

    /// Returns the path of something else in the same repository.
    func location(of rest: String) -> String { "/v2/\(self.reference.repository)/\(rest)" }
}
