/// The host of a rule, a listener or a certificate.
enum HostPattern: Hashable, Codable, Sendable {
    case any
    case exact(String)
    /// An Ingress's wildcard: one label before the domain.
    case child(of: String)
    /// The Gateway API's wildcard: one label or more before the domain.
    case descendant(of: String)

    /// Reads the host of an Ingress.
    init(ingress text: String) {
        self = text.isEmpty ? .any : text.hasPrefix("*.") ? .child(of: String(text.dropFirst(2))) : .exact(text)
    }

    /// Reads a hostname of the Gateway API.
    init(gateway text: String) {
        self = text.isEmpty ? .any : text.hasPrefix("*.") ? .descendant(of: String(text.dropFirst(2))) : .exact(text)
    }

    /// The name without its wildcard.
    var domain: String {
        switch self {
        case .any: ""
        case .exact(let name), .child(let name), .descendant(let name): name
        }
    }

    /// The narrower of two hostnames of the Gateway API; nil if no name matches both.
    func intersection(_ other: HostPattern) -> HostPattern? {
        self.covers(other) ? other : other.covers(self) ? self : nil
    }

    private func covers(_ other: HostPattern) -> Bool {
        guard case .descendant(let domain) = self else { return self == .any || self == other }
        return self == other || other.domain.hasSuffix("." + domain)
    }
}
