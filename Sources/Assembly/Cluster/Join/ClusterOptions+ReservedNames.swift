internal import Controllers
internal import Core

extension ClusterOptions {
    /// The DNS names and IP addresses that the certificates of all API servers have.
    var sharedServerNames: [String] {
        let service = ["kubernetes", "kubernetes.default", "kubernetes.default.svc"]
        let hosts = [self.endpoint?.host, self.virtualIP?.description].compactMap(\.self)
        return service + ["kubernetes.default.svc.\(self.domain)", self.apiServiceAddress] + hosts
            + self.extraServerNames
    }

    /// The names and addresses for which no worker gets a serving certificate.
    var reservedNames: ReservedNames {
        ReservedNames(
            serverNames: self.sharedServerNames + (self.isWorker ? [] : self.ownNames),
            ranges: self.podRanges + self.serviceRanges,
            pool: self.addOns.balancer.pool
        )
    }

    private var ownNames: [String] { [self.nodeName] + self.nodeAddresses.map(\.description) }

    /// Throws if the cluster would deny this worker its serving certificate, so that `join` can say so beforehand.
    /// - Parameter flags: the flags that the cluster's control planes have in common.
    func checkIsNotReserved(byControlPlanes flags: [String: String]) throws {
        func list(_ flag: String) -> [String] { (flags[flag] ?? "").split(separator: ",").map(String.init) }
        var cluster = self
        cluster.endpoint = flags["--control-plane-endpoint"].flatMap { ControlPlaneEndpoint(argument: $0) }
        cluster.extraServerNames = list("--apiserver-cert-extra-sans") + list("--control-plane-vip")
        cluster.addOns.balancer.pool = AddressPool(list("--load-balancer-pool"))
        for name in self.ownNames {
            guard let objection = cluster.reservedNames.objection(to: name) else { continue }
            let flag = name == self.nodeName ? "--node-name" : "--node-ip"
            throw BootstrapError(.badOption, "\(objection), so no node may have it: choose another with \(flag)")
        }
    }
}
