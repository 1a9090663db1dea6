internal import Core
package import Identity
package import Kubelet
internal import KubernetesClient
internal import Linux
package import Logging
package import NodeConfiguration
internal import NodeState
internal import Reporting
internal import StateFiles
internal import Supervision

/// A worker's kubeconfig and its two certificates, which it gets by CertificateSigningRequests.
package struct WorkerIdentity: Sendable {
    let options: ClusterOptions
    let logger: Logger

    package init(options: ClusterOptions, logger: Logger) {
        self.options = options
        self.logger = logger
    }

    private var layout: ClusterLayout { ClusterLayout(self.options) }
    private var original: RestorableFile { RestorableFile(path: self.layout.kubeletKubeconfig) }
    var clientCertificatePath: String { "\(self.layout.pki)/kubelet-client-current.pem" }
    package var serverCertificatePath: String { "\(self.layout.pki)/kubelet-server-current.pem" }

    /// TLS bootstrap: trades the token for a client certificate. The token does not stay on the machine.
    ///
    /// A valid certificate from an earlier join is kept, since the token would not get one for a name that is taken.
    package func bootstrap(at endpoint: ControlPlaneEndpoint, token: BootstrapToken, caPEM: String) async throws {
        let path = "\(self.layout.pki)/bootstrap-kubelet.conf"
        try Files.makeRestricted(self.layout.pki)
        defer { try? Files.remove(path) }
        let cluster = Kubeconfig.Cluster(server: endpoint.url, caPEM: caPEM)
        if self.hasValidCertificate(from: caPEM) {
            var user = Kubeconfig.User()
            user.clientCertificatePath = self.clientCertificatePath
            user.clientKeyPath = self.clientCertificatePath
            let kubeconfig = Kubeconfig(clusterName: "martlet", cluster: cluster, userName: "node", user: user)
            return try self.write(kubeconfig, trusting: caPEM)
        }
        try Kubeconfig(clusterName: "martlet", cluster: cluster, userName: "bootstrap", user: .init(token: token.text))
            .write(to: path)
        try self.write(try await self.requestClientCertificate(with: path), trusting: caPEM)
    }

    /// True if the node has a client certificate for its name that is valid now and signed by a CA of the bundle.
    private func hasValidCertificate(from caPEM: String) -> Bool {
        guard let pair = KeyPair(combinedFile: self.clientCertificatePath), let certificate = pair.certificate
        else { return false }
        let authorities = (try? PublicKeyPin.all(in: caPEM)) ?? []
        return certificate.commonName == "system:node:\(self.options.nodeName)"
            && certificate.isValid(at: SystemWallClock().now())
            && authorities.contains { $0.hasSigned(pair.certificatePEM) }
    }

    /// Returns the text of the spare kubeconfig, if the kubeconfig is lost or damaged.
    private func replacement() throws -> String? {
        guard let text = try? self.layout.spareKubeconfig.read() else { return nil }
        return RestorableFile.isDamaged(try self.original.read() ?? [], copyOf: Array(text.utf8)) ? text : nil
    }

    /// The kubeconfig as `repair` would leave it; nil if it cannot be read.
    private var kubeconfig: Kubeconfig? {
        try? self.replacement().map { try Kubeconfig(yaml: $0) } ?? Kubeconfig(path: self.layout.kubeletKubeconfig)
    }

    /// The CA bundle of the cluster that this machine has joined as a worker, even if its certificate is gone.
    package var knownCAPEM: String? { self.kubeconfig?.clusters.values.first?.caPEM }

    /// Puts back a kubeconfig that is lost or damaged.
    package func repair() throws {
        guard let text = try self.replacement() else { return }
        try self.original.restore(logger: self.logger) { try KeyFile.update(self.original.path, with: text) }
    }

    /// Copies the kubeconfig, which must be known to work.
    package func saveSpare() throws {
        try KeyFile.read(self.layout.kubeletKubeconfig).map(self.layout.spareKubeconfig.write)
    }

    /// Removes the kubeconfig and its copy from a machine that is no worker any more.
    package func forget() throws {
        for path in [self.layout.spareKubeconfig.path, self.layout.kubeletKubeconfig] { try Files.remove(path) }
    }

    /// The CA bundle of the kubeconfig; throws, with the remedy, unless the client certificate is valid.
    package func checkedAuthority(now: Instant) throws -> String {
        guard let connection = try? self.kubeconfig?.connection(directory: self.layout.pki),
            let pair = connection.clientKeyPair, let certificate = pair.certificate,
            let caPEM = connection.caPEM,
            let authorities = try? PublicKeyPin.all(in: caPEM), !authorities.isEmpty,
            // A cluster of kubeadm may have another CA for clients.
            self.options.isInKubeadmCluster || authorities.contains(where: { $0.hasSigned(pair.certificatePEM) })
        else {
            let cause = "\(self.layout.kubeletKubeconfig) or \(self.clientCertificatePath) is missing or damaged"
            let steps = Remedies(self.options).rejoinAsWorker()
            let what = "this node has no client certificate"
            throw BootstrapError(.notReady, Finding(.credentialsInvalid, what, cause: cause, steps: steps))
        }
        if certificate.isValid(at: now) { return caPEM }
        let times = [certificate.notBefore, certificate.notAfter, now].map {
            TimeText.encode(seconds: $0.secondsSinceEpoch)
        }
        let remedies = Remedies(self.options)
        let what =
            "this node's client certificate is valid from \(times[0]) to \(times[1]), and its clock says \(times[2])"
        let steps =
            [RemedyStep(action: .setClock), remedies.start] + remedies.rejoinAsWorker().map { $0.only(if: .clockRight) }
        throw BootstrapError(.notReady, Finding(.credentialsInvalid, what, steps: steps))
    }

    /// The kubelet's credentials, which rotate while it runs.
    package func credentials() async throws -> KubeletCredentials {
        var files = KubeletCredentials.Options(
            kubeconfigPath: self.layout.kubeletKubeconfig,
            certificateDirectory: self.layout.pki
        )
        files.rotates = true
        return try await KubeletCredentials(files, nodeName: self.options.nodeName, logger: self.logger)
    }

    /// Puts another CA bundle into the kubeconfig.
    package func trust(_ caPEM: String) throws {
        try self.write(Kubeconfig(path: self.layout.kubeletKubeconfig), trusting: caPEM)
    }

    /// Returns the paths of the certificates that were not signed by the current signer, the bundle's first CA.
    package func outdatedCertificates(notSignedBy caPEM: String) -> [String] {
        guard !self.options.isInKubeadmCluster, let signer = try? PublicKeyPin.all(in: caPEM).first else {
            return []
        }
        return [self.clientCertificatePath, self.serverCertificatePath].filter { path in
            Files.line(path).map(signer.hasSigned) == false
        }
    }

    /// Replaces the outdated certificates. The kubelet requests a serving certificate itself when it finds none.
    package func renewCertificates(notSignedBy caPEM: String) async throws {
        let outdated = self.outdatedCertificates(notSignedBy: caPEM)
        if outdated.contains(self.serverCertificatePath) { try Files.remove(self.serverCertificatePath) }
        guard outdated.contains(self.clientCertificatePath) else { return }
        _ = try await self.requestClientCertificate(with: self.layout.kubeletKubeconfig)
    }

    /// Requests a certificate for a new key with a kubeconfig's credentials, and returns a kubeconfig that uses it.
    private func requestClientCertificate(with path: String) async throws -> Kubeconfig {
        let fresh = "\(self.layout.kubeletKubeconfig).new"
        try Files.remove(fresh)
        defer { try? Files.remove(fresh) }
        try await withStepTimeout("the node's certificate (see `kubectl get csr`)") {
            var files = KubeletCredentials.Options(kubeconfigPath: fresh, certificateDirectory: self.layout.pki)
            files.bootstrapKubeconfigPath = path
            try await KubeletCredentials(files, nodeName: self.options.nodeName, logger: self.logger).client.shutdown()
        }
        return try Kubeconfig(path: fresh)
    }

    /// Writes the kubelet's kubeconfig, with the node's balancer as its server.
    private func write(_ kubeconfig: Kubeconfig, trusting caPEM: String) throws {
        let server = "https://127.0.0.1:\(self.options.apiServer.port)"
        var cluster = Kubeconfig.Cluster(server: server, caPEM: caPEM)
        // This name is in the certificate of every API server.
        cluster.tlsServerName = "kubernetes"
        var kubeconfig = kubeconfig
        kubeconfig.clusters = kubeconfig.clusters.mapValues { _ in cluster }
        // The copy goes first, so that it never brings back a CA that is no longer trusted.
        try self.layout.spareKubeconfig.write(kubeconfig.yaml())
        try kubeconfig.write(to: self.layout.kubeletKubeconfig)
    }
}
