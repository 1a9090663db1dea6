import Documents
import Linux
import RPCMessages
import Testing
import Wire

@testable import Runtime

@Suite struct NetworkTests {
    private func scratch() throws -> String {
        let path = "/tmp/martlet-network-\(RandomID.make().prefix(12))"
        try Files.makeDirectories(path)
        return path
    }

    @Test func theFirstValidConfigurationCounts() throws {
        let directory = try self.scratch()
        defer { try? Files.removeTree(directory) }
        let configurations = NetworkConfigurations(directory: directory)
        #expect(throws: RuntimeError.self) { try configurations.current() }
        try Files.write(Array("not json".utf8), to: directory + "/00-broken.conflist")
        try Files.write(Array(#"{"name":"n","plugins":[]}"#.utf8), to: directory + "/05-empty.conflist")
        try Files.write(
            Array(#"{"name":"one","type":"bridge","cniVersion":"0.4.0"}"#.utf8),
            to: directory + "/10-a.conf"
        )
        try Files.write(Array(#"{"name":"two","plugins":[{"type":"x"}]}"#.utf8), to: directory + "/20-b.conflist")
        let found = try configurations.current()
        #expect(found.name == "one")
        #expect(found.version == "0.4.0")
    }

    @Test func configurationsOfIgnoredPluginsArePassedOver() throws {
        let directory = try self.scratch()
        defer { try? Files.removeTree(directory) }
        try Files.write(Array(#"{"name":"cbr0","type":"flannel"}"#.utf8), to: directory + "/10-flannel.conf")
        let own = try NetworkTemplate.bridge(podCIDRs: ["10.244.0.0/24"], dataDirectory: "/run")
        try Files.write(own, to: directory + "/10-martlet.conflist")
        #expect(try NetworkConfigurations(directory: directory).current().name == "cbr0")
        let configurations = NetworkConfigurations(directory: directory, ignoredPlugins: ["flannel"])
        #expect(try configurations.current().name == "martlet")
        #expect(configurations.summaries.map(\.bridge) == [nil, "martlet0"])
    }

    @Test func chainedPluginsOutliveAChangeOfTheTemplate() throws {
        let old = try NetworkTemplate.bridge(podCIDRs: ["10.244.0.0/24"], dataDirectory: "/run", mtu: 1450)
        let new = try NetworkTemplate.bridge(podCIDRs: ["10.244.1.0/24"], dataDirectory: "/run")
        func chained(_ template: [UInt8]) throws -> JSONValue {
            var list = try JSONParser.parse(template).object ?? [:]
            list["plugins"] = .array((list["plugins"]?.array ?? []) + [.object(["type": .string("istio-cni")])])
            return .object(list)
        }
        let present = try JSONFile.encode(chained(old)) + Array("\n".utf8)
        #expect(try NetworkTemplate.update(present, to: old) == nil)
        #expect(try NetworkTemplate.update(present, to: new) == JSONFile.encode(chained(new)))
        #expect(try NetworkTemplate.update(Array("{".utf8), to: new) == new)
    }

    @Test func aSandboxKeepsItsNamespaceInTheFormerDirectory() throws {
        let directory = try self.scratch()
        defer { try? Files.removeTree(directory) }
        var configuration = RuntimeConfiguration(state: directory)
        configuration.sharedNetworkNamespaces = "/run/netns"
        try Files.makeDirectories(directory + "/netns")
        try Files.write([], to: directory + "/netns/old")
        #expect(RuntimePaths(configuration).networkNamespace("old") == directory + "/netns/old")
        #expect(RuntimePaths(configuration).networkNamespace("new") == "/run/netns/martlet-new")
    }

    /// A plugin that logs its input and answers a fixed result, or fails.
    private func plugin(_ directory: String, _ name: String, _ script: String) throws {
        let text =
            """
            #!/bin/sh
            echo \(name) $CNI_COMMAND >>\(directory)/calls
            cat >\(directory)/\(name).$CNI_COMMAND
            \(script)

            """
        try Files.write(Array(text.utf8), to: directory + "/" + name, mode: 0o755)
    }

    private let result = #"echo '{"cniVersion":"1.0.0","ips":[{"address":"10.1.2.3/24"}]}'"#

    private func pod(_ change: (inout CRI.PodSandboxConfig) -> Void = { _ in }) throws -> NetworkPod {
        let capabilities = try NetworkCapabilities.make(CRI.PodSandboxConfig { change(&$0) })
        return NetworkPod(
            sandboxID: "s",
            name: "p",
            namespace: "n",
            uid: "u",
            path: "/x",
            capabilities: capabilities
        )
    }

    /// What of this goes later was taken away by somebody, and the pod is attached anew.
    @Test func podsHangOnWhatIsThereOfTheirNetwork() throws {
        let interfaces: [JSONValue] = [
            .object(["name": .string("lo")]), .object(["name": .string("gone0")]),
            .object(["name": .string("eth0"), "sandbox": .string("/x")]),
        ]
        let addresses = ["127.0.0.1", "192.0.2.254"].map { JSONValue.object(["gateway": .string($0)]) }
        let result: JSONValue = .object(["interfaces": .array(interfaces), "ips": .array(addresses)])
        let anchors = try HostNetwork(hasPorts: false).anchors(of: result, network: "n", sandboxID: "s")
        #expect(anchors == ["link lo", "address 127.0.0.1"])
        // As the plugin portmap calls it.
        #expect(HostNetwork.portChain(network: "martlet", sandboxID: "abc123") == "CNI-DN-f431c8a8809a7629d49db")
    }

    @Test func pluginsRunInOrderAndAreUndoneInReverse() throws {
        let directory = try self.scratch()
        defer { try? Files.removeTree(directory) }
        try self.plugin(directory, "one", self.result)
        try self.plugin(directory, "two", self.result)
        let list = NetworkList(
            name: "net",
            version: "1.0.0",
            plugins: [.object(["type": .string("one")]), .object(["type": .string("two")])]
        )
        let plugins = NetworkPlugins(directories: [directory])
        let added = try plugins.add(list, self.pod())
        #expect(added.addresses == ["10.1.2.3"])
        try plugins.delete(list, self.pod(), result: added.result)
        #expect(Files.line(directory + "/calls") == "one ADD\ntwo ADD\ntwo DEL\none DEL")
        let second = try #require(try JSONFile.read(JSONValue.self, at: directory + "/two.ADD"))
        #expect(second["name"]?.string == "net")
        #expect(second["prevResult"]?["ips"]?.array?.count == 1)
    }

    @Test func aPluginThatWasUninstalledHoldsNoPod() throws {
        let directory = try self.scratch()
        defer { try? Files.removeTree(directory) }
        try self.plugin(directory, "one", self.result)
        let list = NetworkList(name: "net", version: "1.0.0", plugins: [["type": "one"], ["type": "gone"]])
        let configurations = NetworkConfigurations(directory: directory)
        #expect(configurations.uninstalledPlugins(of: list) == [])
        try Files.write(Array(#"{"name":"new","type":"other"}"#.utf8), to: directory + "/05-new.conf")
        try Files.write(Array(#"{"name":"net","type":"one"}"#.utf8), to: directory + "/10-net.conf")
        let uninstalled = configurations.uninstalledPlugins(of: list)
        #expect(uninstalled == ["gone"])
        let plugins = NetworkPlugins(directories: [directory])
        #expect(try plugins.delete(list, self.pod(), result: nil, uninstalled: uninstalled).count == 1)
        #expect(Files.line(directory + "/calls") == "one DEL")
        // A program may also be missing only while it is upgraded.
        #expect(throws: RuntimeError.self) { try plugins.delete(list, self.pod(), result: nil) }
    }

    @Test func aFailureUndoesWhatWasDoneAndSaysWhy() throws {
        let directory = try self.scratch()
        defer { try? Files.removeTree(directory) }
        try self.plugin(directory, "one", self.result)
        try self.plugin(directory, "two", #"echo '{"code":11,"msg":"no room","details":"at all"}'; exit 1"#)
        let list = NetworkList(
            name: "net",
            version: "1.0.0",
            plugins: [.object(["type": .string("one")]), .object(["type": .string("two")])]
        )
        do {
            _ = try NetworkPlugins(directories: [directory]).add(list, try self.pod())
            Issue.record("the failure is lost")
        } catch let error as RuntimeError {
            #expect(error.message == "CNI plugin two failed (ADD): no room: at all")
        }
        #expect(Files.line(directory + "/calls") == "one ADD\ntwo ADD\ntwo DEL\none DEL")
    }

    @Test func portsReachThePluginThatCanMapThem() throws {
        let directory = try self.scratch()
        defer { try? Files.removeTree(directory) }
        try self.plugin(directory, "one", self.result)
        try self.plugin(directory, "portmap", self.result)
        let list = NetworkList(
            name: "net",
            version: "1.0.0",
            plugins: [
                .object(["type": .string("one")]),
                .object(["type": .string("portmap"), "capabilities": .object(["portMappings": .bool(true)])]),
            ]
        )
        let plugins = NetworkPlugins(directories: [directory])
        _ = try plugins.add(list, self.pod())
        #expect(Files.line(directory + "/calls") == "one ADD", "without ports nothing is to be mapped")
        let port = CRI.PortMapping {
            $0.hostPort = 80
            $0.containerPort = 8080
        }
        _ = try plugins.add(list, self.pod { $0.portMappings = [port] })
        let input = try #require(try JSONFile.read(JSONValue.self, at: directory + "/portmap.ADD"))
        let mapping = try #require(input["runtimeConfig"]?["portMappings"]?.array?.first)
        #expect(mapping["hostPort"] == .integer(80))
        #expect(input["capabilities"] == nil)
    }
    @Test func ratesAndNamesReachThePluginsThatWantThem() throws {
        let pod = try self.pod {
            $0.annotations = ["kubernetes.io/ingress-bandwidth": "1.5M"]
            $0.dnsConfig = CRI.DNSConfig { $0.servers = ["10.96.0.10"] }
        }
        #expect(
            pod.capabilities["bandwidth"]
                == .object([
                    "ingressRate": .integer(1_500_000), "ingressBurst": .integer(4_294_967_295),
                    "egressRate": .integer(0), "egressBurst": .integer(0),
                ])
        )
        #expect(pod.capabilities["dns"]?["servers"]?.array == [.string("10.96.0.10")])
        #expect(pod.capabilities["portMappings"] == nil)
        for rate in ["fast", "1", "-5M", "1e300", "nan", "2P"] {
            #expect(throws: RuntimeError.self) {
                try self.pod { $0.annotations = ["kubernetes.io/egress-bandwidth": rate] }
            }
        }
    }
    @Test func pluginsThatHangHoldUpNothingElse() async throws {
        let directory = try self.scratch()
        defer { try? Files.removeTree(directory) }
        try Files.makeFIFO(directory + "/end")
        try self.plugin(directory, "one", "read x <\(directory)/end; " + self.result)
        let list = NetworkList(name: "net", version: "1.0.0", plugins: [.object(["type": .string("one")])])
        let plugins = NetworkPlugins(directories: [directory])
        let pod = try self.pod()
        try await withThrowingTaskGroup(of: Void.self) { group in
            for _ in 0..<40 {
                group.addTask { _ = try await BlockingWork.run(.plugins) { try plugins.add(list, pod) } }
            }
            #expect(try await BlockingWork.run { true })
            // Whoever reads now or later finds the end of input.
            let end = try Descriptor(path: directory + "/end", [.readWrite])
            try end.writeAll(Array(String(repeating: "\n", count: 40).utf8))
            try await group.waitForAll()
            withExtendedLifetime(end) {}
        }
    }
}
