extension X509Certificate {
    /// The most names that an error lists.
    private static let listedNamesMax = 99

    /// Throws unless a subject alternative name matches a host name or an IP address. The common name never counts.
    func check(host: String) throws(CertificateError) {
        let names = self.extensions.names
        let bare = host.hasPrefix("[") && host.hasSuffix("]") ? String(host.dropFirst().dropLast()) : host
        let address = IPAddress(bare)
        if let address {
            if names.ipAddresses.contains(where: { IPAddress($0.description) == address }) { return }
        } else if names.dnsNames.contains(where: { Self.pattern($0, matches: host) }) {
            return
        }
        let reason =
            if names.der == nil, Self.pattern(self.commonName, matches: address == nil ? host : bare) {
                "certificate relies on legacy Common Name field, use SANs instead"
            } else if address == nil {
                Self.mismatch(of: host, among: names.dnsNames, noun: "names")
                    ?? "certificate is not valid for any names, but wanted to match \(host)"
            } else {
                Self.mismatch(of: bare, among: self.ipAddresses, noun: "IP SANs")
                    ?? "cannot validate certificate for \(bare) because it doesn't contain any IP SANs"
            }
        throw CertificateError(.wrongHost, reason, in: self)
    }

    /// A wildcard stands for the whole first label (RFC 9525 §6.3). A text that is no host name matches only itself.
    private static func pattern(_ pattern: String, matches host: String) -> Bool {
        let pattern = DomainName.folded(pattern)
        let host = DomainName.folded(host)
        let relative = host.hasSuffix(".") ? String(host.dropLast()) : host
        guard DomainName.isHostName(relative), DomainName.isHostName(pattern.trimmingPrefix("*.")) else {
            return pattern == host && !["", "."].contains(host)
        }
        return pattern == relative || pattern == relative.cut(at: ".").tail.map { "*." + $0 }
    }

    /// Returns nil if there are no names.
    private static func mismatch(of host: String, among names: [String], noun: String) -> String? {
        guard names.count <= Self.listedNamesMax else {
            return "certificate is valid for \(names.count) \(noun), but none matched \(host)"
        }
        // A stranger's names must not bring control characters into logs and terminals.
        let list = names.map { GoSyntax.quoted($0).dropFirst().dropLast() }.joined(separator: ", ")
        return list.isEmpty ? nil : "certificate is valid for \(list), not \(host)"
    }
}
