import RPCMessages
import Testing
import Wire

@testable import Kubelet

/// What of ended pods goes from the runtime.
struct ContainerCollectionTests {
    private static func sandbox(_ pod: String, _ attempt: UInt32, isReady: Bool = false) -> CRI.PodSandbox {
        CRI.PodSandbox {
            $0.id = "\(pod)\(attempt)"
            $0.labels = [KubernetesLabel.podUID: pod]
            $0.metadata = CRI.PodSandboxMetadata { $0.attempt = attempt }
            $0.state = isReady ? .sandboxReady : .sandboxNotready
        }
    }

    @Test func replacedSandboxesGoOnceTheyAreEmpty() {
        let sandboxes = [
            Self.sandbox("a", 2, isReady: true), Self.sandbox("a", 0), Self.sandbox("a", 1), Self.sandbox("b", 0),
            Self.sandbox("c", 0, isReady: true), Self.sandbox("c", 1, isReady: true),
        ]
        let last = CRI.Container { $0.podSandboxId = "a1" }
        #expect(ContainerCollection().replaced(sandboxes, [last]) == ["a0"])
        #expect(ContainerCollection().replaced(sandboxes, []) == ["a0", "a1"])
    }

    @Test func endedPodsAreClearedWhenEvictedOrTheNodeIsShort() {
        let states: [String: ContainerCollection.PodState] = ["runs": .present, "done": .ended, "evicted": .evicted]
        let sandboxes = (states.keys + ["foreign"]).map { Self.sandbox($0, 0) }
        func pods(isShort: Bool) -> Set<String> {
            ContainerCollection(isShort: isShort).pods(in: sandboxes) { states[$0] ?? .unknown }
        }
        #expect(pods(isShort: false) == ["evicted"])
        #expect(pods(isShort: true) == ["evicted", "done"])
    }
}
