import ArgumentParser
import Core
import Foundation
import Identity
import Linux
import Settings
import StateFiles
import Testing

@testable import DesiredObjects
@testable import Lifecycle
@testable import LocalClusters
@testable import Node
@testable import NodeConfiguration
@testable import NodeState
@testable import Reporting
@testable import Supervision

/// The host's part in a cluster of `martlet up --nodes`: its ports and its files.
struct LocalClusterTests {
    private static func options(in directory: String) throws -> ClusterOptions {
        var options = ClusterOptions(
            nodeName: "host",
            nodeAddress: "192.0.2.1",
            podRange: try #require(CIDR("10.244.0.0/16")),
            serviceRange: try #require(CIDR("10.96.0.0/12"))
        )
        options.dataDirectory = directory
        options.localNodes.count = 2
        return options
    }

    private static func withHost(_ body: (_ host: ClusterOptions, _ node: ClusterOptions) throws -> Void) throws {
        let root = FileManager.default.temporaryDirectory.appending(path: "host-\(UUID().uuidString)").path
        defer { try? Files.removeTree(root) }
        try Files.makeDirectories(root)
        let host = try Self.options(in: root)
        try body(host, try #require(LocalCluster(host)?.nodes.first).options)
    }

    @Test(arguments: [
        ("", nil, "80:80 6443:6443"),
        ("30080,8080:80/tcp", nil, "6443:6443 8080:80 30080:30080"),
        ("80:30080", nil, "80:30080 6443:6443"),
        ("127.0.0.1:6550:6443,[0::1]:6550:6443", nil, "80:80 127.0.0.1:6550:6443 [::1]:6550:6443"),
        ("0.0.0.0:81:80,82", "127.0.0.1", "0.0.0.0:81:80 127.0.0.1:82:82 127.0.0.1:6443:6443"),
    ])
    func chosenPortsJoinOrReplaceTheUsualOnes(chosen: String, address: String?, expected: String) throws {
        let publication = PortPublication(chosen: try .init(flagText: chosen), address: address)
        #expect(publication.ports(served: [80, 6443]).map(\.description).joined(separator: " ") == expected)
        #expect(try [PublishedPort](flagText: publication.chosen.flagText) == publication.chosen)
    }

    @Test(arguments: [
        "0", "65536", "80:", ":80", ":80:80", "a:80:80", "::1:80:80", "80:80@loadbalancer", "53/udp", "/tcp",
        "80:81,80:82", "80,127.0.0.1:80:81", "99999999999999999999",
    ])
    func wrongPortsAreRefused(text: String) {
        #expect(throws: BootstrapError.self) { try ClusterOptions(arguments: "--nodes 2 --publish \(text)") }
    }

    @Test func theAPIServersCertificateHasTheNamesOfTheHost() throws {
        try Self.withHost { host, node in
            try ClusterLayout(host).hostNames.write(["laptop", "198.51.100.7"])
            #expect(!ClusterCertificate.apiServer.profile(node).dnsNames.contains("laptop"))
            try DirectoryMarker(wasMade: true, record: host.record).write(in: host.dataDirectory)
            let profile = ClusterCertificate.apiServer.profile(node)
            #expect(profile.dnsNames.contains("laptop") && profile.ipAddresses.contains("198.51.100.7"))
            #expect(!ClusterCertificate.kubeletServer.profile(node).dnsNames.contains("laptop"))
        }
    }

    @Test func aMissingDirectoryOfTheHostKeepsItsObjectsFromBeingPruned() throws {
        try Self.withHost { host, node in
            let files = HostFiles(layout: ClusterLayout(host))
            let directory = ManifestDirectory(node)
            try files.linkManifests(into: ClusterLayout(node))
            let text = "{apiVersion: v1, kind: Namespace, metadata: {name: shop}}"
            try Files.replace("\(files.layout.manifests)/shop.yaml", with: Array(text.utf8))
            #expect(directory.read(directory.list()).objects.map(\.reference.file) == ["from-host/shop.yaml"])
            try Files.removeTree(files.layout.manifests)
            try files.linkManifests(into: ClusterLayout(node))
            #expect(directory.read(directory.list()).findings.count == 1)
        }
    }

    @Test func aNodesArchivesFollowThoseOfTheHost() throws {
        try Self.withHost { host, node in
            let files = HostFiles(layout: ClusterLayout(host))
            let own = ClusterLayout(node)
            for directory in [files.layout.images, own.images] {
                try Files.makeDirectories(directory)
                try Files.replace("\(directory)/a.tar", with: [])
            }
            try files.linkImages(into: own)
            #expect(ImageArchives(directory: own.images).names == ["a.tar", "from-host-a.tar"])
            try Files.rename("\(files.layout.images)/a.tar", to: "\(files.layout.images)/b.tar")
            try files.linkImages(into: own)
            #expect(ImageArchives(directory: own.images).names == ["a.tar", "from-host-b.tar"])
        }
    }
}
