internal import Core
internal import Documents
package import Identity
package import KubernetesAPI
internal import Linux
internal import Node
internal import NodeState
internal import Reporting

/// The files in `pki/` that all control planes share. Each control plane issues its other certificates from them.
package struct SharedKeys: Hashable, Sendable {
    /// The file that counts the rotations, so that older keys never replace newer ones.
    private static let generationName = "generation"
    /// The files that every cluster has.
    static let requiredNames =
        ClusterAuthority.allCases.flatMap { ["\($0.rawValue).crt", "\($0.rawValue).key"] }
        + ["sa.key", ClusterLayout.encryptionName]
    /// The files whose keys verify the tokens of service accounts beside `sa.key`, while that is rotated.
    static let nextAccountKeyName = "sa-next.key"
    package static let previousAccountKeyName = "sa-previous.pub"
    /// The names of all shared files. The generation comes last, so that it is written after all the others.
    package static let names: [String] = {
        let authorities = [ClusterAuthority.cluster, .store].map(\.rawValue)
        let rotating = authorities.flatMap { ["\($0)-next.crt", "\($0)-next.key", "\($0)-previous.crt"] }
        let accounts = ["sa.pub", Self.nextAccountKeyName, Self.previousAccountKeyName]
        return Self.requiredNames + rotating + accounts + [Self.generationName]
    }()
    /// The journal that holds all files during a write, so that a key and its certificate change together.
    private static let journalName = "shared-keys.pending"

    /// The texts by name.
    package var files: [String: String]

    /// Reads each file with the closure `text`. Returns nil if a required file is missing.
    package init?(_ text: (_ name: String) throws -> String?) rethrows {
        self.files = [:]
        for name in Self.names { self.files[name] = try text(name) }
        guard Self.requiredNames.allSatisfy({ self.files[$0] != nil }) else { return nil }
    }

    /// Reads a control plane's `pki/`.
    package init(directory: String) throws {
        guard let keys = try SharedKeys({ try KeyFile.read("\(directory)/\($0)") }) else {
            throw BootstrapError(.file, "\(directory) lacks the cluster's keys: run this on a control plane")
        }
        self = keys
    }

    /// The files as a JSON object.
    var json: String { JSONValue(self.files).text }

    init?(json text: String) {
        let value = try? YAMLReader.value(Array(text.utf8))
        self.init { value?[$0]?.string }
    }

    /// Decrypts the keys in a ConfigMap. Returns nil unless `sealed(with:)` produced its data with this key.
    package init?(_ configMap: CoreV1.ConfigMap, sealedWith key: CertificateKey) {
        guard let text = configMap.binaryData["keys"].flatMap(key.open) else { return nil }
        self.init(json: text)
    }

    /// Encrypts the keys, and returns them as the `binaryData` of a ConfigMap.
    func sealed(with key: CertificateKey) throws -> [String: [UInt8]] {
        ["keys": try key.seal(self.json)]
    }

    /// The cluster CA's bundle.
    package var caPEM: String { self.files["ca.crt"] ?? "" }

    /// True if a `pki/` directory belongs to the same cluster. It compares the front proxy's CA key, the only key that
    /// is never rotated.
    package func isOfCluster(in directory: String) -> Bool {
        let name = "\(ClusterAuthority.frontProxy.rawValue).key"
        return (try? KeyFile.read("\(directory)/\(name)")) == self.files[name]
    }

    package var generation: Int {
        get { self.files[Self.generationName].flatMap { Int($0) } ?? 0 }
        set { self.files[Self.generationName] = "\(newValue)" }
    }

    package static func generation(in directory: String) throws -> Int {
        try KeyFile.read("\(directory)/\(Self.generationName)").flatMap { Int($0) } ?? 0
    }

    /// The texts of the files in a `pki/` whose change takes effect only when the control plane starts anew.
    static func textsReadAtStart(in directory: String) throws -> [String?] {
        let names = ["ca.crt", "etcd/ca.crt", "sa.key", Self.nextAccountKeyName, Self.previousAccountKeyName]
        return try names.map { try KeyFile.read("\(directory)/\($0)") }
    }

    /// Writes these files into a `pki/` directory. After a crash, `finishWriting` completes the write.
    package func write(to directory: String) throws {
        try Files.makeRestricted(directory)
        try KeyFile.write(self.json, to: "\(directory)/\(Self.journalName)", mode: 0o600)
        try Self.finishWriting(in: directory)
    }

    package static func finishWriting(in directory: String) throws {
        let journal = "\(directory)/\(Self.journalName)"
        guard let keys = try KeyFile.read(journal).flatMap(SharedKeys.init(json:)) else { return }
        for name in Self.names { try keys.write(file: name, to: directory) }
        try SpareKeys(directory: directory).follow { $0 = keys }
        try Files.remove(journal)
    }

    /// True from the beginning of a write to its end.
    static func isBeingWritten(in directory: String) -> Bool { Files.exists("\(directory)/\(Self.journalName)") }

    /// Writes one file, or removes it if it is not among these.
    func write(file name: String, to directory: String) throws {
        let path = "\(directory)/\(name)"
        guard let text = self.files[name] else { return try Files.remove(path) }
        guard (try? KeyFile.read(path)) != text else { return }
        try KeyFile.write(text, to: path, mode: name.hasSuffix(".crt") ? 0o644 : 0o600)
    }
}
