import KubernetesAPI
import Synchronization
import Testing

@testable import Kubelet

struct TrustBundlesTests {
    private static func pem(_ content: String) -> String {
        "-----BEGIN CERTIFICATE-----\n\(content)\n-----END CERTIFICATE-----\n"
    }

    @Test func mountsThatWaitShareTheNextListAndSeeItsChanges() async throws {
        let bundles = TrustBundles()
        let lists = Mutex(0)
        let later: @Sendable () -> [CertificatesV1.ClusterTrustBundle] = {
            lists.withLock { $0 += 1 }
            return [CertificatesV1.ClusterTrustBundle { $0.spec.trustBundle = Self.pem("BBBB") }]
        }
        try await withThrowingTaskGroup(of: [String].self) { group in
            let first = try await bundles.current {
                // An immediate task waits for its turn by the time that the next one is added.
                for _ in 0..<3 { group.addImmediateTask { try await bundles.current(list: later).flatMap(\.anchors) } }
                return [CertificatesV1.ClusterTrustBundle { $0.spec.trustBundle = "text\n" + Self.pem("AAAA") }]
            }
            #expect(first.flatMap(\.anchors) == [Self.pem("AAAA")])
            for try await anchors in group { #expect(anchors == [Self.pem("BBBB")]) }
        }
        #expect(lists.withLock { $0 } == 1)
    }

    @Test func aCancelledListFailsOnlyItsOwnMount() async throws {
        let bundles = TrustBundles()
        let bundle = CertificatesV1.ClusterTrustBundle { $0.spec.trustBundle = Self.pem("AAAA") }
        try await withThrowingTaskGroup(of: [String].self) { group in
            _ = try await bundles.current {
                group.addImmediateTask {
                    let stopped = try? await bundles.current { throw CancellationError() }
                    #expect(stopped == nil)
                    return []
                }
                group.addImmediateTask { try await bundles.current { [bundle] }.flatMap(\.anchors) }
                return []
            }
            let anchors = try await group.reduce([], +)
            #expect(anchors == [Self.pem("AAAA")])
        }
    }
}
