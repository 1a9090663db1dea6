internal import Core
internal import KubernetesAPI

/// The record of legacy service account tokens' use (KEP-2799), by which the controller manager cleans them up.
enum LegacyTokenTracking {
    /// The label of a Secret whose token is refused.
    static let invalidSinceLabel = "kubernetes.io/legacy-token-invalid-since"
    private static let lastUsedLabel = "kubernetes.io/legacy-token-last-used"

    /// Returns the ConfigMap that records the date on which tracking began.
    static func configMap(since now: Instant) -> CoreV1.ConfigMap {
        CoreV1.ConfigMap {
            $0.metadata.namespace = "kube-system"
            $0.metadata.name = "kube-apiserver-legacy-service-account-token-tracking"
            $0.data = ["since": Self.date(now)]
        }
    }

    /// Labels a Secret with the date of its last use, at most once a day. A failed write does not fail the request.
    static func noteUse(of secret: CoreV1.Secret, in stored: StoredObjects) async {
        let metadata = secret.metadata
        let now = stored.clock.now()
        // Another server's clock may be past midnight already.
        let recent = [Self.date(now), Self.date(now + .seconds(86_400))]
        guard !recent.contains(metadata.labels[Self.lastUsedLabel] ?? "") else { return }
        _ = try? await stored.of(CoreV1.Secret.self)?.update(namespace: metadata.namespace, name: metadata.name) {
            var labelled = $0
            labelled.objectMeta.labels[Self.lastUsedLabel] = Self.date(now)
            return labelled.objectMeta.uid == metadata.uid ? .write(labelled) : .none
        }
    }

    private static func date(_ moment: Instant) -> String {
        String(TimeText.encode(seconds: moment.secondsSinceEpoch).prefix(10))
    }
}
