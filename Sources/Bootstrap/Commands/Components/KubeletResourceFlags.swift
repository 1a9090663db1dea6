internal import ArgumentParser
internal import Core
internal import Kubelet
internal import KubernetesAPI

/// What the kubelet keeps from pods, and how it gives out CPUs and devices, by the flags of the kubelet.
struct KubeletResourceFlags: ParsableArguments {
    @Option(help: "none, or static: whole CPUs for containers of the class Guaranteed that ask for them.")
    var cpuManagerPolicy = "none"
    @Option(help: "How often containers are put back to their CPUs.") var cpuManagerReconcilePeriod = "10s"
    @Option(help: "The CPUs that pods may not have for themselves, as 0-1,4.") var reservedCpus = ""
    @Option(help: "What is kept from pods for the node's own programs, as cpu=500m,memory=1Gi.") var kubeReserved = ""
    @Option(help: "What is kept from pods for the system, as cpu=500m,memory=1Gi.") var systemReserved = ""
    @Option(
        help: "How far CPUs and devices come from the same NUMA nodes: none, best-effort, restricted, single-numa-node."
    )
    var topologyManagerPolicy = "none"
    @Option(help: "container or pod: for whom that is looked at.") var topologyManagerScope = "container"

    func apply(to configuration: inout Kubelet.Configuration) throws {
        guard ["none", "static"].contains(self.cpuManagerPolicy) else {
            throw ValidationError("--cpu-manager-policy must be none or static, not \"\(self.cpuManagerPolicy)\"")
        }
        configuration.givesOutCPUs = self.cpuManagerPolicy == "static"
        guard let period = DurationText.decode(self.cpuManagerReconcilePeriod), period > 0 else {
            throw ValidationError("--cpu-manager-reconcile-period must be a duration like 10s")
        }
        configuration.cpuManagerReconcilePeriod = .nanoseconds(period)
        if !self.reservedCpus.isEmpty {
            guard let cpus = CPUSet(self.reservedCpus) else {
                throw ValidationError("--reserved-cpus must be a list of CPUs like 0-1,4, not \"\(self.reservedCpus)\"")
            }
            configuration.reservedCPUs = cpus
        }
        configuration.kubeReserved = try Self.quantities(self.kubeReserved, "kube-reserved")
        configuration.systemReserved = try Self.quantities(self.systemReserved, "system-reserved")
        guard let policy = TopologyPolicy(rawValue: self.topologyManagerPolicy) else {
            let names = TopologyPolicy.allCases.map(\.rawValue).joined(separator: ", ")
            throw ValidationError("--topology-manager-policy must be one of \(names)")
        }
        guard let scope = TopologyPolicy.Scope(rawValue: self.topologyManagerScope) else {
            throw ValidationError("--topology-manager-scope must be container or pod")
        }
        configuration.topologyPolicy = policy
        configuration.topologyScope = scope
    }

    private static let reservable: Set<String> = ["cpu", "memory", "ephemeral-storage", "pid"]

    private static func quantities(_ text: String, _ flag: String) throws -> [String: Quantity] {
        var result: [String: Quantity] = [:]
        for item in text.split(separator: ",") {
            let parts = item.split(separator: "=", omittingEmptySubsequences: false).map(String.init)
            guard parts.count == 2, Self.reservable.contains(parts[0]), let quantity = try? Quantity(parts[1]),
                quantity >= .zero
            else { throw ValidationError("--\(flag) \"\(item)\" must be of the form cpu=500m or memory=1Gi") }
            result[parts[0]] = quantity
        }
        return result
    }
}
