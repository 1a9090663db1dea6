internal import KubernetesAPI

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

    /// The host as it is written in an API object.
    var text: String { self == .any || self == .exact(self.domain) ? self.domain : "*." + self.domain }

    /// True for `.any` or a lower-case DNS name. Anything else could be a second spelling of somebody's host.
    var isValid: Bool { self == .any || NameRules.dnsSubdomain(self.domain).isEmpty }

    /// The wildcards that cover all its names, the narrowest first.
    var wildcards: [HostPattern] {
        let bytes = self.domain.utf8
        let parents = bytes.indices.filter { bytes[$0] == UInt8(ascii: ".") }.map { dot in
            String(decoding: bytes[dot...].dropFirst(), as: UTF8.self)
        }
        let nearest: [HostPattern] =
            switch self {
            case .exact: parents.prefix(1).map { .child(of: $0) }
            case .child(let domain): [.descendant(of: domain)]
            case .descendant, .any: []
            }
        return nearest + parents.map { .descendant(of: $0) }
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
