internal import Core
package import Identity
package import KubernetesAPI
package import Reporting

extension BootstrapToken {
    /// The group of the tokens with which nodes may join, as kubeadm names it.
    static let nodeGroup = "\(Self.group):kubeadm:default-node-token"

    /// Reads a token from the command line; the error does not repeat it.
    package static func parse(_ text: String) throws(BootstrapError) -> BootstrapToken {
        if let token = BootstrapToken(text) { return token }
        throw BootstrapError(
            .badOption,
            "a bootstrap token has the form [a-z0-9]{6}.[a-z0-9]{16}: `martlet token create` makes one"
        )
    }
}

extension BootstrapToken.Record {
    /// Makes a token for joining nodes from the values of flags, or a random one for nil. Throws if one is malformed.
    package init(token: String?, ttl: String, description: String) throws {
        guard let nanoseconds = DurationText.decode(ttl), nanoseconds == 0 || nanoseconds >= 2_000_000_000 else {
            throw BootstrapError(.badOption, "the TTL \(ttl) is neither 0 nor a duration of at least 2s, such as 24h")
        }
        self.init(try token.map(BootstrapToken.parse) ?? BootstrapToken())
        if nanoseconds > 0 { self.expiration = SystemWallClock().now().secondsSinceEpoch + nanoseconds / 1_000_000_000 }
        self.extraGroups = [BootstrapToken.nodeGroup]
        self.description = description
    }

    /// The Secret in which the cluster stores this token.
    package var secret: CoreV1.Secret {
        CoreV1.Secret {
            $0.metadata.namespace = BootstrapToken.namespace
            $0.metadata.name = BootstrapToken.secretName(id: self.token.id)
            $0.type = .bootstrapToken
            $0.data = self.data
        }
    }
}
