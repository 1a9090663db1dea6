internal import ArgumentParser
internal import Kubelet
internal import KubernetesAPI

/// The kubelet flags for node registration.
struct KubeletNodeFlags: ParsableArguments {
    @Option(help: "Create the Node object for this node: true or false.") var registerNode = true
    @Option(help: "Labels of a new node, as key=value,key=value.") var nodeLabels = ""
    @Option(help: "Taints of a new node, as key=value:effect,key:effect.") var registerWithTaints = ""
    @Option(help: "The cloud provider's ID for this machine.") var providerId = ""
    @OptionGroup var cloud: CloudProviderFlag
    @Option(help: "Maximum number of pods on the node.") var maxPods = 110
    @Option(help: "Port of the kubelet's healthz endpoint; 0 for none.") var healthzPort = 10248
    @Option(help: "Listen address for --healthz-port.") var healthzBindAddress = "127.0.0.1"

    func apply(to configuration: inout Kubelet.Configuration) throws {
        guard self.maxPods >= 0 else { throw ValidationError("--max-pods must not be negative") }
        guard (0...65_535).contains(self.healthzPort) else { throw ValidationError("--healthz-port must be a port") }
        configuration.registersNode = self.registerNode
        configuration.nodeLabels = try Self.labels(self.nodeLabels)
        let forbidden = configuration.nodeLabels.keys.filter { !KubeletLabels.isAllowed($0) }.sorted()
        guard forbidden.isEmpty else {
            throw ValidationError("--node-labels: a node may not give itself \(forbidden.joined(separator: ", "))")
        }
        configuration.nodeTaints = try Self.taints(self.registerWithTaints, flag: "--register-with-taints")
        configuration.providerID = self.providerId
        configuration.hasCloudProvider = try self.cloud.isExternal()
        configuration.maxPods = self.maxPods
        configuration.healthzPort = self.healthzPort == 0 ? nil : self.healthzPort
        configuration.healthzAddress = self.healthzBindAddress
    }

    static func labels(_ text: String) throws -> [String: String] {
        var labels: [String: String] = [:]
        for item in text.split(separator: ",") {
            let parts = item.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false).map(String.init)
            guard parts.count == 2 else { throw ValidationError("--node-labels \"\(item)\" must be a key=value") }
            let problems = NameRules.qualifiedName(parts[0]) + NameRules.labelValue(parts[1])
            guard problems.isEmpty else {
                throw ValidationError("--node-labels \"\(item)\": \(problems.joined(separator: "; "))")
            }
            labels[parts[0]] = parts[1]
        }
        return labels
    }

    private static let effects: [CoreV1.TaintEffect] = [.noSchedule, .preferNoSchedule, .noExecute]

    static func taints(_ text: String, flag: String) throws -> [CoreV1.Taint] {
        try text.split(separator: ",").map { item in
            let halves = item.split(separator: ":", omittingEmptySubsequences: false).map(String.init)
            guard halves.count == 2, Self.effects.contains(.init(rawValue: halves[1])) else {
                throw ValidationError(
                    "\(flag) \"\(item)\" must end in one of :\(Self.effects.map(\.rawValue).joined(separator: ", :"))"
                )
            }
            let pair = halves[0].split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false).map(String.init)
            let value = pair.count == 2 ? pair[1] : ""
            let problems = NameRules.qualifiedName(pair[0]) + NameRules.labelValue(value)
            guard problems.isEmpty else {
                throw ValidationError("\(flag) \"\(item)\": \(problems.joined(separator: "; "))")
            }
            return CoreV1.Taint {
                $0.key = pair[0]
                $0.value = value
                $0.effect = .init(rawValue: halves[1])
            }
        }
    }
}
