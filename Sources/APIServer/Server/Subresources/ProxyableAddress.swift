internal import Core
internal import KubernetesAPI
internal import Transport

/// The allowed destinations of proxied requests. A user of `proxy` is not an administrator of the server's host, so
/// loopback and link-local addresses are off limits (Kubernetes' `IsProxyableIP`, `IsProxyableHostname`).
enum ProxyableAddress {
    /// The canonical text of an address that is allowed.
    static func check(_ text: String) throws -> String {
        guard let address = IPAddress(text), address.isGlobalUnicast else {
            throw StatusError.badRequest("address not allowed")
        }
        return address.description
    }

    /// The address that a host's name stands for at this moment; all that it stands for must be allowed. To connect to
    /// the address, and not to the name once more, is what makes the check hold: the next lookup may answer otherwise.
    static func resolve(_ host: String, lookups: NameLookups = .shared) async throws -> String {
        if IPAddress(host) != nil { return try Self.check(host) }
        let addresses = try await (try? lookups.addresses(of: host))?.map(Self.check) ?? []
        guard let first = addresses.first else { throw StatusError.badRequest("lookup \(host): no such host") }
        return first
    }
}
