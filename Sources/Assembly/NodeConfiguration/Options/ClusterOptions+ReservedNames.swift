package import Controllers
internal import Core
internal import Reporting
internal import Settings

extension ClusterOptions {
    /// The DNS names and IP addresses that the certificates of all API servers have.
    package var sharedServerNames: [String] {
        let service = ["kubernetes", "kubernetes.default", "kubernetes.default.svc"]
        let hosts = [self.endpoint?.host, self.controlPlane.virtualIP?.description].compactMap(\.self)
        return service + ["kubernetes.default.svc.\(self.networking.dnsDomain)", self.apiServiceAddress] + hosts
            + self.apiServer.extraSANs.map(\.text)
    }

    /// The names and addresses for which no worker gets a serving certificate.
    package var reservedNames: ReservedNames {
        ReservedNames(
            serverNames: self.sharedServerNames + (self.isWorker ? [] : self.ownNames),
            ranges: self.podRanges + self.serviceRanges,
            pool: self.loadBalancers.pool
        )
    }

    private var ownNames: [String] { [self.nodeName] + (self.nodeAddresses + self.node.externalIPs).map(\.description) }

    /// Throws if the cluster would deny this worker its serving certificate, so that `join` can say so beforehand.
    /// - Parameter settings: the settings that the cluster's control planes have in common.
    package func checkIsNotReserved(byControlPlanes settings: NodeDocument) throws {
        let shared = settings.decode().settings
        var cluster = self
        cluster.endpoint = shared.controlPlane.endpoint
        cluster.controlPlane = shared.controlPlane
        cluster.apiServer.extraSANs = shared.apiServer.extraSANs
        cluster.loadBalancers = shared.loadBalancers
        for name in self.ownNames {
            guard let problem = cluster.reservedNames.conflict(with: name) else { continue }
            let flag = name == self.nodeName ? "--node-name" : "--node-ip"
            throw BootstrapError(.badOption, "\(problem), so no node may have it: choose another with \(flag)")
        }
    }
}
