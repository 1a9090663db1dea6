import Node
import Testing

@testable import Upgrade

/// Which nodes an upgrade of all nodes changes, and when it is refused.
@Suite struct ClusterUpgradePlanTests {
    private typealias Machine = ClusterUpgradePlan.Node

    private static let program = ProgramFile(path: "new", digest: "new", bytes: 100, architecture: "amd64")

    /// Names that begin with `c` are those of control planes.
    private static func node(_ name: String, _ change: (inout ProgramState) -> Void = { _ in }) -> Machine {
        var state = ProgramState(digest: "old", version: "old")
        change(&state)
        return Machine(
            name: name,
            isControlPlane: name.hasPrefix("c"),
            architecture: "amd64",
            minor: 35,
            state: .success(state)
        )
    }

    private static func plan(_ nodes: [Machine], to minor: Int = 36) -> ClusterUpgradePlan {
        ClusterUpgradePlan(nodes, programs: [Self.program], version: ("new", minor), own: "c1")
    }

    @Test func noNodeGoesBackToAnEarlierDataFormat() {
        let nodes = ["c1", "w"].map { name in Self.node(name) { $0.version = "martlet (data format 1)" } }
        let blockers = Self.plan(nodes).blockers
        #expect(blockers.count == 1 && blockers[0].contains("would misread what format 1 has written"))
    }

    @Test func noKubeletIsEverNewerThanAnAPIServer() {
        let nodes = ["a", "c1", "c2", "w"].map { Self.node($0) }
        #expect(Self.plan(nodes).targets.map(\.name) == ["c2", "c1", "a", "w"])
        #expect(Self.plan(nodes, to: 34).targets.map(\.name) == ["a", "w", "c2", "c1"])
        #expect(Self.plan(nodes).blockers + Self.plan(nodes, to: 34).blockers == [])
        #expect(
            Self.plan(nodes, to: 37).blockers == ["v1.35 to v1.37 skips a minor version: go through each in turn"]
        )
    }

    @Test func aControlPlaneThatOptsOutHoldsTheWorkersBack() {
        let nodes = [Self.node("c1"), Self.node("c2") { $0.exclusion = "no" }, Self.node("w")]
        #expect(Self.plan(nodes).blockers.map { $0.prefix(23) } == ["w: a kubelet of v1.36 a"])
        #expect(Self.plan(nodes, to: 35).blockers == [])
        #expect(Self.plan(nodes, to: 35).targets.map(\.name) == ["c1", "w"])
    }

    @Test func aSecondRunTakesUpTheFirst() {
        let done = Self.node("c1") { $0.digest = "new" }
        let tried = Self.node("c2") {
            $0.digest = "new"
            $0.isProvisional = true
        }
        #expect(Self.plan([done, tried, Self.node("w")], to: 35).targets.map(\.runsProgram) == [true, false])
    }

    @Test func aNodeThatCannotTakePartIsNamed() {
        var small = Self.node("pi")
        small.architecture = "arm64"
        let nodes = [small, Self.node("full") { $0.availableBytes = 0 }, Self.node("busy") { $0.activity = .working }]
        let reasons = ["busy: another upgrade", "full: it needs 128 MiB", "pi: it needs a program for arm64"]
        #expect(Self.plan(nodes).blockers.elementsEqual(reasons) { $0.hasPrefix($1) })
        #expect(Self.plan([Self.node("c1") { $0.blocker = "restart it" }]).blockers.count == 1)
    }
}
