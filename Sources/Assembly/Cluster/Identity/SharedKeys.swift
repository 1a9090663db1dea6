internal import Core
internal import Documents
internal import Identity
internal import KubernetesAPI
internal import Linux
internal import Wire

/// The files below `pki/` that all control planes of a cluster have in common, and from which each issues the rest.
struct SharedKeys: Hashable, Sendable {
    static let encryptionName = "encryption.yaml"
    /// Counts the rotations, so that older keys never replace newer ones.
    private static let generationName = "generation"
    /// The files that every cluster has.
    static let requiredNames =
        ClusterAuthority.allCases.flatMap { ["\($0.rawValue).crt", "\($0.rawValue).key"] }
        + ["sa.key", Self.encryptionName]
    /// The files whose keys verify the tokens of service accounts beside `sa.key`, while that is rotated.
    static let (nextAccountKeyName, previousAccountKeyName) = ("sa-next.key", "sa-previous.pub")
    /// The generation is the last, so that it is written when all others are.
    static let names: [String] = {
        let authorities = [ClusterAuthority.cluster, .store].map(\.rawValue)
        let rotating = authorities.flatMap { ["\($0)-next.crt", "\($0)-next.key", "\($0)-previous.crt"] }
        let accounts = ["sa.pub", Self.nextAccountKeyName, Self.previousAccountKeyName]
        return Self.requiredNames + rotating + accounts + [Self.generationName]
    }()
    /// All of them in one file, while they are being written: a key and its certificate must change together.
    private static let journalName = "shared-keys.pending"

    /// The texts by name.
    var files: [String: String]

    /// Takes the files that `text` has; nil unless all required ones are there.
    init?(_ text: (_ name: String) throws -> String?) rethrows {
        self.files = [:]
        for name in Self.names { self.files[name] = try text(name) }
        guard Self.requiredNames.allSatisfy({ self.files[$0] != nil }) else { return nil }
    }

    /// Reads a control plane's `pki/`.
    init(directory: String) throws {
        guard let keys = try SharedKeys({ try KeyFile.read("\(directory)/\($0)") }) else {
            throw BootstrapError(.file, "\(directory) lacks the cluster's keys: run this on a control plane")
        }
        self = keys
    }

    private init?(json text: String) {
        let value = try? YAMLReader.value(Array(text.utf8))
        self.init { value?[$0]?.string }
    }

    /// Nil unless the ConfigMap holds what `sealed(with:)` made with this key.
    init?(_ configMap: CoreV1.ConfigMap, sealedWith key: CertificateKey) {
        guard let text = configMap.binaryData["keys"].flatMap(key.open) else { return nil }
        self.init(json: text)
    }

    /// The `binaryData` of a ConfigMap.
    func sealed(with key: CertificateKey) throws -> [String: [UInt8]] {
        ["keys": try key.seal(JSONValue(self.files).text)]
    }

    /// The cluster CA's bundle.
    var authorityPEM: String { self.files["ca.crt"] ?? "" }

    /// True if a `pki/` is of the same cluster, which the one key tells that no rotation changes.
    func isOfCluster(in directory: String) -> Bool {
        let name = "\(ClusterAuthority.frontProxy.rawValue).key"
        return (try? KeyFile.read("\(directory)/\(name)")) == self.files[name]
    }

    var generation: Int {
        get { self.files[Self.generationName].flatMap { Int($0) } ?? 0 }
        set { self.files[Self.generationName] = "\(newValue)" }
    }

    static func generation(in directory: String) throws -> Int {
        try KeyFile.read("\(directory)/\(Self.generationName)").flatMap { Int($0) } ?? 0
    }

    /// The texts of the files in a `pki/` whose change takes effect only when the control plane starts anew.
    static func textsReadAtStart(in directory: String) throws -> [String?] {
        let names = ["ca.crt", "etcd/ca.crt", "sa.key", Self.nextAccountKeyName, Self.previousAccountKeyName]
        return try names.map { try KeyFile.read("\(directory)/\($0)") }
    }

    /// Makes a `pki/` hold these files. After a crash `finishWriting` does the rest.
    func write(to directory: String) throws {
        try Files.makeRestricted(directory)
        try KeyFile.write(JSONValue(self.files).text, to: "\(directory)/\(Self.journalName)", mode: 0o600)
        try Self.finishWriting(in: directory)
    }

    static func finishWriting(in directory: String) throws {
        let journal = "\(directory)/\(Self.journalName)"
        guard let keys = try KeyFile.read(journal).flatMap(SharedKeys.init(json:)) else { return }
        for name in Self.names {
            let path = "\(directory)/\(name)"
            guard try KeyFile.read(path) != keys.files[name] else { continue }
            if let text = keys.files[name] {
                try KeyFile.write(text, to: path, mode: name.hasSuffix(".crt") ? 0o644 : 0o600)
            } else {
                try Files.remove(path)
            }
        }
        try Files.remove(journal)
    }
}
