internal import Linux

/// The kernel settings that a cluster with IPv6 needs of its machine.
package enum IPv6Settings {
    private static let directory = "/proc/sys/net/ipv6/conf"
    private static let forwarding = "\(Self.directory)/all/forwarding"

    /// The reason why pods cannot have IPv6 on this machine; nil if they can.
    package static var problem: String? {
        guard Files.line("\(Self.directory)/default/disable_ipv6") == "0" else {
            return "IPv6 is disabled (net.ipv6.conf.default.disable_ipv6): enable it, or choose ranges of IPv4 alone"
        }
        return nil
    }

    /// The files that `enableForwarding()` would write to now.
    package static var paths: [String] { [Self.forwarding] + Self.advertisementPaths }

    /// The `accept_ra` files of the links that currently accept router advertisements. Once a link forwards, it drops
    /// the default route that it learned from them and ignores further ones, unless its `accept_ra` is 2.
    private static var advertisementPaths: [String] {
        let links = (try? HostLinks().links.filter { $0.key != "lo" && $0.value.bridge == nil }.keys.sorted()) ?? []
        return links.filter { Files.line("\(Self.directory)/\($0)/forwarding") == "0" }
            .map { "\(Self.directory)/\($0)/accept_ra" }.filter { Files.line($0) == "1" }
    }

    /// Enables IPv6 forwarding, while the machine keeps learning its default route from router advertisements.
    package static func enableForwarding() throws {
        guard Files.line(Self.forwarding) != "1" else { return }
        // A link may have gone meanwhile.
        for path in Self.advertisementPaths { try? Files.write(Array("2".utf8), to: path) }
        try Files.write(Array("1".utf8), to: Self.forwarding)
    }

    /// Disables router advertisements and duplicate address detection on one of Martlet's bridges. Nothing on the
    /// bridge is trusted as a router, and the detection would block traffic for two seconds.
    package static func prepare(bridge: String) throws {
        for name in ["accept_dad", "accept_ra"] {
            let path = "\(Self.directory)/\(bridge)/\(name)"
            if Files.line(path) != "0" { try Files.write(Array("0".utf8), to: path) }
        }
    }
}
