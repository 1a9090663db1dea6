internal import ArgumentParser
internal import ClientSession
internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// `mctl drain NODE`: cordons a node, evicts its pods within their disruption budgets, and waits until they are gone.
struct DrainCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "drain",
        abstract: "Cordon nodes and evict their pods."
    )

    @OptionGroup(title: "Connection") var global: GlobalOptions
    @OptionGroup var nodes: NodeArguments
    @Flag(name: .long, help: "Also evict pods that no controller will replace.") var force = false
    @Flag(name: .long, help: "Leave the pods of DaemonSets alone.") var ignoreDaemonsets = false
    @Flag(help: "Also evict pods with emptyDir volumes, whose data is lost.") var deleteEmptydirData = false
    @Option(name: .long, help: "The grace period in seconds; if negative, each pod keeps its own.")
    var gracePeriod: Int64 = -1
    @Flag(help: "Delete the pods instead, which ignores their disruption budgets.") var disableEviction = false
    @Option(help: "Leave pods alone whose deletion began more than this many seconds ago; 0 for none.")
    var skipWaitForDeleteTimeout: Int64 = 0
    @Option(name: .long, help: "A label selector for the pods to evict.") var podSelector = ""
    @Option(name: .long, help: "Time to wait for each node before giving up, as 5m; 0s for ever.") var timeout = "0s"

    /// A kind of pod that is evicted, or left, only if a flag says so.
    private enum Blocker: CaseIterable {
        case daemonSet, localStorage, unmanaged

        var error: String {
            switch self {
            case .daemonSet: "DaemonSet-managed Pods (use --ignore-daemonsets to ignore)"
            case .localStorage: "Pods with local storage (use --delete-emptydir-data to override)"
            case .unmanaged: "Pods that declare no controller (use --force to override)"
            }
        }

        var warning: String {
            switch self {
            case .daemonSet: "ignoring DaemonSet-managed Pods"
            case .localStorage: "deleting Pods with local storage"
            case .unmanaged: "deleting Pods that declare no controller"
            }
        }

        func applies(to pod: CoreV1.Pod) -> Bool {
            guard !pod.status.hasTerminalPhase else { return false }
            let controller = pod.metadata.controllerReference?.kind
            return switch self {
            case .daemonSet: controller == "DaemonSet"
            case .localStorage:
                controller != "DaemonSet" && pod.spec.volumes.contains { $0.volumeSource.emptyDir != nil }
            case .unmanaged: controller == nil
            }
        }
    }

    func run(_ session: Session) async throws {
        guard let timeout = DurationText.decode(self.timeout).map(Duration.nanoseconds) else {
            throw CommandError("invalid argument \"\(self.timeout)\" for \"--timeout\" flag: invalid duration")
        }
        for node in try await self.nodes.mark(unschedulable: true, for: "drain", in: session) {
            let pods = try await self.pods(on: node, in: session)
            let dryRun = self.nodes.dryRun
            let removal = PodRemoval(seconds: self.gracePeriod, dryRun: dryRun, evicts: !self.disableEviction)
            let late = CommandError("unable to drain node \"\(node)\": global timeout reached: \(self.timeout)")
            try await SystemWallClock().withTimeout(timeout > .zero ? timeout : nil, throwing: late) {
                try await withThrowingTaskGroup(of: Void.self) { group in
                    for pod in pods {
                        if removal.evicts { session.terminal.write("evicting pod \(pod.key)\(dryRun.note)\n") }
                        group.addTask { try await removal.remove(pod, in: session) }
                    }
                    for _ in pods { try await group.next() }
                }
            }
            session.terminal.write("node/\(node) drained\(dryRun.note)\n")
        }
    }

    /// The pods to evict; throws if the flags do not allow all of them.
    private func pods(on node: String, in session: Session) async throws -> [CoreV1.Pod] {
        let options = ListOptions(labelSelector: self.podSelector, fieldSelector: "spec.nodeName=\(node)")
        let now = SystemWallClock().now().secondsSinceEpoch
        let pods = try await session.client.list(CoreV1.Pod.self, options).items.filter { pod in
            let lateness = pod.metadata.deletionTimestamp.map { now.minus($0.seconds) } ?? 0
            return !pod.isMirror && (self.skipWaitForDeleteTimeout <= 0 || lateness <= self.skipWaitForDeleteTimeout)
        }
        let isAllowed: [Blocker: Bool] = [
            .daemonSet: self.ignoreDaemonsets, .localStorage: self.deleteEmptydirData, .unmanaged: self.force,
        ]
        var errors: [String] = []
        var warnings: [String] = []
        for blocker in Blocker.allCases {
            let names = pods.filter(blocker.applies).map { "\(ObjectKey($0.metadata))" }.joined(separator: ", ")
            guard !names.isEmpty else { continue }
            if isAllowed[blocker] == true {
                warnings.append("\(blocker.warning): \(names)")
            } else {
                errors.append("cannot delete \(blocker.error): \(names)")
            }
        }
        guard errors.isEmpty else {
            throw CommandError("unable to drain node \"\(node)\":\n" + errors.joined(separator: "\n"))
        }
        if !warnings.isEmpty { session.terminal.writeError("Warning: \(warnings.joined(separator: "; "))\n") }
        return pods.filter { !Blocker.daemonSet.applies(to: $0) }
    }
}

/// The way in which a drain takes pods off their node.
private struct PodRemoval {
    private static let retrySeconds = 5

    /// The grace period; negative for each pod's own.
    let seconds: Int64
    let dryRun: DryRun
    /// False to delete them.
    let evicts: Bool

    func remove(_ pod: CoreV1.Pod, in session: Session) async throws {
        guard self.dryRun != .client else { return }
        let namespace = pod.metadata.namespace
        let name = pod.metadata.name
        let uid = pod.metadata.uid
        // The UID precondition protects a StatefulSet's replacement pod, which has the same name on another node.
        var options = MetaV1.DeleteOptions(preconditions: MetaV1.Preconditions(uid: uid))
        if self.seconds >= 0 { options.gracePeriodSeconds = self.seconds }
        if self.dryRun == .server { options.dryRun = ["All"] }
        let eviction = PolicyV1.Eviction(metadata: .init(name: name), deleteOptions: options).underlying.jsonValue
        let resource = CoreV1.Pod.resource
        let evicting = APIRequest(.create, resource, namespace: namespace, name: name, subresource: "eviction")
        let request = self.evicts ? evicting : pod.request(.delete)
        let body = self.evicts ? eviction : options.underlying.jsonValue
        while true {
            do {
                _ = try await session.send(body, request)
                break
            } catch let error as StatusError where error.code == 429 {
                let doing = "error when evicting pods/\"\(name)\" -n \"\(namespace)\""
                session.terminal.writeError(
                    "\(doing) (will retry after \(Self.retrySeconds)s): \(error.status.message)\n"
                )
                try await SystemWallClock().sleep(for: .seconds(Self.retrySeconds))
            } catch let error as StatusError
                where error.isNotFound || error.isOfFormerObject || error.isNamespaceTerminating
            {
                break
            }
        }
        guard self.dryRun == .off else { return }
        try await session.awaitGone(ObjectKey(pod.metadata), in: resource, uid: uid)
        session.terminal.write("pod/\(name) \(self.evicts ? "evicted" : "deleted")\n")
    }
}
