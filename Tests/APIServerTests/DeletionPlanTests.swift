import Core
import KubernetesAPI
import Testing
import Wire

@testable import APIServer

/// What a second deletion makes of a pod that has used 20 of its 60 seconds.
struct DeletionPlanTests {
    @Test(arguments: [(30, 10, 30), (5, 0, 1), (0, 0, 0)] as [(Int64, Int64, Int64)])
    func aShorterGracePeriodDoesNotEndInThePast(wanted: Int64, secondsLeft: Int64, recorded: Int64) {
        let now = Instant(nanosecondsSinceEpoch: 1_700_000_000_000_000_000)
        var meta = MetaV1.ObjectMeta()
        DeletionPlan.mark(&meta, grace: 60, now: now - .seconds(20))
        DeletionPlan.mark(&meta, grace: wanted, now: now)
        #expect(meta.deletionTimestamp == MetaV1.Time(now + .seconds(secondsLeft)))
        #expect(meta.deletionGracePeriodSeconds == recorded)
    }
}
