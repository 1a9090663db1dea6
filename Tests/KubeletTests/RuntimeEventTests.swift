import Core
import KubernetesAPI
import Testing

@testable import Kubelet

/// When a pod has to ask the runtime what became of it.
struct RuntimeEventTests {
    private static let now = Instant(nanosecondsSinceEpoch: 1_700_000_000_000_000_000)

    private static func events(_ id: String, _ steps: RuntimeEvent.Step...) -> [PodInput] {
        steps.map { .runtimeChanged(RuntimeEvent(id: id, step: $0)) }
    }

    @Test func whatIsKnownNeedsNoLook() {
        let wanted = makePod("a")
        var pod = SimulatedPod(wanted)
        #expect(pod.looks == 1)
        for input in Self.events("s0", .created, .started) + Self.events("c1", .created, .started) { pod.feed(input) }
        #expect(pod.looks == 1)
        pod.feed(.desired(wanted.deleted(grace: 1)))
        for input in Self.events("c1", .stopped, .deleted) + Self.events("s0", .stopped, .deleted) { pod.feed(input) }
        #expect(pod.looks == 1)
        #expect(pod.machine.isFinished)
    }

    @Test func whatHappensByItselfIsLookedUp() {
        var pod = SimulatedPod(makePod("a", restartPolicy: "Never"))
        var container = pod.runtime.containers[0]
        container.state = .exited
        pod.runtime.merge(container)
        pod.feed(.runtimeChanged(RuntimeEvent(id: container.id, step: .stopped)))
        #expect(pod.looks == 2)
        #expect(pod.status.phase == "Succeeded")
    }

    /// The runtime tells of an operation's effects before the operation's own answer is there.
    @Test func operationsUnderWayAnswerForThemselves() {
        var machine = PodMachine(pod: makePod("a"), node: SimulatedPod.node, now: Self.now)
        func looks(after inputs: [PodInput]) -> Int {
            inputs.reduce(0) { count, input in
                let actions = machine.handle(input, now: Self.now, wall: Self.now)
                return count + actions.count { if case .observe = $0 { true } else { false } }
            }
        }
        #expect(looks(after: [.desired(machine.pod)]) == 1)
        #expect(looks(after: [.observed(.success(PodObservation())), .volumesPrepared(.success([]))]) == 0)
        #expect(machine.sandboxes.isStarting)
        #expect(looks(after: Self.events("s0", .created, .started)) == 0)
        let sandbox = ObservedSandbox(id: "s0", attempt: 0, isReady: true, createdAt: Self.now)
        let image = PulledImage(reference: "sha256:1")
        #expect(looks(after: [.sandboxStarted(.success(sandbox))]) == 0)
        #expect(looks(after: [.imageInspected(container: "a", .success(image))]) == 0)
        #expect(machine.containers.tracks["a"]?.isStarting == true)
        #expect(looks(after: Self.events("c1", .created, .started)) == 0)
        // Its end is nothing that the start's answer is sure to tell.
        #expect(looks(after: Self.events("c1", .stopped)) == 1)
    }

    @Test func theLateAnswerOfAStartDoesNotUndoAnExit() {
        var observation = PodObservation()
        var container = ObservedContainer(
            id: "c1",
            sandboxID: "s0",
            name: "a",
            attempt: 0,
            state: .exited,
            createdAt: Self.now
        )
        observation.merge(container)
        container.state = .running
        observation.merge(container)
        #expect(observation.containers.map(\.state) == [.exited])
    }

    @Test func aStartIsToldInOneWrite() {
        let pod = SimulatedPod(makePod("a"))
        #expect(pod.statuses.map(\.phase) == ["Pending", "Running"])
        #expect(pod.statuses.map(\.podIP) == ["", "10.244.0.2"])
    }
}
