/// A request to create the namespaces that a pod's containers share. Bind-mounted files keep them alive, not a process.
package struct NamespacePin: Hashable, Sendable {
    /// A kind of namespace that can be pinned.
    package enum Kind: String, CaseIterable, Sendable {
        case network = "net"
        case ipc
        case uts
        /// The user namespace, which owns the other namespaces that are created with it.
        case user

        /// The `CLONE_NEW…` flag.
        package var flag: Int32 {
            switch self {
            case .network: 0x4000_0000
            case .ipc: 0x0800_0000
            case .uts: 0x0400_0000
            case .user: 0x1000_0000
            }
        }
    }

    /// A kernel parameter of the new namespaces.
    package struct Parameter: Hashable, Sendable {
        /// Its name with dots, as in `net.ipv4.ip_forward`.
        package var name: String
        package var value: String

        package init(name: String, value: String) {
            self.name = name
            self.value = value
        }

        /// Converts a sysctl name to its dotted form. As in sysctl(8), the first dot or slash in the name determines
        /// the separator: `net/ipv4/conf/eth0.1/x` becomes `net.ipv4.conf.eth0/1.x`.
        package static func dotted(_ name: String) -> String {
            guard name.first(where: { $0 == "." || $0 == "/" }) == "/" else { return name }
            return String(name.map { $0 == "." ? "/" : $0 == "/" ? "." : $0 })
        }

        /// The parameter's file. As in sysctl(8), a dot in the name separates components and a slash stands for a dot.
        package var path: String {
            "/proc/sys/" + String(self.name.map { $0 == "." ? "/" : $0 == "/" ? "." : $0 })
        }
    }

    /// The namespaces to pin, in order, each with the existing empty file that its handle is bind-mounted over.
    package var targets: [(kind: Kind, path: String)] {
        Kind.allCases.compactMap { kind in self.paths[kind].map { (kind, $0) } }
    }
    package var paths: [Kind: String]
    /// The host name of a new UTS namespace.
    package var hostname: String?
    /// The ID mappings of the new user namespace. They are set if and only if one is requested.
    package var identities: IdentityMap?
    /// The sysctls to set inside the namespaces before anything runs there.
    package var parameters: [Parameter]

    package init(
        paths: [Kind: String],
        hostname: String? = nil,
        identities: IdentityMap? = nil,
        parameters: [Parameter] = []
    ) {
        self.paths = paths
        self.hostname = hostname
        self.identities = identities
        self.parameters = parameters
    }
}
