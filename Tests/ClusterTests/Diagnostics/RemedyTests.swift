import Foundation
import Logging
import StateFiles
import TestPaths
import Testing

@testable import HighAvailability
@testable import NodeConfiguration
@testable import NodeState
@testable import Reporting
@testable import Supervision

/// The steps that fix a control plane's store, for each state of the other members.
struct RemedyTests {
    private static let off = MemberReport(name: "off", failure: "no answer")
    private static let alone = MemberReport(name: "alone", clusterID: 1, revision: 7)

    private static func led(_ name: String, cluster: UInt64 = 1) -> MemberReport {
        MemberReport(name: name, knowsLeader: true, clusterID: cluster, revision: 9)
    }

    private func remedy(_ failure: StoreFailure, others: [MemberReport]) -> String? {
        let remedies = Remedies(backup: "/backups/new one.tar.age", backupKeyFile: "/key")
        return failure.finding(at: "/store", others: others, remedies).remedy
    }

    @Test func aStoreIsForcedOnlyIfNoOtherHasItsData() {
        let damaged = StoreFailure.damaged("bad frame", isSalvageable: true)
        let restore = "martlet restore '/backups/new one.tar.age' --key-file /key"
        let ifLost = "if the data cannot be got back, run "
        let salvage = "`martlet stop`, then run `martlet up --detach --force-new-cluster`"
        #expect(self.remedy(damaged, others: [])?.hasPrefix(ifLost + salvage) == true)
        #expect(self.remedy(.damaged("no state"), others: []) == ifLost + "`\(restore)`")
        #expect(
            self.remedy(damaged, others: [Self.off, Self.led("two")])
                == "run `martlet stop`, then run `martlet certs upload` on two, then run the line that it prints here"
        )
        #expect(self.remedy(damaged, others: [Self.alone])?.hasPrefix(ifLost + "`martlet recover` on alone, ") == true)
        #expect(
            self.remedy(damaged, others: [Self.off, Self.alone])?.hasPrefix(
                "start or reconnect off, then run `martlet up --detach`; if that is not possible, run `martlet recover`"
            ) == true
        )
    }

    @Test(arguments: [StoreFailure.missing, .damaged("bad frame", isSalvageable: true), .damaged("no state")])
    func aStepThatMayLoseDataHasACondition(failure: StoreFailure) {
        for others in [[], [Self.alone], [Self.alone, Self.alone], [Self.off], [Self.off, Self.alone]] {
            let steps = failure.finding(at: "/store", others: others, Remedies()).steps
            let risky = steps.filter { step in
                ["restore", "recover", "--force"].contains { step.command?.contains($0) == true }
            }
            #expect(risky.map { $0.condition != nil } == [true])
        }
    }

    @Test func aMemberWithoutItsCertificateStillKnowsOfTheOthers() async throws {
        let fixture = try BackupFixture()
        try await fixture.shell("mkdir -p data")
        let options = try fixture.options(role: .controlPlane)
        try ClusterLayout(options).otherMembers.write([KnownMember(name: "two", url: "https://192.0.2.2:2379")])
        let finding = await StoreFailure.damaged("bad frame", isSalvageable: true).finding(
            options,
            logger: Logger(label: "")
        )
        #expect(finding.steps.first == RemedyStep(action: .restoreMachine, node: "two"))
        withExtendedLifetime(fixture) {}
    }

    @Test func aMemberIsRebuiltOnlyFromASoundMajorityOfItsOwnCluster() {
        func sponsor(_ others: MemberReport...) -> String? {
            MemberRebuild.sponsor(among: others, clusterID: 1)?.name
        }
        var damaged = Self.led("damaged")
        var learner = Self.led("learner")
        damaged.isDamaged = true
        learner.isLearner = true
        #expect(sponsor(Self.led("two"), Self.led("three")) == "two")
        #expect(sponsor(Self.led("two")) == nil)
        #expect(sponsor(Self.led("two"), Self.off) == nil)
        #expect(sponsor(Self.led("two"), damaged) == nil)
        #expect(sponsor(Self.led("two"), learner) == nil)
        #expect(sponsor(Self.led("two", cluster: 2), Self.led("three", cluster: 2)) == nil)
    }

    @Test func findingsOfOtherVersionsAreRead() throws {
        let text =
            #"[{"what": "old", "remedy": "look"}, {"kind": "later", "what": "new", "steps": [{"action": "fly"}]}]"#
        let findings = try JSONDecoder().decode([Finding].self, from: Data(text.utf8))
        #expect(findings == [Finding(.other, "old", remedy: "look"), Finding(.other, "new")])
    }

    @Test func theGuideListsEveryKind() throws {
        let page = try String(contentsOfFile: Repository.path("Sources/Guide.docc/Recovery.md"), encoding: .utf8)
        #expect(Finding.Kind.allCases.filter { !page.contains("`\($0.rawValue)`") } == [])
    }
}
