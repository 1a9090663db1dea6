internal import Documents
internal import Linux

/// Runs CNI plugins: the chain of ADD in order, of DEL in reverse (CNI specification, sections 2 to 4).
struct NetworkPlugins: Sendable {
    /// The search path for CNI plugins.
    let directories: [String]
    /// The time after which a plugin that writes nothing is considered hung.
    private static let silenceMilliseconds: Int32 = 60_000
    static let interface = "eth0"

    /// Attaches a pod. When a plugin fails, the ones before it are undone. Blocks.
    func add(_ list: NetworkList, _ pod: NetworkPod) throws -> NetworkResult {
        var previous: JSONValue?
        do {
            previous = try Self.inProcess("ADD") { try BuiltInBridge(list)?.add(pod) }
            for plugin in list.plugins.dropFirst(previous == nil ? 0 : 1) where !Self.isIdle(plugin, pod) {
                let output = try self.run("ADD", plugin: plugin, list: list, pod: pod, previous: previous)
                previous = try JSONFile.decode(
                    JSONValue.self,
                    from: output,
                    "result of CNI plugin \(Self.type(plugin))"
                )
            }
        } catch {
            _ = try? self.delete(list, pod, result: previous)
            throw error
        }
        let addresses = Self.addresses(in: previous)
        guard !addresses.isEmpty else {
            _ = try? self.delete(list, pod, result: previous)
            throw RuntimeError(.internal, "CNI network \(list.name) assigned the pod no IP")
        }
        var result = NetworkResult(addresses: addresses, result: previous ?? .null, list: list)
        let links = HostNetwork.links(in: result.result)
        let host = try? HostNetwork(hasPorts: pod.capabilities["portMappings"] != nil, only: links)
        result.anchors = host?.anchors(of: result.result, network: list.name, sandboxID: pod.sandboxID)
        return result
    }

    /// Detaches a pod; repeating it is no error. Blocks.
    /// - Parameter uninstalled: the types of the plugins that may have lost their programs or agents for good. They get
    ///   their turn, but their failures must not hold the pod.
    /// - Returns: those failures.
    @discardableResult
    func delete(_ list: NetworkList, _ pod: NetworkPod, result: JSONValue?, uninstalled: Set<String> = []) throws
        -> [any Error]
    {
        var ignored: [any Error] = []
        var failure: (any Error)?
        for plugin in list.plugins.reversed() where !Self.isIdle(plugin, pod) {
            do {
                if Self.type(plugin) == "bridge", let bridge = BuiltInBridge(list) {
                    try Self.inProcess("DEL") { try bridge.delete(pod, addresses: Self.addresses(in: result)) }
                    continue
                }
                _ = try self.run(
                    "DEL",
                    plugin: plugin,
                    list: list,
                    pod: pod,
                    previous: list.version.hasPrefix("0.3") ? nil : result
                )
            } catch {
                // The other plugins must still release their resources.
                if uninstalled.contains(Self.type(plugin)) { ignored.append(error) } else { failure = failure ?? error }
            }
        }
        if let failure { throw failure }
        return ignored
    }

    /// Returns the path of a plugin's program; nil if it is not installed. Blocks.
    func program(of type: String) -> String? {
        type.contains("/") ? nil : self.directories.map { "\($0)/\(type)" }.first(where: Files.exists)
    }

    /// Reports a failure of `BuiltInBridge` as one of the plugin that it stands in for.
    private static func inProcess<Result>(_ command: String, _ body: () throws -> Result) throws -> Result {
        do {
            return try body()
        } catch {
            throw RuntimeError(.internal, "CNI plugin bridge failed (\(command))", cause: error)
        }
    }

    private static func addresses(in result: JSONValue?) -> [String] {
        (result?["ips"]?.array ?? []).compactMap { entry in
            entry["address"]?.string.map { String($0.prefix { $0 != "/" }) }
        }
    }

    /// portmap without ports passes its input on unchanged; leaving it out saves a process for most pods.
    private static func isIdle(_ plugin: JSONValue, _ pod: NetworkPod) -> Bool {
        self.type(plugin) == "portmap" && pod.capabilities["portMappings"] == nil
    }

    private static func type(_ plugin: JSONValue) -> String { plugin["type"]?.string ?? "" }

    private func run(
        _ command: String,
        plugin: JSONValue,
        list: NetworkList,
        pod: NetworkPod,
        previous: JSONValue?
    ) throws -> [UInt8] {
        let type = Self.type(plugin)
        guard let path = self.program(of: type) else {
            throw RuntimeError(
                .failedPrecondition,
                "CNI plugin \(type) is not in \(self.directories.joined(separator: ":"))"
            )
        }
        let child = Child(path: path, arguments: [], environment: self.environment(command, pod))
        let input = try JSONFile.encode(Self.configuration(plugin, list: list, pod: pod, previous: previous))
        let outcome: Child.Outcome
        do {
            outcome = try child.run(input: input, silenceMilliseconds: Self.silenceMilliseconds)
        } catch {
            throw RuntimeError(.internal, "CNI plugin \(type) failed (\(command))", cause: error)
        }
        guard outcome.status == 0 else {
            let answer = try? JSONFile.decode(JSONValue.self, from: outcome.output, "error")
            let parts = [answer?["msg"]?.string, answer?["details"]?.string].compactMap { $0 }.filter { !$0.isEmpty }
            let text = parts.isEmpty ? "exit status \(outcome.status)" : parts.joined(separator: ": ")
            throw RuntimeError(.internal, "CNI plugin \(type) failed (\(command)): \(text)")
        }
        return outcome.output
    }

    private func environment(_ command: String, _ pod: NetworkPod) -> [String] {
        var arguments = [
            "IgnoreUnknown=1", "K8S_POD_NAMESPACE=\(pod.namespace)", "K8S_POD_NAME=\(pod.name)",
            "K8S_POD_INFRA_CONTAINER_ID=\(pod.sandboxID)", "K8S_POD_UID=\(pod.uid)",
        ]
        if let address = pod.addresses.first { arguments.append("IP=\(address)") }
        return [
            "CNI_COMMAND=\(command)", "CNI_CONTAINERID=\(pod.sandboxID)", "CNI_NETNS=\(pod.path)",
            "CNI_IFNAME=\(Self.interface)", "CNI_PATH=\(self.directories.joined(separator: ":"))",
            "CNI_ARGS=\(arguments.joined(separator: ";"))", "GOMAXPROCS=2",
        ] + Program.searchEnvironment
    }

    /// A plugin's own part of the list, with what the list, the chain and the pod add.
    private static func configuration(
        _ plugin: JSONValue,
        list: NetworkList,
        pod: NetworkPod,
        previous: JSONValue?
    ) -> JSONValue {
        var configuration = plugin.object ?? [:]
        configuration["name"] = .string(list.name)
        configuration["cniVersion"] = .string(list.version)
        configuration["prevResult"] = previous
        let wanted = pod.capabilities.filter { plugin["capabilities"]?[$0.key]?.bool == true }
        if !wanted.isEmpty { configuration["runtimeConfig"] = .object(JSONObject(byKey: wanted)) }
        configuration["capabilities"] = nil
        // `IP=` in the environment takes only one (CNI conventions, "args in network config").
        if pod.addresses.count > 1, configuration["args"] == nil {
            let others = JSONValue.array(pod.addresses.dropFirst().map(JSONValue.string))
            configuration["args"] = .object(["cni": .object(["ips": others])])
        }
        return .object(configuration)
    }
}
