package import Linux
internal import Reporting
package import Synchronization

/// The work that a process without privileges asks of its `ProcessDeputy`, beside access to files.
package enum DeputyTask: String, Sendable {
    /// Wakes the supervisor, which then looks at the `ProcessBoard`.
    case wakeSupervisor
    /// Returns a socket that listens at the API server's port.
    case listen
    case holdVirtualIP
    case releaseVirtualIP
    /// Writes the administrator's kubeconfig. Its texts are the CA bundle, the certificate and the key.
    case saveKubeconfig

    /// The deputy that holds the virtual IP, which would lapse while the usual one waits for a disk.
    package static let deputyOfVirtualIP = Mutex<PrivilegedHelper?>(nil)

    /// Has the deputy do it, and blocks meanwhile.
    /// - Returns: the descriptor that the task gives, if any.
    @discardableResult
    package func run(with texts: [String] = []) throws -> Descriptor? {
        let isAboutAddress = self == .holdVirtualIP || self == .releaseVirtualIP
        guard let deputy = isAboutAddress ? Self.deputyOfVirtualIP.withLock(\.self) : PrivilegedHelper.current else {
            throw BootstrapError(.process, "this process has no deputy")
        }
        let bytes = Array(texts.joined(separator: "\0").utf8)
        let reply = try deputy.ask(PrivilegedHelper.Request(.task, self.rawValue, bytes: bytes))
        guard reply.bytes.isEmpty else { throw BootstrapError(.process, String(decoding: reply.bytes, as: UTF8.self)) }
        return reply.file
    }
}
