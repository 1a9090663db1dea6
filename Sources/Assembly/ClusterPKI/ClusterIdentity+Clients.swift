internal import Identity
package import KubernetesClient
internal import Linux
package import Node
internal import NodeConfiguration
internal import NodeState
internal import Reporting
internal import Supervision
package import Transport

extension ClusterIdentity {
    /// A component's client configuration for the local API server.
    package func clientConfiguration(_ component: ClusterCertificate) -> ClientConfiguration {
        ClientConfiguration(
            component,
            showing: self.certificate(component),
            caPEM: self.authority.certificatePEM,
            port: self.options.apiServer.port
        )
    }

    /// The TLS configuration of a client or a peer of the store.
    package func storeTLS(showing certificate: ClusterCertificate) -> TLSClientConfiguration {
        var tls = TLSClientConfiguration(trust: .authorities(pem: self.storeAuthority.certificatePEM))
        tls.certificate = self.certificate(certificate)
        return tls
    }

    /// Writes the administrator's kubeconfig, unless it is up to date.
    package func writeKubeconfig() throws {
        let bundle = self.authority.certificatePEM
        let pair = self.certificate(.administrator).pair
        guard PrivilegedHelper.current == nil else {
            try PrivilegedTask.saveKubeconfig.run(with: [bundle, pair.certificatePEM, pair.privateKeyPEM])
            return
        }
        try AdministratorFile(path: self.options.kubeconfig)
            .write(port: self.options.apiServer.port, caPEM: bundle, pair: pair)
    }

    /// Does the same for the running node, and records a failure for `martlet status`.
    package func keepKubeconfig() throws {
        let record = FindingRecord(ClusterLayout(self.options), .kubeconfig)
        do {
            try self.writeKubeconfig()
            record.write([])
        } catch {
            let what = "\(self.options.kubeconfig) is out of date, and cannot be written"
            let step = RemedyStep.wait("make it writable; Martlet keeps trying")
            record.write([Finding(.credentialsInvalid, what, cause: "\(error)", steps: [step])])
            throw error
        }
    }
}
