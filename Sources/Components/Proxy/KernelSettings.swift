internal import Core
internal import Glibc

/// The kernel settings that services need: forwarding, and node ports at 127.0.0.1.
package enum KernelSettings {
    private static let bridges = "/proc/sys/net/bridge/bridge-nf-call-iptables"
    private static let bridgesIPv6 = "/proc/sys/net/bridge/bridge-nf-call-ip6tables"

    /// The files below `/proc/sys` that a proxy may write to.
    package static var paths: [String] {
        Self.needed.map(\.path) + [Self.bridges, Self.bridgesIPv6] + ConntrackSettings.paths
    }

    private static let needed: [(path: String, value: String)] = [
        ("/proc/sys/net/ipv4/ip_forward", "1"),
        ("/proc/sys/net/ipv4/conf/all/route_localnet", "1"),
    ]

    /// The sysctls that are wrong for Services and cannot be changed, as when `/proc/sys` is read-only.
    package static func fixed() -> [String] {
        self.needed.filter { Self.read($0.path) != $0.value && access($0.path, W_OK) != 0 }
            .map { "\($0.path) is not \($0.value), and cannot be written" }
    }

    /// Writes the sysctls that differ. Correct ones are not touched, because /proc/sys may be read-only.
    static func apply() throws(ProxyError) {
        for (path, value) in Self.needed {
            if Self.read(path) == value { continue }
            let descriptor = open(path, O_WRONLY | O_CLOEXEC)
            guard descriptor >= 0 else { throw Self.failure(path) }
            defer { close(descriptor) }
            let bytes = Array(value.utf8)
            guard write(descriptor, bytes, bytes.count) == bytes.count else { throw Self.failure(path) }
        }
    }

    /// Tries to enable bridge netfilter if the kernel has the setting; returns true if bridged packets pass through
    /// nftables.
    static func filterBridges(for family: IPFamily = .ipv4) -> Bool {
        Self.enable(family == .ipv4 ? Self.bridges : Self.bridgesIPv6)
    }

    private static func enable(_ path: String) -> Bool {
        if Self.read(path) == "1" { return true }
        let descriptor = open(path, O_WRONLY | O_CLOEXEC)
        guard descriptor >= 0 else { return false }
        defer { close(descriptor) }
        return write(descriptor, [UInt8(ascii: "1")], 1) == 1
    }

    private static func read(_ path: String) -> String? {
        let descriptor = open(path, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else { return nil }
        defer { close(descriptor) }
        var buffer = [UInt8](repeating: 0, count: 32)
        let count = Glibc.read(descriptor, &buffer, buffer.count)
        guard count > 0 else { return nil }
        return String(decoding: buffer.prefix(count).prefix { $0 != UInt8(ascii: "\n") }, as: UTF8.self)
    }

    private static func failure(_ path: String) -> ProxyError {
        ProxyError(.settingFailed, "write \(path): \(String(cString: strerror(errno)))")
    }
}
