import ArgumentParser
import Core
import Foundation
import Identity
import Linux
import TestSupport
import Testing

@testable import Cluster

/// The host's part in a cluster of `martlet up --nodes`: its ports, its files, and the commands for all nodes.
struct LocalClusterTests {
    private static func options(in directory: String) throws -> ClusterOptions {
        var options = ClusterOptions(
            nodeName: "host",
            nodeAddress: "192.0.2.1",
            podRange: try #require(CIDR("10.244.0.0/16")),
            serviceRange: try #require(CIDR("10.96.0.0/12"))
        )
        options.dataDirectory = directory
        options.localNodes = try LocalCluster.Flags.parse(["--nodes", "2"]).shape(families: [.ipv4])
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
        let publication = try PortPublication(ports: chosen, address: address)
        #expect(publication.ports(served: [80, 6443]).map(\.description).joined(separator: " ") == expected)
        let flags = publication.flags
        #expect(try PortPublication(ports: flags["--publish"], address: flags["--publish-address"]) == publication)
    }

    @Test(arguments: [
        "0", "65536", "80:", ":80", ":80:80", "a:80:80", "::1:80:80", "80:80@loadbalancer", "53/udp", "/tcp",
        "80:81,80:82", "80,127.0.0.1:80:81", "99999999999999999999",
    ])
    func wrongPortsAreRefused(text: String) {
        #expect(throws: BootstrapError.self) { try PortPublication(ports: text, address: nil) }
    }

    @Test func theAPIServersCertificateHasTheNamesOfTheHost() throws {
        try Self.withHost { host, node in
            try ClusterLayout(host).hostNames.write(["laptop", "198.51.100.7"])
            #expect(!ClusterCertificate.apiServer.profile(node).dnsNames.contains("laptop"))
            try DirectoryMarker(wasMade: true, flags: host.flags).write(in: host.dataDirectory)
            let profile = ClusterCertificate.apiServer.profile(node)
            #expect(profile.dnsNames.contains("laptop") && profile.ipAddresses.contains("198.51.100.7"))
            #expect(!ClusterCertificate.kubeletServer.profile(node).dnsNames.contains("laptop"))
        }
    }

    @Test func aMissingDirectoryOfTheHostKeepsItsObjectsFromBeingPruned() throws {
        try Self.withHost { host, node in
            let (files, directory) = (HostFiles(layout: ClusterLayout(host)), ManifestDirectory(node))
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
            let (files, own) = (HostFiles(layout: ClusterLayout(host)), ClusterLayout(node))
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

    @Test(.isolatedMachine, .long, .needs("/usr/bin/jq", "/usr/sbin/haproxy", "/usr/bin/pgrep"))
    func theHostPublishesPortsAndKeepsItsRules() throws {
        let script = ShellScript.text("LocalCluster/the-host-publishes-ports-and-keeps-its-rules")
        let expected = [
            "api": "https://192.0.2.1:6443\nok",
            "files": "shop\nshop",
            "ingress": "shop\nshop",
            "new address": "ok",
            "reloaded": "1\n1",
            "taken": "the nodes' port 30081 is not published at *:8081\nfreed",
            "added": "node-1 control-plane running Ready\nnode-2 worker running Ready\nnode-3 worker running Ready",
            "paused": "node-1 control-plane paused Unknown\nshop",
            "restarted": "closed\nshop",
            "reset": "Nothing of the cluster is left.\n0\n0\n0",
        ]
        KubectlScript.compare(try IsolatedMachine.run(ShellScript.localCluster + script), expected)
    }

    @Test(.isolatedMachine, .long, .needs("/usr/bin/pgrep")) func allNodesAreUpgraded() throws {
        let output = try IsolatedMachine.run(ShellScript.text("LocalCluster/all-nodes-are-upgraded"))
        KubectlScript.compare(output, ["plan": "node-1, node-2", "programs": "new", "pods": "same", "published": "ok"])
    }

    @Test(.isolatedMachine, .long, .needs("/usr/bin/etcdctl"), arguments: [true, false])
    func allNodesAreRestored(afterReset: Bool) throws {
        let script = ShellScript.text("LocalCluster/all-nodes-are-restored", variables: ["resets": "\(afterReset)"])
        let expected = [
            "backup": "saved revision",
            "damaged": "is damaged\nconfigmap/after\nconfigmap/before",
            "restored": "configmap/before",
            "warnings": afterReset ? "1" : "0",
            "members": "node-1 voter\nnode-2 voter",
            "worker": "ok",
        ]
        KubectlScript.compare(try IsolatedMachine.run(ShellScript.localCluster + script), expected)
    }
}
