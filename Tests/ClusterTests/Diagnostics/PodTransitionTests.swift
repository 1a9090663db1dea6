import Core
import KubernetesAPI
import Testing

@testable import Diagnostics
@testable import Reporting

/// The pods that `martlet status` calls stuck.
struct PodTransitionTests {
    private static let begin = Int64(1_800_000_000)

    private func findings(after seconds: Int64, nodeStart: Int64 = 0, _ change: (inout CoreV1.Pod) -> Void) -> [String]
    {
        var pod = CoreV1.Pod()
        pod.metadata.namespace = "shop"
        pod.metadata.name = "web"
        pod.metadata.creationTimestamp.seconds = Self.begin
        pod.status.phase = .pending
        change(&pod)
        return PodTransition.findings(about: [pod], nodeStart: nodeStart, now: Self.begin + seconds).map(\.what)
    }

    private static func waiting(_ reason: String) -> (inout CoreV1.Pod) -> Void {
        let state = CoreV1.ContainerStateWaiting { $0.reason = reason }
        return { $0.status.containerStatuses = [CoreV1.ContainerStatus { $0.state.waiting = state }] }
    }

    @Test func aPodIsStuckInStartingUntilItsNodeHasAnAnswer() {
        let stuck = ["the pod shop/web has been starting for more than 5 minutes"]
        #expect(self.findings(after: 301) { _ in } == stuck)
        #expect(self.findings(after: 301, Self.waiting("ContainerCreating")) == stuck)
        #expect(self.findings(after: 299, Self.waiting("ContainerCreating")) == [])
        #expect(self.findings(after: 301, Self.waiting("ImagePullBackOff")) == [])
        #expect(self.findings(after: 301, nodeStart: Self.begin + 200) { _ in } == [])
    }

    @Test(arguments: [(399, 0), (401, 1)]) func theTimeOfInitContainersDoesNotCount(seconds: Int64, count: Int) {
        let end = CoreV1.ContainerStateTerminated { $0.finishedAt.seconds = Self.begin + 100 }
        let findings = self.findings(after: seconds) { pod in
            Self.waiting("PodInitializing")(&pod)
            pod.status.initContainerStatuses = [CoreV1.ContainerStatus { $0.state.terminated = end }]
        }
        #expect(findings.count == count)
    }

    @Test func aRunningContainerDoesNotHideTheOthers() {
        let start = CoreV1.ContainerStateRunning { $0.startedAt.seconds = Self.begin }
        var running = CoreV1.ContainerStatus { $0.state.running = start }
        (running.name, running.started) = ("proxy", true)
        func findings(policy: CoreV1.RestartPolicy?) -> [String] {
            self.findings(after: 301) { pod in
                Self.waiting("PodInitializing")(&pod)
                pod.spec.initContainers = [CoreV1.Container { ($0.name, $0.restartPolicy) = ("proxy", policy) }]
                pod.status.initContainerStatuses = [running]
            }
        }
        #expect(findings(policy: .always).count == 1)
        #expect(findings(policy: nil) == [])
        let besideMain = self.findings(after: 301) { pod in
            Self.waiting("ContainerCreating")(&pod)
            pod.status.containerStatuses.append(running)
        }
        #expect(besideMain.count == 1)
    }

    @Test func aPodIsStuckInEndingUnlessOnlyFinalizersKeepIt() {
        func deleted(grace: Int64) -> (inout CoreV1.Pod) -> Void {
            {
                $0.metadata.deletionTimestamp = $0.metadata.creationTimestamp
                $0.metadata.deletionGracePeriodSeconds = grace
            }
        }
        let stuck = ["the pod shop/web has been ending for more than 5 minutes"]
        #expect(self.findings(after: 301, deleted(grace: 30)) == stuck)
        #expect(self.findings(after: 301, deleted(grace: 0)) == [])
    }
}
