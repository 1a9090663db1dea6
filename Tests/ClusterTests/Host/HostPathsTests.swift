import Core
import Linux
import Testing

@testable import Diagnostics
@testable import NodeConfiguration
@testable import Reporting

/// The paths at which DaemonSets and tools expect a node's files, below a root of the test's own.
final class HostPathsTests {
    private let root = "/tmp/martlet-paths-\(UInt64.random(in: 0 ... .max))"
    private let paths: HostPaths

    init() throws {
        var options = ClusterOptions(
            nodeName: "node",
            nodeAddress: "192.0.2.1",
            podRange: try #require(CIDR("10.244.0.0/16")),
            serviceRange: try #require(CIDR("10.96.0.0/12"))
        )
        options.dataDirectory = "\(self.root)/data"
        options.stateDirectory = "\(self.root)/state"
        self.paths = HostPaths(options: options, root: self.root)
        for path in ["data", "var/lib", "var/log"] { try Files.makeDirectories("\(self.root)/\(path)") }
    }

    deinit { try? Files.removeTree(self.root) }

    private func write(_ text: String, to path: String) throws {
        try Files.makeDirectories(Files.parent(self.root + path))
        try Files.write(Array(text.utf8), to: self.root + path)
    }

    private func text(_ path: String) -> String? { Files.line(self.root + path) }

    @Test func aClusterWithOtherDirectoriesStaysApart() {
        let options = self.paths.options
        #expect(options.hostPaths == nil)
        for path in [options.kubeletDirectory, options.podLogsDirectory, options.networkDirectory] {
            #expect(path.hasPrefix(self.root + "/data/"))
        }
    }

    @Test func pluginsFollowTheirPackageAndThoseOfOthersStay() throws {
        for name in ["bridge", "portmap", "tuning"] { try self.write("old", to: "/usr/lib/cni/\(name)") }
        try self.write("theirs", to: "/opt/cni/bin/portmap")
        try self.paths.installFiles()
        #expect(self.text("/etc/crictl.yaml")?.contains("endpoint: unix://\(self.root)/state/runtime.sock") == true)
        try self.write("replaced", to: "/opt/cni/bin/tuning")
        for name in ["bridge", "portmap", "tuning"] { try self.write("newer", to: "/usr/lib/cni/\(name)") }
        try self.paths.installFiles()
        let plugins = ["bridge", "portmap", "tuning"].map { self.text("/opt/cni/bin/\($0)") }
        #expect(plugins == ["newer", "theirs", "replaced"])
        try self.paths.remove()
        #expect(try Files.names(in: self.paths.plugins) == ["portmap", "tuning"])
        #expect(!Files.exists(self.root + "/etc"))
    }

    @Test func logsMoveOnceNoPodRuns() async throws {
        try self.write("line", to: "/data/logs/a_own_1/app/0.log")
        try self.write("theirs", to: "/var/log/pods/a_other_2/app/0.log")
        try await self.paths.takeLogs(hasRunningPods: true)
        #expect(!self.paths.hasLogs)
        try await self.paths.takeLogs(hasRunningPods: false)
        #expect(self.paths.hasLogs)
        #expect(self.text("/var/log/pods/a_own_1/app/0.log") == "line")
        #expect(self.text("/data/logs/a_own_1/app/0.log") == "line")
        try self.paths.remove()
        #expect(try Files.names(in: self.root + "/var/log") == ["pods"])
        #expect(try Files.names(in: self.root + "/var/log/pods") == ["a_other_2"])
    }

    @Test func runningPodsGetALinkToTheirVolumes() throws {
        try self.paths.takeKubelet(hasRunningPods: true)
        #expect(Files.linkTarget(self.paths.kubelet) == self.root + "/data/kubelet")
        #expect(!self.paths.hasKubelet && self.paths.conflicts.isEmpty)
        try self.paths.remove()
        #expect(Files.kind(of: self.paths.kubelet) == nil)
    }

    @Test func whatWasThereBeforeIsReportedAndLeftAlone() throws {
        try self.write("theirs", to: "/var/lib/kubelet/config.yaml")
        try self.write(#"{"name": "theirs", "type": "ptp"}"#, to: "/etc/cni/net.d/10-kindnet.conf")
        try self.paths.takeKubelet(hasRunningPods: false)
        try self.paths.takeNetworkConfiguration()
        let network = self.root + "/etc/cni/net.d/10-kindnet.conf"
        #expect(self.paths.conflicts == [.kubeletDirectory(path: self.paths.kubelet), .earlierNetwork(path: network)])
        try self.paths.remove()
        #expect(self.text("/var/lib/kubelet/config.yaml") == "theirs")
        #expect(try Files.names(in: self.paths.networkConfiguration) == ["10-kindnet.conf"])
    }

    @Test func onlyNetworksThatReplaceTheBuiltInOneAreConflicts() throws {
        try self.write(#"{"name": "podman", "type": "bridge"}"#, to: "/etc/cni/net.d/87-podman.conf")
        try self.paths.takeNetworkConfiguration()
        let own = #"{"name": "m", "plugins": [{"type": "bridge", "bridge": "\#(self.paths.options.bridgeName)"}]}"#
        try self.write(own, to: "/etc/cni/net.d/10-martlet.conflist")
        try self.write(#"{"name": "m", "type": "multus-shim"}"#, to: "/etc/cni/net.d/00-multus.conf")
        #expect(self.paths.conflicts.isEmpty)
        try self.write(#"{"name": "w", "type": "weave-net"}"#, to: "/etc/cni/net.d/10-weave.conf")
        try self.write(#"{"name": "o", "type": "ptp"}"#, to: "/etc/cni/net.d/05-other.conf")
        let directory = self.paths.networkConfiguration
        let expected: [HostPathConflict] = [
            .provider(path: directory + "/10-weave.conf", plugin: "weave-net"),
            .otherNetwork(path: directory + "/05-other.conf"),
        ]
        #expect(self.paths.conflicts == expected)
        #expect(expected.allSatisfy { $0.finding.message.contains("networking.backend: none") })
    }

    @Test func aProvidersRoutesAreNotTakenForTheMachines() {
        let conflict = HostPathConflict.provider(path: "/etc/cni/net.d/10-flannel.conflist", plugin: "flannel")
        var facts = HostFacts()
        facts.rangeCollisions = ["--pod-cidr 10.244.0.0/16 overlaps 10.244.0.0/32 of flannel.1"]
        facts.pathConflicts = [conflict]
        #expect(facts.findings == [conflict.finding])
    }
}
