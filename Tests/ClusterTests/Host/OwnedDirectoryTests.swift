import Core
import Foundation
import Identity
import Testing

@testable import Lifecycle
@testable import Node
@testable import NodeConfiguration
@testable import Reporting
@testable import Supervision

/// Which directories are a cluster's, and what goes with it.
struct OwnedDirectoryTests {
    private let root = FileManager.default.temporaryDirectory.path + "/owned-\(UUID().uuidString)"

    private func options(data: String = "data", state: String = "state") throws -> ClusterOptions {
        var options = ClusterOptions(
            nodeName: "node",
            nodeAddress: "192.0.2.1",
            podRange: try #require(CIDR("10.244.0.0/16")),
            serviceRange: try #require(CIDR("10.96.0.0/12"))
        )
        options.dataDirectory = "\(self.root)/\(data)"
        options.stateDirectory = "\(self.root)/\(state)"
        options.kubeconfig = "\(self.root)/kubeconfig"
        return options
    }

    private func write(_ path: String) throws {
        let url = URL(filePath: "\(self.root)/\(path)")
        try FileManager.default.createDirectory(at: url.deletingLastPathComponent(), withIntermediateDirectories: true)
        try Data("x".utf8).write(to: url)
    }

    private func names(_ path: String = "") -> [String]? {
        try? FileManager.default.contentsOfDirectory(atPath: "\(self.root)/\(path)").sorted()
    }

    private func mode(_ path: String) throws -> Int? {
        try FileManager.default.attributesOfItem(atPath: "\(self.root)/\(path)")[.posixPermissions] as? Int
    }

    private func claim(_ options: ClusterOptions) throws {
        for directory in OwnedDirectory.all(options) { try directory.claim(for: options.record) }
    }

    private func remove(_ options: ClusterOptions) throws -> [String] {
        try ResetPlan(options).parts.reversed().flatMap { try $0.remove() }
    }

    @Test func whatMartletMadeGoesWithItsDirectories() throws {
        defer { try? FileManager.default.removeItem(atPath: self.root) }
        let options = try self.options()
        try self.claim(options)
        #expect(try self.mode("data") == 0o700)
        #expect(try self.mode("state") == 0o711)
        for path in ["data/pki/ca.key", "data/store/identity", "state/martlet.log.1"] { try self.write(path) }
        #expect(try self.remove(options) == [])
        #expect(self.names() == [])
    }

    @Test func nothingIsDeletedThroughAPodsVolume() throws {
        defer { try? FileManager.default.removeItem(atPath: self.root) }
        let share = "data/kubelet/pods/u/volumes/kubernetes.io~nfs/share"
        try self.write("\(share)/rows")
        let removal = TreeRemoval(mountPoints: ["\(self.root)/\(share)"])
        #expect(throws: BootstrapError.self) { try removal.remove("\(self.root)/data/kubelet") }
        #expect(self.names(share) == ["rows"])
    }

    @Test func volumesWithDataStayUntilTheyAreMeantToo() throws {
        defer { try? FileManager.default.removeItem(atPath: self.root) }
        let options = try self.options()
        try self.claim(options)
        for node in ["data", "data/nodes/node-2"] {
            for path in ["pki/ca.key", "volumes/a/record", "volumes/a/data/rows"] { try self.write("\(node)/\(path)") }
        }
        try self.write("data/nodes/node-3/volumes/empty/record")
        let plan = try ResetPlan(options)
        for part in plan.parts.reversed() { #expect(try part.remove(keeping: plan.volumes) == []) }
        #expect(self.names("data") == [".martlet", "nodes", "volumes"])
        #expect(self.names("data/nodes") == ["node-2"] && self.names("data/nodes/node-2") == ["volumes"])
        #expect(self.names("data/nodes/node-2/volumes/a/data") == ["rows"])
        #expect(try ResetPlan(options).lines == [])
        try self.claim(self.options(data: "data/nodes/node-2", state: "data/nodes/state"))
        #expect(try self.remove(options) == [])
        #expect(self.names() == [])
    }

    @Test func whatOthersPutThereStays() throws {
        defer { try? FileManager.default.removeItem(atPath: self.root) }
        try FileManager.default.createDirectory(atPath: self.root + "/data", withIntermediateDirectories: true)
        let options = try self.options()
        try self.claim(options)
        for path in ["data/pki/ca.key", "data/notes", "elsewhere/images/blob"] { try self.write(path) }
        try FileManager.default.createSymbolicLink(
            atPath: self.root + "/data/images",
            withDestinationPath: self.root + "/elsewhere/images"
        )
        let left = try self.remove(options)
        #expect(left.count == 2 && left.contains { $0.hasSuffix("/data/notes stays: it is not Martlet's") }, "\(left)")
        #expect(left.contains { $0.hasPrefix("\(self.root)/elsewhere/images stays") }, "\(left)")
        #expect(self.names("data") == ["notes"])
        #expect(self.names("elsewhere/images") == ["blob"])
    }

    /// One that was there before the cluster stays, empty.
    @Test func directoriesThatWereFoundStay() throws {
        defer { try? FileManager.default.removeItem(atPath: self.root) }
        try self.write("data/manifests/pod.yaml")
        try FileManager.default.createDirectory(
            atPath: self.root + "/data/lost+found",
            withIntermediateDirectories: true
        )
        let options = try self.options()
        try self.claim(options)
        _ = try self.remove(options)
        #expect(self.names() == ["data"])
    }

    /// An empty directory by a name of ours is where a disk is mounted for it.
    @Test func partsMayHaveDisksOfTheirOwn() throws {
        defer { try? FileManager.default.removeItem(atPath: self.root) }
        for path in ["data/store", "data/images/lost+found"] {
            try FileManager.default.createDirectory(
                atPath: "\(self.root)/\(path)",
                withIntermediateDirectories: true
            )
        }
        let options = try self.options()
        #expect(try ResetPlan(options).parts.isEmpty)
        try self.claim(options)
        #expect(try ResetPlan(options).parts.count == 2)
    }

    @Test func foreignDirectoriesAreRefused() throws {
        defer { try? FileManager.default.removeItem(atPath: self.root) }
        for path in ["home/thesis", "home/images/cat"] { try self.write(path) }
        let options = try self.options(data: "home")
        let claiming = #expect(throws: BootstrapError.self) { try self.claim(options) }
        #expect(
            claiming?.message.contains("/home holds what is not Martlet's (images, thesis)")
                == true
        )
        let removing = #expect(throws: BootstrapError.self) { try ResetPlan(options) }
        #expect(removing?.message.contains("--data-dir \(self.root)/home is not Martlet's") == true)
        #expect(try self.mode("home") != 0o700)
        #expect(self.names("home") == ["images", "thesis"])
    }

    @Test func onlyArchivesMayWaitInTheImagesDirectory() throws {
        defer { try? FileManager.default.removeItem(atPath: self.root) }
        for path in ["home/images/cat.jpg", "data/images/shop.tar"] { try self.write(path) }
        #expect(throws: BootstrapError.self) { try self.claim(try self.options(data: "home")) }
        try self.claim(try self.options())
    }

    /// A directory that was misspelt must not cost another cluster its kubeconfig.
    @Test func onlyAClustersKubeconfigGoesWithIt() throws {
        defer { try? FileManager.default.removeItem(atPath: self.root) }
        let options = try self.options()
        var file = Kubeconfig()
        file.clusters["martlet"] = .init(server: "https://127.0.0.1:6443", caPEM: "x")
        try file.write(to: options.kubeconfig)
        #expect(try ResetPlan(options).kubeconfig == nil)
        try self.claim(options)
        #expect(try ResetPlan(options).kubeconfig == options.kubeconfig)
        try self.write("data/pki/ca.crt")
        #expect(try ResetPlan(options).kubeconfig == options.kubeconfig)
        file.clusters["martlet"]?.caPEM = "y"
        try file.write(to: options.kubeconfig)
        #expect(try ResetPlan(options).kubeconfig == nil)
    }

    @Test func directoriesOfAnEarlierVersionAreKnownAndClosed() throws {
        defer { try? FileManager.default.removeItem(atPath: self.root) }
        for path in ["data/pki/ca.key", "data/images/layers/su", "state/martlet.pid"] { try self.write(path) }
        let options = try self.options()
        #expect(try ResetPlan(options).parts.count == 2)
        try self.claim(options)
        #expect(try self.mode("data") == 0o700)
        #expect(try self.remove(options) == [])
        #expect(self.names() == [])
    }

    /// Who forgets one of two flags must not end the cluster that the other means.
    @Test func directoriesOfTwoClustersDoNotGoTogether() throws {
        defer { try? FileManager.default.removeItem(atPath: self.root) }
        try self.claim(self.options(data: "a", state: "1"))
        try self.claim(self.options(data: "b", state: "2"))
        let error = #expect(throws: BootstrapError.self) { try ResetPlan(self.options(data: "a", state: "2")) }
        let command = "martlet reset --data-dir \(self.root)/a --state-dir \(self.root)/1"
        #expect(error?.message.hasSuffix(command) == true, "\(String(describing: error))")
        #expect(self.names() == ["1", "2", "a", "b"])
    }
}
