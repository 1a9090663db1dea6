import KubernetesAPI
import Testing
import Wire

@testable import Kubelet

/// The kubelet's word about a pod against what others make of it in the API server.
struct StatusManagerTests {
    private static func condition(_ type: CoreV1.PodConditionType, _ status: MetaV1.ConditionStatus)
        -> CoreV1.PodCondition
    {
        CoreV1.PodCondition {
            $0.type = type
            $0.status = status
        }
    }

    private static let running = CoreV1.PodStatus {
        $0.phase = "Running"
        $0.conditions = [Self.condition("Ready", "True"), Self.condition("PodScheduled", "True")]
    }

    private static func object(_ version: Int, _ status: CoreV1.PodStatus = Self.running) -> CoreV1.Pod {
        var pod = makePod("a")
        pod.metadata.resourceVersion = "\(version)"
        pod.status = status
        return pod
    }

    /// A manager whose status the API server has as of version 5.
    private static func settled() throws -> StatusManager {
        var manager = StatusManager()
        manager.report(Self.running)
        manager.observe(Self.object(4, CoreV1.PodStatus { $0.phase = "Pending" }))
        let write = try #require(manager.written)
        #expect(write.status == Self.running)
        manager.stored(Self.object(5), for: write)
        #expect(manager.next == .wait)
        return manager
    }

    @Test func whatOthersOverwriteIsWrittenAgain() throws {
        var manager = try Self.settled()
        var changed = Self.running
        changed.conditions[0].status = "False"
        manager.observe(Self.object(6, changed))
        let write = try #require(manager.written)
        #expect(write.status == Self.running)
        #expect(write.metadata.resourceVersion == "6")
    }

    @Test func aWriteThatWasOvertakenIsMadeAgainBesideWhatOthersSaid() throws {
        var manager = try Self.settled()
        var ended = Self.running
        ended.phase = "Succeeded"
        manager.report(ended)
        #expect(manager.written?.metadata.resourceVersion == "5")
        var gated = Self.running
        gated.conditions.append(Self.condition("example.com/gate", "True"))
        gated.nominatedNodeName = "n2"
        manager.observe(Self.object(7, gated))
        let write = try #require(manager.written)
        #expect(write.metadata.resourceVersion == "7")
        #expect(write.status.phase == "Succeeded")
        #expect(write.status.conditions.map(\.type) == ["Ready", "PodScheduled", "example.com/gate"])
        #expect(write.status.nominatedNodeName == "n2")
    }

    /// A server that was restored from a snapshot has an earlier version than the one seen last.
    @Test func whatTheServerAnswersHoldsWhateverWasSeen() throws {
        var manager = try Self.settled()
        manager.report(CoreV1.PodStatus { $0.phase = "Succeeded" })
        manager.overtaken(by: Self.object(2))
        #expect(manager.written?.metadata.resourceVersion == "2")
    }

    @Test func aStatusFromARestoredBackupIsCorrected() throws {
        var manager = try Self.settled()
        manager.observe(Self.object(6))
        manager.observe(Self.object(2, CoreV1.PodStatus { $0.phase = .pending }))
        #expect(manager.written?.status.phase == .running)
    }

    @Test func whatIsEqualIsNotWritten() throws {
        var manager = try Self.settled()
        // The watch tells late of what was before the kubelet's own write.
        manager.observe(Self.object(4, CoreV1.PodStatus { $0.phase = "Pending" }))
        #expect(manager.next == .wait)
        // Somebody's patch has put the conditions into another order.
        var reordered = Self.running
        reordered.conditions.reverse()
        manager.observe(Self.object(6, reordered))
        #expect(manager.next == .wait)
    }

    @Test func aServerThatDropsAFieldIsNotAskedAgainAndAgain() throws {
        var manager = try Self.settled()
        var detailed = Self.running
        detailed.resize = "InProgress"
        manager.report(detailed)
        manager.stored(Self.object(6), for: try #require(manager.written))
        #expect(manager.next == .wait)
        manager.observe(Self.object(7, CoreV1.PodStatus { $0.phase = "Unknown" }))
        #expect(manager.written?.status == detailed)
    }

    @Test func anInvalidStatusDoesNotHoldTheDeletionUp() throws {
        var manager = try Self.settled()
        manager.report(CoreV1.PodStatus { $0.phase = "Nonsense" })
        manager.requestDeletion()
        manager.refused(try #require(manager.written))
        #expect(manager.next == .delete)
    }

    @Test func aNewMirrorShowsTheStatusToo() throws {
        var manager = try Self.settled()
        manager.vanished()
        #expect(manager.next == .wait)
        var mirror = Self.object(9, CoreV1.PodStatus())
        mirror.metadata.uid = "u2"
        manager.observe(mirror)
        #expect(manager.written?.metadata.uid == "u2")
    }
}

extension StatusManager {
    /// What it wants written.
    fileprivate var written: CoreV1.Pod? {
        guard case .write(let object) = self.next else { return nil }
        return object
    }
}
