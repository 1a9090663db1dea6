import Core
import KubernetesAPI
import Testing
import Wire

@testable import ClientSession

struct PodRankTests {
    private static func pod(readySince second: Int64, deletedAt deletion: Int64? = nil) -> CoreV1.Pod {
        func time(_ second: Int64) -> MetaV1.Time {
            MetaV1.Time(Instant(nanosecondsSinceEpoch: second * 1_000_000_000))
        }
        return CoreV1.Pod {
            $0.metadata.deletionTimestamp = deletion.map(time)
            $0.spec.nodeName = "node"
            $0.status.phase = "Running"
            $0.status.conditions = [
                CoreV1.PodCondition {
                    $0.type = "Ready"
                    $0.status = "True"
                    $0.lastTransitionTime = time(second)
                }
            ]
        }
    }

    /// Just after a rollout the pods of the old revision have been ready for longest.
    @Test func aTerminatingPodIsTheLastToAttachTo() {
        let old = Self.pod(readySince: 10, deletedAt: 50)
        let new = Self.pod(readySince: 20)
        #expect(PodRank(old, for: .attaching) < PodRank(new, for: .attaching))
        #expect(PodRank(old, for: .logs) > PodRank(new, for: .logs))
        #expect(PodRank(old, for: .attaching) < PodRank(Self.pod(readySince: 20, deletedAt: 60), for: .attaching))
    }
}
