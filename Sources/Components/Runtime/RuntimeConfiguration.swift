internal import Linux
internal import Systemd

/// The configuration of the container runtime; the defaults are those of `martlet up`.
package struct RuntimeConfiguration: Sendable {
    /// The unix socket of the CRI endpoint.
    package var address: String
    /// The root directory for images, writable layers and records; it persists across reboots.
    package var root: String
    /// The state directory for sockets, mounts and namespaces of running pods; gone after a reboot.
    package var state: String
    /// The program of Martlet's shim; nil: the bundled one, or one beside this program, or on the usual paths.
    package var shimPath: String?
    /// Another shim to run pods with, such as `/usr/bin/containerd-shim-runc-v2`; nil: Martlet's own.
    package var foreignShimPath: String?
    /// The OCI runtime's program; nil: see `OCIRuntimeChoice`.
    package var ociRuntime: String?
    /// Further runtime handlers, which a RuntimeClass names, each with its OCI runtime's program.
    package var handlers: [String: String]
    /// The CNI configuration directory; the first file by name is used.
    package var cniConfDir: String
    /// The directories of CNI plugin binaries, which come before `packagedPluginDirectories`.
    package var cniBinDirs: [String]
    /// The plugins whose CNI configurations are passed over, if they come first in their chain.
    package var ignoredNetworkPlugins: Set<String> = []
    /// A directory for the pods' network namespaces that others use too, such as `/run/netns`; nil: one below `state`.
    package var sharedNetworkNamespaces: String?
    /// Containers of sandboxes without a cgroup parent go below this group.
    package var cgroupParent: String
    /// True if the kubelet is told to use the systemd cgroup driver, unless pods run with the other one.
    package var prefersSystemdCgroups = UnitManager.system != nil
    /// The directory that configures registry mirrors, laid out as containerd's `certs.d`; no mirrors if it does not
    /// exist.
    package var registryConfigPath: String
    /// The other nodes that images are fetched from; nil to use only registries.
    package var imagePeers: ImagePeers?
    /// The observer that is notified of the sandboxes' addresses.
    package var networkObserver: (any PodNetworkObserver)?

    package init(
        address: String = "/run/martlet/runtime.sock",
        root: String = "/var/lib/martlet",
        state: String = "/run/martlet",
        shimPath: String? = nil,
        foreignShimPath: String? = nil,
        ociRuntime: String? = nil,
        handlers: [String: String] = [:],
        cniConfDir: String = "/etc/cni/net.d",
        cniBinDirs: [String] = ["/opt/cni/bin"],
        cgroupParent: String = "/martlet",
        registryConfigPath: String = "/etc/martlet/certs.d"
    ) {
        self.address = address
        self.root = root
        self.state = state
        self.shimPath = shimPath
        self.foreignShimPath = foreignShimPath
        self.ociRuntime = ociRuntime
        self.handlers = handlers
        self.cniConfDir = cniConfDir
        self.cniBinDirs = cniBinDirs
        self.cgroupParent = cgroupParent
        self.registryConfigPath = registryConfigPath
    }
}

extension RuntimeConfiguration {
    /// True if the shims are not Martlet's: see `ForeignShim`.
    var usesForeignShim: Bool { self.foreignShimPath != nil }

    /// The beginning of the names of this runtime's files in `sharedNetworkNamespaces`.
    package static let namespacePrefix = "martlet-"

    package static let shimName = "containerd-shim-martlet-v1"

    /// The directories in which the bundle and the distributions have the CNI plugins.
    package static var packagedPluginDirectories: [String] {
        BundledFiles.searchPath(.networkPlugins, host: ["/usr/lib/cni", "/usr/libexec/cni"])
    }

    /// The search path for CNI plugins.
    var pluginDirectories: [String] { (self.cniBinDirs + Self.packagedPluginDirectories).distinct }

    /// Finds the program of Martlet's shim.
    package func findShim() throws -> String {
        if let given = self.shimPath { return given }
        let name = Self.shimName
        if let bundled = BundledFiles.path(.programs) { return "\(bundled)/\(name)" }
        if let own = Files.linkTarget("/proc/self/exe") {
            let beside = Files.parent(own) + "/" + name
            if Files.exists(beside) { return beside }
        }
        guard let program = Program(name) else {
            throw RuntimeError(.failedPrecondition, "shim \(name) is not installed")
        }
        return program.path
    }
}
