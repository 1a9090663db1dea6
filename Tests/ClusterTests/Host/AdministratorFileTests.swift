import Foundation
import Identity
import Testing

@testable import ClusterPKI
@testable import Reporting

/// A kubeconfig that the user has is neither written over nor removed.
struct AdministratorFileTests {
    private let path = FileManager.default.temporaryDirectory.path + "/kubeconfig-\(UUID().uuidString)"

    private func write(_ names: String...) throws {
        var file = Kubeconfig()
        for name in names { file.clusters[name] = .init(server: "https://\(name)", caPEM: name) }
        try file.write(to: self.path)
    }

    @Test func onlyAClustersOwnFileIsReplacedOrRemoved() throws {
        defer { try? FileManager.default.removeItem(atPath: self.path) }
        let file = AdministratorFile(path: self.path)
        try file.checkIsReplaceable()
        #expect(file.share(ofAuthority: "/nowhere") == .nothing)
        try self.write("martlet")
        try file.checkIsReplaceable()
        #expect(file.share(ofAuthority: "/nowhere") == .all)
        // The authority of another cluster.
        #expect(file.share(ofAuthority: self.path) == .nothing)
        try self.write("martlet", "production")
        #expect(file.share(ofAuthority: "/nowhere") == .part)
        let others = #expect(throws: BootstrapError.self) { try file.checkIsReplaceable() }
        #expect(others?.message.contains("holds other clusters (production)") == true)
        try "dear diary".write(toFile: self.path, atomically: true, encoding: .utf8)
        let text = #expect(throws: BootstrapError.self) { try file.checkIsReplaceable() }
        #expect(text?.message.contains("is not a kubeconfig") == true)
    }
}
