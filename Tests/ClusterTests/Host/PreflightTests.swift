import ArgumentParser
import Core
import KubernetesAPI
import Linux
import Settings
import Testing

@testable import Node
@testable import NodeConfiguration
@testable import NodeState
@testable import Reporting

/// What is said of a machine on which a cluster cannot start.
struct PreflightTests {
    private static func options() throws -> ClusterOptions {
        ClusterOptions(
            nodeName: "node",
            nodeAddress: "192.0.2.1",
            podRange: try #require(CIDR("10.244.0.0/16")),
            serviceRange: try #require(CIDR("10.96.0.0/12"))
        )
    }

    @Test func portsAreNamedWithWhoHasThem() throws {
        let holder = PortHolder(process: 123, program: "nginx")
        let problems = PortPlan(try Self.options()).problems { transport, host, port in
            switch (transport, port) {
            case (.tcp, 6443): .taken(port: port, by: holder)
            case (.udp, 10053): .foreignAddress(host)
            default: nil
            }
        }
        #expect(
            problems == [
                "--node-ip: 192.0.2.1 is not an address of this machine: choose one that `ip address` shows, or leave "
                    + "it out",
                "port 6443 is taken by nginx (process 123): end it, or choose another with --secure-port",
            ]
        )
    }

    /// Its address is that of the bridge which the start makes.
    @Test func aMachineWithoutANetworkIsReady() throws {
        var options = try Self.options()
        options.nodeAddress = options.podGateway
        let problems = PortPlan(options).problems { _, host, _ in host == "10.244.0.1" ? .foreignAddress(host) : nil }
        #expect(problems == [])
    }

    @Test func onePortForTwoIsAnError() throws {
        var options = try Self.options()
        options.kubelet.port = options.apiServer.port
        let problem = "--kubelet-port 6443 is also --secure-port: choose another for one of them"
        #expect(PortPlan(options).problems { _, _, _ in nil } == [problem])
    }

    @Test func onlyFlagsOfTheCommandLineDiffer() throws {
        let running = [
            "--secure-port": "6443", "--node-ip": "192.0.2.1", "--feature-gates": "", "--dns-port": "10053",
        ]
        let asked = [
            "--secure-port": "7443", "--node-ip": "192.0.2.7", "--feature-gates": "AllBeta=true", "--dns-port": "1",
        ]
        func differences(_ line: String) throws -> [String] {
            NodeDocument(saved: running).differences(
                from: NodeDocument(saved: asked),
                among: try NodeDocument(arguments: line).entries.keys
            )
        }
        #expect(try differences("").isEmpty)
        #expect(try differences("--secure-port 7443") == ["--secure-port is 6443, not 7443"])
        #expect(
            try differences("--feature-gates=AllBeta=true --dns-port 1")
                == ["--dns-port is 10053, not 1", "--feature-gates is not set, not AllBeta=true"]
        )
    }

    @Test func anExistingClusterKeepsItsServiceRange() throws {
        var options = try Self.options()
        options.dataDirectory = "/tmp/martlet-test-\(UInt32.random(in: 0...UInt32.max))"
        try Files.makeDirectories(ClusterLayout(options).store)
        defer { try? Files.removeTree(options.dataDirectory) }
        try DirectoryMarker(wasMade: true, record: options.record).write(in: options.dataDirectory)
        try options.checkUnchanged(options.networking.$serviceCIDRs)
        options.serviceRange = try #require(CIDR("10.32.0.0/16"))
        let error = #expect(throws: BootstrapError.self) {
            try options.checkUnchanged(options.networking.$serviceCIDRs)
        }
        #expect(error.map { "\($0)" }?.contains("made with --service-cidr 10.96.0.0/12") == true)
    }

    @Test func aFlagThatIsLeftOutAtItsDefaultIsComparedToo() {
        let plain = ["--dns-port": "1"]
        let more = ["--dns-port": "1", "--local-volumes": "false"]
        let lines = [(plain, more), (more, plain)].flatMap {
            NodeDocument(saved: $1).differences(from: NodeDocument(saved: $0), among: NodeSettings.schema.settings)
        }
        #expect(lines == ["--local-volumes is false, not true", "--local-volumes is true, not false"])
    }
}
