internal import Core
internal import Identity
package import KubernetesClient
package import Logging
package import NodeConfiguration
package import NodeState
internal import Reporting
package import Supervision
package import Transport

/// The components of a control plane that are clients of its API server: the controllers in one process, and the
/// node's in another. Each has its own client and certificate, as on separate machines, and the process has no other
/// credentials than those of its `ProcessRole`.
package final class ControlPlaneClients: Sendable {
    package let options: ClusterOptions
    package let process: NodeProcess
    package let supervisor: Supervisor
    package let clock = CoalescingClock.system
    /// The client for the process's own upkeep. That of the node's process has only the rights of its kubelet.
    package let ownClient: KubernetesClient
    /// The credentials as they were at the start.
    private let credentials: ProcessCredentials
    private let certificates: [ClusterCertificate: RenewableCertificate]

    package var layout: ClusterLayout { ClusterLayout(self.options) }
    package var logger: Logger { self.process.logger }
    package var caPEM: String { self.credentials.caPEM }

    /// Waits for the credentials from the API server's process.
    package init(_ options: ClusterOptions, in process: NodeProcess, supervisor: Supervisor) async throws {
        self.options = options
        self.process = process
        self.supervisor = supervisor
        let role = process.role
        if role == .node { try await PodBridge(options: options).ensure() }
        var texts: [String] = []
        try await process.processTable.wait(on: self.clock) { processTable in
            texts = processTable[role].credentials.read()
            return !texts.isEmpty
        }
        guard let credentials = ProcessCredentials(texts, for: role) else {
            throw BootstrapError(.file, "the CA bundle is larger than 1 MiB")
        }
        let certificates = Dictionary(
            uniqueKeysWithValues: zip(role.certificates, credentials.pairs.map { RenewableCertificate($0) })
        )
        let own: ClusterCertificate = role == .node ? .kubelet : .reconciler
        let shown = certificates[own] ?? RenewableCertificate(nil)
        self.credentials = credentials
        self.certificates = certificates
        self.ownClient = try KubernetesClient(
            ClientConfiguration(
                own,
                showing: shown,
                caPEM: credentials.caPEM,
                port: options.apiServer.port
            ),
            logger: process.logger
        )
    }

    /// The latest credentials; nil if they are from other CAs than the first ones.
    package var latest: ProcessCredentials? {
        let role = self.process.role
        let latest = ProcessCredentials(self.process.processTable[role].credentials.read(), for: role)
        return latest?.version == self.credentials.version ? latest : nil
    }

    /// The generation of the shared keys with which this process runs.
    package var generationInForce: Int { (self.latest ?? self.credentials).generation }

    /// Returns a certificate with its key, which is renewed while the process runs.
    package func certificate(_ name: ClusterCertificate) throws -> RenewableCertificate {
        if let certificate = self.certificates[name] { return certificate }
        throw BootstrapError(.process, "\(self.process.role.processName) has no certificate \(name.path)")
    }

    /// Returns the cluster's CA with its key, which only the controllers' process has.
    func signingAuthority() throws -> CertificateAuthority {
        try CertificateAuthority(certificatePEM: self.caPEM, privateKeyPEM: self.credentials.authorityKeyPEM)
    }

    package func clientConfiguration(_ component: ClusterCertificate) throws -> ClientConfiguration {
        let shown = try self.certificate(component)
        let port = self.options.apiServer.port
        return ClientConfiguration(component, showing: shown, caPEM: self.caPEM, port: port)
    }

    package func client(_ component: ClusterCertificate) throws -> KubernetesClient {
        try KubernetesClient(self.clientConfiguration(component), logger: self.logger.of(component.path))
    }

    /// The identity for leader elections; nil in a single-node cluster, which needs none. It is the node's name, so a
    /// restarted process takes over its own Lease without waiting. Only one process at a time runs a node.
    var candidate: String? { self.options.isMultiNode ? self.options.nodeName : nil }

    /// Says whether the store is known to have no other member. Leases are then renewed less often.
    package var isOnlyControlPlane: @Sendable () -> Bool {
        let isBuiltIn = self.options.externalStore == nil
        let others = self.layout.otherMembers
        return { isBuiltIn && others.readOrEmpty().isEmpty && others.damage == nil }
    }

    /// Returns the address of a `ComponentServer`, with the certificate for the node's name and addresses.
    func securePlace(port: Int) throws -> (address: HTTPEndpoint, tls: TLSServerConfiguration)? {
        let tls = TLSServerConfiguration(
            certificate: try self.certificate(.kubeletServer),
            clientCAPEM: self.caPEM,
            clientCertificates: .optional
        )
        return self.options.metricsAddress.map { (.tcp(host: $0, port: port), tls) }
    }
}
