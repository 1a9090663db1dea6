package import APIServer

/// The admission plugins of an API server, and their configuration.
package struct AdmissionOptions: Hashable, Sendable {
    /// The defaults of `martlet up`. NodeRestriction limits a node's writes to its own objects. DenyServiceExternalIPs
    /// keeps those who may write a Service from intercepting traffic to any address (CVE-2020-8554).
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
