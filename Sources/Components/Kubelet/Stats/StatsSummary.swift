internal import Core
internal import Documents
internal import KubernetesAPI
internal import Linux

/// The resource usage of the node and its pods, as served at `/stats/summary`.
struct StatsSummary {
    let context: KubeletContext
    let provider: StatsProvider
    let pods: PodManager
    /// Leaves out everything but processors and memory, which is quick.
    let isShort: Bool

    func make() async -> JSONValue {
        let fields = StatsFields(now: self.context.clock.now())
        let node = await NodeStats(
            context: self.context,
            provider: self.provider,
            fields: fields,
            isShort: self.isShort
        ).make()
        let cri = self.context.cri
        let containers = Dictionary(grouping: (try? await cri.listContainerStats()) ?? []) {
            $0.attributes.labels[KubernetesLabel.podUID] ?? ""
        }
        let sandboxes = ((try? await cri.listPodSandboxStats()) ?? []).map { stats in
            (stats.attributes.labels[KubernetesLabel.podUID] ?? "", stats)
        }
        let byPod = Dictionary(sandboxes) { _, last in last }
        let started = Dictionary(((try? await cri.listContainers()) ?? []).map { ($0.id, $0.createdAt) }) { _, last in
            last
        }.mapValues { Instant(nanosecondsSinceEpoch: $0) }
        let parts = self.pods.pods.compactMap { pod -> PodStats? in
            guard let sandbox = byPod[pod.metadata.uid] else { return nil }
            return PodStats(
                context: self.context,
                provider: self.provider,
                fields: fields,
                pod: pod,
                sandbox: sandbox,
                containers: containers[pod.metadata.uid] ?? [],
                createdAt: started,
                places: self.pods.volumePlaces(uid: pod.metadata.uid)
            )
        }
        let pods = await parts.mapAtOnce { await $0.make(isShort: self.isShort) }
        let ids = containers.values.joined().map(\.attributes.id)
        let own = [NodeStats.name] + SystemContainer.allCases.map(\.rawValue)
        self.provider.rates.keep(only: Set(ids + byPod.keys + own))
        return ["node": node, "pods": .array(pods)]
    }
}
