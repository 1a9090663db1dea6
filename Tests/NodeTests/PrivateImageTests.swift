import Core
import KubernetesAPI
import Synchronization
import TestSupport
import Testing
import Wire

@testable import Kubelet

/// An image that one pod has pulled with a Secret.
@Suite(.isolatedRoot) struct PrivateImageTests {
    @Test func otherPodsNeedTheCredentialsEvenAfterARestart() async throws {
        try await RuntimeFixture.run { runtime in
            try await CountingRegistry(BusyboxImage(in: runtime.scratch), needsLogin: true).serving { image in
                let cluster = KubeletFixture.Cluster()
                let login = #"{"\#(RegistryLogins.host(of: image))":{"username":"ada","password":"secret"}}"#
                let secret = CoreV1.Secret { secret in
                    secret.type = .dockercfg
                    secret.data = [".dockercfg": Array(login.utf8)]
                }
                cluster.state.withLock { $0.secrets = ["owner": secret, "copy": secret] }
                // Each pod names the Secret of its own name, and has a kubelet of its own.
                let pods: [(String, CoreV1.PullPolicy, String)] = [
                    ("owner", .ifNotPresent, "Completed"), ("stranger", .ifNotPresent, "ErrImagePull"),
                    ("sneak", .never, "ErrImageNeverPull"), ("copy", .never, "Completed"),
                ]
                for (name, policy, outcome) in pods {
                    try await KubeletFixture.run(runtime, cluster) { kubelet in
                        let pod = kubelet.pod(name, "true") { pod in
                            pod.spec.restartPolicy = .never
                            pod.spec.containers[0].image = image
                            pod.spec.containers[0].imagePullPolicy = policy
                            pod.spec.imagePullSecrets = [name, "absent"].map { name in
                                CoreV1.LocalObjectReference { $0.name = name }
                            }
                        }
                        kubelet.pods.update(pod)
                        _ = try await kubelet.wait(for: pod) { status in
                            let state = status.containerStatuses.first?.state
                            return (state?.waiting?.reason ?? state?.terminated?.reason) == outcome
                        }
                        try await kubelet.delete(pod)
                    }
                }
                // Only the pull that has failed reports the Secrets that are missing.
                let reason = "FailedToRetrieveImagePullSecret"
                let events = cluster.state.withLock { $0.events }.filter { $0.hasPrefix(reason) }
                let text = "Unable to retrieve some image pull secrets (stranger, absent)"
                #expect(Set(events) == ["\(reason): \(text); attempting to pull the image may not succeed."])
            }
        }
    }
}
