internal import ArgumentParser
internal import Core
internal import Kubelet
internal import KubernetesAPI

/// The kubelet flags for reserved resources and for CPU and device allocation.
struct KubeletResourceFlags: ParsableArguments {
    @Option(help: "CPU manager policy: none, or static to pin Guaranteed containers that request whole CPUs.")
    var cpuManagerPolicy = "none"
    @Option(help: "Interval at which the CPU manager reconciles containers' cpusets.") var cpuManagerReconcilePeriod =
        "10s"
    @Option(help: "Reserved CPUs, never assigned exclusively to pods, as 0-1,4.") var reservedCpus = ""
    @Option(help: "Resources reserved for the node's Kubernetes daemons, as cpu=500m,memory=1Gi.") var kubeReserved = ""
    @Option(help: "Resources reserved for the system, as cpu=500m,memory=1Gi.") var systemReserved = ""
    @Option(
        help: "NUMA alignment policy for CPUs and devices: none, best-effort, restricted, single-numa-node."
    )
    var topologyManagerPolicy = "none"
    @Option(help: "Scope of NUMA alignment: container or pod.") var topologyManagerScope = "container"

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
