import Controllers
import Core
import KubernetesAPI
import KubernetesClient
import Testing
import Wire

struct AccountTokenTests {
    private static let names = ["idle", "manual", "mounted", "used"]

    /// An account with four token secrets, of which it lists all but `manual`. It is 14 November 2023.
    private func simulation(trackedSince since: String) -> Simulation {
        var simulation = Simulation([AccountTokenController(), LegacyTokenCleaner()])
        simulation.create(
            CoreV1.ConfigMap {
                $0.metadata.namespace = "kube-system"
                $0.metadata.name = "kube-apiserver-legacy-service-account-token-tracking"
                $0.data = ["since": since]
            }
        )
        simulation.create(
            CoreV1.ServiceAccount {
                $0.metadata.namespace = "ns"
                $0.metadata.name = "bot"
                $0.secrets = ["idle", "mounted", "used"].map { name in CoreV1.ObjectReference { $0.name = name } }
            }
        )
        for name in Self.names {
            simulation.create(
                CoreV1.Secret {
                    $0.metadata.namespace = "ns"
                    $0.metadata.name = name
                    $0.type = "kubernetes.io/service-account-token"
                    $0.metadata.annotations = ["kubernetes.io/service-account.name": "bot"]
                    if name == "used" { $0.metadata.labels = ["kubernetes.io/legacy-token-last-used": "2024-06-01"] }
                }
            )
        }
        simulation.create(
            CoreV1.Pod {
                $0.metadata.namespace = "ns"
                $0.metadata.name = "p"
                $0.spec.volumes = [CoreV1.Volume { $0.volumeSource.secret = .init { $0.secretName = "mounted" } }]
            }
        )
        simulation.settle()
        return simulation
    }

    /// The secrets after some more days, each with the day since which it is invalid.
    private func secrets(of simulation: inout Simulation, afterDays days: Int) -> [String] {
        simulation.advance(by: .seconds(86_400 * days))
        simulation.settle()
        return simulation.world.list(CoreV1.Secret.self).map(\.metadata).map { metadata in
            metadata.name + (metadata.labels["kubernetes.io/legacy-token-invalid-since"].map { " \($0)" } ?? "")
        }
    }

    @Test func unusedTokensAreInvalidatedAndThenDeleted() {
        var simulation = self.simulation(trackedSince: "2020-01-01")
        #expect(self.secrets(of: &simulation, afterDays: 364) == Self.names)
        #expect(self.secrets(of: &simulation, afterDays: 2) == ["idle 2024-11-14", "manual", "mounted", "used"])
        #expect(
            self.secrets(of: &simulation, afterDays: 365) == [
                "idle 2024-11-14", "manual", "mounted", "used 2025-11-14",
            ]
        )
        #expect(self.secrets(of: &simulation, afterDays: 1) == ["manual", "mounted", "used 2025-11-14"])
    }

    @Test(arguments: ["2024-06-01", "no date"]) func tokensStayUnlessTheirUseWasTrackedForAYear(since: String) {
        var simulation = self.simulation(trackedSince: since)
        #expect(self.secrets(of: &simulation, afterDays: 400) == Self.names)
    }

    @Test func tokensGoWithTheirAccount() {
        var simulation = self.simulation(trackedSince: "2020-01-01")
        simulation.delete(CoreV1.ServiceAccount.resource, ObjectKey(namespace: "ns", name: "bot"))
        #expect(self.secrets(of: &simulation, afterDays: 0).isEmpty)
    }
}
