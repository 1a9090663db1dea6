internal import ArgumentParser
internal import Lifecycle
internal import Logging
internal import Runtime
internal import Supervision

/// `martlet runtime`: a CRI endpoint.
struct RuntimeCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "runtime",
        abstract: "Run the container runtime alone: CRI on a unix socket."
    )

    @Option(name: .shortAndLong, help: "Path of the CRI socket.") var address = "/run/martlet/runtime.sock"
    @Option(help: "Directory for images and writable layers.") var root = "/var/lib/martlet"
    @Option(help: "Directory for the sockets, mounts and namespaces of running pods.") var state = "/run/martlet"
    @Option(help: "CNI configuration directory.") var cniConfDir = "/etc/cni/net.d"
    @Option(help: "Directory of registry mirror configuration, laid out like containerd's certs.d.")
    var registryConfigPath = "/etc/martlet/certs.d"
    @Option(help: "Path of an alternative containerd shim to run pods with.") var shim: String?
    @Option(help: "OCI runtime binary; by default the one that works on this machine.") var ociRuntime: String?
    @OptionGroup var logging: ComponentLoggingFlags

    func run() async throws {
        try HostRequirements.check()
        let configuration = RuntimeConfiguration(
            address: self.address,
            root: self.root,
            state: self.state,
            foreignShimPath: self.shim,
            ociRuntime: self.ociRuntime,
            cniConfDir: self.cniConfDir,
            registryConfigPath: self.registryConfigPath
        )
        let logger = self.logging.logger(component: "runtime")
        if KernelRequirements.isSELinuxEnforcing { logger.warning("\(KernelRequirements.unconfined)") }
        try await ComponentRun.supervised("runtime", logger: logger) {
            try await RuntimeService(configuration, logger: logger).run()
        }
    }
}
