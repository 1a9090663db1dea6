import KubernetesAPI
import Testing
import Wire

@testable import ClientSession
@testable import CommandLineTool

/// kubectl's words for the state of rollouts.
struct RolloutStatusTests {
    private func status(_ object: some TypedMessage, revision: Int64 = 0) throws -> RolloutStatus {
        try RolloutStatus(object.underlying, kind: "Thing", revision: revision)
    }

    private func message(_ object: some TypedMessage, revision: Int64 = 0) -> String? {
        do {
            _ = try self.status(object, revision: revision)
            return nil
        } catch {
            return (error as? CommandError)?.message
        }
    }

    private static let deployment = AppsV1.Deployment {
        $0.metadata.name = "web"
        $0.metadata.generation = 2
        $0.metadata.annotations = ["deployment.kubernetes.io/revision": "4"]
        $0.spec.replicas = 3
        $0.status.observedGeneration = 2
        $0.status.replicas = 4
        $0.status.updatedReplicas = 3
        $0.status.availableReplicas = 2
    }

    @Test func tellsOfDeployments() throws {
        var web = Self.deployment
        let waiting = "Waiting for deployment \"web\" rollout to finish:"
        #expect(try self.status(web).text == "\(waiting) 1 old replicas are pending termination...")
        web.status.replicas = 3
        #expect(try self.status(web).text == "\(waiting) 2 of 3 updated replicas are available...")
        web.status.updatedReplicas = 1
        #expect(try self.status(web).text == "\(waiting) 1 out of 3 new replicas have been updated...")
        web.status.updatedReplicas = 3
        web.status.availableReplicas = 3
        let done = try self.status(web, revision: 4)
        #expect(done.text == "deployment \"web\" successfully rolled out")
        #expect(done.isDone)
        #expect(
            self.message(web, revision: 5) == "desired revision (5) is different from the running revision (4)"
        )
        web.metadata.generation = 3
        #expect(try self.status(web).text == "Waiting for deployment spec update to be observed...")
    }

    @Test func tellsOfDaemonSets() throws {
        var agent = AppsV1.DaemonSet {
            $0.metadata.name = "agent"
            $0.spec.updateStrategy.type = "RollingUpdate"
            $0.status.desiredNumberScheduled = 3
            $0.status.updatedNumberScheduled = 2
            $0.status.numberAvailable = 1
        }
        let waiting = "Waiting for daemon set \"agent\" rollout to finish:"
        #expect(try self.status(agent).text == "\(waiting) 2 out of 3 new pods have been updated...")
        agent.status.updatedNumberScheduled = 3
        #expect(try self.status(agent).text == "\(waiting) 1 of 3 updated pods are available...")
        agent.status.numberAvailable = 3
        #expect(try self.status(agent).text == "daemon set \"agent\" successfully rolled out")
        agent.spec.updateStrategy.type = "OnDelete"
        #expect(self.message(agent) == "rollout status is only available for RollingUpdate strategy type")
    }

    @Test func tellsOfStatefulSets() throws {
        var set = AppsV1.StatefulSet {
            $0.metadata.generation = 1
            $0.spec.replicas = 3
            $0.spec.updateStrategy.type = "RollingUpdate"
            $0.spec.updateStrategy.rollingUpdate = AppsV1.RollingUpdateStatefulSetStrategy { $0.partition = 1 }
            $0.status.readyReplicas = 1
            $0.status.updatedReplicas = 1
            $0.status.updateRevision = "b"
            $0.status.currentRevision = "a"
        }
        #expect(try self.status(set).text == "Waiting for statefulset spec update to be observed...")
        set.status.observedGeneration = 1
        #expect(try self.status(set).text == "Waiting for 2 pods to be ready...")
        set.status.readyReplicas = 3
        let waiting = "Waiting for partitioned roll out to finish:"
        #expect(try self.status(set).text == "\(waiting) 1 out of 2 new pods have been updated...")
        set.status.updatedReplicas = 2
        let done = try self.status(set)
        #expect(done.text == "partitioned roll out complete: 2 new pods have been updated...")
        #expect(done.isDone)
        set.spec.updateStrategy.rollingUpdate = nil
        #expect(
            try self.status(set).text
                == "waiting for statefulset rolling update to complete 2 pods at revision b..."
        )
    }

    @Test func otherKindsAreNotRolledOut() {
        #expect(self.message(CoreV1.ConfigMap()) == "no status viewer has been implemented for Thing")
    }

    /// What `rollout history` and `undo` read of daemon sets and stateful sets.
    @Test func controllerRevisionsAreHistory() throws {
        let revisions = [2, 1].map { number in
            AppsV1.ControllerRevision {
                $0.revision = Int64(number)
                $0.metadata.annotations = number == 1 ? ["kubernetes.io/change-cause": "first"] : [:]
                $0.data.raw = Array(
                    #"{"spec":{"template":{"$patch":"replace","metadata":{"labels":{"n":"\#(number)"}}}}}"#.utf8
                )
            }
        }
        let history = RolloutHistory(revisions)
        #expect(history.entries.map(\.template.metadata.labels) == [["n": "1"], ["n": "2"]])
        #expect(
            try RolloutHistoryCommand.text(history, revision: 0)
                == "REVISION  CHANGE-CAUSE\n1         first\n2         <none>\n"
        )
        #expect(throws: CommandError.self) { try RolloutHistoryCommand.text(history, revision: 9) }
    }
}
