import APIRules
import ControllerRuntime
import Core
import Documents
import KubernetesAPI
import KubernetesClient
import TestSupport
import Testing
import Wire

@testable import Controllers
@testable import Scheduler

/// Valid objects with extreme values, alone and in combination, must not end the controllers or the scheduler.
struct ExtremeObjectTests {
    private static let podsMax = 8

    /// The workload controllers, in a cluster that admits only a few pods and jobs, as under a quota.
    private static func simulation() -> Simulation {
        let monitor = NodeMonitor(NodeLifecycleOptions())
        var simulation = Simulation([
            DeploymentController(), ReplicaSetController(), StatefulSetController(), DaemonSetController(),
            JobController(), JobOrphanController(), FinishedJobController(), CronJobController(),
            HorizontalPodAutoscalerController(), DisruptionController(), StaleDisruptionController(),
            EndpointsController(), EndpointSliceController(), VolumeBinderController(),
            ResourceQuotaController(clock: SystemWallClock()), NodeLifecycleController(monitor: monitor),
            TaintEvictionController(monitor: monitor), PodGarbageController(terminatedPodThreshold: 2),
        ])
        simulation.admits = { object, world in world[Simulation.resource(of: object)].all.count < Self.podsMax }
        return simulation
    }

    @Test(arguments: ExtremeObjects.seeds)
    func relatedObjectsWithExtremeValuesAreWorkedOn(seed: UInt64) throws {
        var extremes = ExtremeObjects(seed: seed)
        for workload in ExtremeObjects.workloads {
            var run = Run(simulation: Self.simulation())
            let objects = try ExtremeObjects.objects(in: "\(workload)\n---\n\(ExtremeObjects.cluster)")
            for object in objects { run.simulation.create(extremes.distorted(object), in: nil) }
            let resources = objects.map(Simulation.resource).reduce(into: [GroupVersionResource]()) { all, resource in
                if !all.contains(resource) { all.append(resource) }
            }
            for pause in [1, 100, 100_000] {
                run.round(&extremes)
                for object in resources.flatMap({ run.objects(of: $0) }) {
                    let table = Table(of: object.schema, now: run.simulation.now)
                    #expect(throws: Never.self, "seed \(seed)") { try JSONParser.parse(table.row(object)) }
                    if extremes.chance(0.2) { run.simulation.store(extremes.distorted(object)) }
                }
                run.simulation.advance(by: .seconds(pause))
            }
            #expect(run.decisions > 0 && run.schedulerSteps > 0, "seed \(seed)")
        }
    }

    @Test(.aloneInProcess, arguments: ExtremeObjects.workloads)
    func longListsCostWhatTheirLengthsDo(workload: String) async throws {
        let manifests = [ExtremeObjects.listingPod, workload, ExtremeObjects.cluster].joined(separator: "\n---\n")
        let objects = try ExtremeObjects.objects(in: manifests)
        let growths = Growth.all(of: objects).filter(\.staysValid)
        #expect(growths.contains { $0.name == "Pod.spec.containers.env" })
        for growth in growths {
            try await growth.expectLinearCost { grown in
                var extremes = ExtremeObjects(seed: 1)
                var run = Run(simulation: Self.simulation())
                for object in objects {
                    let isGrown =
                        object.schema == grown.schema
                        && ObjectMetadata.of(object).name == ObjectMetadata.of(grown).name
                    run.simulation.create(isGrown ? grown : object, in: nil)
                }
                for _ in 0..<2 { run.round(&extremes) }
            }
        }
    }

    /// The controllers and the scheduler, taking turns on one world.
    private struct Run: ~Copyable {
        var simulation: Simulation
        var scheduler = SchedulerMachine(SchedulerSettings(), seed: 1)
        var pods: [ObjectKey: CoreV1.Pod] = [:]
        var decisions = 0
        var schedulerSteps = 0

        func objects(of resource: GroupVersionResource) -> [Message] {
            self.simulation.world[resource].all.sorted { ObjectMetadata.of($0).name < ObjectMetadata.of($1).name }
        }

        /// Extreme objects need not come to rest, so the steps are counted.
        mutating func round(_ extremes: inout ExtremeObjects) {
            self.measure(&extremes)
            for _ in 0..<6 where self.simulation.step() { self.decisions += 1 }
            self.inform()
            self.schedule()
            self.simulation.startPods()
        }

        /// Makes up the size of the autoscaler's target, and what its pods use.
        private mutating func measure(_ extremes: inout ExtremeObjects) {
            let replicas: Int32 = extremes.chance(0.5) ? 1 : .max
            self.simulation.scales[ObjectKey(namespace: "default", name: "web")] = AutoscalingV1.Scale {
                $0.metadata.namespace = "default"
                $0.metadata.name = "web"
                $0.spec.replicas = replicas
                $0.status.replicas = replicas
                $0.status.selector = "app=web"
            }
            let items = self.simulation.world.list(CoreV1.Pod.self).map { pod -> JSONValue in
                let usage: JSONValue = ["name": "c", "usage": ["cpu": extremes.chance(0.5) ? "0" : "9E"]]
                return ["metadata": ["name": .string(pod.metadata.name)], "containers": [usage]]
            }
            let path = "/apis/metrics.k8s.io/v1beta1/namespaces/default/pods?labelSelector=app%3Dweb"
            self.simulation.metrics[path] = ["items": .array(items)]
        }

        private mutating func inform() {
            let world = self.simulation.world
            let now = self.simulation.now
            for node in world.list(CoreV1.Node.self) { self.scheduler.nodeChanged(from: nil, to: node, now: now) }
            for budget in world.list(PolicyV1.PodDisruptionBudget.self) {
                self.scheduler.budgetChanged(ObjectKey(budget.metadata), to: budget)
            }
            for claim in world.list(CoreV1.PersistentVolumeClaim.self) {
                self.scheduler.storageChanged(now: now) { $0.volumes.set(claim, ObjectKey(claim.metadata)) }
            }
            for volume in world.list(CoreV1.PersistentVolume.self) {
                self.scheduler.storageChanged(now: now) { $0.volumes.set(volume, named: volume.metadata.name) }
            }
            for (key, pod) in self.pods.sorted(by: { $0.key < $1.key }) where world.get(CoreV1.Pod.self, key) == nil {
                self.scheduler.podChanged(
                    from: self.pods.removeValue(forKey: key),
                    to: ScheduledPod(pod),
                    isGone: true,
                    now: now
                )
            }
            for pod in world.list(CoreV1.Pod.self) {
                let old = self.pods.updateValue(pod, forKey: ObjectKey(pod.metadata))
                self.scheduler.podChanged(from: old, to: ScheduledPod(pod), isGone: false, now: now)
            }
        }

        private mutating func schedule() {
            let now = self.simulation.now
            for _ in 0..<4 * ExtremeObjectTests.podsMax {
                self.schedulerSteps += 1
                switch self.scheduler.step(now: now) {
                case .bind(let pod, let node):
                    self.simulation.change(CoreV1.Pod.self, pod.key) { $0.spec.nodeName = node }
                case .preempt(let pod, let candidate, _, let diagnosis):
                    for victim in candidate.victims { self.simulation.delete(CoreV1.Pod.resource, victim.key) }
                    self.scheduler.didPreempt(for: pod, plugins: diagnosis.plugins, now: now)
                case .idle, .wait: return
                default: break
                }
            }
        }
    }

    // MARK: Single cases

    private static let template = "{metadata: {labels: {app: a, set: SET}}, spec: {containers: [{name: c, image: c}]}}"

    private static func replicaSet(_ name: String, status: String = "{}") -> String {
        """
        apiVersion: apps/v1
        kind: ReplicaSet
        metadata: {name: \(name), labels: {app: a}, annotations: {deployment.kubernetes.io/max-replicas: "1"}}
        spec:
          replicas: 200
          selector: {matchLabels: {set: \(name)}}
          template: \(Self.template.replacing("SET", with: name))
        status: \(status)
        ---

        """
    }

    private static func deployment(maxSurge: String) -> String {
        """
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: a}
        spec:
          paused: true
          strategy: {rollingUpdate: {maxSurge: \(maxSurge)}}
          selector: {matchLabels: {app: a}}
          template: \(Self.template)
        """
    }

    private static func settled(_ controller: any Controller, _ manifests: String) throws -> World {
        var simulation = Simulation([controller])
        for object in try ExtremeObjects.objects(in: manifests) { simulation.create(object, in: nil) }
        simulation.settle()
        return simulation.world
    }

    @Test(arguments: ["9000000000000000000%", "2147483647"])
    func aHugeSurgeIsCappedAtWhatAReplicaSetCanAskFor(maxSurge: String) throws {
        let manifests = Self.replicaSet("b") + Self.replicaSet("c") + Self.deployment(maxSurge: maxSurge)
        let sets = try Self.settled(DeploymentController(), manifests).list(AppsV1.ReplicaSet.self)
        #expect(sets.reduce(0) { $0 + Int($1.spec.replicas ?? 0) } == Int(Int32.max))
    }

    @Test func theReadyReplicasOfSeveralSetsSaturate() throws {
        let status = "{replicas: 2147483647, readyReplicas: 2147483647}"
        let sets = Self.replicaSet("b", status: status) + Self.replicaSet("c", status: status)
        let world = try Self.settled(DeploymentController(), sets + Self.deployment(maxSurge: "1"))
        #expect(world.list(AppsV1.Deployment.self).map(\.status.readyReplicas) == [Int32.max])
    }

    @Test(arguments: ["@every 1m", "* * * * *"])
    func aCronJobThatLastRanCenturiesAgoRunsOnce(schedule: String) throws {
        let manifest = """
            apiVersion: batch/v1
            kind: CronJob
            metadata: {name: a}
            spec:
              schedule: "\(schedule)"
              jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: c}]}}}}
            status: {lastScheduleTime: "1000-01-01T00:00:00Z"}
            """
        #expect(try Self.settled(CronJobController(), manifest).list(BatchV1.Job.self).count == 1)
    }

    @Test func aJobsCountOfFailuresSaturates() throws {
        let manifest = """
            apiVersion: batch/v1
            kind: Job
            metadata: {name: a}
            spec:
              manualSelector: true
              selector: {matchLabels: {app: a}}
              template: {metadata: {labels: {app: a}}, spec: {restartPolicy: Never, containers: [{name: c, image: c}]}}
            status: {failed: 2147483647, uncountedTerminatedPods: {failed: [gone]}}
            """
        #expect(try Self.settled(JobController(), manifest).list(BatchV1.Job.self).map(\.status.failed) == [Int32.max])
    }

    @Test func negativeRequestsInAStatusFreeNoRoomOnANode() {
        var pod = CoreV1.Pod()
        pod.spec.containers = [CoreV1.Container { $0.name = "c" }]
        pod.status.resize = "Infeasible"
        pod.status.containerStatuses = [
            CoreV1.ContainerStatus {
                $0.name = "c"
                $0.resources = CoreV1.ResourceRequirements { $0.requests["cpu"] = Resource.Quantity(Quantity(-4)) }
            }
        ]
        #expect(PodDemand(pod).requests.standard.milliCPU == 0)
    }
}
