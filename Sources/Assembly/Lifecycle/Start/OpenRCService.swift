internal import Linux
package import NodeConfiguration
package import Reporting

/// The OpenRC service that `martlet install` sets up, which starts and stops the machine's own node.
package struct OpenRCService {
    private static let script = "/etc/init.d/martlet"
    private static let link = "/etc/runlevels/default/martlet"

    /// True if OpenRC has booted this machine.
    package static var isAvailable: Bool { Files.exists("/run/openrc/softlevel") }

    /// Returns nil unless the service is installed, and would run this node.
    package init?(_ options: ClusterOptions) {
        guard Self.isAvailable, Files.exists(Self.script), options.isMachinesOwn else { return nil }
    }

    /// Has a running node stopped at the next shutdown, and started at each boot.
    package func enable(console: Console) async throws {
        try await console.step("OpenRC service") {
            try Files.replaceLink(Self.link, with: Self.script)
            try await Program.required("rc-service").run(["martlet", "start"])
        }
    }

    /// Disables the service, which would make a new cluster at the next boot.
    package func disable() async throws {
        try Files.remove(Self.link)
        try await Program.required("rc-service").run(["martlet", "zap"])
    }
}
