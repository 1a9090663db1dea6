import Controllers
import Core
import KubernetesAPI
import KubernetesClient
import Testing
import Wire

/// What a job says of its pods' ends, and of its own.
extension JobTests {
    private func exitCodes(_ action: String, _ codes: Int32...) -> BatchV1.PodFailurePolicy {
        BatchV1.PodFailurePolicy {
            $0.rules = [
                BatchV1.PodFailurePolicyRule {
                    $0.action = .init(rawValue: action)
                    $0.onExitCodes = BatchV1.PodFailurePolicyOnExitCodesRequirement {
                        $0.operator = "In"
                        $0.values = codes
                    }
                }
            ]
        }
    }

    private func indexed(_ build: (inout BatchV1.JobSpec) -> Void) -> BatchV1.Job {
        self.job {
            $0.spec.completionMode = "Indexed"
            $0.spec.completions = 3
            build(&$0.spec)
        }
    }

    @Test func exitCodeFailsTheJobAtOnce() throws {
        var simulation = self.simulation(self.job { $0.spec.podFailurePolicy = self.exitCodes("FailJob", 41, 42) })
        self.end(&simulation, "Failed", exitCode: 42)
        let status = try self.status(simulation)
        let condition = try #require(status.conditions.first { $0.type == "Failed" })
        let pods = simulation.world.list(CoreV1.Pod.self)
        #expect(condition.reason == "PodFailurePolicy" && status.failed == 1 && pods.count == 1)
        let expected = "failed with exit code 42 matching FailJob rule at index 0"
        #expect(condition.message == "Container c for pod default/\(pods[0].metadata.name) \(expected)")
    }

    @Test func ignoredFailuresDoNotCount() throws {
        var simulation = self.simulation(
            self.job {
                $0.spec.backoffLimit = 0
                $0.spec.podFailurePolicy = self.exitCodes("Ignore", 43)
            }
        )
        for pause in [10, 20] {
            self.end(&simulation, "Failed", exitCode: 43)
            simulation.advance(by: .seconds(pause))
            simulation.settle()
            #expect(try self.status(simulation).active == 1)
            #expect(try self.status(simulation).failed == 0)
        }
        self.end(&simulation, "Failed", exitCode: 1)
        #expect(try self.condition(simulation, "Failed") == "BackoffLimitExceeded")
    }

    @Test func disruptedPodIsRecognizedByItsCondition() throws {
        let policy = BatchV1.PodFailurePolicy {
            $0.rules = [
                BatchV1.PodFailurePolicyRule {
                    $0.action = "FailJob"
                    $0.onPodConditions = [
                        BatchV1.PodFailurePolicyOnPodConditionsPattern {
                            $0.type = "DisruptionTarget"
                            $0.status = "True"
                        }
                    ]
                }
            ]
        }
        var simulation = self.simulation(self.job { $0.spec.podFailurePolicy = policy })
        let pod = try #require(simulation.world.list(CoreV1.Pod.self).first)
        simulation.change(CoreV1.Pod.self, ObjectKey(pod.metadata)) {
            $0.status.phase = "Failed"
            $0.status.conditions = [
                CoreV1.PodCondition {
                    $0.type = "DisruptionTarget"
                    $0.status = "True"
                }
            ]
        }
        simulation.settle()
        let message = "has condition DisruptionTarget matching FailJob rule at index 0"
        #expect(simulation.events.last == "PodFailurePolicy: Pod \(ObjectKey(pod.metadata)) \(message)")
    }

    @Test func everyIndexHasALimitOfItsOwn() throws {
        var simulation = self.simulation(
            self.indexed {
                $0.backoffLimit = .max
                $0.backoffLimitPerIndex = 0
            }
        )
        self.end(&simulation, "Failed", exitCode: 1)
        for _ in 1...2 { self.end(&simulation, "Succeeded") }
        let status = try self.status(simulation)
        #expect(status.completedIndexes == "1,2" && status.failedIndexes == "0")
        #expect(status.succeeded == 2 && status.failed == 1)
        #expect(try self.condition(simulation, "Failed") == "FailedIndexes")
        #expect(simulation.events.last == "FailedIndexes: Job has failed indexes")
    }

    @Test func failuresOfAnIndexAreCountedFromPodToPod() throws {
        var simulation = self.simulation(
            self.indexed {
                $0.backoffLimit = .max
                $0.backoffLimitPerIndex = 1
                $0.maxFailedIndexes = 0
            }
        )
        let annotation = "batch.kubernetes.io/job-index-failure-count"
        #expect(simulation.world.list(CoreV1.Pod.self).map { $0.metadata.annotations[annotation] } == ["0"])
        self.end(&simulation, "Failed", exitCode: 1)
        // It is held until its successor knows of it.
        #expect(simulation.world.list(CoreV1.Pod.self).map(\.metadata.finalizers.count) == [1])
        simulation.advance(by: .seconds(10))
        simulation.settle()
        #expect(simulation.world.list(CoreV1.Pod.self).map { $0.metadata.annotations[annotation] } == ["0", "1"])
        #expect(simulation.world.list(CoreV1.Pod.self).map(\.metadata.finalizers.count) == [0, 1])
        self.end(&simulation, "Failed", exitCode: 1)
        #expect(try self.status(simulation).failedIndexes == "0")
        #expect(try self.status(simulation).failed == 2)
        #expect(try self.condition(simulation, "Failed") == "MaxFailedIndexesExceeded")
    }

    @Test func someIndexesAreEnough() throws {
        let policy = BatchV1.SuccessPolicy {
            $0.rules = [
                BatchV1.SuccessPolicyRule { $0.succeededIndexes = "1-2" },
                BatchV1.SuccessPolicyRule { $0.succeededIndexes = "0" },
            ]
        }
        var simulation = self.simulation(
            self.indexed {
                $0.parallelism = 3
                $0.successPolicy = policy
            }
        )
        self.end(&simulation, "Succeeded", index: 2)
        #expect(try self.condition(simulation, "SuccessCriteriaMet") == nil)
        self.end(&simulation, "Succeeded", index: 0)
        let status = try self.status(simulation)
        let condition = try #require(status.conditions.first { $0.type == "Complete" })
        #expect(condition.reason == "SuccessPolicy" && condition.message == "Matched rules at index 1")
        // What was stopped has not failed.
        #expect(status.completedIndexes == "0,2" && status.succeeded == 2 && status.failed == 0)
        #expect(simulation.world.list(CoreV1.Pod.self).count == 2)
    }

    @Test(arguments: [("TerminatingOrFailed", 1), ("Failed", 0)])
    func podIsReplacedOnceItIsDeletedOrHasEnded(policy: String, active: Int32) throws {
        var simulation = self.simulation(self.job { $0.spec.podReplacementPolicy = .init(rawValue: policy) })
        let pod = try #require(simulation.world.list(CoreV1.Pod.self).first)
        simulation.delete(CoreV1.Pod.resource, ObjectKey(pod.metadata), finalizer: "example.org/busy")
        simulation.settle()
        #expect(try self.status(simulation).active == active)
        #expect(try self.status(simulation).terminating == 1)
        simulation.change(CoreV1.Pod.self, ObjectKey(pod.metadata)) { $0.status.phase = "Failed" }
        simulation.settle()
        simulation.advance(by: .seconds(10))
        simulation.settle()
        #expect(try self.status(simulation).active == 1)
        #expect(try self.status(simulation).failed == 1)
    }

    @Test func jobOfAnotherControllerIsLeftToIt() throws {
        let simulation = self.simulation(self.job { $0.spec.managedBy = "example.org/queue" })
        #expect(simulation.world.list(CoreV1.Pod.self).isEmpty)
        #expect(try self.status(simulation).startTime == nil)
    }

    @Test func fewerCompletionsLeaveTheDoneOnesInRange() throws {
        var simulation = self.simulation(self.indexed { $0.parallelism = 3 })
        self.end(&simulation, "Succeeded", index: 0)
        self.end(&simulation, "Succeeded", index: 1)
        simulation.change(BatchV1.Job.self, self.key) {
            $0.status.completedIndexes = "0-1"
            $0.spec.completions = 1
            $0.spec.parallelism = 1
        }
        simulation.settle()
        #expect(try self.status(simulation).completedIndexes == "0")
        #expect(try self.condition(simulation, "Complete") == "CompletionsReached")
    }
}
