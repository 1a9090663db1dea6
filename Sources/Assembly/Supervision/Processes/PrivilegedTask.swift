package import Linux
internal import Reporting
package import Synchronization

/// The work that a process without privileges asks of its `HelperProcess`, beside access to files.
package enum PrivilegedTask: String, Sendable {
    /// Wakes the supervisor, which then looks at the `ProcessTable`.
    case wakeSupervisor
    /// Returns a socket that listens at the API server's port.
    case listen
    case holdVirtualIP
    case releaseVirtualIP
    /// Writes the administrator's kubeconfig. Its texts are the CA bundle, the certificate and the key.
    case saveKubeconfig

    /// The helper that holds the virtual IP, which would lapse while the usual one waits for a disk.
    package static let virtualIPHelper = Mutex<PrivilegedHelper?>(nil)

    /// Has the helper do it, and blocks meanwhile.
    /// - Returns: the descriptor that the task gives, if any.
    @discardableResult
    package func run(with texts: [String] = []) throws -> Descriptor? {
        let isAboutAddress = self == .holdVirtualIP || self == .releaseVirtualIP
        guard let helper = isAboutAddress ? Self.virtualIPHelper.withLock(\.self) : PrivilegedHelper.current else {
            throw BootstrapError(.process, "this process has no privileged helper")
        }
        let bytes = Array(texts.joined(separator: "\0").utf8)
        let reply = try helper.ask(PrivilegedHelper.Request(.task, self.rawValue, bytes: bytes))
        guard reply.bytes.isEmpty else { throw BootstrapError(.process, String(decoding: reply.bytes, as: UTF8.self)) }
        return reply.file
    }
}
