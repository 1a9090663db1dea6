internal import Identity
package import KubernetesClient
internal import Transport

extension ClusterIdentity {
    /// A component's client configuration for the local API server.
    package func clientConfiguration(_ component: ClusterCertificate) -> ClientConfiguration {
        var tls = TLSClientConfiguration(trust: .authorities(pem: self.authority.certificatePEM))
        tls.certificate = self.certificate(component)
        return ClientConfiguration(
            endpoint: .tcp(host: "127.0.0.1", port: self.options.securePort),
            tls: tls,
            userAgent: UserAgent.of(component.path)
        )
    }

    /// The TLS configuration of a client or a peer of the store.
    func storeTLS(showing certificate: ClusterCertificate) -> TLSClientConfiguration {
        var tls = TLSClientConfiguration(trust: .authorities(pem: self.storeAuthority.certificatePEM))
        tls.certificate = self.certificate(certificate)
        return tls
    }

    /// Writes the administrator's kubeconfig, unless it is up to date. Contexts and other entries that somebody else
    /// added to the file are kept.
    package func writeKubeconfig() throws {
        let path = self.options.kubeconfigPath
        let own = self.kubeconfig
        let saved = try? Kubeconfig(path: path)
        var file = saved ?? own
        file.clusters.merge(own.clusters) { _, new in new }
        file.users.merge(own.users) { _, new in new }
        file.merge(own)
        guard file != saved else { return }
        try file.write(to: path)
    }

    /// Does the same for the running node, and records a failure for `martlet status`.
    func keepKubeconfig() throws {
        let record = FindingRecord(ClusterLayout(self.options), .kubeconfig)
        do {
            try self.writeKubeconfig()
            record.write([])
        } catch {
            let what = "\(self.options.kubeconfigPath) is out of date, and cannot be written"
            let step = RemedyStep.wait("make it writable; Martlet keeps trying")
            record.write([Finding(.credentialsInvalid, what, cause: "\(error)", steps: [step])])
            throw error
        }
    }

    private var kubeconfig: Kubeconfig {
        let (certificate, key) = self.certificate(.administrator).current
        return Kubeconfig(
            clusterName: AdministratorFile.clusterName,
            cluster: .init(
                server: "https://127.0.0.1:\(self.options.securePort)",
                certificateAuthorityPEM: self.authority.certificatePEM
            ),
            userName: AdministratorFile.userName,
            user: .init(clientCertificatePEM: certificate, clientKeyPEM: key)
        )
    }
}
