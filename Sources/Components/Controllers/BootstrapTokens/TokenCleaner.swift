package import ControllerRuntime
package import Core
package import Identity
package import KubernetesAPI
package import KubernetesClient

/// Deletes the Secrets of expired bootstrap tokens.
package struct TokenCleaner: Controller {
    package static let name = "token-cleaner"

    /// Makes the controller.
    package init() {}

    package var watches: [Watch<ObjectKey>] {
        [
            Watch(CoreV1.Secret.resource) { change, _ in
                change.metadata.namespace == BootstrapToken.namespace ? [ObjectKey(change.metadata)] : []
            }
            .outlines(except: CoreV1.Secret.isBootstrapToken)
        ]
    }

    package func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        guard let secret = world.get(CoreV1.Secret.self, key), let end = secret.bootstrapToken?.expiration else {
            return Reconciliation()
        }
        guard end > now.secondsSinceEpoch else { return Reconciliation([.delete(secret)]) }
        var later = Reconciliation()
        // An expiration may lie beyond the range of instants.
        later.requeue(at: now + .seconds(min(end - now.secondsSinceEpoch, 86_400)))
        return later
    }
}

extension CoreV1.Secret {
    @Sendable static func isBootstrapToken(_ secret: Message) -> Bool {
        Self(underlying: secret).type == .bootstrapToken
    }

    /// The bootstrap token that this Secret holds, unless it is being deleted.
    package var bootstrapToken: BootstrapToken.Record? {
        guard self.type == .bootstrapToken, !self.metadata.isDeleting else { return nil }
        return BootstrapToken.Record(secretName: self.metadata.name, data: self.data)
    }
}
