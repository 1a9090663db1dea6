import Controllers
import Core
import Documents
import KubernetesAPI
import KubernetesClient
import Testing
import Wire

struct HorizontalAutoscalingTests {
    private static let key = ObjectKey(namespace: "default", name: "web")
    private static let cpuPath = "/apis/metrics.k8s.io/v1beta1/namespaces/default/pods?labelSelector=app%3Dweb"
    private static let cpu = """
        {"type": "Resource", "resource": {"name": "cpu", "target": {"type": "Utilization", "averageUtilization": 50}}}
        """
    private static let queuePath = "/apis/external.metrics.k8s.io/v1beta1/namespaces/default/queue"
    private static let queue = """
        {"type": "External",
         "external": {"metric": {"name": "queue"}, "target": {"type": "AverageValue", "averageValue": "10"}}}
        """

    /// A Deployment whose pods request 100m and have been ready for long, with an autoscaler of 1 to 10 replicas.
    private struct Workload {
        var simulation: Simulation

        init(
            replicas: Int32,
            metrics: String = HorizontalAutoscalingTests.cpu,
            behavior: String = "null",
            period: Duration = HorizontalPodAutoscalerController.defaultPeriod,
            scalesToZero: Bool = true
        ) throws {
            let controller = HorizontalPodAutoscalerController(period: period, scalesToZero: scalesToZero)
            self.simulation = Simulation([controller])
            self.simulation.scales[HorizontalAutoscalingTests.key] = AutoscalingV1.Scale {
                $0.metadata.namespace = "default"
                $0.metadata.name = "web"
                $0.spec.replicas = replicas
                $0.status.replicas = replicas
                $0.status.selector = "app=web"
            }
            for number in 0..<replicas {
                let pod = """
                    {"metadata": {"namespace": "default", "name": "web-\(number)", "labels": {"app": "web"}},
                     "spec": {"containers": [{"name": "c", "resources": {"requests": {"cpu": "100m"}}}]},
                     "status": {"phase": "Running", "startTime": "2020-01-01T00:00:00Z",
                                "conditions": [{"type": "Ready", "status": "True"}]}}
                    """
                self.simulation.create(try CoreV1.Pod(json: Array(pod.utf8)))
            }
            let autoscaler = """
                {"metadata": {"namespace": "default", "name": "web"},
                 "spec": {"scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"},
                          "minReplicas": 1, "maxReplicas": 10, "metrics": [\(metrics)], "behavior": \(behavior)}}
                """
            self.simulation.create(try AutoscalingV2.HorizontalPodAutoscaler(json: Array(autoscaler.utf8)))
        }

        /// Lets the first pods use that much CPU; the others have no metrics.
        mutating func use(_ amounts: [String]) {
            let items = amounts.enumerated().map { number, amount -> JSONValue in
                [
                    "metadata": ["name": .string("web-\(number)")], "timestamp": "2023-11-14T22:00:00Z",
                    "window": "15s",
                    "containers": [["name": "c", "usage": ["cpu": .string(amount)]]],
                ]
            }
            self.simulation.metrics[HorizontalAutoscalingTests.cpuPath] = ["items": .array(items)]
        }

        /// The replicas after some more periods of 15 seconds.
        mutating func replicas(afterPeriods count: Int = 1) -> Int32? {
            for _ in 0..<count {
                self.simulation.advance(by: .seconds(15))
                self.simulation.settle()
            }
            return self.simulation.scales[HorizontalAutoscalingTests.key]?.spec.replicas
        }

        mutating func setQueue(to length: String) {
            self.simulation.metrics[HorizontalAutoscalingTests.queuePath] = ["items": [["value": .string(length)]]]
        }

        mutating func change(_ body: (inout AutoscalingV2.HorizontalPodAutoscaler) -> Void) {
            self.simulation.change(AutoscalingV2.HorizontalPodAutoscaler.self, HorizontalAutoscalingTests.key, body)
        }

        var autoscaler: AutoscalingV2.HorizontalPodAutoscaler? {
            self.simulation.world.get(AutoscalingV2.HorizontalPodAutoscaler.self, HorizontalAutoscalingTests.key)
        }

        var reasons: [String] { self.autoscaler?.status.conditions.map(\.reason) ?? [] }
    }

    private static let atOnce = """
        {"scaleUp": {"policies": [{"type": "Pods", "value": 100, "periodSeconds": 15}]},
         "scaleDown": {"stabilizationWindowSeconds": 0,
                       "policies": [{"type": "Percent", "value": 100, "periodSeconds": 15}]}}
        """

    @Test func thePeriodCanBeSet() throws {
        var workload = try Workload(replicas: 1, period: .seconds(60))
        workload.use(["50m"])
        #expect(workload.replicas() == 1)
        workload.use(["100m"])
        #expect(workload.replicas() == 1)
        #expect(workload.replicas(afterPeriods: 4) == 2)
    }

    @Test(
        arguments: [
            (["100m", "100m", "100m", "100m"], 8), (["54m", "54m", "54m", "54m"], 4),
            (["10m", "10m", "10m", "10m"], 1),
            // Pods without metrics count as idle on the way up, and as fully used on the way down.
            (["150m", "150m"], 6), (["60m", "60m"], 4), (["10m", "10m", "10m"], 3),
            (["9E", "9E", "9E", "9E"], 10), (["-5", "-5", "-5", "-5"], 1), (["many"], 4),
        ] as [([String], Int32)]
    )
    func fourPodsFollowTheirUse(amounts: [String], expected: Int32) throws {
        var workload = try Workload(replicas: 4, behavior: Self.atOnce)
        workload.use(amounts)
        #expect(workload.replicas() == expected)
    }

    @Test func growthIsLimitedAndShrinkingWaitsFiveMinutes() throws {
        var workload = try Workload(replicas: 1)
        workload.use(["400m"])
        #expect(workload.replicas() == 4)
        #expect(workload.reasons == ["SucceededRescale", "ValidMetricFound", "ScaleUpLimit", "NotScaledToZero"])
        #expect(workload.replicas() == 8)
        workload.use(["1m"])
        #expect(workload.replicas(afterPeriods: 19) == 8)
        #expect(
            workload.reasons == ["ScaleDownStabilized", "ValidMetricFound", "DesiredWithinRange", "NotScaledToZero"]
        )
        #expect(workload.replicas() == 1)
        #expect(workload.simulation.events.last == "SuccessfulRescale: New size: 1; reason: All metrics below target")
    }

    @Test func aPolicyCountsTheChangesOfItsPeriod() throws {
        let behavior = """
            {"scaleDown": {"stabilizationWindowSeconds": 0, "selectPolicy": "Min", "policies": [
                {"type": "Pods", "value": 1, "periodSeconds": 60},
                {"type": "Percent", "value": 50, "periodSeconds": 15}]}}
            """
        var workload = try Workload(replicas: 4, behavior: behavior)
        workload.use(["1m", "1m", "1m", "1m"])
        #expect((0..<5).map { _ in workload.replicas() } == [3, 3, 3, 3, 2])
    }

    @Test func aMissingMetricHoldsUpOnlyShrinking() throws {
        var workload = try Workload(replicas: 2, metrics: "\(Self.cpu), \(Self.queue)", behavior: Self.atOnce)
        workload.use(["1m", "1m"])
        #expect(workload.replicas() == 2)
        #expect(workload.reasons == ["SucceededGetScale", "FailedGetExternalMetric"])
        workload.use(["75m", "75m"])
        #expect(workload.replicas() == 3)
        workload.simulation.metrics[Self.queuePath] = ["items": [["value": "40"], ["value": "25"]]]
        #expect(workload.replicas() == 7)
    }

    @Test func aPodsMetricIsAveraged() throws {
        let metric = """
            {"type": "Pods",
             "pods": {"metric": {"name": "rps"}, "target": {"type": "AverageValue", "averageValue": "5"}}}
            """
        var workload = try Workload(replicas: 2, metrics: metric, behavior: Self.atOnce)
        let path = "/apis/custom.metrics.k8s.io/v1beta1/namespaces/default/pods/%2A/rps?labelSelector=app%3Dweb"
        workload.simulation.metrics[path] = [
            "items": [
                ["describedObject": ["name": "web-0"], "value": "20"],
                ["describedObject": ["name": "web-1"], "value": "4"],
            ]
        ]
        #expect(workload.replicas() == 5)
    }

    @Test(arguments: [(0, 0), (12, 10)] as [(Int32, Int32)])
    func noMetricIsNeededOutsideOfTheRange(replicas: Int32, expected: Int32) throws {
        var workload = try Workload(replicas: replicas)
        #expect(workload.replicas() == expected)
    }

    /// A workload of one replica whose autoscaler follows an empty queue, and may go to zero.
    private func worker(behavior: String = Self.atOnce, scalesToZero: Bool = true) throws -> Workload {
        var workload = try Workload(replicas: 1, metrics: Self.queue, behavior: behavior, scalesToZero: scalesToZero)
        workload.change { $0.spec.minReplicas = 0 }
        workload.setQueue(to: "0")
        return workload
    }

    @Test(arguments: [true, false]) func aQueueScalesToZeroAndBack(isGateOn: Bool) throws {
        var workload = try self.worker(scalesToZero: isGateOn)
        #expect(workload.replicas(afterPeriods: 2) == 0)
        #expect(workload.reasons.contains("ScaledToZero") == isGateOn)
        workload.setQueue(to: "25")
        #expect(workload.replicas() == (isGateOn ? 3 : 0))
        #expect(workload.reasons.contains(isGateOn ? "NotScaledToZero" : "ScalingDisabled"))
    }

    @Test(arguments: [0, 1, 2]) func aWorkloadThatAUserScalesToZeroStaysThere(periodsBefore: Int) throws {
        var workload = try self.worker()
        workload.setQueue(to: "25")
        _ = workload.replicas(afterPeriods: periodsBefore)
        workload.simulation.scales[Self.key]?.spec.replicas = 0
        #expect(workload.replicas(afterPeriods: 3) == 0)
        #expect(workload.reasons.contains("ScalingDisabled"))
    }

    @Test func aRaisedMinimumEndsTheZeroWhateverThePolicy() throws {
        let behavior = Self.atOnce.replacing("Pods", with: "Percent")
        var workload = try self.worker(behavior: behavior)
        #expect(workload.replicas() == 0)
        workload.setQueue(to: "25")
        #expect(workload.replicas(afterPeriods: 2) == 0)
        workload.change { $0.spec.minReplicas = 2 }
        #expect(workload.replicas() == 2)
    }

    @Test func aZeroIsRememberedIfItsStatusWasNotWritten() throws {
        var workload = try self.worker()
        #expect(workload.replicas() == 0)
        workload.change { $0.status = .init() }
        workload.setQueue(to: "25")
        #expect(workload.replicas() == 3)
    }

    @Test(arguments: [("True", "ValidMetricFound"), ("False", "FailedGetExternalMetric")])
    func aZeroOfAnEarlierBuildIsTakenOver(status: String, reason: String) throws {
        var workload = try self.worker()
        let json = #"{"conditions": [{"type": "ScalingActive", "status": "\#(status)", "reason": "\#(reason)"}]}"#
        let former = try AutoscalingV2.HorizontalPodAutoscalerStatus(json: Array(json.utf8))
        workload.change { $0.status = former }
        workload.simulation.scales[Self.key]?.spec.replicas = 0
        #expect(workload.replicas() == 0)
        #expect(workload.reasons.contains("ScaledToZero"))
        workload.setQueue(to: "25")
        #expect(workload.replicas() == 3)
    }

    @Test func theStatusNamesTheGenerationThatItIsAbout() throws {
        var workload = try self.worker()
        workload.simulation.settle()
        let before = try #require(workload.autoscaler?.status.observedGeneration)
        workload.change { $0.spec.maxReplicas = 5 }
        workload.simulation.settle()
        #expect(workload.autoscaler?.status.observedGeneration == before + 1)
    }

    @Test(arguments: [("52m", 5), ("30m", 4), ("20m", 2)] as [(String, Int32)])
    func eachDirectionHasItsTolerance(amount: String, expected: Int32) throws {
        var workload = try Workload(replicas: 4, behavior: Self.atOnce)
        workload.simulation.change(AutoscalingV2.HorizontalPodAutoscaler.self, Self.key) {
            $0.spec.behavior?.scaleUp?.tolerance = Resource.Quantity(Quantity(milli: 10))
            $0.spec.behavior?.scaleDown?.tolerance = Resource.Quantity(Quantity(milli: 500))
        }
        workload.use(Array(repeating: amount, count: 4))
        #expect(workload.replicas() == expected)
    }

    @Test func utilizationIsThatOfThePodLevelRequest() throws {
        var workload = try Workload(replicas: 1, behavior: Self.atOnce)
        workload.simulation.change(CoreV1.Pod.self, ObjectKey(namespace: "default", name: "web-0")) {
            $0.spec.resources = CoreV1.ResourceRequirements { $0.requests = ["cpu": Resource.Quantity(Quantity(1))] }
        }
        workload.use(["1"])
        #expect(workload.replicas() == 2)
    }
}
