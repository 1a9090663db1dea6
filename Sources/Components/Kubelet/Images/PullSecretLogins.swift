internal import Core
internal import Documents
internal import KubernetesAPI

/// The most specific logins for one image among those of a pod's pull Secrets. Pure.
struct PullSecretLogins: Sendable {
    /// The most logins that are tried. Each costs a pull.
    static let triesMax = 32

    private let image: String
    /// The logins, each with the namespace, the name and the UID of its Secret.
    private var entries: [(entry: RegistryLogins.Entry, secret: String)] = []
    /// True if more than `triesMax` logins match.
    private(set) var hasDroppedSome = false

    init(for image: String) {
        self.image = image
    }

    /// The credentials to try, the most specific first, each with the identity of its Secret.
    var credentials: [(auth: CRI.AuthConfig, secret: String)] {
        self.entries.map { ($0.entry.auth(for: self.image), $0.secret) }
    }

    /// Adds a Secret in either of Docker's formats. One that is malformed or of another type has no logins.
    mutating func add(_ secret: CoreV1.Secret) {
        let identity = "\(secret.metadata.namespace)/\(secret.metadata.name)/\(secret.metadata.uid)"
        self.entries += RegistryLogins(Self.auths(in: secret)).entries.map { ($0, identity) }
        let matching = RegistryLogins.select(self.entries, for: self.image, by: \.entry.pattern)
        if matching.count > Self.triesMax { self.hasDroppedSome = true }
        self.entries = Array(matching.prefix(Self.triesMax))
    }

    private static func auths(in secret: CoreV1.Secret) -> JSONValue? {
        func document(_ key: String) -> JSONValue? { secret.data[key].flatMap { try? JSONParser.parse($0) } }
        switch secret.type {
        case .dockerconfigjson: return document(".dockerconfigjson")?[folded: "auths"]
        case .dockercfg: return document(".dockercfg")
        default: return nil
        }
    }
}
