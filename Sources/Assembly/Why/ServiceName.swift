internal import Core

/// The DNS name of a Service, as a program writes it: `web`, `web.shop` or `web.shop.svc.cluster.local`.
struct ServiceName {
    let name: String
    /// The labels after the first.
    let domain: [String]

    /// Nil for a name of another form.
    init?(_ host: String) {
        let labels = host.lowercased().parts(".")
        guard let name = labels.first, labels.count <= 2 || labels[2] == "svc" else { return nil }
        self.name = name
        self.domain = Array(labels.dropFirst())
    }

    /// The namespace in which a pod of some namespace finds the Service.
    func namespace(from own: String?) -> String { self.domain.first ?? own ?? "" }
}
