import Core
import KubernetesAPI
import Testing
import Wire

@testable import Kubelet

/// Running containers get other resources.
struct PodResizeTests {
    private static let full = PodResize.Admission.deferred(cause: "OutOfcpu", message: "full")

    /// A pod whose generation is the number of CPUs that it requests.
    private static func pod(cpu: Int64, memory: Int64 = 5, restartsForCPU: Bool = false) -> CoreV1.Pod {
        var pod = makePod("a", "b")
        pod.metadata.generation = cpu
        pod.spec.containers[0].resources.requests["cpu"] = Resource.Quantity(Quantity(cpu))
        pod.spec.containers[0].resources.limits["memory"] = Resource.Quantity(Quantity(memory))
        let policy = CoreV1.ContainerResizePolicy {
            $0.resourceName = "cpu"
            $0.restartPolicy = .restartContainer
        }
        if restartsForCPU { pod.spec.containers[0].resizePolicy = [policy] }
        return pod
    }

    /// The actuated and the allocated CPUs, and the resize conditions with their generations.
    private static func state(_ pod: SimulatedPod) -> String {
        let status = pod.container("a")
        let amounts = [status?.resources?.requests["cpu"], status?.allocatedResources["cpu"]]
        let conditions = [pod.condition(.podResizePending), pod.condition(.podResizeInProgress)].compactMap { $0 }
        let words =
            amounts.map { "\($0?.amount.value ?? 0)" } + conditions.map { "\($0.reason)@\($0.observedGeneration)" }
        return words.joined(separator: " ")
    }

    private static func events(_ pod: SimulatedPod) -> [String] {
        pod.events.map(\.reason).filter { $0.hasPrefix("Resize") }
    }

    @Test func whatIsGrantedIsGivenWithoutARestart() {
        var pod = SimulatedPod(Self.pod(cpu: 1))
        #expect(Self.state(pod) == "1 1")
        pod.answers = [.granted]
        pod.feed(.desired(Self.pod(cpu: 2)))
        #expect(pod.steps.suffix(2) == ["ask", "resize a"])
        #expect(Self.state(pod) == "2 2")
        #expect(Self.events(pod) == ["ResizeStarted", "ResizeCompleted"])
        let message = """
            Pod resize completed: {"containers":[{"name":"a","resources":{"limits":{"memory":"5"},\
            "requests":{"cpu":"2"}}},{"name":"b","resources":{}}],"generation":2}
            """
        #expect(pod.events.last?.message == message)
        #expect(Set(pod.status.conditions.map(\.observedGeneration)) == [2])
        let complete = pod.statuses.filter { $0.observedGeneration == 2 && $0.conditions.count == 5 }
        #expect(complete == [pod.status], "no earlier status looks as if the resize were complete")
    }

    @Test func aContainerThatWantsItIsRestartedWithoutBackOff() {
        var pod = SimulatedPod(Self.pod(cpu: 1, restartsForCPU: true))
        pod.answers = [.granted, .granted, .granted]
        pod.feed(.desired(Self.pod(cpu: 1, memory: 6, restartsForCPU: true)))
        #expect(pod.steps.last == "resize a", "memory alone needs none")
        pod.feed(.desired(Self.pod(cpu: 2, restartsForCPU: true)))
        #expect(pod.steps.suffix(4) == ["ask", "stop a 30s", "resize ", "start a#1"])
        #expect(pod.events.contains { $0.message == "Container a resize requires restart" })
        pod.feed(.desired(Self.pod(cpu: 3, restartsForCPU: true)))
        #expect(pod.steps.contains("start a#2"))
        #expect(Self.state(pod) == "3 3")
    }

    @Test(arguments: [true, false]) func initContainersAreResized(isSidecar: Bool) {
        func manifest(cpu: Int64) -> CoreV1.Pod {
            var pod = Self.pod(cpu: cpu)
            let first = pod.spec.containers.removeFirst()
            pod.spec.initContainers = [first]
            if isSidecar { pod.spec.initContainers[0].restartPolicy = .always }
            return pod
        }
        var pod = SimulatedPod(manifest(cpu: 1))
        pod.answers = [.granted]
        pod.feed(.desired(manifest(cpu: 2)))
        #expect(pod.steps.last == "resize a")
        #expect(Self.state(pod) == "2 2")
    }

    @Test func aDeferredResizeWaitsForRoom() {
        var pod = SimulatedPod(Self.pod(cpu: 1))
        pod.answers = [Self.full, Self.full]
        pod.feed(.desired(Self.pod(cpu: 2)))
        pod.advance(by: .seconds(31))
        #expect(pod.steps.suffix(2) == ["ask", "ask"])
        #expect(Self.state(pod) == "1 1 Deferred@2")
        #expect(Self.events(pod) == ["ResizeDeferred"])
        pod.feed(.resizeAdmission(Self.pod(cpu: 2), .granted))
        #expect(Self.state(pod) == "2 2")
    }

    @Test func anInfeasibleResizeStaysUntilItIsTakenBack() {
        var pod = SimulatedPod(Self.pod(cpu: 1))
        pod.answers = [.infeasible(message: "never"), .granted]
        pod.feed(.desired(Self.pod(cpu: 200)))
        pod.advance(by: .seconds(600))
        #expect(Self.state(pod) == "1 1 Infeasible@200")
        pod.feed(.desired(Self.pod(cpu: 1)))
        #expect(Self.state(pod) == "1 1")
        #expect(Self.events(pod) == ["ResizeInfeasible"])
    }

    @Test func anAnswerToAnOlderWishIsNotTakenForTheNewer() {
        var pod = SimulatedPod(Self.pod(cpu: 1))
        pod.feed(.desired(Self.pod(cpu: 2)))
        pod.feed(.desired(Self.pod(cpu: 3)))
        pod.feed(.resizeAdmission(Self.pod(cpu: 2), .granted))
        #expect(pod.status.observedGeneration == 1)
        pod.feed(.resizeAdmission(Self.pod(cpu: 3), Self.full))
        #expect(Self.state(pod) == "2 2 Deferred@3")
    }

    @Test func aFailureIsShownAndRetried() {
        var pod = SimulatedPod(Self.pod(cpu: 1))
        pod.answers = [.granted]
        pod.resizeFailures = ["in use", "in use"]
        pod.feed(.desired(Self.pod(cpu: 2, memory: 1)))
        #expect(pod.steps.last == "resize a if the memory is free")
        #expect(Self.state(pod) == "1 2 Error@2")
        pod.exit("b", code: 1)
        #expect(pod.steps.last == "start b#1")
        pod.advance(by: .seconds(3))
        #expect(Self.state(pod) == "2 2")
        #expect(Self.events(pod) == ["ResizeStarted", "ResizeError", "ResizeCompleted"])
    }

    @Test func memoryInUseIsNotTakenAway() throws {
        let request = ResizeRequest(containers: ["a"], loweredMemory: ["a": 10], loweredPodMemory: 20)
        try request.checkMemory(podUsage: 19, containerUsage: ["a": 9])
        let message = """
            cannot decrease memory limits: [missing pod memory usage, \
            attempting to set container "a" memory limit (10) below current usage (10)]
            """
        #expect(throws: OperationError(message)) { try request.checkMemory(podUsage: nil, containerUsage: ["a": 10]) }
    }

    @Test(arguments: ["busybox", "missing"]) func aNewKubeletDoesNotTakeWhatWasDeferred(image: String) {
        var old = Self.pod(cpu: 1)
        var wanted = Self.pod(cpu: 2)
        old.spec.containers[0].image = image
        wanted.spec.containers[0].image = image
        var first = SimulatedPod(unseen: old)
        first.brokenImages = ["missing": "not found"]
        first.answers = [Self.full]
        first.feed(.desired(old))
        first.feed(.desired(wanted))
        wanted.status = first.status
        var pod = SimulatedPod(wanted, runtime: first.runtime)
        #expect(Self.state(pod) == "1 1 Deferred@2")
        pod.feed(.resizeAdmission(wanted, .granted))
        #expect(Self.state(pod) == "2 2")
    }

    @Test func aPodOfAKubeletThatReportedNoResourcesIsLeftAlone() {
        var stored = Self.pod(cpu: 1, restartsForCPU: true)
        stored.metadata.generation = 0
        let first = SimulatedPod(stored)
        stored.status = first.status
        stored.status.resources = nil
        stored.status.containerStatuses[0].resources = nil
        let pod = SimulatedPod(stored, runtime: first.runtime)
        #expect(pod.log == ["mount"])
        #expect(Self.state(pod) == "1 1")
    }

    @Test func resizesAndExitsAreCounted() {
        let registry = MetricRegistry()
        let counters = LifecycleCounters(in: registry)
        counters.countResizes(from: Self.pod(cpu: 1).spec, to: Self.pod(cpu: 2).spec)
        var pod = SimulatedPod(Self.pod(cpu: 1))
        for _ in 0..<2 { pod.exit("a", code: 3) }
        for (old, new) in zip(pod.statuses, pod.statuses.dropFirst()) { counters.countExits(from: old, to: new) }
        var writer = MetricsWriter()
        registry.write(to: &writer)
        #expect(writer.text.contains(#"{operation="increase",requirement="requests",resource="cpu"} 1"#))
        #expect(writer.text.contains(#"{container_type="container",exit_code="3",reason="Error"} 2"#))
    }
}
