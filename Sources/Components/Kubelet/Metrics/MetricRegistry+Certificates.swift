package import Core
internal import Identity

extension MetricRegistry {
    /// Reports the remaining lifetime of one of the kubelet's certificates.
    /// - Parameters:
    ///   - kind: `client` or `server`.
    ///   - certificate: returns the certificate as it is now (PEM), or nil while there is none.
    package func reportKubeletCertificate(
        _ kind: String,
        clock: any WallClock,
        certificate: @escaping @Sendable () -> String?
    ) {
        let name = "kubelet_certificate_manager_\(kind)_ttl_seconds"
        self.collect(name) { writer in
            guard let pem = certificate(), let end = try? X509Certificate(pem: pem).notAfter else { return }
            writer.add(name, .gauge, "Time until the certificate expires.", (end - clock.now()).components.seconds)
        }
    }
}
