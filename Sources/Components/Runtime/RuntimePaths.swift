internal import Linux

/// The runtime's directory layout.
struct RuntimePaths: Sendable {
    let root: String
    let state: String
    private let sharedNetworkNamespaces: String?

    init(_ configuration: RuntimeConfiguration) {
        self.root = configuration.root
        self.state = configuration.state
        self.sharedNetworkNamespaces = configuration.sharedNetworkNamespaces
    }

    var images: String { self.root + "/images" }

    // Records and writable layers, kept across reboots.
    var sandboxRecords: String { self.root + "/sandboxes" }
    var containerRecords: String { Self.containerRecords(in: self.root) }
    static func containerRecords(in root: String) -> String { root + "/containers" }
    static let recordName = "record.json"
    func sandboxRecord(_ id: String) -> String { "\(self.sandboxRecords)/\(id)/\(Self.recordName)" }
    func containerRecord(_ id: String) -> String { "\(self.containerRecords)/\(id)/\(Self.recordName)" }
    func containerFiles(_ id: String) -> String { "\(self.containerRecords)/\(id)" }

    // Mounts, sockets and bundles of what runs.
    var sandboxes: String { self.state + "/sandboxes" }
    var bundles: String { self.state + "/containers" }
    var networkNamespaces: String { self.state + "/netns" }
    var sockets: String { self.state + "/s" }
    /// The longest state directory. SwiftNIO takes 103 bytes for a socket's path, and a shim's name there has 32.
    static let stateBytesMax = 103 - "/s/".utf8.count - 32
    /// The OCI runtime's own state.
    var ociState: String { self.state + "/oci" }
    func ociState(of id: String) -> String { "\(self.ociState)/\(ShimTable.namespace)/\(id)" }
    func sandbox(_ id: String) -> String { "\(self.sandboxes)/\(id)" }
    func bundle(_ id: String) -> String { "\(self.bundles)/\(id)" }

    /// The file that pins a sandbox's network namespace. A sandbox from before the shared directory keeps its file.
    func networkNamespace(_ id: String) -> String {
        let own = "\(self.networkNamespaces)/\(id)"
        guard let shared = self.sharedNetworkNamespaces, !Files.exists(own) else { return own }
        return "\(shared)/\(RuntimeConfiguration.namespacePrefix)\(id)"
    }

    /// The attach socket, on which a container's shim hands out its output.
    func attachSocket(_ id: String) -> String { "\(self.sockets)/\(id.prefix(16)).a" }

    /// The FIFO of a container's stdin, if it has one.
    func inputPipe(_ id: String) -> String { self.bundle(id) + "/stdin" }
    func pidFile(_ id: String) -> String { self.bundle(id) + "/init.pid" }
}
