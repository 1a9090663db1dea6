package import APIServer

/// The admission plugins of an API server, and what they are told.
package struct AdmissionOptions: Hashable, Sendable {
    /// Those of `martlet up`. What the authorizer lets nodes write, the first holds to what is theirs. By external IPs,
    /// which the second denies, whoever may write a service could take in traffic to any address (CVE-2020-8554).
    package static let cluster = AdmissionOptions(enabled: ["NodeRestriction", "DenyServiceExternalIPs"])

    /// Plugins that run beside Kubernetes' default ones.
    package var enabled: Set<String> = []
    /// Plugins that do not run.
    package var disabled: Set<String> = []
    /// Configuration of the admission plugins.
    package var configuration = AdmissionConfiguration()

    /// Copies the admission settings into the API server's configuration.
    package func apply(to server: inout APIServer.Configuration) {
        server.enabledAdmissionPlugins = self.enabled
        server.disabledAdmissionPlugins = self.disabled
        server.admission = self.configuration
    }
}
