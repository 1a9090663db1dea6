import KubernetesAPI
import Testing
import Wire

@testable import Kubelet

/// Volumes that show what an image holds.
struct ImageVolumeTests {
    private static func pod(policy: String = "IfNotPresent") -> CoreV1.Pod {
        var pod = makePod("a", "b")
        pod.spec.volumes = [
            CoreV1.Volume {
                $0.name = "data"
                $0.volumeSource.image = CoreV1.ImageVolumeSource {
                    $0.reference = "models:1"
                    $0.pullPolicy = .init(rawValue: policy)
                }
            }
        ]
        pod.spec.containers[1].volumeMounts = [
            CoreV1.VolumeMount {
                $0.name = "data"
                $0.mountPath = "/data"
            }
        ]
        return pod
    }

    @Test func theImageIsPulledForWhoMountsIt() {
        let pod = SimulatedPod(Self.pod())
        #expect(pod.steps == ["mount", "run-sandbox 0", "start a#0", "pull models:1", "start b#0"])
        #expect(pod.events.contains { $0.message == "Pulling image \"models:1\"" && $0.fieldPath.isEmpty })
        #expect(pod.status.containerStatuses.map(\.name) == ["a", "b"])
    }

    @Test func onlyWhoMountsItWaitsForIt() {
        var pod = SimulatedPod(Self.pod(policy: "Never"))
        #expect(pod.container("a")?.state.running != nil)
        #expect(pod.container("b")?.state.waiting?.reason == "ErrImageNeverPull")
        pod.images.insert("models:1")
        pod.advance(by: .seconds(30))
        #expect(pod.container("b")?.state.running != nil)
    }
}
