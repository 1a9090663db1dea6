package import ControllerRuntime
package import Core
internal import KubernetesAPI
package import KubernetesClient
internal import Synchronization

/// Scales workloads by their metrics: once a period it reads the target's scale, then the metrics, and decides.
///
/// State: `Mutex`, for each autoscaler's history; one key is never reconciled twice at a time.
package final class HorizontalPodAutoscalerController: Controller {
    package static let name = "horizontal-pod-autoscaler"
    /// The default of `--horizontal-pod-autoscaler-sync-period`.
    package static let defaultPeriod = Duration.seconds(15)

    /// The state kept for one autoscaler.
    struct Memory: Sendable {
        var history: ScaleHistory
        var selector: LabelSelector?
        /// The number of replicas of the last rescaling.
        var lastSize: Int?
    }

    private let period: Duration
    private let scalesToZero: Bool
    private let memories = Mutex<[ObjectKey: Memory]>([:])

    /// Makes a controller that looks at each autoscaler once a `period`.
    /// - Parameter scalesToZero: the gate `HPAScaleToZero`.
    package init(period: Duration = defaultPeriod, scalesToZero: Bool = true) {
        self.period = period
        self.scalesToZero = scalesToZero
    }

    package var watches: [Watch<ObjectKey>] {
        [
            Watch(AutoscalingV2.HorizontalPodAutoscaler.resource) { change, _ in
                // A change of only the status triggers no reconciliation before the period is over.
                let specs = [change.old, change.new].map {
                    $0.map { AutoscalingV2.HorizontalPodAutoscaler(underlying: $0).spec }
                }
                return specs[0] == specs[1] ? [] : [ObjectKey(change.metadata)]
            },
            .reading(CoreV1.Pod.self, indexes: [.namespace]),
            .reading(APIExtensionsV1.CustomResourceDefinition.self).outlines(),
        ]
    }

    package func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        guard let autoscaler = world.get(AutoscalingV2.HorizontalPodAutoscaler.self, key) else {
            self.memories.withLock { $0[key] = nil }
            return Reconciliation()
        }
        let reference = autoscaler.spec.scaleTargetRef
        let pass = AutoscalerPass(autoscaler, now: now, period: self.period, scalesToZero: self.scalesToZero)
        guard let resource = Self.resource(of: reference, world) else {
            let group = GroupVersionKind(apiVersion: reference.apiVersion, kind: reference.kind).group
            return pass.failing(toGetScale: "no matches for kind \"\(reference.kind)\" in group \"\(group)\"")
        }
        let pods = world.list(CoreV1.Pod.self, namespace: key.namespace)
        let described = autoscaler.spec.metrics.map {
            $0.object.flatMap { Self.resource(of: $0.describedObject, world) }
        }
        let target = ObjectKey(namespace: key.namespace, name: reference.name)
        return Reconciliation(asking: [.scale(of: target, in: resource)]) { answers in
            switch answers[0].scale {
            case .failure(let error): return pass.failing(toGetScale: "\(error)")
            case .success(let scale):
                let start = pass.reading(scale, in: resource, lastSize: self.memories.withLock { $0[key]?.lastSize })
                return self.reconcile(start, pods: pods, described: described)
            }
        }
    }

    private func reconcile(_ start: AutoscalerPass, pods all: [CoreV1.Pod], described: [GroupVersionResource?])
        -> Reconciliation
    {
        let key = start.key
        let text = start.scale.status.selector
        let selector = text.isEmpty ? nil : try? LabelSelector(text)
        let pods = all.filter { selector?.matches($0.metadata.labels) == true }
        let rivals = self.memories.withLock { memories in
            memories[key, default: Memory(history: ScaleHistory(replicas: start.current, now: start.now))].selector =
                selector
            return memories.filter { other, memory in
                other.namespace == key.namespace
                    && pods.contains { memory.selector?.matches($0.metadata.labels) == true }
            }.keys.sorted()
        }
        if let outside = start.outsideOfRange() { return self.conclude(outside) }
        guard let selector else { return start.failingForSelector() }
        guard rivals.count <= 1 else { return start.failing(selector: selector, sharedBy: rivals) }
        let queries = zip(start.autoscaler.spec.metrics, described).map {
            MetricQuery(metric: $0, namespace: key.namespace, selector: text, described: $1)
        }
        return Reconciliation(asking: queries.map(\.request)) { answers in
            var pass = start
            let behavior = pass.autoscaler.spec.behavior
            let calculator = ReplicaCalculator(current: pass.current, pods: pods, behavior: behavior, now: pass.now)
            if let proposal = pass.weigh(Array(zip(queries, answers)), by: calculator) {
                let spec = pass.autoscaler.spec
                let current = pass.current
                let now = pass.now
                let outcome = self.memories.withLock {
                    $0[key]?.history.admit(proposal.replicas, current: current, spec: spec, now: now)
                }
                if let outcome { pass.follow(outcome, of: proposal) }
            }
            return self.conclude(pass)
        }
    }

    private func conclude(_ pass: AutoscalerPass) -> Reconciliation {
        pass.reconciliation { replicas in
            self.memories.withLock {
                $0[pass.key]?.history.didRescale(by: replicas - pass.current, now: pass.now)
                $0[pass.key]?.lastSize = replicas
            }
        }
    }

    /// The resource of a kind in any version.
    private static func resource(of reference: AutoscalingV2.CrossVersionObjectReference, _ world: borrowing World)
        -> GroupVersionResource?
    {
        let kind = GroupVersionKind(apiVersion: reference.apiVersion, kind: reference.kind).groupKind
        return world.customResources.first { $0.groupKind == kind }?.resource
            ?? ResourceRegistry.builtIn.resources.first { $0.groupVersionKind.groupKind == kind }?.groupVersionResource
    }
}
