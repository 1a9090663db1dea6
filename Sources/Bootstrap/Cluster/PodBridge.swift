internal import Core
internal import Glibc
internal import Subprocess

#if canImport(System)
    internal import System
#else
    internal import SystemPackage
#endif

/// The pods' bridge, made before the first pod: on a machine without a network the gateway of its pods is the node's
/// address, where the API server and the DNS server are reached. The CNI plugin takes over a bridge that is there.
struct PodBridge {
    let options: ClusterOptions

    /// Makes what is missing, on a machine that has no other address.
    func ensure() async throws {
        let (name, gateway) = (self.options.bridgeName, self.options.podGateway)
        guard self.options.nodeAddress == gateway else { return }
        if if_nametoindex(name) == 0 {
            // A bridge without an address of its own changes it with every pod, which neighbours notice late.
            let bytes = (IPAddress(gateway)?.bytes ?? []).map { String($0, radix: 16) }
            let address = (["0a", "58"] + bytes).joined(separator: ":")
            try await Self.ip("link", "add", "name", name, "address", address, "type", "bridge")
        }
        let network = "\(gateway)/\(self.options.nodePodRange.prefixLength)"
        try await Self.ip("address", "replace", network, "dev", name)
        try await Self.ip("link", "set", name, "up")
        // Packets to services must have a way to go before the proxy's rules can send them elsewhere.
        try await Self.ip("route", "replace", self.options.serviceRange.description, "dev", name)
    }

    private static func ip(_ arguments: String...) async throws {
        let path = access("/usr/sbin/ip", X_OK) == 0 ? "/usr/sbin/ip" : "/sbin/ip"
        let result = try await Subprocess.run(
            .path(FilePath(path)),
            arguments: Arguments(arguments),
            output: .discarded,
            error: .string(limit: 4096)
        )
        guard result.terminationStatus.isSuccess else {
            throw BootstrapError(.process, "ip \(arguments.joined(separator: " ")): \(result.standardError)")
        }
    }
}
